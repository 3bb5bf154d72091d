"""A learner's runs of a game day's experiment.

A run starts the chaos experiment in the learner's cluster, where they watch it, and queues the same experiment on a copy.
The copy's result is shown once both have ended.
"""

import logging
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict
from functools import cached_property

from django.db import transaction

from core.journal.traffic import counts_between
from core.lib.language import noted, phrase
from core.models import ChaosExperiment, ExperimentRun, LabRun, SavedCheckpoint
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.history.clusterfile import BadFile
from core.simulator.engine.history.skips import active_skip
from core.simulator.engine.injection import chaos
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.loop import control
from core.simulator.faults import NothingToDo
from core.simulator.jobs.protocol import JobStalled
from core.simulator.jobs.requesters import requester_of
from core.teaching.drills import jobs
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.game_days import guard_rails
from core.teaching.game_days.application_result import ApplicationResult
from core.teaching.game_days.budget import Result
from core.teaching.game_days.design import design_of
from core.teaching.game_days.measuring import chaos_experiment, faults_of, measure
from core.teaching.game_days.replicas import average_cpu, ready_replicas, versions_of
from core.teaching.game_days.step import Experiment
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.record_store import store_restore
from core.teaching.runs.teacher_undo import without_instructor
from core.teaching.scripts import checks
from core.teaching.scripts.jobs import with_retry

logger = logging.getLogger(__name__)

SPEED = 10.0
RUNS_MAX = 20  # that are kept of one game day

NO_EXPERIMENT = phrase("This step has no experiment.")
NOT_READY = phrase("The experiment cannot start yet.")
REWIND_FIRST = phrase("Wait for the result, and rewind the cluster before you start again.")
NO_CHECKPOINT = phrase("The checkpoint of this run no longer exists. Select Start over.")
NOT_MEASURED = noted("The run could not be measured. Rewind and try again.")


def outcome_of(run: ExperimentRun) -> Result | ApplicationResult | None:
    """Return the result of a run of either kind of step, or None while the learner cannot see it yet."""
    if not run.is_over or run.outcome is None:
        return None
    return ApplicationResult(**run.outcome) if "limits" in run.outcome else Result(**run.outcome)


def result_of(run: ExperimentRun) -> Result | None:
    """Like `outcome_of`, for the runs of an experiment step."""
    return result if isinstance(result := outcome_of(run), Result) else None


def best_of(runs: list[ExperimentRun]) -> ExperimentRun | None:
    """Return the best finished run among those that count."""
    ranks = {run: result.rank for run in runs if (result := outcome_of(run)) and not result.problems}
    return min(ranks, key=ranks.__getitem__, default=None)


def first_pass(runs: list[ExperimentRun]) -> float:
    """Return the wall-clock time at which the first passing run was started, or 0."""
    return next((run.requested for run in runs if (result := outcome_of(run)) and result.is_met), 0.0)


def add_run(lab_run: LabRun, runs: list[ExperimentRun], **values: object) -> ExperimentRun:
    """Store the run that follows `runs`, and delete the oldest ones, except for the best."""
    number = runs[-1].number + 1 if runs else 1
    values["requested"] = WallClock().wall()
    surplus = [run.pk for run in runs[: 1 - RUNS_MAX] if run != best_of(runs)]
    with turn(), transaction.atomic():
        ExperimentRun.objects.filter(pk__in=surplus).delete()
        run, _ = ExperimentRun.objects.get_or_create(run=lab_run, number=number, defaults=values)
    return run


def queue_measurement(
    session: LabSession,
    run: ExperimentRun,
    measure_state: Callable[[Checkpoint], Result | ApplicationResult],
    failure: Result | ApplicationResult,
    *,
    is_slow: bool = False,
) -> None:
    """Measure the checkpoint of a run in the background, and store the result, or `failure` if there is none."""

    def measure_checkpoint() -> Result | ApplicationResult:
        state = checkpoints.opened(SavedCheckpoint.objects.get(pk=run.checkpoint, cluster=session.run.cluster_id))
        state, _ = without_instructor(session.run, state, jobs.call)
        return measure_state(state)

    def store_result() -> None:
        unmeasured = ExperimentRun.objects.filter(pk=run.pk, outcome__isnull=True)
        if not unmeasured.exists():
            return
        try:
            result = with_retry(measure_checkpoint)
        except JobStalled:
            return  # `settle` queues the run again
        except (jobs.JobFailed, BadFile, SavedCheckpoint.DoesNotExist) as error:
            logger.warning("cannot measure the game day %s: %s", session.lab.name, error)
            result = failure
        with turn():
            unmeasured.update(outcome=asdict(result))

    checks.submit(session.run.pk, store_result, is_slow=is_slow, requester=requester_of(session.run.cluster))


