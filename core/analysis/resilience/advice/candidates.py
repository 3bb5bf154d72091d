"""Applies remedies to one workload. Pure."""

from collections.abc import Collection, Sequence
from typing import Any, NamedTuple

from core.analysis.incidents.fixes.remedies import REMEDIES
from core.analysis.references.workloads import KINDS, namespace_of, workloads_of
from core.lib.kube.objects import Obj, clone


class Change(NamedTuple):
    """The object with the index `source` becomes `after`. Without `before`, `after` is added next to that object."""

    source: int
    before: Obj | None
    after: Obj

    def patch(self) -> Obj:
        """Return the strategic merge patch, or the whole of a new object."""
        return dict(_difference(self.before, self.after))

    def partial_object(self) -> Obj:
        """Return the patch with the fields that identify its object."""
        metadata = {"name": self.after["metadata"]["name"], "namespace": namespace_of(self.after)}
        return {"apiVersion": self.after["apiVersion"], "kind": self.after["kind"], "metadata": metadata} | self.patch()


class Candidate(NamedTuple):
    """The `remedies` that changed something, and their `changes`."""

    remedies: tuple[str, ...] = ()
    changes: tuple[Change, ...] = ()


def candidate_for(name: str, remedies: Collection[str], objects: Sequence[Obj]) -> Candidate:
    """Apply the remedies in the order of their table. An owner would undo a change, so its workloads get none."""
    copies = list(map(clone, objects)) if remedies else []
    workload = workloads_of(copies).get(name)
    if workload is None or workload.is_owned or workload.obj["kind"] not in KINDS:
        return Candidate()
    used = []
    for key in filter(remedies.__contains__, REMEDIES):
        before = list(map(clone, copies))
        REMEDIES[key].apply(workload)
        if copies != before:
            used.append(key)
    changes = [Change(index, obj, copies[index]) for index, obj in enumerate(objects) if obj != copies[index]]
    changes += [Change(copies.index(workload.obj), None, obj) for obj in copies[len(objects) :]]
    return Candidate(tuple(used), tuple(changes))


def _difference(before: Any, after: Any, field: str = "") -> Any:
    """`kubectl apply` would add directives that Kustomize does not know. Remedies delete nothing, and need none."""
    if field == "containers":
        pairs = zip(before, after, strict=True)
        return [{"name": new["name"]} | _difference(old, new) for old, new in pairs if old != new]
    if not isinstance(before, dict):
        return after
    return {name: _difference(before.get(name), new, name) for name, new in after.items() if new != before.get(name)}
