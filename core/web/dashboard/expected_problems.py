"""Separates the failures that a lab expects from the incidents. The diagram draws both."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from core.analysis.incidents.changes import ChangeLog
from core.analysis.incidents.ended import Ended
from core.analysis.incidents.problem import Problem
from core.analysis.readmodel.cluster_view import ClusterView
from core.web.common import hooks


def split_expected(view: ClusterView, problems: Sequence[Problem]) -> tuple[list[Problem], list[Problem]]:
    """Return the problems that are incidents, and those that the cluster's lab expects."""
    failures = hooks.expected_failures(view.cluster) if problems else None
    expected = failures.among(view, problems) if failures else []
    return [problem for problem in problems if problem not in expected], expected


def needs_no_repair(view: ClusterView, subject: str) -> bool:
    """Return whether the cluster's lab shows the subject's failure only for the student to watch."""
    failures = hooks.expected_failures(view.cluster)
    return bool(failures and failures.needs_no_repair(subject))


def without_expected(view: ClusterView, ended: Sequence[Ended]) -> Iterator[Ended]:
    """Yield the incidents that have ended, without the problems that the cluster's lab expected."""
    failures = hooks.expected_failures(view.cluster) if ended else None
    log = ChangeLog(view)
    for each in ended:
        problems = each.incident.problems
        if failures:
            problems = tuple(one for one in problems if not failures.included(log, one, each.start, each.end))
        if problems:
            yield each._replace(incident=replace(each.incident, problems=problems))
