"""Plays a solution, and yields the result of each step. It stops at the first step that fails.

A step without commands is not proven. If it is a task, the cluster lacks its work from then on, so a later step that
fails may be correct. That step and the remaining ones are then not proven either.
"""

import re
from collections.abc import Iterator

from core.lib.language import phrase
from core.teaching.authoring.solutions.goal_trials import WAIT_MIN, OpenedTask, holds_after
from core.teaching.authoring.solutions.incident_log import IncidentLog
from core.teaching.authoring.solutions.player import WORDS, Player
from core.teaching.authoring.solutions.reasons import goal_messages, reasons, unmet_findings
from core.teaching.exercise_format.loading.loader import LESSON
from core.teaching.exercise_format.model.lab import find_step
from core.teaching.exercise_format.model.step import Step, StepStatus
from core.teaching.exercise_format.steps import ActStep, Diagnose, Predict
from core.teaching.runs.records import has_passed
from core.teaching.scripts.proof import NOT_PROVEN, Note, command_message
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import Script
from core.teaching.scripts.virtual_cluster import ScriptFailed, expect

STATUS_LINE = re.compile(r"not yet$|\s*(open|wrong|passed)(: |$)")  # below a `next` that is meant to be refused

NO_SOLUTION = phrase("This step has no solution, so it is not proven.")
MET_AT_START = phrase(
    "The goals are already met when this task opens, so a student passes it without doing anything. "
    "Add a goal that only the solution meets."
)
MET_BY_WAITING = phrase("A student passes this task by only waiting. Add a goal that only the solution meets.")
NEEDS_TIME = phrase("The goals are met a little later. End the solution with `> settle`, or with `> run 60s`.")
NOT_PASSED = phrase("The solution does not pass this step.")
WRONG_ANSWER = phrase("The solution gives an answer that is not correct in its cluster.")
SETUP_FAILED = phrase("The commands that prepare this step fail. {problem}")
NEVER_SHOWN = phrase("No later step shows the answer to this prediction. Add a task after it that shows the answer.")
NOT_SHOWN_YET = phrase("The task that shows the answer to this prediction is not proven.")
NOT_CONFIRMED = phrase(
    "After the task “{title}”, the cluster does not show the answer that is marked as correct: {goal}"
)
AFTER_UNSOLVED = phrase("This step is not proven, because the earlier step “{title}” has no solution.")


class StepFailed(Exception):
    """Ends a proof."""

    def __init__(self, place: int, text: str, *messages: str) -> None:
        super().__init__(text)
        self.place, self.messages = place, messages


