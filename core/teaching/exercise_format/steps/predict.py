"""predict: a question before anything happens. Any answer will do, for the guess is what teaches.

The run then says how it was.
"""

from dataclasses import dataclass
from typing import Any, ClassVar

from core.lib.language import phrase
from core.teaching.exercise_format.clauses import Clause, read_clause
from core.teaching.exercise_format.model.step import Step, StepResult, StepStatus
from core.teaching.exercise_format.question import Question, read_question
from core.teaching.expressions.cel_context import CelContext
from core.teaching.parsing.fields import Fields


@dataclass(frozen=True, slots=True, kw_only=True)
class Predict(Step):
    """Its truth comes to light in the steps after it, and is then shown beside the guess.

    shown_by  a goal that holds after the next task if the stated answer is right. Only the proof tests it
    """

    kind: ClassVar[str] = "predict"
    word: ClassVar[str] = phrase("prediction")

    question: Question
    shown_by: Clause | None = None

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """A question, and the goal that confirms its answer."""
        shown_by = read_clause(fields.mapping("shown_by")) if fields.has("shown_by") else None
        return {"question": read_question(fields, can_await_task=True), "shown_by": shown_by}

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Passed by answering."""
        return StepResult(StepStatus.OPEN if given is None else StepStatus.PASSED)
