"""A learner's runs. A run saves a checkpoint and queues its report, and leaves the learner's cluster as it is."""

from functools import partial

from core.lib.language import noted, translate_noted
from core.models import ExperimentRun, SavedCheckpoint
from core.simulator.engine.history import checkpoints
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.client import check_admission
from core.simulator.jobs.protocol import JobRefused
from core.simulator.jobs.requesters import requester_of
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.game_days.application_result import ApplicationResult
from core.teaching.game_days.own_application import guard_rails
from core.teaching.game_days.own_application.jobs import measure_application
from core.teaching.game_days.own_application.step import Resilience
from core.teaching.game_days.session import NOT_READY, add_run, best_of, first_pass, outcome_of, queue_measurement
from core.teaching.runs.lab_run import LabSession

NOT_MEASURED = noted("The run could not be measured. Try again, or deploy fewer workloads.")


class ApplicationSession:
    """Works on the resilience step of a lab run during a request."""

    def __init__(self, session: LabSession, step: Resilience) -> None:
        self.session = session
        self.step = step
        self.cluster = session.run.cluster
        self.runs = list(session.run.experiments.all())

    @property
    def is_measuring(self) -> bool:
        """Whether a run waits for its result."""
        return any(run.outcome is None for run in self.runs)

    def obstacles(self) -> list[str]:
        """Return why a run cannot start."""
        return guard_rails.before(self.session.cluster_view, self.session.lab.beginning, self.step)

    def start(self) -> None:
        """Queue a run, unless there is one. Raises BadAnswer."""
        if self.is_measuring:
            return
        if self.obstacles():
            raise BadAnswer(NOT_READY)
        try:
            check_admission("report", requester_of(self.cluster))  # a run that has started is never refused
        except JobRefused as error:
            raise BadAnswer(translate_noted(str(error))) from None
        saved = checkpoints.keep(self.cluster, SavedCheckpoint.Why.ASKED, self.step.id)
        began = self.session.cluster_view.now
        self._queue(add_run(self.session.run, self.runs, began=began, checkpoint=saved.pk, is_over=True))

    def settle(self) -> None:
        """Queue a measurement that a restart has lost, and store the best result."""
        for run in self.runs:
            if run.outcome is None:
                self._queue(run)
        if (best := best_of(self.runs)) and (result := outcome_of(best)):
            spent = result.spent if result.is_met else None
            self.session.store_result(spent, tries=self.runs[-1].number, requested=first_pass(self.runs))

    def _queue(self, run: ExperimentRun) -> None:
        failure = ApplicationResult(self.step.max_outage, problems=[NOT_MEASURED])
        queue_measurement(self.session, run, partial(self._measure, run), failure, is_slow=True)

    def _measure(self, run: ExperimentRun, state: Checkpoint) -> ApplicationResult:
        first = checkpoints.opened(SavedCheckpoint.objects.filter(cluster=self.cluster).earliest("id"))
        is_wanted = ExperimentRun.objects.filter(pk=run.pk).exists
        return measure_application(state, first, self.session.lab, requester_of(self.cluster), is_wanted)
