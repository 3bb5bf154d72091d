"""Which volume does for a claim: by class, size, modes and labels, and of those that do the smallest.

The volume controller asks for claims that are bound at once; the scheduler, node by node, for those that wait for their
first consumer. Reference: component-helpers `storage/volume/pv_helpers.go` (FindMatchingVolume), pv_controller.go
(checkVolumeSatisfyClaim), index.go.
"""

from collections.abc import Container, Iterable

from core.lib.kube.objects import Obj, is_deleting, labels_of
from core.lib.kube.quantities import compare, parse
from core.lib.kube.selectors import matches
from core.lib.kube.storage import class_of, is_reachable

BEING_DELETED = 'the volume is marked for deletion "{name}"'
TOO_SMALL = "requested PV is too small"
OTHER_CLASS = "storageClassName does not match"
OTHER_VOLUME_MODE = "incompatible volumeMode"
OTHER_ACCESS_MODE = "incompatible accessMode"


def mismatch(volume: Obj, claim: Obj) -> str:
    """Why the volume does not do for the claim; '' when it does. Labels are not asked: a claim may name its volume."""
    has, wants = volume["spec"], claim["spec"]
    if is_deleting(volume):
        return BEING_DELETED.format(name=volume["metadata"]["name"])
    if compare(has["capacity"]["storage"], wants["resources"]["requests"]["storage"]) < 0:
        return TOO_SMALL
    if class_of(volume) != class_of(claim):
        return OTHER_CLASS
    if has.get("volumeMode", "Filesystem") != wants.get("volumeMode", "Filesystem"):
        return OTHER_VOLUME_MODE
    if not set(wants.get("accessModes") or ()) <= set(has.get("accessModes") or ()):
        return OTHER_ACCESS_MODE
    return ""


def is_reserved_for(volume: Obj, claim: Obj) -> bool:
    """Whether the volume names this claim: whoever has that name, or, once bound, this very one."""
    reference, meta = volume["spec"].get("claimRef") or {}, claim["metadata"]
    named = (reference.get("namespace"), reference.get("name")) == (meta["namespace"], meta["name"])
    return named and reference.get("uid") in (None, "", meta["uid"])


def best_match(
    volumes: Iterable[Obj],
    claim: Obj,
    node: tuple[str, dict[str, str]] | None = None,
    *,
    taken: Container[str] = (),
    reserved_only: bool = False,
) -> Obj | None:
    """The volume that is kept for the claim, or else the smallest that does; None without one.

    node            its name and labels: only what can be reached from there
    taken           names of volumes that others are about to get
    reserved_only   the claim waits for its first consumer: the scheduler chooses among the free ones
    """
    free = []
    for volume in volumes:
        if node is not None and not is_reachable(volume, *node):
            continue
        if is_reserved_for(volume, claim):
            if compare(volume["spec"]["capacity"]["storage"], claim["spec"]["resources"]["requests"]["storage"]) >= 0:
                return volume
        elif not reserved_only and _is_free(volume) and volume["metadata"]["name"] not in taken:
            free.append(volume)
    selector = claim["spec"].get("selector")
    fitting = [
        volume
        for volume in free
        if not mismatch(volume, claim) and (selector is None or matches(selector, labels_of(volume)))
    ]
    return min(fitting, key=_extravagance, default=None)


def _is_free(volume: Obj) -> bool:
    return not volume["spec"].get("claimRef") and (volume.get("status") or {}).get("phase") == "Available"


def _extravagance(volume: Obj) -> tuple[object, ...]:
    """What a claim gets beyond its wishes: modes first, then bytes."""
    spec = volume["spec"]
    return len(spec.get("accessModes") or ()), parse(spec["capacity"]["storage"]), volume["metadata"]["name"]
