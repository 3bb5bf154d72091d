"""The types of answer: a choice, a number, an order, or a click in the diagram.

An answer arrives as text, from a form or a solution file. Its type parses it and compares it with the correct answer.
"""

import random
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, ClassVar, Protocol

from core.lib.language import Quote, decimal, phrase
from core.teaching.parsing.numbers import read_number

Say = Callable[[str], str]
"""Translates a text of the lab. Pass `str` to keep the original language."""


class BadAnswer(ValueError):
    """The text is not a valid answer. The message is a phrase that says what to enter."""


class Answer(Protocol):
    """A type of answer. `word` is the field that selects it in `lesson.md`."""

    word: ClassVar[str]

    def read(self, text: str) -> Any:
        """Parse the submitted text into the value to store. Raises BadAnswer."""

    def is_met(self, given: Any, truth: Any) -> bool:
        """Whether the given answer is correct."""

    def tell(self, value: Any, say: Say = str) -> str:
        """Format a given or correct answer for display."""


@dataclass(frozen=True, slots=True)
class Choice:
    """One of several choices. `choices` maps the stored keys to the displayed texts."""

    word: ClassVar[str] = "choices"
    choices: Mapping[str, str]

    def read(self, text: str) -> str:
        """Return the key of the choice."""
        if text not in self.choices:
            raise BadAnswer(phrase("choose one of: {keys}", keys=", ".join(self.choices)))
        return text

    def is_met(self, given: Any, truth: Any) -> bool:
        """Compare the keys. A boolean stands for `yes` or `no`."""
        return bool(given == key_of(truth))

    def tell(self, value: Any, say: Say = str) -> str:
        """Return the text of the choice."""
        return say(self.choices.get(key_of(value), str(value)))


def key_of(value: Any) -> str:
    """Return the key of a choice as a string. YAML reads `yes` and `no` as booleans."""
    return {True: "yes", False: "no"}[value] if isinstance(value, bool) else str(value)


@dataclass(frozen=True, slots=True)
class Number:
    """A number with the tolerance `within`. `one` is the singular of the unit, if it differs."""

    word: ClassVar[str] = "number"
    unit: str = ""
    within: float = 0.0
    one: str = ""

    def read(self, text: str) -> float:
        """Read a number as English writes it, with or without the unit. A decimal comma works too."""
        number = read_number(text, (self.unit, self.one))
        if number is None:
            in_unit = phrase("enter a number; the unit is “{unit}”", unit=Quote(self.unit))
            raise BadAnswer(in_unit if self.unit else phrase("enter a number"))
        return number

    def bare(self, text: str, say: Say = str) -> str:
        """Rewrite what was typed in the reader's language for `read`; text that is no number stays as it is."""
        number = read_number(text, (self.unit, self.one, say(self.unit), say(self.one)), decimal("."))
        return text if number is None else repr(number)

    def is_met(self, given: Any, truth: Any) -> bool:
        """Whether the number is within the tolerance."""
        return abs(float(given) - float(truth)) <= self.within

    def tell(self, value: Any, say: Say = str) -> str:
        """Round the number and append its unit."""
        number = float(value)
        digits = f"{number:.3g}" if abs(number) < 100 else f"{round(number, 0):.12g}"
        return f"{decimal(digits)} {say(self.one if self.one and digits == '1' else self.unit)}".rstrip()


@dataclass(frozen=True, slots=True)
class Click:
    """A click in the diagram. The answer is a name, such as `etcd-0` if `what` is `member/`."""

    word: ClassVar[str] = "click"
    what: str

    @property
    def wanted(self) -> str:
        """The instruction for the student."""
        return CLICKS[self.what]

    def read(self, text: str) -> str:
        """Return the name, from either the name itself or the address of its panel."""
        name = text.strip().removeprefix(self.what)
        if not name:
            raise BadAnswer(self.wanted)
        return name

    def is_met(self, given: Any, truth: Any) -> bool:
        """Compare the names."""
        return bool(given == truth)

    def tell(self, value: Any, say: Say = str) -> str:
        """Return the name."""
        return str(value)


CLICKS = {
    "member/": phrase("click an etcd member in the diagram"),
    "node/": phrase("click a node in the diagram"),
    "pod/": phrase("click a Pod in the diagram"),
    "component/": phrase("click a component in the diagram"),
    "service/": phrase("click a Service in the diagram"),
}


@dataclass(frozen=True, slots=True)
class Order:
    """Items to put in order.

    Each pair in `before` must be in that order; other items can be in any order. An item that is in no pair is a distractor.
    """

    word: ClassVar[str] = "order"
    steps: Mapping[str, str]
    before: tuple[tuple[str, str], ...]

    def laid_out(self, given: list[str] | None) -> tuple[list[tuple[str, str]], list[tuple[str, str]]]:
        """Return the items that the student has placed, and the remaining ones in a fixed shuffled order."""
        offered = random.Random("".join(self.steps)).sample(list(self.steps), len(self.steps))
        placed = [key for key in given or () if key in self.steps]  # a later edition can remove an item
        return [(key, self.steps[key]) for key in placed], [
            (key, self.steps[key]) for key in offered if key not in placed
        ]

    def read(self, text: str) -> list[str]:
        """Parse keys that are separated by whitespace."""
        found = text.split()
        if not found:
            raise BadAnswer(phrase("select the steps in the correct order"))
        if unknown := [key for key in found if key not in self.steps]:
            raise BadAnswer(
                phrase("unknown step {key!r}; choose from: {keys}", key=unknown[0], keys=", ".join(self.steps))
            )
        if len(set(found)) < len(found):
            raise BadAnswer(phrase("use each step only once"))
        return found

    def is_met(self, given: Any, truth: Any) -> bool:
        """Whether the answer has exactly the required items, with every pair in order."""
        places = {key: place for place, key in enumerate(given)}
        wanted = {key for pair in self.before for key in pair}
        return places.keys() == wanted and all(places[first] < places[then] for first, then in self.before)

    def tell(self, value: Any, say: Say = str) -> str:
        """Join the items with arrows."""
        return " → ".join(say(self.steps.get(key, key)) for key in value)


ANSWERS: dict[str, type[Choice] | type[Number] | type[Click] | type[Order]] = {
    kind.word: kind for kind in (Choice, Number, Click, Order)
}
