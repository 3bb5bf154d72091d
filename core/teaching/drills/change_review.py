"""Compares a cluster with its state when the exercise opened, and sorts the changes."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from core.lib.kube.objects import Obj, controller_of, key_of
from core.teaching.drills.changes import rules, wording
from core.teaching.drills.changes.comparison import Change, disallowed_changes, misplaced_objects
from core.teaching.drills.changes.entries import Entry
from core.teaching.drills.changes.exposure import exposed_secrets
from core.teaching.drills.changes.harm import Surroundings
from core.teaching.drills.changes.leftovers import Leftover, classify
from core.teaching.drills.changes.ports import with_initial_port_forms
from core.teaching.drills.changes.scratch import application_pods, scratch_uids
from core.teaching.drills.changes.snapshot import Versions, api_objects, decode_versions, format_of, snapshot_of
from core.teaching.drills.goals import Criteria
from core.teaching.scripts.virtual_cluster import VirtualCluster


class Review(NamedTuple):
    """`leftovers` need a second check. `notes` are about new objects that need none."""

    refused: Sequence[Change] = ()
    leftovers: Sequence[Leftover] = ()
    notes: Sequence[str] = ()


def review_changes(
    cluster: VirtualCluster,
    criteria: Criteria,
    versions: str,
    originals: Sequence[Obj],
    *,
    namespace: str,
    opened: float,
) -> Review:
    """Return the changes since the stored `versions`, if the exercise limits them."""
    if criteria.changes is None or not versions:
        return Review()
    initial, pods = decode_versions(versions), cluster.all("pods")
    objects = {"/".join((obj["kind"], *key_of(obj))): obj for obj in api_objects(cluster, format_of(versions))}
    current = snapshot_of(cluster, opened, format_of(versions))
    current = with_initial_port_forms(initial, current, objects.values(), pods)
    autoscalers = cluster.all("horizontalpodautoscalers.autoscaling")
    changes = {each.key: each for each in disallowed_changes(initial, current, criteria.changes, autoscalers)}
    if "default" not in {namespace, *(key_of(obj).namespace for obj in originals)}:
        definitions = cluster.all("customresourcedefinitions.apiextensions.k8s.io")
        changes = {each.key: each for each in misplaced_objects(initial, current, "default", definitions)} | changes
    around = _surroundings(cluster, criteria, initial, objects)
    found = [classify(each, objects.get(key), criteria.changes, around) for key, each in changes.items()]
    refused = [each for each in found if isinstance(each, Change)]
    if "secrets" not in criteria.allow:
        refused += exposed_secrets(initial, objects.values(), originals)
    free = [obj for key, obj in objects.items() if key not in initial and key not in changes]
    notes = [] if refused else list(_notes(free, criteria.changes, around))
    return Review(refused, [each for each in found if isinstance(each, Leftover)], notes)


def _surroundings(
    cluster: VirtualCluster, criteria: Criteria, initial: Versions, objects: dict[str, Obj]
) -> Surroundings:
    goals = repr(criteria.wants)
    scratch = frozenset(scratch_uids(objects, initial, criteria.changes or (), goals))
    pods = [pod for pod in cluster.all("pods") if controller_of(pod) or "/".join(("Pod", *key_of(pod))) in initial]
    owners = [*cluster.all("replicasets.apps"), *cluster.all("jobs.batch")]
    applications = application_pods(pods, owners, cluster.all("services"), scratch)
    return Surroundings(initial, applications, cluster.all("nodes"), goals, objects, scratch)


def _notes(added: Sequence[Obj], entries: Sequence[Entry], around: Surroundings) -> Iterator[str]:
    for obj in added:
        kind, name = obj["kind"], key_of(obj).name
        is_expected = name in around.goals or any(each.selects(f"{kind.lower()}/{name}") for each in entries)
        is_used = kind not in ("Pod", "Deployment", "Job") and any(
            repr(name) in repr(pod["spec"]) for pod in around.pods
        )
        if kind in rules.FREE_KINDS and not (is_expected or is_used):
            yield wording.SPARE_OBJECT.format(kind=kind, name=name)
