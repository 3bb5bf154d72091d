"""explain: something to read. `[[member/etcd-0]]` in a text lights that thing in the picture."""

from typing import Any, ClassVar

from core.lib.language import phrase
from core.teaching.exercise_format.model.step import Step, StepResult, StepStatus
from core.teaching.expressions.cel_context import CelContext


class Explain(Step):
    """Read it and go on."""

    kind: ClassVar[str] = "explain"
    word: ClassVar[str] = phrase("explanation")
    worth: ClassVar[float] = 0

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Nobody asks whether it was read."""
        return StepResult(StepStatus.PASSED)
