"""A step that cannot be used as it was written. It stands in its place, tells its author what is wrong, and is skipped."""

from dataclasses import dataclass
from typing import Any, ClassVar, Self

from core.lib.language import phrase
from core.teaching.exercise_format.model.step import Finding, Step, StepResult, StepStatus
from core.teaching.expressions.cel_context import CelContext

TITLE = phrase("Step {number} is broken")
SKIP = phrase("This step contains an error, so skip it. Details for the author: {problem}")


@dataclass(frozen=True, slots=True, kw_only=True)
class Broken(Step):
    """No author writes one, so it is none of `KINDS`."""

    kind: ClassVar[str] = "broken"
    word: ClassVar[str] = phrase("invalid step")

    number: int
    problem: str

    @classmethod
    def instead(cls, number: int, problem: str) -> Self:
        """Of the step that was to be the `number`th."""
        title = str(TITLE.format(number=number))
        return cls(id=f"Step {number} is broken", title=title, text="", number=number, problem=problem)

    @property
    def heading(self) -> str:
        """In our words, not in the lab's."""
        return TITLE.format(number=self.number)

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Never passed, never wrong."""
        return broken_result(self.problem)


def broken_result(problem: str) -> StepResult:
    """Of a step that cannot be judged."""
    return StepResult(StepStatus.OPEN, (Finding(SKIP.format(problem=problem), StepStatus.WRONG, is_for_author=True),))
