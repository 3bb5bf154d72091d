"""The list of a cluster's problems. The top bar, the line, Find, the text view, recordings and `why` all read it."""

from dataclasses import replace
from functools import cache
from typing import cast

from core.analysis.incidents.calls import call_problems
from core.analysis.incidents.components import component_problems
from core.analysis.incidents.objects import object_problems, stuck_objects
from core.analysis.incidents.open_work import without_open_work
from core.analysis.incidents.problem import Problem
from core.analysis.incidents.requests import closed_ports, request_problems
from core.analysis.readmodel.cluster_view import ClusterView, Journal
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import EXPLANATIONS


@isolating
def detect(view: ClusterView) -> list[Problem]:
    """Return one problem for each subject that fails or is progressing, most urgent first. A drill has none."""
    if EXPLANATIONS in view.hidden:
        return []
    found = [
        *component_problems(view),
        *without_open_work(view, [*object_problems(view), *stuck_objects(view)]),
        *closed_ports(view),
        *request_problems(view),
        *call_problems(view),
    ]
    first: dict[tuple[str, str, str], Problem] = {}
    for problem in sorted(found, key=lambda each: (each.warn_at > view.now, each.source)):
        first.setdefault((problem.subject, problem.fault, problem.fault and problem.symptom), problem)
    return list(first.values())


def failing(view: ClusterView) -> list[Problem]:
    """Return the problems without those that are only progressing."""
    return [problem for problem in detect(view) if problem.warn_at <= view.now]


def with_cached_reads(view: ClusterView) -> ClusterView:
    """Return a view that reads each disk and each journal query once, for explaining many problems."""
    return replace(
        view, disk=cache(view.disk), journal=cast("Journal", cache(view.journal)), traffic=cache(view.traffic)
    )
