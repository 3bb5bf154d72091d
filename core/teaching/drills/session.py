"""A learner's actions in a drill. Each is decided on the locked row of the run, so parallel requests cannot cheat."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, replace
from functools import cached_property, partial

from django.db import transaction
from django.dispatch import Signal

from core.lib.language import noted, phrase, tr
from core.linux.kernel.inodes import Tree
from core.models import Cluster, DrillEvent, ExamTask, LabRun, SavedCheckpoint
from core.models.cluster_ownership import is_for_students
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, take
from core.simulator.jobs.protocol import JobStalled
from core.simulator.jobs.requesters import requester_of
from core.teaching.drills import jobs
from core.teaching.drills.baseline import Setting
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.node_responses import node_responses, without_responses
from core.teaching.drills.overload import judge_within_limit
from core.teaching.drills.results import DrillResult, goal_fields, queued_checkpoint, result_of
from core.teaching.drills.steps import INCOMPLETE, Cause, Debrief, Repair, Ticket
from core.teaching.drills.verdict import Expectations, Verdict
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.expressions.cel_context import Mark
from core.teaching.goals.home_files import checked_files
from core.teaching.runs.lab_run import DIAGNOSED, GONE, CheckpointGone
from core.teaching.runs.policy import CLOSED, DEBRIEF_HELD, Policy, policy_of_cluster
from core.teaching.runs.records import Record, gains_of, record_of, share_of
from core.teaching.runs.result import hidden_parts, lab_of
from core.teaching.runs.teacher_undo import without_instructor
from core.teaching.scripts import checks
from core.teaching.scripts.jobs import with_retry
from core.teaching.scripts.virtual_cluster import state_of
from core.terminal.workstation.task_files import decode_files, encode_files, learner_files, provide_files

__all__ = ["NOT_EVALUATED", "PASSED", "UNAVAILABLE", "DrillSession", "check_scored", "check_starting", "lab_of"]

logger = logging.getLogger(__name__)

LOST_VOLUME = noted("Your instructor deleted a volume, so this check ran without its files.")
PASSED, NOT_EVALUATED = "passed", "not evaluated"
"""What `Record.verdict` starts with, other than a stage at which a check has failed."""

TOO_LATE = phrase("You have opened the debrief, which names the cause.")
NOT_IN_EXAM = phrase("Hints, checks and the debrief are unavailable until the exam ends.")
NO_DIAGNOSIS = phrase("A task has no diagnosis.")
NOT_IN_LIVE_DRILL = phrase("This is unavailable in a live drill.")
UNAVAILABLE = phrase("the drill {name!r} was removed or has an error; your results are kept")

check_starting = Signal()
"""Sent with `run` before a queued check is evaluated, outside a transaction."""

check_scored = Signal()
"""Sent with `session`, `state` and `home` in the transaction that stores a check which earns more than any before it.