class StepProofs:
    """One play of a solution.

    is_whole        whether the player has all steps of the lab, and not only those before a mistake
    tests_openings  whether a task must be unmet when it opens, and after only waiting
    """

    def __init__(self, player: Player, solution: Script, *, is_whole: bool = True, tests_openings: bool = True) -> None:
        self._player, self._solution, self._is_whole = player, solution, is_whole
        self._tests_openings = tests_openings
        self._steps = player.lab.steps
        self._incidents = IncidentLog(player)
        self._commands: list[Exchange] = []  # that the current step has run
        self._opened: OpenedTask | None = None
        self._unsolved: Step | None = None  # the first step whose work the cluster lacks
        self._predictions: dict[int, Predict] = {}  # those without a result
        self._confirmed: set[int] = set()  # those whose `shown_by` has held
        self._last_task = -1
        self._has_ended = False

    @property
    def _place(self) -> int:
        return self._player.run.step

    def notes(self) -> Iterator[Note]:
        """Yield the progress and the results."""
        try:
            yield self._begin()
            for exchange in self._solution.commands:
                if self._has_ended and not self._is_whole:
                    break
                yield from self._execute(exchange)
            while not self._has_ended:
                yield from self._leave(None)
        except StepFailed as failure:
            yield from self._failure_notes(failure)
            yield from self._prediction_notes(is_final=False)
            return
        is_complete = self._is_whole and self._unsolved is None
        yield from self._prediction_notes(is_final=is_complete)
        if is_complete:
            yield from (Note(warning, False) for warning in self._incidents.warnings())

    def _begin(self) -> Note:
        step = self._steps[self._place]
        self._commands, self._opened = [], None
        if isinstance(step, ActStep) and self._tests_openings:
            self._opened = OpenedTask.of(self._player, step)
        if isinstance(step, Predict):
            self._predictions[self._place] = step
        return Note(f"playing step {self._place + 1} of {len(self._steps)}: {step.title}", False)

    def _execute(self, exchange: Exchange) -> Iterator[Note]:
        """The titles below `begin` and `next` are not compared, so that you can rename a step."""
        word, _, name = exchange.command.partition(" ")
        self._incidents.sample()
        if word == "begin":
            return
        if word == "next" and not self._expects_refusal(exchange):
            yield from () if self._has_ended else self._leave(exchange)
        elif word == "open" and (target := find_step(self._steps[self._place :], name)):
            while self._steps[self._place] is not target:
                yield from self._leave(None)
        elif word == "open" and not self._is_whole:
            while not self._has_ended:
                yield from self._leave(None)
        else:
            self._run(exchange)

    def _expects_refusal(self, exchange: Exchange) -> bool:
        titles = {step.title for step in self._steps}
        return any(STATUS_LINE.match(line) for line in exchange.expected if line not in titles)

    def _run(self, exchange: Exchange) -> None:
        place, word = self._place, exchange.command.partition(" ")[0]
        self._commands.append(exchange)
        try:
            result = self._player.execute(exchange)
            expect(self._solution.place, exchange, result, self._player.known, WORDS)
        except ScriptFailed as error:
            if word == "answer":
                text = "\n    ".join([str(error), *reasons(self._player.session, place)])
                raise StepFailed(place, text, WRONG_ANSWER) from None
            raise StepFailed(place, str(error), command_message(str(error))) from None

    def _leave(self, exchange: Exchange | None) -> Iterator[Note]:
        """Yield the result of the current step, and open the next. `exchange` is the solution's `next`, if any."""
        place, session = self._place, self._player.session
        step = self._steps[place]
        is_passed = session.judge().standing == StepStatus.PASSED or has_passed(session.run.steps[step.id])
        if step.worth and not self._commands and not isinstance(step, Predict):
            yield self._unsolved_note(place)
        elif not isinstance(step, Predict):
            if not is_passed:
                raise self._not_passed(place, exchange)
            self._check_opening(place)
            yield Note.proven(LESSON, step.line_of("title"), place)
            self._confirm_predictions(place)
        if isinstance(step, ActStep):
            self._last_task = place
        try:
            self._has_ended = not self._player.session.go_on()
        except ScriptFailed as error:
            message = SETUP_FAILED.format(problem=command_message(str(error)))
            raise StepFailed(place + 1, str(error), message) from None
        if not self._has_ended:
            yield self._begin()

    def _where(self, place: int, field: str = "title") -> str:
        return f"{LESSON}:{self._steps[place].line_of(field)}"

    def _unsolved_note(self, place: int) -> Note:
        step = self._steps[place]
        is_met = self._unsolved is None and self._opened is not None and self._opened.is_met
        if isinstance(step, ActStep | Diagnose):
            self._unsolved = self._unsolved or step
        problem = "has no solution, and is already met when it opens" if is_met else "has no solution"
        return self._not_proven(place, problem, NO_SOLUTION, *([MET_AT_START] if is_met else []))

    def _not_proven(self, place: int, problem: str, *messages: str) -> Note:
        step = self._steps[place]
        text = f"{NOT_PROVEN} the step “{step.title}” ({self._where(place)}) {problem}"
        return Note.not_proven(text, LESSON, step.line_of("title"), *messages, step=place)

    def _not_passed(self, place: int, exchange: Exchange | None) -> StepFailed:
        step, session = self._steps[place], self._player.session
        where = f"{self._solution.place}:{exchange.line}" if exchange else self._where(place)
        unmet = unmet_findings(session)
        lines = [f"{where}: the solution does not pass the step “{step.title}”"]
        for finding in unmet:
            lines += [f"{finding.standing}: {finding.say}", *(f"  {line}" for line in finding.trace)]
        lines += reasons(session, place)
        messages = list(goal_messages(step, unmet)) if isinstance(step, ActStep) else [NOT_PASSED]
        if isinstance(step, ActStep) and self._passes_later():
            lines.append("it passes later; add `settle` or `run`")
            messages.append(NEEDS_TIME)
        return StepFailed(place, "\n    ".join(lines), *messages)

    def _passes_later(self) -> bool:
        self._player.cluster.run(WAIT_MIN)
        return self._player.session.judge().standing == StepStatus.PASSED

    def _check_opening(self, place: int) -> None:
        if self._opened is None:
            return
        subject = f"{self._where(place, 'wants')}: the task “{self._steps[place].title}”"
        advice = "add a goal that only its solution meets"
        if self._opened.is_met:
            raise StepFailed(place, f"{subject} is already met when it opens; {advice}", MET_AT_START)
        if self._opened.passes_by_waiting(self._player, self._commands):
            raise StepFailed(place, f"{subject} passes if a student only waits; {advice}", MET_BY_WAITING)

    def _confirm_predictions(self, place: int) -> None:
        """Test `shown_by` of the predictions between the previous task and this one."""
        task = self._steps[place]
        if not isinstance(task, ActStep):
            return
        for earlier, prediction in self._predictions.items():
            goal = prediction.shown_by
            if earlier < self._last_task or goal is None:
                continue
            if not holds_after(self._player, task, goal):
                text = f"{self._where(earlier, 'shown_by')}: 'shown_by' does not hold after the task “{task.title}”"
                raise StepFailed(earlier, text, NOT_CONFIRMED.format(title=task.title, goal=goal.say))
            self._confirmed.add(earlier)

    def _failure_notes(self, failure: StepFailed) -> Iterator[Note]:
        self._predictions.pop(failure.place, None)
        if self._unsolved is None:
            yield Note.failed(str(failure), *failure.messages, step=failure.place)
            return
        reason = AFTER_UNSOLVED.format(title=self._unsolved.title)
        problem = f"comes after “{self._unsolved.title}”, which has no solution"
        yield self._not_proven(failure.place, f"{problem}: {failure}", reason, *failure.messages)
        for place in range(max(failure.place, self._place) + 1, len(self._steps)):
            yield self._not_proven(place, problem, reason)

    def _prediction_notes(self, *, is_final: bool) -> Iterator[Note]:
        """An answer can show in any later step. `is_final` says that all of them have been played."""
        session = self._player.session
        session.lock_predictions()
        for place, step in self._predictions.items():
            record = session.record(step)
            is_confirmed = step.shown_by is None or place in self._confirmed
            is_only_stated = step.question.stated is not None and not (step.question.awaits or step.question.when)
            if is_only_stated:
                yield self._not_proven(place, "has no task after it", NEVER_SHOWN)
            elif record and record.truth is not None and is_confirmed:
                yield Note.proven(LESSON, step.line_of("title"), place)
            elif is_final:
                problem = f"{self._where(place)}: the run never shows the answer to the prediction “{step.title}”"
                yield Note.failed("\n    ".join([problem, *reasons(session, place)]), NEVER_SHOWN, step=place)
            else:
                yield self._not_proven(place, "has an answer that no proven task shows", NOT_SHOWN_YET)
