"""Pairs each Pod that was deleted after a fault with its replacement on another node."""

from collections import defaultdict
from typing import NamedTuple

from core.analysis.incidents.impact.records import PODS, Records, Write
from core.lib.kube.objects import Key, Obj, controller_of, is_deleting
from core.lib.kube.pods import is_ready, node_of


class Replacement(NamedTuple):
    """The deletion of `pod` on `node` began at `left`. `heir` replaces it on the node `there`, once it is scheduled."""

    pod: str
    node: str
    left: float
    heir: str = ""
    there: str = ""
    ready: float | None = None


class NewPod(NamedTuple):
    """A Pod that was created after the fault."""

    pod: str
    node: str = ""
    ready: float | None = None


def moves(records: Records) -> tuple[Replacement, ...]:
    """Return the replacements in order of deletion. Each is its controller's next Pod, unless that is on the same node."""
    left: dict[str, list[Replacement]] = defaultdict(list)
    new_pods: dict[str, dict[Key, NewPod]] = defaultdict(dict)
    known: dict[Key, Obj] = dict(records.objects.get(PODS, {}))
    for write in records.writes:
        if write.resource != PODS:
            continue
        old = known.get(write.key)
        controller = controller_of(write.obj or old or {"metadata": {}})
        if controller is not None and write.key not in records.objects.get(PODS, {}):
            _record(new_pods[controller["uid"]], write)
        elif controller is not None and old is not None and _starts_deletion(old, write):
            left[controller["uid"]].append(Replacement(str(write.key), node_of(old), write.time))
        if write.obj is not None:
            known[write.key] = write.obj
    found = [
        gone._replace(heir=heir.pod, there=heir.node, ready=heir.ready)
        for uid, pods in left.items()
        for gone, heir in zip(pods, new_pods[uid].values(), strict=False)
        if gone.node != heir.node
    ]
    return tuple(sorted(found, key=lambda move: (move.left, move.pod)))


def _starts_deletion(old: Obj, write: Write) -> bool:
    """Return whether the write deletes the Pod or starts its termination."""
    return not is_deleting(old) and (write.obj is None or is_deleting(write.obj))


def _record(new_pods: dict[Key, NewPod], write: Write) -> None:
    if write.obj is None:
        return
    before = new_pods.get(write.key, NewPod(str(write.key)))
    ready = before.ready if before.ready is not None else write.time if is_ready(write.obj) else None
    new_pods[write.key] = NewPod(before.pod, node_of(write.obj), ready)
