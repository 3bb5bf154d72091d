"""Tells the objects of an exercise from the scratch objects with which a learner has experimented. Pure."""

import re
from collections.abc import Iterator, Mapping, Sequence

from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.services import selects
from core.teaching.drills.changes.entries import Entry
from core.teaching.drills.changes.snapshot import Versions


def scratch_uids(objects: Mapping[str, Obj], initial: Versions, entries: Sequence[Entry], goals: str) -> Iterator[str]:
    """Yield the UIDs of the objects that the learner has added, and that neither an entry nor a goal names."""
    targets = {each.target for each in entries}
    for key, obj in objects.items():
        name = key_of(obj).name
        if key in initial or controller_of(obj) or f"{obj['kind'].lower()}/{name}" in targets:
            continue
        if not re.search(rf"'{re.escape(name)}\\?'|/{re.escape(name)}(?![\w-])", goals):
            yield obj["metadata"].get("uid", key)


def application_pods(
    pods: Sequence[Obj], owners: Sequence[Obj], services: Sequence[Obj], scratch: frozenset[str]
) -> list[Obj]:
    """Leave out the Pods of scratch workloads, unless a Service of the exercise selects them.

    `owners` are the ReplicaSets and Jobs, which can stand between a workload and its Pods.
    """
    scratch |= {each["metadata"]["uid"] for each in owners if _owner_uid(each) in scratch}
    own = [each for each in services if each["metadata"]["uid"] not in scratch]
    return [pod for pod in pods if _owner_uid(pod) not in scratch or any(selects(each, pod) for each in own)]


def _owner_uid(obj: Obj) -> str:
    return str((controller_of(obj) or {}).get("uid", ""))
