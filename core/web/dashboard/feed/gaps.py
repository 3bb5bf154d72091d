"""Builds the part `gaps` of the feed's status: each workload's counts, and the work that the control loops have not done.

The part holds names and numbers only, so it needs no Secret filter. `gap_tracker.py` decides when to build it again.
"""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from core.analysis.gaps import Gap, ReplicaCounts, describe
from core.analysis.gaps.inventory import WORKLOADS, workload_address
from core.analysis.gaps.survey import Survey, survey_of
from core.analysis.readmodel.cluster_view import ClusterView, journal_of, no_disk
from core.analysis.readmodel.history import Objects
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS, INTERNALS
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.lib.kube import unreadable
from core.lib.kube.controlplane import kind_of
from core.lib.kube.objects import Obj, key_of
from core.models import Cluster
from core.simulator.engine.lifecycle.status import Status
from core.simulator.engine.nodes.disks import load_proxy_notes
from core.web.dashboard.feed.spec_times import created_at, spec_changed_at

GapsPart = dict[str, Any]
Place = tuple[str, str]  # a component, and a kind of gap
WORKLOADS_MAX, OPEN_MAX, NAMES_MAX = 100, 60, 3


def feed_view(
    cluster: Cluster, now: float, status: Status, objects: Objects, hidden: Mapping[str, str], *, is_past: bool
) -> ClusterView:
    """Return a view of what the feed has read already. Of the nodes' disks, it has only the rules."""
    return ClusterView(
        cluster,
        now,
        status | {"layout": cluster.layout},
        objects,
        journal_of(cluster, now, hidden, until=cluster.journal_seq if is_past else None),
        no_disk,
        is_past=is_past,
        hidden=hidden,
        read_proxy_notes=partial(load_proxy_notes, cluster.pk),
    )


def gaps_part(view: ClusterView) -> GapsPart:
    """Return the part for a view. If a list is too long, `omitted` counts the entries that matter least."""
    try:
        return _part(view)
    except Exception as error:  # the rest of the feed does not depend on this part
        unreadable.report(error, "the desired state")
        return {"workloads": [], "open": []}


@isolating
def _part(view: ClusterView) -> GapsPart:
    survey = survey_of(view)
    gaps = [gap for gap in survey.gaps if not _points_at_hidden(gap, view.hidden)]
    shown = _most_important(gaps)
    rows = _workload_rows(view, survey, {gap.workload for gap in shown})
    omitted_work = _work_by_place(gaps) - _work_by_place(shown)
    part: GapsPart = {"workloads": rows, "open": _open_rows(shown, omitted_work)}
    omitted = {
        "workloads": len(survey.workloads) - len(rows),
        "open": len(gaps) - len(shown),
        "work": omitted_work.total(),
    }
    return part | {"omitted": omitted} if any(omitted.values()) else part


def _work_by_place(gaps: list[Gap]) -> Counter[Place]:
    work: Counter[Place] = Counter()
    for gap in gaps:
        work[gap.component, gap.kind] += gap.work
    return work


def _open_rows(shown: list[Gap], omitted_work: Counter[Place]) -> list[dict[str, Any]]:
    """The last gap of each component and kind has the work of the omitted ones, so that a card can count it."""
    rows = list(map(_on_wire, shown))
    last_rows = {(row["component"], row["kind"]): row for row in rows}
    for place, row in last_rows.items():
        if work := omitted_work[place]:
            row["omitted_work"] = work
    return rows


def _points_at_hidden(gap: Gap, hidden: Mapping[str, str]) -> bool:
    """A gap is drawn at its component, which would name the suspect. A blind drill has no reasons, and hides all gaps."""
    if hidden.keys() & {CAUSES, EXPLANATIONS, INTERNALS} or not all(hidden.values()):
        return True
    suspects = {gap.component, f"runtime/{gap.node}", f"node/{gap.node}"}
    return any(kind_of(target) == gap.component or target in suspects for target in hidden)


def _most_important(gaps: list[Gap]) -> list[Gap]:
    """Keep the gaps that are held up first, and one of each component and kind before a second one."""
    if len(gaps) <= OPEN_MAX:
        return gaps
    seen: Counter[Place] = Counter()
    ranks = []
    for index, gap in enumerate(gaps):
        ranks.append((gap.held_by is None, seen[gap.component, gap.kind], index))
        seen[gap.component, gap.kind] += 1
    kept = sorted(index for *_, index in sorted(ranks)[:OPEN_MAX])
    return [gaps[index] for index in kept]


def _workload_rows(view: ClusterView, survey: Survey, unfinished: set[str]) -> list[dict[str, Any]]:
    """Of too many workloads, keep those with a gap first, and then those that lack Pods."""
    workloads = survey.workloads
    if len(workloads) > WORKLOADS_MAX:
        by_need = sorted(
            workloads, key=lambda pair: (workload_address(pair[0]) not in unfinished, _is_settled(pair[1]))
        )
        workloads = by_need[:WORKLOADS_MAX]
    rows = [_row(workload, counts, _changed_at(view, workload)) for workload, counts in workloads]
    autoscalers = _autoscalers(view)
    for row in rows:
        if name := autoscalers.get((row["resource"], row["key"])):
            row["autoscaler"] = name
    return rows


def _changed_at(view: ClusterView, workload: Obj) -> float:
    """In an exercise, the time of the last change would point at the workload that it has broken."""
    if view.hidden or not isinstance(view.objects, WatchCache):
        return created_at(workload)
    return spec_changed_at(view.objects, workload)


def _autoscalers(view: ClusterView) -> dict[tuple[str, str], str]:
    """Return the name of each autoscaler, by the resource and the key of its workload."""
    names = {}
    for autoscaler in view.objects.all(AUTOSCALERS):
        key, target = key_of(autoscaler), (autoscaler.get("spec") or {}).get("scaleTargetRef") or {}
        names[WORKLOADS.get(target.get("kind", ""), ""), f"{key.namespace}/{target.get('name')}"] = key.name
    return names


def _is_settled(counts: ReplicaCounts) -> bool:
    return counts.desired == counts.existing == counts.ready == counts.updated


def _row(workload: Obj, counts: ReplicaCounts, changed: float) -> dict[str, Any]:
    return {
        "resource": WORKLOADS[workload["kind"]],
        "key": str(key_of(workload)),
        "desired": counts.desired,
        "existing": counts.existing,
        "ready": counts.ready,
        "updated": counts.updated,
        "changed": changed,
    }


def _on_wire(gap: Gap) -> dict[str, Any]:
    held = gap.held_by and replace(gap.held_by, age=None)  # so that the part does not change with time
    return {
        "kind": gap.kind.value,
        "reason": gap.reason.value,
        "loop": gap.loop,
        "component": gap.component,
        "node": gap.node,
        "resource": gap.resource,
        "key": gap.key,
        "workload": gap.workload,
        "desired": gap.desired,
        "actual": gap.actual,
        "work": gap.work,
        "missing": list(gap.missing[:NAMES_MAX]),
        "stale": list(gap.stale[:NAMES_MAX]),
        "text": describe(gap),
        "held_by": held and {"target": held.target, "subject": held.subject, "state": held.state, "text": str(held)},
    }
