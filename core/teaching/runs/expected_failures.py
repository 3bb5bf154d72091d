"""Decides which problems of a run's cluster are failures that its lab has declared.

A declaration covers its step. After that step, it covers only a failure that has lasted since then. Nothing is stored
for this: the run has the start of each step, and the cluster's history has the start of each failure.
"""

from collections.abc import Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from core.analysis.incidents.causes import CauseFinder
from core.analysis.incidents.changes import SLACK, Change, ChangeLog
from core.analysis.incidents.ended import had_problem_before
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.models import LabRun
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.expressions.cel_context import Mark
from core.web.dashboard.application.objects import path_patterns

TIMESTAMP_SECONDS = 1.0  # the resolution of an object's timestamps
LOOKBACKS_MAX = 40  # changes before which the cluster is read again; each read is cached


class Declaration(NamedTuple):
    """The subjects that a step declares, and its period. It has no `end` while it is the current or the newest step."""

    patterns: tuple[str, ...]
    start: float
    end: Mark | None


class ExpectedFailures:
    """The declarations of the steps that a student has opened."""

    def __init__(self, lab: Lab, run: LabRun) -> None:
        step = lab.steps[run.step] if run.step < len(lab.steps) else None
        self._reported = step.expected_incidents if step else ()
        self._intended = step.expected_failures if step else ()
        self._declarations = [each for each in _declarations(lab, run) if each.patterns]

    def among(self, view: ClusterView, problems: Iterable[Problem]) -> list[Problem]:
        """Return the problems that are expected at the time of `view`."""
        finder = CauseFinder(view)
        return [
            problem
            for problem in problems
            if any(end is None or _has_lasted(finder, problem, end) for end in self._ends(problem, view.now))
        ]

    def included(self, log: ChangeLog, problem: Problem, start: float, end: float) -> bool:
        """Return whether a problem that lasted from `start` to `end` was expected."""
        return any(
            step_end is None or all(time > start + SLACK for time in log.times_after(step_end.revision, step_end.seq))
            for step_end in self._ends(problem, end)
        )

    def needs_no_repair(self, subject: str) -> bool:
        """Return whether the current step both reports a subject's failure and expects it."""
        return all(any(_names(each, subject) for each in patterns) for patterns in (self._reported, self._intended))

    def _ends(self, problem: Problem, now: float) -> list[Mark | None]:
        """Return the end of each step that declares the problem and has started by `now`, newest first."""
        if matches(self._reported, problem):
            return []
        started = (each for each in reversed(self._declarations) if each.start <= now + SLACK)
        return [each.end for each in started if matches(each.patterns, problem)]


def matches(patterns: Sequence[str], problem: Problem) -> bool:
    """Return whether the patterns name a problem's subject, or every failing Pod of a workload."""
    if any(_names(pattern, problem.subject) for pattern in patterns):
        return True
    pods = problem.affected if problem.source == Source.OBJECT else ()
    return bool(pods) and all(any(_names(pattern, pod) for pattern in patterns) for pod in pods)


def _names(pattern: str, subject: str) -> bool:
    """An object can have several subjects, such as `service/default/web`, `object/services/default/web` and `services/`."""
    paths = path_patterns([subject])
    is_same_object = any(fnmatchcase(path, each) for path in paths for each in path_patterns([pattern]))
    return is_same_object or fnmatchcase(subject, pattern)


def _declarations(lab: Lab, run: LabRun) -> Iterator[Declaration]:
    """If the student starts a step over, the later steps keep their old marks. They count again once they are reached."""
    yield Declaration(lab.expected_failures, 0.0, None)
    marks = {place: Mark(**run.steps[step.id]["began"]) for place, step in enumerate(lab.steps) if step.id in run.steps}
    start = Mark(0.0, 0, 0)
    for place, began in marks.items():
        if _position(began) >= _position(start):
            start = began
        elif place > run.step:
            continue
        later = (mark for other, mark in marks.items() if other > place and _position(mark) >= _position(start))
        patterns = (*lab.steps[place].expected_failures, *lab.steps[place].expected_incidents)
        yield Declaration(patterns, start.time, None if place == run.step else next(later, None))


def _position(mark: Mark) -> tuple[int, int]:
    """Starting over turns the clock back, but never these numbers."""
    return mark.seq, mark.revision


def _has_lasted(finder: CauseFinder, problem: Problem, step_end: Mark) -> bool:
    """Return whether a problem began before a step ended, or is a late effect of what had happened by then."""
    view, changes = finder.view, finder.log.times_after(step_end.revision, step_end.seq)
    can_look_back = 0 < len(changes) <= LOOKBACKS_MAX and not problem.target  # no change records an edit on a node
    if can_look_back and had_problem_before(view.cluster, problem.subject, changes):
        return True
    finding = finder.find(problem)
    onset = view.now if finding.since is None else finding.since
    if onset <= step_end.time - TIMESTAMP_SECONDS:
        return True
    if finding.cause and _is_after(finding.cause, step_end):
        return False
    if finding.cause and not finding.cause.resource:  # a fault or a node's file, which can take minutes to do harm
        return True
    return all(time > onset + TIMESTAMP_SECONDS for time in changes)


def _is_after(change: Change, mark: Mark) -> bool:
    """While the clock is paused, only the numbers give the order."""
    if change.resource:
        return change.number > mark.revision
    return change.number > mark.seq if change.event else change.time > mark.time
