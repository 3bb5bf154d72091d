"""Walks through a lab with *Back*, *Start over* and *Do it for me*, and compares each page with what was done."""

import re

from core.teaching.exercise_format.steps import ActStep
from core.teaching.exercise_format.steps.act import has_file_goal
from tests.support.teaching.labs.detours import DetourRun

MOVED_ON = "has changed since this step"


def ticks_in(column: str) -> list[str]:
    """Return the goals that a lab column shows as met."""
    return re.findall(r'<li class="passed">\s*([^<\n]*)', column)


class RevisitingRun(DetourRun):
    """`done` is the number of steps whose work the cluster has. It follows from the moves, and not from the records."""

    done = 0

    def walk(self, rounds: int) -> None:
        """In each round, go some steps forward and some back, and then mostly start over."""
        for _ in range(rounds):
            for _ in range(self.random.randint(4, 7)):
                self.advance(is_supplied=self.random.random() < 0.25)
            for _ in range(min(self.place, self.random.randint(1, 4))):
                self.do("to", self.place - 1)
            offered = [action for action in ("over", "prepare") if self.learner.offers(action)]
            if offered and self.random.random() < 0.8:
                self.do(self.random.choice(offered))
        for _ in range(4):
            self.advance()

    def advance(self, *, is_supplied: bool = False) -> None:
        """Complete the current step unless the cluster has it, and continue."""
        if self.place >= self.done:
            if is_supplied and self.learner.offers("supply"):
                self.skip()
            else:
                self.finish_step()
            self.done = self.place + 1
        if self.place + 1 < len(self.steps):
            self.do("on")

    def solve(self, change=str):
        self.done = self.place + 1
        super().solve(change)

    def do(self, action, answer=""):
        if action in ("over", "prepare", "supply"):
            self.done = self.place + (action == "supply")
        super().do(action, answer)
        self.compare_page()

    def compare_page(self) -> None:
        column = self.learner.column
        has_later_work = any(isinstance(step, ActStep) for step in self.steps[self.place + 1 : self.done])
        has_own_file = has_file_goal(self.step) and self.place in self.account.earned  # no restore removes it
        if isinstance(self.step, ActStep) and self.place >= self.done and not has_own_file:
            assert ticks_in(column) == [], "a tick for something that was not done"
            assert not self.learner.is_passed, "a pass for something that was not done"
            assert 'id="step-result"' not in column, "the result of something that was not done"
        if has_later_work:
            assert MOVED_ON in column, "no notice that the cluster has moved on"
            assert self.learner.offers("on"), "a step that is done has no way on"
        if self.place >= self.done and self.place not in self.account.supplied:
            assert 'id="revisit-notice"' not in column, "a notice in the step that the cluster is at"
