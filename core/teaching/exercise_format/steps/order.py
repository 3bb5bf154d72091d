"""order: what comes before what, with steps among them that belong nowhere."""

from dataclasses import dataclass
from typing import Any, ClassVar

from core.lib.language import Quote, phrase
from core.teaching.exercise_format.answer_types import Order
from core.teaching.exercise_format.model.step import Finding, Step, StepResult, StepStatus
from core.teaching.exercise_format.question import Question, read_question
from core.teaching.expressions.cel_context import CelContext
from core.teaching.parsing.fields import Fields

STRANGER = phrase("“{step}” is not part of this sequence.")
MISSING = phrase("At least one step is missing.")
TURNED = phrase("“{first}” comes before “{then}”.")


@dataclass(frozen=True, slots=True, kw_only=True)
class Arrange(Step):
    """The lab knows the order; the first thing that is wrong is told."""

    kind: ClassVar[str] = "order"
    word: ClassVar[str] = phrase("ordering task")

    question: Question

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """A question with an order for an answer."""
        question = read_question(fields)
        if not isinstance(question.answer, Order):
            fields.report("an order step needs the fields 'order' and 'before'")
        return {"question": question}

    def accepts(self, given: Any) -> bool:
        """Return whether an answer passes."""
        return self.question.answer.is_met(given, None)

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Against the pairs."""
        if given is None:
            return StepResult(StepStatus.OPEN)
        order = self.question.answer
        assert isinstance(order, Order)
        if self.accepts(given):
            return StepResult(StepStatus.PASSED)
        return StepResult.over((Finding(_mistake(order, given), StepStatus.WRONG),))


def _mistake(order: Order, given: list[str]) -> str:
    wanted = {key for pair in order.before for key in pair}
    if strangers := [key for key in given if key in order.steps and key not in wanted]:
        return STRANGER.format(step=Quote(order.steps[strangers[0]]))
    places = {key: place for place, key in enumerate(given)}
    for first, then in order.before:
        if first in places and then in places and places[first] > places[then]:
            return TURNED.format(first=Quote(order.steps[first]), then=Quote(order.steps[then]))
    return MISSING
