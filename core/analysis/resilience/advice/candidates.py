"""Applies each combination of remedies to the workloads that had a part in a failure. Pure."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from core.analysis.resilience.advice.remedies import COMBINATIONS, REMEDIES
from core.analysis.resilience.advice.workloads import Workload, namespace_of, workloads_of
from core.analysis.resilience.results import Row, Verdict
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
    """The `remedies` that changed something, and the failed `faults` that they might help with."""

    remedies: tuple[str, ...]
    faults: tuple[str, ...]
    changes: tuple[Change, ...]


def candidates(objects: Sequence[Obj], rows: Sequence[Row]) -> Iterator[Candidate]:
    """Yield each distinct candidate, in the order of the table."""
    failed = [row for row in rows if row.verdict in (Verdict.FAILED, Verdict.BLOCKED)]
    seen: list[tuple[Change, ...]] = []
    for combination in COMBINATIONS:
        candidate = _candidate(combination, objects, failed)
        if candidate.faults and candidate.changes not in seen:
            seen.append(candidate.changes)
            yield candidate


def _candidate(combination: Sequence[str], objects: Sequence[Obj], failed: Sequence[Row]) -> Candidate:
    copies = list(map(clone, objects))
    sources: list[int] = []  # of the added objects
    used = []
    for key in combination:
        remedy = REMEDIES[key]
        involved = {name for row in failed if row.fault in remedy.faults for name in row.workloads}
        before = list(map(clone, copies))
        for workload in workloads_of(copies):
            if _key(workload) in involved:
                count = len(copies)
                remedy.apply(workload)
                sources += [copies.index(workload.obj)] * (len(copies) - count)
        if copies != before:
            used.append(key)
    changes = [Change(index, obj, copies[index]) for index, obj in enumerate(objects) if obj != copies[index]]
    changes += [Change(index, None, obj) for index, obj in zip(sources, copies[len(objects) :], strict=True)]
    helped = {fault for key in used for fault in REMEDIES[key].faults}
    changed = [change.after for change in changes]
    if any(each.obj in changed and _is_single_server(each) for each in workloads_of(copies)):
        helped.discard("drain")  # a hook covers the start of a simulated replacement, but a real one can take longer
    faults = (row.fault for row in failed if row.fault in helped)
    return Candidate(tuple(used), tuple(faults), tuple(changes))


def _difference(before: Any, after: Any, field: str = "") -> Any:
    """`kubectl apply` would add directives that Kustomize does not know. Remedies delete nothing, and need none."""
    if field == "containers":
        pairs = zip(before, after, strict=True)
        return [{"name": new["name"]} | _difference(old, new) for old, new in pairs if old != new]
    if not isinstance(before, dict):
        return after
    return {name: _difference(before.get(name), new, name) for name, new in after.items() if new != before.get(name)}


def _is_single_server(workload: Workload) -> bool:
    return workload.is_deployment and workload.replicas == 1 and workload.is_stateless()


def _key(workload: Workload) -> str:
    return f"{workload.obj['kind']}/{namespace_of(workload.obj)}/{workload.name}"
