"""Which volume does for a claim: by class, size, modes and labels, and of those that do the smallest.

The volume controller asks for claims that are bound at once; the scheduler, node by node, for those that wait for their
first consumer. Reference: component-helpers `storage/volume/pv_helpers.go` (FindMatchingVolume), pv_controller.go
(checkVolumeSatisfyClaim), index.go.
"""

from collections.abc import Container, Iterable, Iterator

from core.lib.kube import unreadable
from core.lib.kube.checks import labels_field
from core.lib.kube.objects import Obj, is_deleting, labels_of
from core.lib.kube.quantities import compare, parse
from core.lib.kube.selectors import matches, selector_text
from core.lib.kube.storage import VOLUMES, claimed_by, class_of, is_reachable, phase_of

BEING_DELETED = 'the volume is marked for deletion "{name}"'
TOO_SMALL = "requested PV is too small"
OTHER_CLASS = "storageClassName does not match"
OTHER_VOLUME_MODE = "incompatible volumeMode"
OTHER_ACCESS_MODE = "incompatible accessMode"
PLAIN_VOLUME = {"metadata": {"name": "plain"}, "spec": {"capacity": {"storage": "1"}}}


def mismatch(volume: Obj, claim: Obj) -> str:
    """Why the volume does not do for the claim; '' when it does. Labels are not asked: a claim may name its volume."""
    if is_deleting(volume):
        return BEING_DELETED.format(name=volume["metadata"]["name"])
    return next((message for message, *_ in obstacles(volume, claim)), "")


def obstacles(volume: Obj, claim: Obj) -> Iterator[tuple[str, str, str, str]]:
    """For each field that does not fit, yield the controller's message, the field, and the desired and found values."""
    has, wants = volume["spec"], claim["spec"]
    size, request = has["capacity"]["storage"], wants["resources"]["requests"]["storage"]
    if compare(size, request) < 0:
        yield TOO_SMALL, "resources.requests.storage", str(request), str(size)
    if (desired := class_of(claim)) != (found := class_of(volume)):
        yield OTHER_CLASS, "storageClassName", desired, found
    if (desired := wants.get("volumeMode", "Filesystem")) != (found := has.get("volumeMode", "Filesystem")):
        yield OTHER_VOLUME_MODE, "volumeMode", desired, found
    if not set(wants.get("accessModes") or ()) <= set(has.get("accessModes") or ()):
        yield OTHER_ACCESS_MODE, "accessModes", ",".join(wants["accessModes"]), ",".join(has.get("accessModes") or ())
    if (selector := wants.get("selector")) and not matches(selector, labels_of(volume)):
        yield "", "selector", selector_text(selector), labels_field(VOLUMES, volume, labels_of(volume)).value


def nearest(volumes: Iterable[Obj], claim: Obj) -> Obj | None:
    """Return the volume with the fewest obstacles. Another claim's volume counts only if it has none."""
    ranked = []
    for volume in volumes:
        count = len(list(obstacles(volume, claim)))
        is_taken = bool(claimed_by(volume)) and not is_reserved_for(volume, claim)
        if not is_deleting(volume) and is_taken != bool(count):
            ranked.append((class_of(volume) != class_of(claim), phase_of(volume) == "Bound", count, volume))
    return min(ranked, key=lambda each: each[:3])[3] if ranked else None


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
    fitting = []
    for volume in volumes:
        try:
            if node is not None and not is_reachable(volume, *node):
                continue
            if is_reserved_for(volume, claim):
                if _is_large_enough(volume, claim):
                    return volume
                continue
            is_available = not reserved_only and _is_free(volume) and volume["metadata"]["name"] not in taken
            if is_available and not is_deleting(volume) and not any(obstacles(volume, claim)):
                fitting.append(volume)
        except Exception as error:
            is_claim = unreadable.fails(lambda: list(obstacles(PLAIN_VOLUME, claim)))
            unreadable.report(error, claim if is_claim else volume)
    return min(fitting, key=_extravagance, default=None)


def _is_large_enough(volume: Obj, claim: Obj) -> bool:
    return compare(volume["spec"]["capacity"]["storage"], claim["spec"]["resources"]["requests"]["storage"]) >= 0


def _is_free(volume: Obj) -> bool:
    return not volume["spec"].get("claimRef") and (volume.get("status") or {}).get("phase") == "Available"


def _extravagance(volume: Obj) -> tuple[object, ...]:
    """What a claim gets beyond its wishes: modes first, then bytes."""
    spec = volume["spec"]
    return len(spec.get("accessModes") or ()), parse(spec["capacity"]["storage"]), volume["metadata"]["name"]
