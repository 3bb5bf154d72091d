"""Walks through a lab with *Back*, *Start over* and *Do it for me*, and compares each page with what was done."""

import re

from core.teaching.exercise_format.steps import ActStep
from core.teaching.exercise_format.steps.act import has_cluster_goal, has_file_goal
from tests.support.teaching.labs.detours import DetourRun

MOVED_ON = "has changed since this step"
WENT_BACK = "has returned to an earlier step"
CHANGED_LATER = "A later step has changed your cluster"


def ticks_in(column: str) -> list[str]:
    """Return the goals that a lab column shows as met."""
    return re.findall(r'<li class="passed">\s*([^<\n]*)', column)


class RevisitingRun(DetourRun):
    """`done` is the number of steps whose work the cluster has. It follows from the moves, and not from the records."""

    done = 0
    early_setup = 0  # the place of a set-up that a look ahead has run, until a restore removes it

    def walk(self, rounds: int) -> None:
        """In each round, go some steps forward and some back, and then mostly start over and look ahead."""
        for _ in range(rounds):
            for _ in range(self.random.randint(4, 7)):
                self.advance(is_supplied=self.random.random() < 0.25)
            for _ in range(min(self.place, self.random.randint(1, 4))):
                self.do("to", self.place - 1)
            offered = [action for action in ("over", "prepare") if self.learner.offers(action)]
            if offered and self.random.random() < 0.8:
                self.do(self.random.choice(offered))
                if self.random.random() < 0.5:
                    self.look_ahead()
        for _ in range(4):
            self.advance()

    def look_ahead(self) -> None:
        """Open the next task that was visited, and return. The current step is then redone after that task began."""
        here, visited = self.place, self.learner.run.steps
        tasks = [place for place, step in enumerate(self.steps) if isinstance(step, ActStep) and step.id in visited]
        if later := [place for place in tasks if place > here]:
            self.early_setup = later[0] if self.steps[later[0]].setup else 0
            self.do("to", later[0])
            self.do("to", here)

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
            self.early_setup = 0
        super().do(action, answer)
        self.compare_page()

    def is_undone_task(self, place: int) -> bool:
        has_own_file = has_file_goal(self.steps[place]) and place in self.account.earned  # no restore removes it
        return isinstance(self.steps[place], ActStep) and place >= self.done and not has_own_file

    def compare_page(self) -> None:
        column = self.learner.column
        has_later_work = any(has_cluster_goal(step) for step in self.steps[self.place + 1 : self.done])
        if self.is_undone_task(self.place):
            assert ticks_in(column) == [], "a tick for something that was not done"
            assert not self.learner.is_passed, "a pass for something that was not done"
            assert 'id="step-result"' not in column, "the result of something that was not done"
        if has_later_work:
            assert MOVED_ON in column, "no notice that the cluster has moved on"
            assert self.learner.offers("on"), "a step that is done has no way on"
        if any(map(self.is_undone_task, range(self.place))):
            assert WENT_BACK in column, "no notice that the cluster lacks an earlier task"
        elif self.place < self.early_setup:
            notices = (MOVED_ON, CHANGED_LATER, WENT_BACK)
            assert any(notice in column for notice in notices), "no notice that a later set-up has run"
        elif self.place >= self.done and self.place not in self.account.supplied:
            assert 'id="revisit-notice"' not in column, "a notice in the step that the cluster is at"
