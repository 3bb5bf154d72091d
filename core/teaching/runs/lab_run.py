"""A student's run of a lab: the current step, the answers and the results.

Every action is stored at once in the `LabRun` row, so a reload, another browser or a server restart loses nothing. A step
is judged on request, from everything that happened since it started.
Judging sees the whole cluster, including the components that the dashboard hides.
"""

from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import asdict, replace
from functools import cache, cached_property
from typing import Any

from django.db.models import QuerySet

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube import unreadable
from core.lib.language import marked, phrase, tr
from core.linux.kernel.encoding import from_text
from core.linux.kernel.inodes import Tree
from core.models import Assignment, Cluster, LabRun, SavedCheckpoint
from core.models.prepared import prepared
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints, forks
from core.simulator.faults import NothingToDo, act
from core.simulator.jobs.protocol import JobFailed
from core.teaching.attribution import authors
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.clauses import FileGoal
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Finding, StepResult, StepStatus
from core.teaching.exercise_format.steps import EXPRESSION_STEPS, ActStep, Diagnose, Observe, Predict, Step, Write
from core.teaching.exercise_format.steps.act import command_goals, reads_cluster_files
from core.teaching.exercise_format.steps.broken import broken_result
from core.teaching.exercise_format.steps.order import Arrange
from core.teaching.expressions.cel_context import CelContext, Mark, mark
from core.teaching.expressions.compiling import BadExpression
from core.teaching.expressions.inputs import CommandInput, Inputs
from core.teaching.runs import setup_runner, stand_ins, task_start
from core.teaching.runs.first_try import was_correct
from core.teaching.runs.policy import CLOSED, Policy, policy_of_cluster
from core.teaching.runs.record_store import is_blocked, store_changes, store_restore, with_work
from core.teaching.runs.records import Fact, Record, has_passed, record_of
from core.teaching.runs.result import hidden_parts
from core.teaching.runs.step_position import is_start_undone
from core.teaching.runs.waivers import waive_steps
from core.teaching.scripts.internal_errors import needing_every_object
from core.terminal.workstation.home import history_of
from core.terminal.workstation.task_files import home_revision, learner_files, learner_home_id

__all__ = ["CheckpointGone", "Fact", "LabSession", "Record", "is_revealed", "record_of"]

ANSWERS_MAX = 20  # that a step keeps for a regrade
LASTING_FIELDS = (  # of a record, which *Start over* keeps
    *("tries", "hints", "kept", "first", "setup", "earlier_setups", "gains", "answers", "is_waived"),
    *("is_supplied", "was_supplied", "revealed", "prepared", "supplied_files", "backups", "work_changes", "old_files"),
    *("is_in_place", "was_first_correct"),
)

GONE = marked("the checkpoint for this step no longer exists; start the lab again")
LOCKED = phrase("The answer is known, so this prediction is locked.")
DIAGNOSED = phrase("You have already given your diagnosis for this fault.")
GRADED = phrase("Your instructor has graded this answer, so it is locked.")
NOT_SET_UP = phrase(
    "This step could not prepare your cluster. Undo your faults or complete the earlier steps, and select Start over."
)
SETUP_ERROR = phrase("Details for the author: {problem}")
CHANGED_LATER = phrase("A later step has changed your cluster. Select Start over to work on this step.")
WENT_BACK = phrase("Your cluster has returned to an earlier step. Select Start over to work on this step.")
SUPPLIED = phrase("The lab did this step for you, so it takes no answer.")
NO_PART = phrase("choose a component from the list")
NOT_CHECKED = phrase(
    "This step could not be checked, because cluster-viz cannot read an object. "
    "This is a gap in the simulator, not your mistake."
)
NO_VERDICT = StepResult(StepStatus.OPEN, (Finding(NOT_CHECKED, StepStatus.OPEN),))


class CheckpointGone(LookupError):
    """The checkpoint of a step has been deleted. The message says what to do."""