In an exam, `state` has no parts, so a receiver must not store it.
"""


class DrillSession:
    """Works on one drill run during a request."""

    def __init__(self, run: LabRun, lab: Lab, files: Tree | None = None) -> None:
        self.run, self.drill = run, DrillLab(lab)
        self._files = files
        self._home: Tree = {}  # when the check was requested
        self._requested = 0.0  # wall-clock time

    @property
    def result(self) -> DrillResult:
        """The outcome so far."""
        return result_of(self.run)

    @cached_property
    def exam_task(self) -> ExamTask | None:
        """The task of an exam that this run is for."""
        return ExamTask.objects.filter(run=self.run).select_related("exam").defer("state").first()

    @property
    def is_in_exam(self) -> bool:
        """Whether the run is a task of an exam whose work has not been stored for checking yet."""
        return self.exam_task is not None and self.exam_task.outcome == ExamTask.Outcome.OPEN

    @property
    def has_diagnosis(self) -> bool:
        """Whether the run asks for a cause, or has stored one. A task does not ask, and neither does an exam."""
        return not self.drill.card.is_task and (self.exam_task is None or self.result.is_answered)

    @cached_property
    def policy(self) -> Policy:
        """The rules of the run's assignment."""
        return policy_of_cluster(self.run.cluster)

    @property
    def is_debrief_held(self) -> bool:
        """Whether the assignment does not let the debrief open yet."""
        return not self.result.has_debrief and self.policy.holds_debrief(WallClock().wall())

    def open_exam_debrief(self) -> None:
        """Open the debrief of an exam's task, once the exam has ended and the policy allows it."""
        if self.exam_task and not (self.result.has_debrief or self.is_in_exam or self.is_debrief_held):
            self.open_debrief()

    @cached_property
    def is_assigned(self) -> bool:
        """Whether the run is the work of a student or a team in a class."""
        return is_for_students(self.run.cluster_id)

    def store_files(self, home: Tree | None = None) -> None:
        """Keep the learner's files for a check that runs later, such as after an exam."""
        if files := self.current_files(home):
            with self._locked():
                self.run.steps[Repair.kind]["files"] = encode_files(files)

    def expectations(self) -> Expectations:
        """Return what a check needs, with the files of the time at which it was requested."""
        record = self.record(Repair.kind)
        files = decode_files(record.files) if self._files is None else self._files
        baseline = frozenset(Setting(*each) for each in record.baseline)
        return replace(self.drill.expectations(record.began.time, baseline), files=files)

    def current_files(self, home: Tree | None = None) -> Tree:
        """Return the learner's files that the goals read, as they are now or in `home`."""
        return checked_files(learner_files(self.run) if home is None else home, self.drill.repair.criteria.conditions)

    def record(self, kind: str) -> Record:
        """Return the record of the ticket, the cause or the repair."""
        return record_of(self.run.steps[kind])

    def hint(self) -> None:
        """Reveal the next hint. Raises BadAnswer in an exam."""
        self._refuse_in_exam()
        with self._locked():
            self.run.steps[Ticket.kind]["hints"] = min(self.result.hints + 1, len(self.drill.ticket.hints))

    def diagnose(self, text: str) -> None:
        """Store the one diagnosis of the run. Sending the same one again does nothing. Raises BadAnswer."""
        self._refuse_in_live_drill()
        if not self.has_diagnosis:
            raise BadAnswer(NO_DIAGNOSIS)
        cause, seed, now = self.drill.cause, self.drill.card.seed, self._mark().time
        given = cause.take(text)
        self._refuse_if_closed()
        with self._locked():
            record = self.record(Cause.kind)
            if record.given == given:
                return
            if self.result.is_answered or self.result.has_debrief:
                raise BadAnswer(DIAGNOSED if self.result.is_answered else TOO_LATE)
            if cause.chosen(given, seed)[0] not in record.offered:
                raise BadAnswer(INCOMPLETE)
            passed = now if cause.is_correct(given, seed) else None
            self.run.steps[Cause.kind] |= {"given": given, "first": given, "tries": 1, "passed": passed}
            self.run.steps[Cause.kind]["gains"] = [] if passed is None else [[WallClock().wall(), 1.0]]

    def check(self) -> None:
        """Queue a check of the cluster as it is now. It counts from now, unless the learner has given up."""
        self._refuse_in_exam()
        self._refuse_if_closed()
        if checks.position(self.run.pk) is None and not queued_checkpoint(self.run):
            state = state_of(self.run.cluster)
            home = learner_files(self.run)
            files = checked_files(home, self.drill.repair.criteria.conditions)
            own = DrillSession(LabRun.objects.select_related("cluster").get(pk=self.run.pk), self.drill.lab, files)
            own._home, own._requested = home, WallClock().wall()
            own.run.edition = self.run.edition  # that of its drill
            counts = not (own.result.has_debrief or own.result.is_abandoned)
            if counts and own.is_assigned and not own.exam_task and not own._save_request(files):
                return
            checks.submit(
                self.run.pk, partial(own.judge, state, counts=counts), requester=requester_of(own.run.cluster)
            )

    def _save_request(self, files: Tree) -> bool:
        """Store what `repeat_check` needs. Return False if a parallel request was first."""
        cluster = self.run.cluster
        saved = checkpoints.keep(cluster, SavedCheckpoint.Why.ASKED, Repair.kind, found=take(cluster, past=0))
        with self._locked():
            if queued_checkpoint(self.run):
                saved.delete()
                return False
            self.run.steps[Repair.kind] |= {"kept": saved.pk, "files": encode_files(files), "answered": self._requested}
        return True

    def repeat_check(self) -> None:
        """Judge the stored request for a check, if it still has no verdict."""
        record = self.record(Repair.kind)
        if not record.kept:
            return
        try:
            self._files, self._requested = decode_files(record.files), record.answered
            self._home = learner_files(self.run) | self._files
            self.judge(checkpoints.opened(self.run.cluster.checkpoints.get(pk=record.kept)), counts=True)
        except Exception:  # otherwise, it would be queued forever
            logger.exception("Cannot repeat the check of run %s", self.run.pk)
            self.store(Verdict(NOT_EVALUATED), state_of(self.run.cluster), counts=False)

    def abandon_repair(self) -> None:
        """Give up the points of the repair, to see the choices of the diagnosis. Raises BadAnswer."""
        self._refuse_in_live_drill()
        self._refuse_in_exam()
        self._refuse_if_closed()
        with self._locked():
            if self.are_choices_hidden:
                self.run.steps[Repair.kind]["is_abandoned"] = True

    @property
    def are_choices_hidden(self) -> bool:
        """Whether the diagnosis waits for the repair, because its choices would narrow down the cause."""
        result = self.result
        if result.is_task or self.exam_task or result.is_answered or result.has_debrief:
            return False
        return self.record(Cause.kind).follows_repair and not result.is_repair_decided

    def open_debrief(self) -> None:
        """Reveal everything. Nothing earns points afterward."""
        self._refuse_in_exam()
        if self.is_debrief_held:
            raise BadAnswer(DEBRIEF_HELD)
        here = self._mark()
        with self._locked():
            self.run.steps.setdefault(Debrief.kind, asdict(Record(here, passed=here.time)))

    @property
    def is_comparing(self) -> bool:
        """Whether the debrief of an outage still waits for the untouched run."""
        is_open = self.drill.card.is_outage and self.result.has_debrief
        return is_open and "times" not in self.record(Debrief.kind).comparison

    def store_comparison(self, comparison: dict[str, object]) -> None:
        """Store the progress or the result of that run. The first result stays."""
        with self._locked():
            if self.is_comparing:
                self.run.steps[Debrief.kind]["comparison"] = comparison

    def start_over(self) -> None:
        """Restore the cluster and the set-up's files. The diagnosis and the points stay. Raises CheckpointGone."""
        self._refuse_in_live_drill()
        try:
            forks.go_back(self.run.cluster)
        except forks.NoCheckpoint:
            raise CheckpointGone(tr(GONE)) from None
        with self._locked():
            self.run.steps[Repair.kind] |= {"verdict": [], "met": [], "failures": {}}
        provide_files(self.run)

    def reopen(self) -> None:
        """Withdraw the verdict, the hints and the debrief of a task whose exam continues."""
        self.withdraw_verdict()
        with self._locked():
            self.run.steps.pop(Debrief.kind, None)
            self.run.steps[Ticket.kind]["hints"] = 0
            self.run.steps[Repair.kind] |= {"files": {}, "is_abandoned": False}

    def withdraw_verdict(self) -> None:
        """Forget every check, so that the next one counts even if it is worse."""
        with self._locked():
            self.run.steps[Repair.kind] |= {"verdict": [], "met": [], "failures": {}, "reasons": {}}
            self.run.steps[Repair.kind] |= {"earned": 0, "tries": 0, "passed": None, "gains": []}
            self.run.events.filter(kind=DrillEvent.Kind.RECOVERY).delete()

    def judge(self, state: Checkpoint, *, counts: bool) -> str:
        """Check a copy of the cluster, and store the verdict. Return PASSED, NOT_EVALUATED or the stage that failed.

        If a regrade has moved the run to another edition meanwhile, that edition checks the copy again.
        """
        check_starting.send(DrillSession, run=self.run)
        try:
            verdict = self.evaluate(state)
        except jobs.JobFailed as error:
            logger.warning("cannot check the drill %s: %s", self.run.lab, error)
            if isinstance(error, JobStalled) and queued_checkpoint(self.run):
                return NOT_EVALUATED  # `lost_checks` queues the stored request again
            verdict = Verdict(NOT_EVALUATED)
        with turn(), transaction.atomic():
            row = LabRun.objects.select_for_update().only("edition").filter(pk=self.run.pk).first()
            if row is None or row.edition == self.run.edition:
                self.store(verdict, state, counts=counts)
                return verdict.stage or PASSED
        self.run.edition = row.edition
        self.drill = DrillLab(lab_of(self.run))
        self._files = checked_files(self._home, self.drill.repair.criteria.conditions)
        return self.judge(state, counts=counts)

    def signing_key(self) -> str:
        """Return the key that signs the cluster's tokens, and seeds the random values of a check."""
        return Cluster.objects.filter(pk=self.run.cluster_id).values_list("signing_key", flat=True).first() or ""

    def evaluate(self, state: Checkpoint) -> Verdict:
        """Return the verdict on a copy of the cluster, and store nothing. Raises JobFailed."""
        return with_retry(partial(self._evaluate_once, state))

    def _evaluate_once(self, state: Checkpoint) -> Verdict:
        key = self.signing_key()
        state = replace(state, cluster=state.cluster.with_values(signing_key=key))  # an exam's copy has none
        own, restored = without_instructor(self.run, state, jobs.call)
        expectations = self.expectations()
        allow = (*expectations.criteria.allow, *(f"data {name}" for name in restored))
        expectations = replace(expectations, criteria=replace(expectations.criteria, allow=allow), secret=key)
        verdict = judge_within_limit(own, expectations, self.drill)
        if verdict.stage and (responses := node_responses(self.run, state)):  # a solution can also need a cordon
            second = judge_within_limit(jobs.call(without_responses, own, responses), expectations, self.drill)
            verdict = second if second.earned >= verdict.earned else verdict
        if verdict.stage and any(name.startswith("persistentvolume") for name in restored):
            if self.exam_task:
                raise jobs.JobFailed("the instructor has deleted a volume, whose files cannot be restored")
            return verdict._replace(problems=(*verdict.problems, LOST_VOLUME))
        return verdict

    def store(self, verdict: Verdict, state: Checkpoint, *, counts: bool) -> None:
        """Store the verdict on `state`."""
        stage, problems = verdict.stage, verdict.problems
        with suppress(LabRun.DoesNotExist), self._locked():
            stored, before = self.run.steps[Repair.kind], self.result
            gains = gains_of(stored)
            if saved := queued_checkpoint(self.run):
                SavedCheckpoint.objects.filter(pk=saved, cluster=self.run.cluster_id).delete()
                stored |= {"kept": 0, "files": {}}
            if before.is_task and not before.earned and self.is_assigned and not self.exam_task:
                stored["maximum"] = self.drill.repair.criteria.maximum  # a regrade may have changed it
            stored["verdict"] = [stage or PASSED, *problems]
            stored |= goal_fields(stored, verdict, counts=counts)
            if counts and stage != NOT_EVALUATED and stored["passed"] is None:
                stored |= {"tries": stored["tries"] + 1, "passed": None if stage else state.time}
                stored["answered"] = self._requested
                if not stage:
                    (cluster,) = state.cluster
                    self.run.events.create(kind=DrillEvent.Kind.RECOVERY, time=state.time, revision=cluster["revision"])
            if (self.result.earned, self.result.is_repaired) != (before.earned, before.is_repaired):
                stored["gains"] = [*gains, [self._requested, share_of(stored)]]
                check_scored.send(DrillSession, session=self, state=state, home=self._home)

    def _refuse_in_exam(self) -> None:
        if self.is_in_exam:
            raise BadAnswer(NOT_IN_EXAM)
        if self.exam_task and self.is_debrief_held:
            raise BadAnswer(DEBRIEF_HELD)

    def _refuse_in_live_drill(self) -> None:
        if self.policy.is_live:
            raise BadAnswer(NOT_IN_LIVE_DRILL)

    def _refuse_if_closed(self) -> None:
        """An exam has its own deadline, and nothing counts after the debrief."""
        if not self.exam_task and not self.result.has_debrief and self.policy.is_closed(WallClock().wall()):
            raise BadAnswer(CLOSED)

    def _mark(self) -> Mark:
        cluster = Cluster.read(self.run.cluster_id)
        return Mark(WallClock().now(cluster), cluster.revision, cluster.journal_seq)

    @contextmanager
    def _locked(self) -> Iterator[None]:
        """Read the records, let the caller change them, and store them with what follows from them."""
        run = self.run
        with turn(), transaction.atomic():
            row = LabRun.objects.select_for_update().get(pk=run.pk)
            run.steps, run.moved, before = row.steps, row.moved, result_of(row)
            yield
            if self.result != before and not before.is_finished:
                run.moved = WallClock().wall()
            run.step = _current_step(self.result)
            run.fog = hidden_parts(run, self.drill.lab, [])
            run.save(update_fields=["steps", "step", "moved", "fog"])


def _current_step(result: DrillResult) -> int:
    """Return the position that a class's console shows."""
    if result.is_task:
        return 2 if result.has_debrief else 1 if result.checks else 0
    return 3 if result.has_debrief else 2 if result.is_answered else 1 if result.checks else 0
