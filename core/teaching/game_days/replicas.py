"""The ready replicas and the requested CPU of a game day's Deployments during a run, from their stored revisions."""

from itertools import pairwise
from math import ceil

import orjson

from core.lib.kube.objects import Obj
from core.models import Revision
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.game_days.guard_rails import cpu_of

Versions = dict[str, dict[int, Obj]]
"""The name of a Deployment → a second of the run → the Deployment from then on."""


def versions_of(cluster_id: int, beginning: Beginning, began: float, seconds: int) -> Versions:
    """Return the versions of the application's Deployments. A deleted one is empty."""
    rows = Revision.objects.filter(cluster_id=cluster_id, resource="deployments.apps", time__lte=began + seconds)
    found = {}
    for metadata in (each["metadata"] for each in beginning.objects if each["kind"] == "Deployment"):
        own = rows.filter(key__endswith=f"/{metadata.get('namespace') or 'default'}/{metadata['name']}")
        written = own.exclude(revision=None).order_by("revision").values_list("time", "value")
        values = {max(0, int(time - began)): value for time, value in written}
        found[metadata["name"]] = {second: orjson.loads(value or "{}") for second, value in values.items()}
    return found


def ready_replicas(versions: Versions) -> dict[str, list[tuple[int, int]]]:
    """Return the second and the number of ready replicas of each version."""
    return {
        name: [(second, each.get("status", {}).get("readyReplicas", 0)) for second, each in by_second.items()]
        for name, by_second in versions.items()
    }


def average_cpu(versions: Versions, seconds: int) -> int:
    """Return the millicores that were requested on average in the first seconds."""
    seconds = max(seconds, 1)
    total = 0
    for by_second in versions.values():
        spans = pairwise([*by_second, seconds])
        total += sum((end - start) * cpu_of(by_second[start]) for start, end in spans if by_second[start])
    return ceil(total / seconds)
