"""Runs a changed copy of a cluster, and compares it with an unchanged one to decide whether the change is a repair."""

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from enum import StrEnum
from functools import cached_property
from itertools import count, islice
from math import ceil
from typing import NamedTuple, Protocol

from core.analysis.incidents.deadlines import NEVER, NOW
from core.analysis.incidents.detection import detect
from core.analysis.incidents.fixes.calls import TIMEOUT, Call, calls_in, is_repaired
from core.analysis.incidents.objects import JOBS, workload_of
from core.analysis.incidents.problem import Problem
from core.analysis.incidents.repairs import protected_objects, stopped_workloads
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Clause
from core.analysis.why.subjects import address_of
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, is_deleting, is_true, key_of
from core.lib.kube.pods import container_statuses
from core.lib.kube.requests import Request
from core.lib.kube.storage import CLAIMS, is_bound
from core.lib.kube.times import parse_timestamp
from core.lib.language import tr
from core.models import Cluster
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.runner import Runner

STEP, AHEAD = 15, 360  # virtual seconds; the longest back-off of a container is five minutes
STEP_BUDGET = 20.0  # wall seconds
HEALTHY_STEPS = 2  # in a row, because an overloaded or crashing Pod recovers briefly
SETTLE_STEPS = 8  # after the recovery, in which a problem that the change has added can still end
ONSET_MAX = 75  # seconds within which a problem must recur on the unchanged copy
RUN_MAX = 240  # seconds; a container that ran for longer before its last exit is not waited for


class Outcome(StrEnum):
    """What became of the problems."""

    ENDS = "ends"
    ENDS_ANYWAY = "ends anyway"
    CONTINUES = "continues"
    REFUSED = "refused"
    STOPS_WORKLOAD = "stops workload"
    ADDS_PROBLEM = "adds problem"


class Result(NamedTuple):
    """The outcome after `seconds` of virtual time. `message` has the error of the change, or names what it harmed."""

    outcome: Outcome
    seconds: float = 0.0
    message: str = ""
    problems: tuple[Problem, ...] = ()


class Sample(NamedTuple):
    """The problems of a copy by subject, and the calls of its last step, at the cluster time `time`."""

    time: float
    problems: dict[str, Problem]
    calls: dict[Call, bool]


class Goal(Protocol):
    """What a copy must achieve, although `detect` sees no problem in its absence. `goals.py` has them."""

    @property
    def subject(self) -> str:
        """The subject that has a problem for as long as the goal is not met."""

    def is_met(self, copy: Runner) -> bool:
        """Examine a copy. Its time can pass meanwhile."""

    def clauses(self, copy: Runner) -> list[Clause]:
        """Explain why a copy does not meet the goal, unless the explanation of the subject does."""


def view_of(copy: Runner) -> ClusterView:
    """Return the view of a copy at its own time."""
    return replace(ClusterView.bare(Cluster.read(copy.cluster.pk), copy.now()), keeps_ended_outages=True)


