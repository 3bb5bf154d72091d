"""What goes with an object: what it owns, and what that owns; with a namespace everything in it, with a claim its
volume, with a dead node its pods, with a Service its Endpoints."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import CHATTER, resource
from core.lib.kube.storage import VOLUMES
from core.terminal.kubectl.target import Target

NAMESPACES, CLAIMS = "namespaces", "persistentvolumeclaims"
Found = tuple[Target, Obj]


class Deletion(NamedTuple):
    """`owned`: the garbage collector deletes these, since no owner is left; `others` go for another reason."""

    owned: tuple[Target, ...]
    others: tuple[Target, ...]


def read(view: ClusterView, target: Target) -> Deletion:
    """Raises NothingThere."""
    obj = view.find(target.row.name, target.namespace, target.name)
    if target.row.name == NAMESPACES:
        return Deletion((), tuple(each for each, _ in every(view, target.name)))
    others = OTHERS.get(target.row.name, nothing)
    return Deletion(tuple(owned(obj, every(view, target.namespace))), tuple(others(view, obj)))


def every(view: ClusterView, namespace: str) -> Iterator[Found]:
    """All objects of a namespace; for '' those of the whole cluster. What components write all the time is left out."""
    for name, row in view.registry.by_name.items():
        if row.is_stored and not row.stored_as and name not in CHATTER and (row.namespaced or not namespace):
            for obj in view.objects.all(name, namespace):
                yield Target.of(row, obj), obj


def owned(obj: Obj, among: Iterable[Found]) -> Iterator[Target]:
    """Whoever has no other owner than it, or than what goes with it; the nearest first."""
    by_owner = defaultdict(list)
    for target, each in among:
        owners = {reference["uid"] for reference in each["metadata"].get("ownerReferences") or ()}
        for uid in owners:
            by_owner[uid].append((target, each, owners))
    waiting = [obj["metadata"]["uid"]]
    for uid in waiting:
        for target, each, owners in by_owner.pop(uid, ()):
            owners.remove(uid)
            if not owners:
                yield target
                waiting.append(each["metadata"]["uid"])


def nothing(view: ClusterView, obj: Obj) -> Iterable[Target]:
    """Most objects take along only what they own."""
    return ()


def volume_of(view: ClusterView, obj: Obj) -> Iterator[Target]:
    """A claim takes its volume along, unless that is to be kept."""
    name = (obj.get("spec") or {}).get("volumeName", "")
    volume = view.objects.get(VOLUMES, "", name) if name else None
    if volume is not None and volume["spec"].get("persistentVolumeReclaimPolicy") == "Delete":
        yield Target(resource(VOLUMES), "", name)


def pods_on(view: ClusterView, obj: Obj) -> Iterator[Target]:
    """The pod garbage collector removes those of a node that is gone and stays away: one whose kubelet runs is registered
    anew."""
    name = obj["metadata"]["name"]
    parts = [view.parts.get(f"{kind}/{name}") for kind in ("node", "kubelet")]
    if all(part is not None and part.runs for part in parts):
        return
    for pod in view.objects.all("pods"):
        if node_of(pod) == name:
            yield Target.of(resource("pods"), pod)


def endpoints_of(view: ClusterView, obj: Obj) -> Iterator[Target]:
    """They bear the Service's name, and no owner."""
    found = view.objects.get("endpoints", *key_of(obj))
    if found is not None:
        yield Target.of(resource("endpoints"), found)


OTHERS = {CLAIMS: volume_of, "nodes": pods_on, "services": endpoints_of}
