"""Keeps what a client overwrites in place of the simulator, in the object's record, so that a grader can restore it. Pure.

The user name and the field manager cannot tell a controller's write from a client's, because a client chooses both.
"""

from dataclasses import replace

from core.lib.kube.objects import Obj
from core.lib.kube.pods import is_finished, phase_of
from core.lib.kube.timerecord import FIELD, record_of, set_record

ENDPOINT_SLICES = "endpointslices.discovery.k8s.io"
ENDPOINT_FIELDS = {"endpoints": ("subsets",), ENDPOINT_SLICES: ("endpoints", "ports")}
SHARED_DESCRIPTIONS = ("kube-public", "images.")  # the namespace of these ConfigMaps, and the prefix of their names


def record_overwrite(resource: str, old: Obj | None, new: Obj, *, is_by_client: bool) -> None:
    """Update the record that `new` has taken over from `old`.

    The first status stays recorded, because a controller computes its next status from the one that a client wrote.
    """
    record, before, fields = record_of(new), old or {}, _fields(resource, new)
    if all((before.get(name) or None) == (new.get(name) or None) for name in fields):
        return
    if is_by_client and not record.overwritten:
        set_record(new, replace(record, overwritten={name: before.get(name) for name in fields}))
    elif not is_by_client and "status" not in fields:
        set_record(new, replace(record, overwritten={}))


def before_overwrite(obj: Obj) -> Obj:
    """Return a shallow copy with the values from before a client's first write, and without their record."""
    record = record_of(obj)
    restored = {name: value for name, value in (obj | record.overwritten).items() if value is not None}
    restored["metadata"] = dict(obj["metadata"])
    set_record(restored, replace(record, overwritten={}))
    return restored


def is_finished_by_client(pod: Obj) -> bool:
    """Return whether a Pod has its final phase from a client instead of its kubelet."""
    return FIELD in pod["metadata"] and is_finished(pod) and phase_of(before_overwrite(pod)) != phase_of(pod)


def _fields(resource: str, obj: Obj) -> tuple[str, ...]:
    if resource != "configmaps":
        return ENDPOINT_FIELDS.get(resource, ("status",))
    namespace, prefix = SHARED_DESCRIPTIONS
    metadata = obj["metadata"]
    return ("data",) if metadata.get("namespace") == namespace and metadata["name"].startswith(prefix) else ()
