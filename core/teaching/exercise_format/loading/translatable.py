"""Lists the texts of a lab that can be translated. All other fields are the same in every language."""

from collections.abc import Iterator, Mapping
from functools import cache

from core.lib.language import Phrase
from core.teaching.exercise_format.answer_types import Choice, Number, Order
from core.teaching.exercise_format.clauses import AccessClause, CheckedGoal, FileGoal, Must, Never
from core.teaching.exercise_format.deviations import Deviation
from core.teaching.exercise_format.loading.format import formats
from core.teaching.exercise_format.model.lab import Lab, Misconception
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.question import Question
from core.teaching.exercise_format.steps.act import ActStep
from core.teaching.exercise_format.steps.build import Build, Table
from core.teaching.exercise_format.steps.observe import Observe
from core.teaching.exercise_format.steps.order import Arrange
from core.teaching.exercise_format.steps.predict import Predict
from core.teaching.exercise_format.steps.write import Write
from core.teaching.exercise_format.worlds.world import Want, World
from core.teaching.parsing.translations import Text

TRANSLATABLE_FIELDS: dict[type, tuple[str, ...]] = {
    Lab: ("title", "about", "concepts", "misconceptions", "steps", "outcomes"),
    Misconception: ("belief",),
    Step: ("title", "text", "hints", "result", "if_skipped"),
    **dict.fromkeys((Predict, Observe, Arrange), ("question",)),
    Question: ("ask", "answer", "misled", "instead"),
    Choice: ("choices",),
    Number: ("unit", "one"),
    Order: ("steps",),
    Write: ("ask",),
    ActStep: ("wants", "instead"),
    Build: ("code", "table"),
    Table: ("worlds",),
    World: ("name", "wants"),
    **dict.fromkeys((Must, Never, CheckedGoal, FileGoal, AccessClause, Want, Deviation), ("say",)),
}
"""Class → its fields that are translatable texts, or contain some."""


def texts_of(lab: Lab) -> list[Text]:
    """Return the texts in the order in which a student reads them."""
    return list(_texts(lab, "lab.yaml", ""))


@cache
def _fields() -> dict[type, tuple[str, ...]]:
    return TRANSLATABLE_FIELDS | {owner: names for each in formats().values() for owner, names in each.texts.items()}


def _texts(value: object, step: str, name: str) -> Iterator[Text]:
    if isinstance(value, Phrase):  # the product translates its own words
        return
    if isinstance(value, str):
        yield Text(f"{step}: {name}", value, is_program=name == "code")
    elif isinstance(value, tuple | Mapping):
        for each in value.values() if isinstance(value, Mapping) else value:
            yield from _texts(each, each.title if isinstance(each, Step) else step, name)
    else:
        for field in (field for kind, fields in _fields().items() if isinstance(value, kind) for field in fields):
            yield from _texts(getattr(value, field), step, field)