class LabSession:
    """Works on one lab run during a request. `look` reads the cluster; tests pass one that uses virtual time.

    `inputs` collects what the session reads from the cluster. A read-only session judges, but stores nothing.
    """

    def __init__(
        self,
        run: LabRun,
        lab: Lab,
        look: Callable[[Cluster], ClusterView] = ClusterView.for_judging,
        *,
        is_read_only: bool = False,
    ) -> None:
        self.run = run
        self.lab = lab
        self.is_read_only = is_read_only
        self._look = look
        self.inputs = Inputs()
        run.step = min(
            run.step, len(lab.steps) - 1
        )  # its author may have taken steps away meanwhile, or written others
        if run.pk:  # one that is only graded has no row
            self._begin()
            self._note_graded_files()

    def _note_graded_files(self) -> None:
        """The API server has no lab, so the run tells it where to refuse an instructor's shell."""
        if self.run.checks_files or self.is_read_only:
            return
        if self.lab.experiment is not None or any(map(reads_cluster_files, self.lab.steps)):
            self.run.checks_files = True
            with turn():
                LabRun.objects.filter(pk=self.run.pk).update(checks_files=True)

    @property
    def step(self) -> Step:
        """The current step."""
        return self.lab.steps[self.run.step]

    @cached_property
    def cluster_view(self) -> ClusterView:
        """A view of the cluster, cached until `refresh`."""
        return self._look(self.run.cluster)

    @cached_property
    def policy(self) -> Policy:
        """The rules of the run's assignment."""
        return policy_of_cluster(self.run.cluster)

    @cached_property
    def home_files(self) -> Callable[[], Tree]:
        """Reads the student's home directory. A session that has its own files replaces it."""
        return self._read_home

    def shell_history(self) -> str:
        """Return the content of the student's `~/.bash_history`, whose last command becomes an input of the step."""
        home_id, since = learner_home_id(self.run), self.run.moved or 0
        content = history_of(home_id) if home_id else ""
        self.inputs.command = CommandInput.read(home_id or 0, content, since)
        return content

    def _read_home(self) -> Tree:
        self.inputs.home = self.inputs.home or home_revision(self.run)
        self.inputs.is_volatile |= self.inputs.home is None
        return learner_files(self.run)

    def note_old_files(self, read: Callable[[], Tree]) -> None:
        """In a new run, note the files of earlier work, so that they meet no goal."""
        goals = (goal for step in self.lab.steps if isinstance(step, ActStep) for goal in step.wants)
        if paths := {from_text(goal.path): goal.path for goal in goals if isinstance(goal, FileGoal)}:
            old = {paths[path]: file.mtime for path, file in read().items() if path in paths}
            self._keep(self.step, replace(self._own(), old_files=old))

    def take_waivers(self) -> None:
        """Take the points of the visited steps that an upgrade has made impossible."""
        if not self.is_read_only:
            waive_steps(self.run, WallClock().wall())

    def refresh(self) -> None:
        """Discard the cached view of the cluster."""
        self.run.cluster.reread()
        self.__dict__.pop("cluster_view", None)

    def record(self, step: Step) -> Record | None:
        """Return the stored record of a step, or None if the step has not started."""
        kept = self.run.steps.get(step.id)
        return record_of(kept) if kept else None

    def judge(self) -> StepResult:
        """Return the current result of the step, and store a pass."""
        record = self._own()
        self.inputs.is_volatile |= type(self.step) not in EXPRESSION_STEPS
        if (result := self._without_judging(record)) is not None:
            return result
        context = self.cel_context(self.run.step, self.cluster_view)
        try:
            with needing_every_object(self.skipped_objects()):
                verdict = self.step.judge(context, record.given)
        except BadExpression as error:
            return broken_result(str(error))
        except Exception as error:
            if not isinstance(error, JobFailed):
                unreadable.report(error, f"an object in step {self.step.id}")
            self.inputs.is_volatile = True
            return NO_VERDICT
        if verdict.standing == StepStatus.PASSED and record.passed is None:
            if isinstance(self.step, ActStep) and stand_ins.has_own_stand_ins(self.lab, self.cluster_view):
                self.inputs.is_volatile = True  # no goal reads that ConfigMap
                return stand_ins.REFUSAL
            is_measured = self.step is self.lab.experiment and record.answered > 0
            earned = record.answered if is_measured else WallClock().wall()
            if self.policy.is_closed(earned):
                self.inputs.is_volatile = True  # an extension can reopen it
                return StepResult(StepStatus.OPEN, (Finding(CLOSED, StepStatus.OPEN),))
            if not record.has_earlier_pass:
                record = replace(record, gains=[[earned, 1.0]])
            record = self.with_work(record)
            self._keep(self.step, replace(record, passed=self.cluster_view.now, judged=self.here(), sent=context.sent))
            self.lock_predictions()
        elif verdict.standing == StepStatus.PASSED and not record.has_work() and not command_goals(self.step):
            if isinstance(self.step, ActStep):  # a restore has removed its pass, and later tasks start at the new one
                record = replace(record, judged=self.here(), sent=context.sent)
            self._keep(self.step, self.with_work(record))
        self._veil()
        return verdict

    def skipped_objects(self) -> Iterable[str]:
        """Return the names of the objects that a component skips, if the cluster has yet to decide the step."""
        awaits_cluster = isinstance(self.step, ActStep | Observe) and self._own().passed is None
        return self.cluster_view.simulator_gaps.values() if awaits_cluster else ()

    def _without_judging(self, record: Record) -> StepResult | None:
        """Return the result of a step that a preparation, a set-up or an earlier step decides."""
        is_passed = record.passed is not None
        if record.is_supplied or (
            is_passed and record.is_replayed and record.has_work() and record.passing_answer is None
        ):
            self._veil()
            return StepResult(StepStatus.PASSED if is_passed else StepStatus.OPEN)
        if record.is_ahead and not is_passed and self._lacks_previous_task():
            return StepResult.over((Finding(WENT_BACK, StepStatus.OPEN),))
        if self.step.setup and record.setup_error:
            if record.is_waived:
                return StepResult(StepStatus.OPEN)
            details = [] if self.step.setup.is_hidden else [SETUP_ERROR.format(problem=record.setup_error)]
            return StepResult(StepStatus.OPEN, tuple(Finding(say, StepStatus.WRONG) for say in (NOT_SET_UP, *details)))
        later = self.lab.steps[self.run.step + 1 :]
        if isinstance(self.step, ActStep | Diagnose) and any(setup_runner.is_applied(self.run, each) for each in later):
            return StepResult.over(() if is_passed else (Finding(CHANGED_LATER, StepStatus.OPEN),))
        if isinstance(self.step, ActStep) and not is_passed and is_blocked(self.run, self.step):
            self._veil()
            if record_of(self.run.steps[self.step.after]).has_work(record.kept):
                return StepResult.over((Finding(WENT_BACK, StepStatus.OPEN),))
            return self.step.blocked(self.lab.title_of(self.step.after))
        return None

    def _lacks_previous_task(self) -> bool:
        tasks = [self.record(step) for step in self.lab.steps[: self.run.step] if isinstance(step, ActStep)]
        needs_cluster = isinstance(self.step, ActStep | Diagnose) or self.step.looks_back
        return bool(needs_cluster and tasks and tasks[-1] and not tasks[-1].has_work())

    def with_work(self, record: Record) -> Record:
        """Note that the cluster has the step's work."""
        return record if self.is_read_only else with_work(self.run, record, True)

    @property
    def can_check(self) -> bool:
        """Whether a check could pass the step."""
        is_needed = bool(command_goals(self.step)) and self._own().passed is None
        return is_needed and not self.is_read_only and self._without_judging(self._own()) is None

    def answer(self, text: str) -> StepResult:
        """Store an answer and judge the step. Raises BadAnswer."""
        if why := self._step_refusal() or self._policy_refusal():
            raise BadAnswer(why)
        record, given = self._own(), self._taken(text)
        unanswered = record
        if isinstance(self.step, Diagnose) and given not in self.cluster_view.parts and given not in self.step.targets:
            raise BadAnswer(NO_PART)
        first = record.first if record.tries else given
        if isinstance(self.step, Write) and given != record.given:
            record = replace(record, answered=WallClock().wall())
        if _is_kept_for_regrade(self.step, record, given):
            record = replace(record, answers=[*record.answers, [WallClock().wall(), given]])
        if record.passed is not None and record.passing_answer is None and not isinstance(self.step, Predict):
            record = replace(record, passing_answer=record.given)
        self._keep(self.step, replace(record, given=given, first=first, tries=record.tries + 1, draft=None))
        result = self.judge()
        if result is NO_VERDICT:  # the answer uses no attempt
            self._keep(self.step, unanswered)
        return result

    def store_result(self, given: Any, *, tries: int, requested: float = 0.0) -> None:
        """Store what the server has measured for a step that takes no answer from the student."""
        if (record := self._own()) != (changed := replace(record, given=given, tries=tries, answered=requested)):
            self._keep(self.step, changed)

    def locked(self) -> str:
        """Return why this step takes no more answers, or an empty string."""
        is_question = isinstance(self.step, Diagnose | Write) or hasattr(self.step, "question")
        return self._step_refusal() or (self._policy_refusal() if is_question else "")

    def _policy_refusal(self) -> str:
        return self.policy.answer_refusal(self.step, self._own().tries, WallClock().wall())

    def _step_refusal(self) -> str:
        if self._own().is_supplied:
            return SUPPLIED
        if isinstance(self.step, Diagnose):
            return "" if self._own().given is None else DIAGNOSED
        if not isinstance(self.step, Predict):
            return "" if self._own().awarded is None else GRADED
        self._find_truth(self.run.step, self.step)
        return LOCKED if self._own().truth or is_revealed(self.run.cluster, self.step) else ""

    def write(self, text: str) -> None:
        """Store a draft, which does not count as an answer. Raises BadAnswer."""
        self._keep(self.step, replace(self._own(), draft=self._taken(text)))

    def _taken(self, text: str) -> Any:
        return self.step.take(text.replace("\0", ""))  # the one letter that not every database keeps

    def hint(self) -> str:
        """Reveal and return the next hint. The last one repeats, and a step without hints returns ""."""
        record = self._own()
        if not self.step.hints:
            return ""
        self._keep(self.step, replace(record, hints=min(record.hints + 1, len(self.step.hints))))
        return self.step.hints[min(record.hints, len(self.step.hints) - 1)]

    def go_on(self) -> bool:
        """Move to the next step, whether or not this one is passed. Return False if this is the last step."""
        self.lock_predictions()
        if self.run.step + 1 >= len(self.lab.steps):
            return False
        self._move(self.run.step + 1)
        return True

    def go_to(self, place: int) -> None:
        """Move to a step that the student has already visited."""
        if 0 <= place < len(self.lab.steps) and self.record(self.lab.steps[place]):
            self.lock_predictions()
            self._move(place)

    def start_over(self) -> None:
        """Restore the cluster to the start of the step and clear the answer. Raises CheckpointGone.

        Points, attempts, hints, written answers and locked predictions stay. A wrong diagnosis gets a new fault.
        """
        if self.step.setup and self._own().setup_error:
            self._move(self.run.step)
            return
        kept = SavedCheckpoint.objects.filter(pk=self._own().kept).first()
        if kept is None:
            raise CheckpointGone(tr(GONE))
        self.lock_predictions()
        forks.restore(self.run.cluster, kept, store_restore)
        self.run.refresh_from_db(fields=["steps"])
        for step in self.lab.steps[self.run.step + 1 :]:
            if later := self.record(step):
                self._keep(step, replace(later, judged=None, setup=None, is_attempted=False))
        self.refresh()
        self.reopen()

    def reopen(self) -> None:
        """Begin the step again in a cluster that has just been restored."""
        record = self._own()
        is_locked = isinstance(self.step, Predict) and (
            record.truth or is_revealed(self.run.cluster, self.step) or self._policy_refusal()
        )
        if is_locked and record.truth:
            return
        self.run.cluster.checkpoints.filter(pk=record.check.get("checkpoint", 0)).delete()
        lasting = {name: getattr(record, name) for name in LASTING_FIELDS}
        fresh = Record(mark(self.cluster_view), has_earlier_pass=has_passed(asdict(record)), **lasting)
        if record.passed is not None and record.tries and not isinstance(self.step, Predict):
            fresh = replace(fresh, was_first_correct=was_correct(self.step, asdict(record)))
        if isinstance(self.step, Write):
            fresh = replace(fresh, given=record.given, answered=record.answered, awarded=record.awarded)
        if is_locked:  # by the class's poll: this run has yet to show the answer
            fresh = replace(fresh, given=record.given, passed=record.passed, judged=record.judged)
        if isinstance(self.step, Diagnose):
            is_wrong = record.given not in (None, self.step.target(self.run.cluster.seed, record.draw))
            fresh = replace(fresh, draw=record.draw + is_wrong)
        self._open(fresh)

    def facts(self) -> list[Fact]:
        """Return the predictions whose correct answers are known."""
        found = []
        for place, step in enumerate(self.lab.steps):
            if not isinstance(step, Predict) or self.run.steps.get(step.id, {}).get("given") is None:
                continue
            self._find_truth(place, step)
            if (record := self.record(step)) and record.truth and place <= self.run.step:
                known = record.judged or Mark(0, 0, 0)
                found.append(Fact(step.question, record.given, record.truth, known.seq, known.time))
        return found

    def lock_predictions(self) -> None:
        """Store every answer that the run has shown, also for skipped predictions. Call it before history is lost."""
        for place, step in enumerate(self.lab.steps):
            if isinstance(step, Predict):
                self._find_truth(place, step)

    def _find_truth(self, place: int, step: Predict) -> None:
        record = self.record(step)
        if record is None or record.truth or (record.given is None and not self._has_gone_on(place, record)):
            return
        with suppress(BadExpression, JobFailed):  # nobody will ever know then: the guess has taught what it could
            if step.question.known(self.cel_context(place, self.cluster_view)):
                # Objects and journal are read one after the other while the cluster goes on, so one of them may
                # have been from before it happened. What is kept for good is read once more: all of it afterwards.
                self.refresh()
                context = self.cel_context(place, self.cluster_view)
                with needing_every_object():
                    truth = step.question.known(context)
                self._keep(step, replace(record, truth=truth, judged=self.here(), sent=context.sent))

    def _has_gone_on(self, place: int, record: Record) -> bool:
        """Whether the student left a prediction or changed the cluster. Until then, it does not lock unanswered."""
        if any(step.id in self.run.steps for step in self.lab.steps[place + 1 :]):
            return True
        self.inputs.has_actions = True
        return authors.has_acted(self.run.cluster, record.began.revision, record.began.seq)

    def teacher_faults(self, view: ClusterView) -> authors.Attribution:
        """Return the instructor's actions in this cluster up to `view`."""
        if not self.run.has_teacher_faults:
            return authors.Attribution()
        self.inputs.has_actions = self.inputs.has_instructor = True
        self.inputs.kinds.update(authors.FAULT_KINDS)
        return authors.teacher_faults(view)

    def _own(self) -> Record:
        record = self.record(self.step)
        assert record is not None, "a step where somebody is has begun"
        return record

    def here(self) -> Mark:
        """Return the current position in the history, which includes everything that was just read."""
        row = Cluster.read(self.run.cluster.pk)
        return Mark(self.cluster_view.now, row.revision, row.journal_seq)

    def cel_context(self, place: int, view: ClusterView) -> CelContext:
        """Return the CEL context in which the step with the index `place` is judged at `view`."""
        answers = {}
        for step in self.lab.steps:
            kept, question = self.record(step), getattr(step, "question", None)
            if kept and question:
                answers[question.name] = kept.given
        first = self.record(self.lab.steps[max(0, place - self.lab.steps[place].looks_back)]) or self._own()
        teacher = self.teacher_faults(view)
        context = CelContext(view, first.began, answers, teacher=teacher, draw=first.draw, inputs=self.inputs)
        context = replace(context, is_passed=first.passed is not None, home_files=cache(self.home_files))
        old_files = self.run.steps.get(self.lab.steps[0].id, {}).get("old_files", {})
        passed_steps = {key for key, stored in self.run.steps.items() if has_passed(stored)}
        checked = first.reasons if first.passed is None else None
        return replace(context, old_files=old_files, passed_steps=passed_steps, checked=checked)

    def _begin(self) -> None:
        """Run the step's set-up if the cluster lacks it. On the first visit, save a checkpoint and inject the fault."""
        if self.is_read_only:
            if self.record(self.step) is None:
                self.run.steps[self.step.id] = asdict(Record(mark(self.cluster_view)))
        elif setup_runner.is_due(self.run, self.step):
            is_applied = setup_runner.run_setup(self.run, self.lab, self.step)
            self.refresh()
            if is_applied:
                self._open(self._own())
                self._begin_undone_task()
        elif self.record(self.step) is None:
            self.refresh()
            kept = checkpoints.keep(self.run.cluster, SavedCheckpoint.Why.ASKED, self.step.id)
            self._open(Record(mark(self.cluster_view), kept=kept.pk))

    def _open(self, record: Record) -> None:
        self._keep(self.step, record)
        self._veil()  # before anything breaks: nobody shall see it happen
        if isinstance(self.step, Diagnose):
            target = self.step.target(self.run.cluster.seed, record.draw)
            with suppress(NothingToDo):  # it is broken already
                act(self.run.cluster, self.step.verb, target, self.step.peer, now=lambda _: self.cluster_view.now)
            self.refresh()
            self._keep(self.step, replace(record, began=mark(self.cluster_view)))

    def _veil(self) -> None:
        can_hide = any(step.fog or isinstance(step, Diagnose) for step in self.lab.steps)
        veiled = hidden_parts(self.run, self.lab, list(self.cluster_view.parts) if can_hide else [])
        if veiled != self.run.fog and not self.is_read_only:
            self.run.fog = veiled
            self.run.save(update_fields=["fog"])

    def _move(self, place: int) -> None:
        left = task_start.after_leaving(self.run, self.step, replace(self._own(), preparation={}))
        if left != self._own():
            self._keep(self.step, left)
        self.run.step, self.run.moved = place, WallClock().wall()
        self.run.save(update_fields=["step", "moved"])
        visited = self.record(self.step)
        if visited and visited.setup_error:
            self._keep(self.step, replace(visited, setup_error=""))
        self.refresh()
        self._begin()
        self._begin_undone_task()
        record = self._own()
        if record.is_ahead and record.passed is None and not record.is_supplied and not self._lacks_previous_task():
            self._open(replace(record, began=mark(self.cluster_view), is_ahead=False))
        if visited and isinstance(self.step, ActStep):
            self._keep(self.step, task_start.after_returning(self.run, self.lab, self._own(), mark(self.cluster_view)))

    def _begin_undone_task(self) -> None:
        """Begin a task again whose start a restore has undone, so that no older work meets its goals. Its points stay."""
        record = self._own()
        is_held = record.is_supplied or record.setup_error or record.check or self.is_read_only
        if is_held or not isinstance(self.step, ActStep) or not is_start_undone(self.run, record):
            return
        self.reopen()
        if self._lacks_previous_task():  # *Start over* still leads to the old start, which has that task
            self._keep(self.step, replace(self._own(), is_ahead=record.is_ahead))
        elif self.step.setup is None:  # a set-up saves its own checkpoint
            kept = checkpoints.keep(self.run.cluster, SavedCheckpoint.Why.ASKED, self.step.id)
            self._keep(self.step, replace(self._own(), kept=kept.pk))

    def _keep(self, step: Step, record: Record) -> None:
        if not self.is_read_only:
            store_changes(self.run, step, record, lambda: self.policy.limits_answers(step))


def is_revealed(cluster: Cluster, step: Step) -> bool:
    """Whether the instructor has shown the step's answer to the class of the cluster's student."""
    return any(assignment.has_revealed(step.id) for assignment in _assignments(cluster.pk))


@prepared
def _assignments(cluster_id: int) -> QuerySet[Assignment]:
    return Assignment.objects.filter(students__cluster=cluster_id).only("told", "revealed")


def _is_kept_for_regrade(step: Step, record: Record, given: Any) -> bool:
    has_answer_key = isinstance(step, Arrange) or (isinstance(step, Write) and bool(step.accepted))
    return has_answer_key and len(record.answers) < ANSWERS_MAX and all(given != each for _, each in record.answers)
