"""The question of a step: its text, its answer type, and the expression that gives the correct answer."""

import json
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from core.teaching.exercise_format.answer_types import ANSWERS, CLICKS, Answer, Choice, Click, Number, Order, key_of
from core.teaching.exercise_format.deviations import Deviation, first_deviation, read_deviations
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression, NotYet
from core.teaching.parsing.fields import Fields

KEY_MAX, INTEGER_MAX = 150, 2**53  # so that a stated answer is a valid CEL literal


@dataclass(frozen=True, slots=True)
class Truth:
    """The correct answer, and the cluster time at which it became visible."""

    value: Any
    at: float | None = None


@dataclass(frozen=True, slots=True)
class Question:
    """A question as `lesson.md` defines it.

    name    the key of the student's answer in the CEL variable `answers`
    truth   evaluates to the correct answer; None for an ordering question, whose answer the lab lists
    when    must be true before `truth` counts; without it, `truth` counts as soon as it can be evaluated
    shown   the cluster time at which the answer became visible, in seconds
    misled  wrong choice → the explanation that a student gets for it
    shuffle whether the choices are shuffled; None means that they are
    instead what the student may have done while the experiment has not taken place
    stated  the correct answer as the field `answer` gives it, or None; `truth` is then this constant
    awaits  the id of the task that must be passed before `truth` counts
    """

    name: str
    ask: str
    answer: Answer
    truth: Expression | None = None
    when: Expression | None = None
    shown: Expression | None = None
    misled: dict[str, str] | None = None
    shuffle: bool | None = None
    instead: tuple[Deviation, ...] = ()
    stated: str | float | None = None
    awaits: str = ""

    def known(self, context: CelContext) -> Truth | None:
        """Return the correct answer, or None if the run has not shown it yet."""
        is_early = self.awaits and self.awaits not in context.passed_steps
        if self.truth is None or is_early:
            return None
        try:
            if self.when and context.ask(self.when) is not True:
                return None
            return Truth(context.ask(self.truth), None if self.shown is None else float(context.ask(self.shown)))
        except NotYet:
            return None

    def deviation(self, context: CelContext) -> str:
        """Return the text of the first entry of `instead` that holds, or "" if none does or the experiment is done."""
        if self.awaits in context.passed_steps:
            return ""
        text = first_deviation(self.instead, context)
        return "" if text and self.when and context.holds(self.when) else text


def read_question(fields: Fields, *, can_await_task: bool = False) -> Question:
    """Read the fields of a question. A prediction `can_await_task`. Raises BadLab."""
    words = [word for word in ANSWERS if fields.has(word)]
    if len(words) != 1:
        fields.report(f"a question needs exactly one of these fields: {', '.join(ANSWERS)}")
    answer = next(iter([READERS[word](fields) for word in words]), Choice({}))
    stated = _stated_answer(fields, answer) if fields.has("answer") else None
    question = Question(
        fields.take("name", str, "answer"),
        fields.take("ask", str),
        answer,
        _truth(fields, answer, stated),
        fields.expression("when") if fields.has("when") else None,
        fields.expression("shown") if fields.has("shown") else None,
        {key_of(key): str(value) for key, value in fields.take("misled", dict, {}).items()},
        fields.take("shuffle", bool) if fields.has("shuffle") else None,
        read_deviations(fields),
        stated,
    )
    has_experiment = question.when or (stated is not None and can_await_task)
    if question.instead and not (has_experiment and question.truth):
        fields.report("'instead' needs 'truth', and the experiment in 'when'", "instead")
    if question.shuffle is not None and not isinstance(answer, Choice):
        fields.report("'shuffle' applies only to a question with 'choices'", "shuffle")
    if words and (unknown := [key for key in question.misled or () if key not in getattr(answer, "choices", ())]):
        fields.report(f"'misled' names {unknown[0]!r}, which is not one of the choices", "misled")
    return question


def _stated_answer(fields: Fields, answer: Answer) -> str | float:
    if isinstance(answer, Number):
        return fields.take("answer", float)
    key = key_of(fields.take("answer", object))
    if isinstance(answer, Order):
        fields.report("a question with 'order' has no 'answer'; list the required pairs in 'before'", "answer")
    elif isinstance(answer, Choice) and key not in answer.choices:
        fields.report(f"'answer' must be the key of one of the choices: {', '.join(answer.choices)}", "answer")
    elif len(key) > KEY_MAX:
        fields.report(f"'answer' can have at most {KEY_MAX} characters", "answer")
    elif isinstance(answer, Click):
        key = key.removeprefix(answer.what)
    return key[:KEY_MAX]


def _truth(fields: Fields, answer: Answer, stated: str | float | None) -> Expression | None:
    if isinstance(answer, Order):
        return None
    if stated is None and not fields.has("truth"):
        fields.report("'answer' is missing; state the correct answer there, or compute it in 'truth'", "truth")
        return Expression("false")
    if stated is None:
        return fields.expression("truth")
    if fields.has("truth"):
        fields.take("truth", object)
        fields.report("a question has either 'answer' or 'truth', not both", "truth")
    is_whole = isinstance(stated, float) and stated.is_integer() and abs(stated) < INTEGER_MAX
    return Expression(json.dumps(int(stated) if is_whole else stated, ensure_ascii=False))


def _choice(fields: Fields) -> Choice:
    return Choice({key_of(key): str(value) for key, value in fields.take("choices", dict).items()})


def _number(fields: Fields) -> Number:
    found = fields.mapping("number")
    number = Number(found.take("unit", str, ""), found.take("within", float, 0.0), found.take("one", str, ""))
    found.end()
    return number


def _thing(fields: Fields) -> Click:
    what = fields.take("click", str)
    if what not in CLICKS:
        fields.report(f"'click' must be one of {', '.join(CLICKS)}", "click")
    return Click(what)


def _order(fields: Fields) -> Order:
    steps = {str(key): str(value) for key, value in fields.take("order", dict).items()}
    pairs = tuple(tuple(str(pair).split(" < ")) for pair in fields.take("before", list))
    valid = tuple((pair[0], pair[1]) for pair in pairs if len(pair) == 2 and steps.keys() >= set(pair))
    if len(valid) < len(pairs):
        fields.report("each entry of 'before' must be `first < second`, with two keys of 'order'", "before")
    return Order(steps, valid)


READERS: dict[str, Callable[[Fields], Answer]] = {
    Choice.word: _choice,
    Number.word: _number,
    Click.word: _thing,
    Order.word: _order,
}
