"""Finds the steps of a lab that a student can no longer pass. Run `prove_lab` as a job.

Unlike `lab check`, it goes on after a failure, as a student would. A step is waived only if it stays open, so other output
than the solution expects costs nobody any points.
"""

from contextlib import closing
from dataclasses import replace
from pathlib import Path

from core.lib.language import noted
from core.teaching.authoring.solution_file import has_solution, read_solution
from core.teaching.authoring.solutions.player import WORDS, Player, create_cluster
from core.teaching.classes.waivers.class_content import NEEDS_KIT, NO_CLASS, ClassContent
from core.teaching.classes.waivers.failures import Failure, Outcome, impossible
from core.teaching.exercise_format.loading.loader import LESSON, read_lab
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.requirements import needs_server
from core.teaching.exercise_format.model.step import Step, StepStatus
from core.teaching.exercise_format.steps import ActStep, Observe
from core.teaching.exercise_format.steps.build import Build
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.records import has_passed
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import Script
from core.teaching.scripts.virtual_cluster import ScriptFailed, VirtualCluster, expect

WAITS = (10.0, 30.0, 80.0, 240.0)  # virtual seconds; a step that only takes longer than it did is still possible
NO_SOLUTION = noted("It has no solution.txt.")
NEEDS_SERVER = noted("Its solution needs a running server.")
NOT_PASSED = "{file}:{line}: the solution does not pass this step"


class SetUpFailed(Exception):
    """The set-up of the step with the index `place` has failed."""

    def __init__(self, place: int, error: ScriptFailed) -> None:
        super().__init__(str(error))
        self.place = place


def prove_lab(folder: Path, content: ClassContent = NO_CLASS) -> Outcome:
    """Return the first failure of each step."""
    content.store_kit()
    lab = content.add_to(read_lab(folder, is_strict=False))
    solution, failures = _solution_of(folder, lab)
    while True:
        try:
            with create_cluster(lab) as cluster:
                found = _play(lab, cluster, solution)
        except ScriptFailed as error:
            return impossible(lab.steps, error, can_start=False)
        except SetUpFailed as error:  # a student's cluster stays as it was, so play again without that set-up
            failures.append(Failure.of(lab.steps[error.place], error, is_waived=True))
            steps = (
                replace(step, setup=None) if place == error.place else step for place, step in enumerate(lab.steps)
            )
            lab = replace(lab, steps=tuple(steps))
        else:
            if found and solution is not None and content.is_needed_by(solution):
                found = [Failure(NEEDS_KIT)]
            known = {failure.step for failure in failures}
            return Outcome((*failures, *(failure for failure in found if failure.step not in known)))


def _solution_of(folder: Path, lab: Lab) -> tuple[Script | None, list[Failure]]:
    """Return the solution, or why it cannot be played."""
    if not has_solution(folder):
        return None, [Failure(NO_SOLUTION)]
    try:
        solution = read_solution(folder)
    except BadLab as error:
        return None, [Failure(str(error.problems[0]))]
    return (None, [Failure(NEEDS_SERVER)]) if needs_server(solution, lab.requires) else (solution, [])


def _play(lab: Lab, cluster: VirtualCluster, solution: Script | None) -> list[Failure]:
    """Without a solution, only the set-ups up to the first task run. Raises SetUpFailed."""
    try:
        player = Player(lab, cluster)
    except ScriptFailed as error:
        raise SetUpFailed(0, error) from None
    with closing(player):
        try:
            if solution is not None:
                return _Trial(player, solution).failures()
            while not isinstance(player.session.step, ActStep) and player.session.go_on():
                pass
        except ScriptFailed as error:
            raise SetUpFailed(player.run.step, error) from None
    return []


class _Trial:
    """One play of a solution. A failed set-up raises ScriptFailed."""

    def __init__(self, player: Player, solution: Script) -> None:
        self.player, self.solution = player, solution
        self.problems: dict[str, str] = {}  # the first one of each step
        self.tried: set[str] = set()
        self.waived: set[str] = set()

    @property
    def step(self) -> Step:
        return self.player.lab.steps[self.player.run.step]

    def failures(self) -> list[Failure]:
        for exchange in self.solution.commands:
            self._execute(exchange)
        self._end_step()
        failed = (step for step in self.player.lab.steps if step.id in self.problems)
        return [Failure.of(step, self.problems[step.id], is_waived=step.id in self.waived) for step in failed]

    def _execute(self, exchange: Exchange) -> None:
        step, word = self.step, exchange.command.partition(" ")[0]
        if word == "open":
            self._end_step()
        elif word != "begin":
            self.tried.add(step.id)
        result = self.player.execute(exchange)
        try:
            expect(self.solution.place, exchange, result, self.player.known, WORDS)
        except ScriptFailed as error:
            self.problems.setdefault(step.id, str(error))
            if word == "next" and result.status:
                self._end_step()
                self.player.session.go_on()

    def _end_step(self) -> None:
        """Waive the step if the solution has tried it, and waiting does not help."""
        step = self.step
        if step.id not in self.tried or step.id in self.waived or self._is_possible():
            return
        for seconds in WAITS:
            self.player.cluster.run(seconds)
            if self._is_possible():
                return
        self.problems.setdefault(step.id, NOT_PASSED.format(file=LESSON, line=step.line_of("title")))
        self.waived.add(step.id)
        self.player.run.steps[step.id]["is_waived"] = True  # a later step that names it in `after` can then pass
        self.player.run.save(update_fields=["steps"])

    def _is_possible(self) -> bool:
        """A question is possible if it has an answer, even if that is not the solution's."""
        session, step = self.player.session, self.step
        if not isinstance(step, ActStep | Build | Observe) or has_passed(session.run.steps[step.id]):
            return True
        if session.judge().standing == StepStatus.PASSED:
            return True
        context = session.cel_context(session.run.step, session.cluster_view)
        return isinstance(step, Observe) and step.question.known(context) is not None
