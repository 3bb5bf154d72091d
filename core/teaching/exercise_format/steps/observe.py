"""observe: a question about what just happened. What was seen otherwise can be looked at again."""

from dataclasses import dataclass
from typing import Any, ClassVar

from core.lib.language import phrase
from core.teaching.exercise_format.model.step import Finding, Step, StepResult, StepStatus
from core.teaching.exercise_format.question import Question, read_question
from core.teaching.expressions.cel_context import CelContext
from core.teaching.parsing.fields import Fields

EARLY = phrase("This has not happened in your cluster yet. Wait, or complete the previous step.")
OTHERWISE = phrase("That is not what happened. Check again.")
SEEN = phrase("Correct.")


@dataclass(frozen=True, slots=True, kw_only=True)
class Observe(Step):
    """Passed by the right answer, about what happened in the step before it."""

    kind: ClassVar[str] = "observe"
    word: ClassVar[str] = phrase("observation")
    looks_back: ClassVar[int] = 1

    question: Question

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """A question."""
        return {"question": read_question(fields)}

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Compare the answer with what happened in the run, and report when it happened."""
        if given is None:
            return StepResult(StepStatus.OPEN)
        truth = self.question.known(context)
        if truth is None:
            return StepResult.over((Finding(self.question.deviation(context) or EARLY, StepStatus.OPEN),))
        if self.question.answer.is_met(given, truth.value):
            return StepResult.over((Finding(SEEN, StepStatus.PASSED, truth.at),))
        why = (self.question.misled or {}).get(str(given), OTHERWISE)
        return StepResult.over((Finding(why, StepStatus.WRONG, truth.at),))