class Verifier:
    """Judges copies of `state`, in which `subjects` have problems, `calls` have failed, and a `goal` is not met.

    `view` shows that state.
    """

    def __init__(
        self, state: Checkpoint, subjects: Collection[str], calls: Collection[Call] = (), goal: Goal | None = None
    ) -> None:
        self.state, self._failed_calls, self.goal = state, calls, goal
        self.subjects = {*subjects, goal.subject} if goal else set(subjects)
        self.view = view_of(Runner.restore(state))
        self.protected = protected_objects(self.view, subjects)
        self._control_samples: list[Sample] = []

    def verify(self, copy: Runner, *, patience: float = AHEAD, hold: float = 0, replaces_pods: bool = True) -> Result:
        """Run a changed copy, but only for `patience` seconds if nothing is progressing. A recovery must last for `hold`."""
        samples = self._samples(copy)
        result = self._recovery(samples, patience, hold)
        if result.outcome != Outcome.ENDS:
            return result
        if unaided := self.unaided_recovery(copy.now() - self.state.time):
            return unaided
        if replaces_pods and self._delete_old_pods(copy):
            again = self._recovery(samples, patience)
            if again.outcome != Outcome.ENDS:
                return again
        added = self._added_problems(copy, samples)
        if lost := next(self._lost_objects(view_of(copy)), None):
            return Result(Outcome.STOPS_WORKLOAD, result.seconds, lost)
        if added and all(each.subject in self.subjects for each in added):  # the next mistake has shown only now
            return Result(Outcome.CONTINUES, result.seconds, problems=added)
        return Result(Outcome.ADDS_PROBLEM, result.seconds, added[0].name, added) if added else result

    def unaided_recovery(self, seconds: float) -> Result | None:
        """Return the result of the unchanged copy, if it recovers within this time."""
        result = self._recovery(self._control(seconds), AHEAD)
        return result._replace(outcome=Outcome.ENDS_ANYWAY) if result.outcome == Outcome.ENDS else None

    @property
    def has_recurred(self) -> bool:
        """Whether the unchanged copy has one of the problems, or makes one of the failed calls."""
        return bool(self._onset_steps or self.calls)

    @cached_property
    def calls(self) -> set[Call]:
        """The failed calls that the unchanged copy repeats. Only a goal repeats one that a user has typed."""
        missing = set(self._failed_calls)
        for sample in self._control(TIMEOUT) if missing else ():
            missing -= sample.calls.keys()
            if not missing:
                break
        return set(self._failed_calls) - missing

    def has_harmed(self, copy: Runner) -> bool:
        """Return whether a copy that has not recovered has lost something, or has a new problem beside the subjects'."""
        view = view_of(copy)
        added = {each.subject for each in detect(view) if each.warn_at < NEVER} - self.subjects
        for sample in self._control(copy.now() - self.state.time) if added else ():
            added -= sample.problems.keys()
        return bool(added) or any(self._lost_objects(view))

    @cached_property
    def unchanged_copy(self) -> Runner:
        """The copy with which all tries are compared."""
        return Runner.restore(self.state)

    @cached_property
    def _control_run(self) -> Iterator[Sample]:
        return self._samples(self.unchanged_copy)

    def _control(self, seconds: float) -> Iterator[Sample]:
        """All tries share one unchanged copy, which runs only as far as they ask."""
        for index in range(round(seconds / STEP)):
            if index == len(self._control_samples):
                self._control_samples += islice(self._control_run, 1)
            yield from self._control_samples[index : index + 1]

    @cached_property
    def _old_pods(self) -> list[tuple[str, Obj]]:
        """The Pods of the protected workloads, each with the resource of its workload."""
        owned = ((*workload_of(self.view.objects, "pods", pod), pod) for pod in self.view.objects.all("pods"))
        return [(resource, pod) for resource, owner, pod in owned if (resource, key_of(owner)) in self.protected]

    @cached_property
    def _healthy_steps(self) -> int:
        """A container that keeps exiting must outlive its last run."""
        statuses = (each for _, pod in self._old_pods for each in container_statuses(pod).values())
        exits = (each.get(name, {}).get("terminated", {}) for each in statuses for name in ("state", "lastState"))
        stamps = ((each.get("startedAt"), each.get("finishedAt")) for each in exits)
        runs = (parse_timestamp(end) - parse_timestamp(start) for start, end in stamps if start and end)
        return HEALTHY_STEPS + ceil(max((run for run in runs if run <= RUN_MAX), default=0) / STEP)

    @cached_property
    def _onset_steps(self) -> int:
        """A copy has no journal, so its calls must fail for a while before they are a problem again."""
        samples = enumerate(self._control(ONSET_MAX), 1)
        return next((step for step, sample in samples if not sample.problems.keys().isdisjoint(self.subjects)), 0)

    def _recovery(self, samples: Iterable[Sample], patience: float, hold: float = 0) -> Result:
        """Read samples until the subjects have stayed healthy and the calls have succeeded."""
        known = {call for sample in self._control(STEP) for call in sample.calls} - self.calls
        steps = max(self._healthy_steps, self._onset_steps + 1, hold / STEP)
        healthy: list[float] = []
        calls: dict[Call, bool] = {}
        result = Result(Outcome.CONTINUES)
        for step, sample in enumerate(islice(samples, AHEAD // STEP), 1):
            seconds = sample.time - self.state.time
            problems = tuple(each for each in sample.problems.values() if each.subject in self.subjects)
            has_failed_call = any(sample.calls.get(call) is False for call in self.calls)
            if problems or has_failed_call:
                healthy, calls, result = [], {}, Result(Outcome.CONTINUES, seconds, problems=problems)
                if step * STEP >= patience and all(each.warn_at <= sample.time for each in problems):
                    break
                continue
            healthy, calls, result = [*healthy, seconds], calls | sample.calls, Result(Outcome.CONTINUES, seconds)
            if len(healthy) >= steps and all(
                is_repaired(each, calls, known, len(healthy) * STEP) for each in self.calls
            ):
                return Result(Outcome.ENDS, healthy[0])
        return result

    def _delete_old_pods(self, copy: Runner) -> bool:
        """Return whether there were any. A Pod that has read its configuration earlier can hide a fault."""
        remaining = {pod["metadata"]["uid"] for pod in copy.all("pods") if not is_deleting(pod)}
        replaceable = (pod for resource, pod in self._old_pods if resource not in ("pods", JOBS))
        pods = [pod for pod in replaceable if pod["metadata"]["uid"] in remaining]
        for pod in pods:
            with suppress(ApiError):
                copy.execute(Request("delete", "pods", *key_of(pod), options={"gracePeriodSeconds": 1}))
        return bool(pods)

    def _added_problems(self, copy: Runner, samples: Iterator[Sample]) -> tuple[Problem, ...]:
        """Return the problems that the unchanged copy does not have, and that do not end within SETTLE_STEPS."""
        added: list[Problem] = []
        for sample in islice(samples, SETTLE_STEPS):
            added = [each for each in sample.problems.values() if each.warn_at < NEVER]
            control = self._control(sample.time - self.state.time)
            while added and (unchanged := next(control, None)):
                added = [each for each in added if each.subject not in unchanged.problems.keys() - self.subjects]
            if not added:
                break
        return tuple(each for each in added if each.warn_at <= copy.now())

    def _lost_objects(self, view: ClusterView) -> Iterator[str]:
        """Yield the protected workloads that have stopped, and the bound claims that were deleted."""
        yield from stopped_workloads(self.view, view, self.protected)
        kept = {claim["metadata"]["uid"] for claim in view.objects.all(CLAIMS) if not is_deleting(claim)}
        for claim in filter(is_bound, self.view.objects.all(CLAIMS)):
            if claim["metadata"]["uid"] not in kept and not is_deleting(claim):
                yield f"{claim['kind']} {key_of(claim)}"

    def _samples(self, copy: Runner) -> Iterator[Sample]:
        """Run a copy one step further for each sample."""
        for _ in copy.steps(count(STEP, STEP), STEP_BUDGET):
            unmet = self.goal if self.goal and not self.goal.is_met(copy) else None
            copy.save()
            view = view_of(copy)
            detected = detect(view)
            of_goal = [_problem_of(unmet, detected)] if unmet else []
            problems = (*of_goal, *self._unproven_jobs(view), *reversed(detected))
            yield Sample(view.now, {problem.subject: problem for problem in problems}, calls_in(view, STEP))

    def _unproven_jobs(self, view: ClusterView) -> Iterator[Problem]:
        """A new Job has no problem at first. It must get a ready Pod, and must complete if it had failed."""
        for job in view.objects.all(JOBS):
            before = self.protected.get((JOBS, key_of(job)))
            is_running = job.get("status", {}).get("ready")
            if before and not is_true(job, "Complete") and (is_true(before, "Failed") or not is_running):
                yield Problem(address_of(JOBS, key_of(job)), f"Job {key_of(job)}", tr("not complete"), NEVER)


def _problem_of(goal: Goal, detected: Iterable[Problem]) -> Problem:
    """Return a problem without a name. It is progressing while anything else is, such as a server that starts slowly."""
    warn_at = max((each.warn_at for each in detected if each.warn_at < NEVER), default=NOW)
    return Problem(goal.subject, "", "", warn_at)