class GameDaySession:
    """Works on the experiment step of a lab run during a request. Raises BadAnswer at any other step."""

    def __init__(self, session: LabSession) -> None:
        if not isinstance(session.step, Experiment):
            raise BadAnswer(NO_EXPERIMENT)
        self.session, self.cluster = session, session.run.cluster
        self.step = session.step

    @cached_property
    def runs(self) -> list[ExperimentRun]:
        """All runs, oldest first."""
        return list(self.session.run.experiments.all())

    @cached_property
    def current(self) -> tuple[ExperimentRun, ChaosExperiment] | None:
        """The run whose chaos experiment the cluster is in or has been through, unless it was rewound since."""
        runs = self.runs[::-1]  # read first, because a parallel start creates its chaos experiment before its run
        started = {row.began: row for row in ChaosExperiment.objects.filter(cluster=self.cluster)}
        return next(((run, started[run.began]) for run in runs if run.began in started), None)

    def obstacles(self) -> list[str]:
        """Return why the experiment cannot start."""
        return guard_rails.before(self.session.cluster_view, self.session.lab.beginning, self.step)

    def start(self) -> None:
        """Save a checkpoint, and start the experiment with a fast clock. Raises BadAnswer."""
        self.settle()
        if self.current or any(run.outcome is None for run in self.runs):
            raise BadAnswer(REWIND_FIRST)
        if self.obstacles():
            raise BadAnswer(NOT_READY)
        view = self.session.cluster_view
        text, design = chaos_experiment(view, self.session.lab.beginning, self.step), design_of(view.objects)
        saved = checkpoints.keep(self.cluster, SavedCheckpoint.Why.ASKED, self.step.id)
        try:
            chaos.start(self.cluster, text)
        except NothingToDo:  # a parallel request was first
            raise BadAnswer(REWIND_FIRST) from None
        began = ChaosExperiment.objects.filter(cluster=self.cluster).latest("id").began
        self._queue(add_run(self.session.run, self.runs, began=began, checkpoint=saved.pk, design=design))
        control.set_speed(self.cluster, SPEED)
        if self.cluster.paused:
            control.resume(self.cluster)

    def skip(self) -> None:
        """Stop the experiment in the learner's cluster. The copy still goes through all of it."""
        with suppress(NothingToDo):
            if self.current:
                chaos.stop(self.cluster)

    def rewind(self, number: int | None) -> None:
        """Restore the cluster as it was before a run, by default the current one. Raises BadAnswer."""
        wanted = self.current[0].number if number is None and self.current else number
        for run in (run for run in self.runs if run.number == wanted):
            self.session.lock_predictions()
            try:
                forks.go_back(self.cluster, run.checkpoint, notify=store_restore)
            except forks.NoCheckpoint:
                raise BadAnswer(NO_CHECKPOINT) from None
            self.session.run.refresh_from_db(fields=["steps"])

    def live(self) -> Result | None:
        """Return the estimate from the requests of the learner's cluster so far, while its experiment runs."""
        if self.current is None or self.current[0].is_over:
            return None
        (run, experiment), objective, now = self.current, self.step.objective, self.session.cluster_view.now
        counts = counts_between(self.cluster.pk, run.began, now)
        bad = objective.bad_requests(counts, str(self.step.tiers[0]), run.began)[: max(0, int(now - run.began))]
        versions = versions_of(self.cluster.pk, self.session.lab.beginning, run.began, len(bad))
        replicas, cpu = ready_replicas(versions), average_cpu(versions, len(bad))
        return Result(bad, objective.budget, objective.requests, faults_of(experiment.text), replicas=replicas, cpu=cpu)

    def settle(self) -> None:
        """Note the runs that have ended, queue a measurement that a restart has lost, and store the best result."""
        running = self.current[0] if self.current and self.current[1].ended is None else None
        for run in self.runs:
            if not run.is_over and run != running:
                run.is_over = True
                with turn():
                    run.save(update_fields=["is_over"])
                skip = active_skip(self.cluster)
                speed = skip.speed_after if skip else self.cluster.speed
                if speed == SPEED and running is None:
                    control.set_speed(self.cluster, 1.0)
            if run.outcome is None:
                self._queue(run)
        if (best := best_of(self.runs)) and (result := result_of(best)):
            self.session.store_result(result.spent, tries=self.runs[-1].number, requested=first_pass(self.runs))

    def _queue(self, run: ExperimentRun) -> None:
        objective = self.step.objective
        failure = Result([], objective.budget, objective.requests, problems=[NOT_MEASURED])
        queue_measurement(self.session, run, self._measure, failure)

    def _measure(self, state: Checkpoint) -> Result:
        return jobs.call(measure, state, self.session.lab.beginning, self.step)
