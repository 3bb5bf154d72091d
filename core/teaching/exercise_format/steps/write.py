"""write: a question that the student answers in free text. It has no `question`, so it never becomes a poll."""

from dataclasses import dataclass
from typing import Any, ClassVar
from unicodedata import normalize

from core.lib.language import phrase
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.model.step import Finding, Step, StepResult, StepStatus
from core.teaching.expressions.cel_context import CelContext
from core.teaching.parsing.fields import Fields

LIMIT_DEFAULT, LIMIT_MAX = 1000, 5000  # characters
IGNORED_AT_ENDS = " .!`'\"“”„‘’"

EMPTY = phrase("Write an answer first.")
TOO_LONG = phrase("Your answer has {count} characters. The limit is {most}.")
SAVED = phrase("Your answer is saved.")
CORRECT, INCORRECT = phrase("Correct."), phrase("That is not the expected answer. Try again.")


@dataclass(frozen=True, slots=True, kw_only=True)
class Write(Step):
    """With `accepted`, only those answers pass. Without it any answer passes, and an instructor awards the points."""

    kind: ClassVar[str] = "write"
    word: ClassVar[str] = phrase("written answer")

    ask: str
    accepted: tuple[str, ...]
    limit: int

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The question, the accepted answers and the length limit."""
        limit = fields.take("limit", int, LIMIT_DEFAULT)
        if not 1 <= limit <= LIMIT_MAX:
            fields.report(f"'limit' must be between 1 and {LIMIT_MAX} characters", "limit")
            limit = LIMIT_MAX
        accepted = fields.literals("accept", [])
        if not all(0 < len(comparable(each)) <= limit for each in accepted):
            fields.report(f"each entry of 'accept' must be a text of 1 to {limit} characters", "accept")
        return {"ask": fields.take("ask", str), "accepted": accepted, "limit": limit}

    def take(self, text: str) -> str:
        """Return the text without surrounding space. A line break counts as one character, as in the browser."""
        text = "\n".join(text.splitlines()).strip()
        if not text:
            raise BadAnswer(EMPTY)
        if len(text) > self.limit:
            raise BadAnswer(TOO_LONG.format(count=len(text), most=self.limit))
        return text

    def accepts(self, given: Any) -> bool:
        """Return whether an answer passes."""
        return not self.accepted or comparable(given) in map(comparable, self.accepted)

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Open until it is answered."""
        if given is None:
            return StepResult(StepStatus.OPEN)
        if not self.accepts(given):
            return StepResult.over((Finding(INCORRECT, StepStatus.WRONG),))
        return StepResult.over((Finding(CORRECT if self.accepted else SAVED, StepStatus.PASSED),))


def comparable(text: str) -> str:
    """Return the text without differences in case, spacing, Unicode form, surrounding quotes and final punctuation."""
    words = " ".join(normalize("NFKC", text).casefold().split())
    return words.rstrip(IGNORED_AT_ENDS).lstrip(IGNORED_AT_ENDS.replace(".!", "")) or words
