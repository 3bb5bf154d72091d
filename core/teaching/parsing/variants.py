"""Seeded variants: the values that replace `{{name}}` in the files of a drill, before those files are parsed."""

import random
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from core.teaching.parsing.fields import Fields
from core.teaching.parsing.problems import BadLab, Problems

VARIABLE = re.compile(r"\{\{([a-z][a-z0-9_]*)\}\}")
NAME = re.compile(r"[a-z][a-z0-9_]*")
EACH = "each"
GO_TEMPLATE_WORDS = frozenset({"end", "else", "break", "continue"})
FIRST_STAND_IN = 719_000_000
VALUE_MAX = 200  # characters

STANDARD: dict[str, list[Any]] = {
    "namespace, namespace2": ["shop", "billing", "travel", "media", "library", "tickets", "market", "campus"],
    "app, app2, app3": ["cart", "catalog", "checkout", "search", "orders", "reviews", "profile", "gallery", "invoices"],
    "port, port2": [3000, 5000, 7070, 8000, 8080, 8081, 8088, 8888, 9000, 9090],
}


@dataclass(frozen=True, slots=True)
class Variant:
    """The value of each variable."""

    values: Mapping[str, str]

    def fill(self, text: str) -> str:
        """Replace each variable with its value."""
        return VARIABLE.sub(lambda found: self.values.get(found[1], found[0]), text)

    def fill_all(self, place: str, text: str, line: int = 1) -> str:
        """As `fill`, for text that starts at `line` of a file. Raises BadLab for an unknown variable."""
        problems = Problems()
        for found in VARIABLE.finditer(text):
            if found[1] not in self.values and found[1] not in GO_TEMPLATE_WORDS:
                problem = f"unknown variable {found[0]}; choose from: {', '.join(self.values)}"
                problems.append(BadLab(place, line + text.count("\n", 0, found.start()), problem))
        problems.raise_any()
        return self.fill(text)

    def for_each(self) -> list[Variant]:
        """Return a variant for each value of `{{each}}`."""
        return [Variant({**self.values, EACH: self.values[name]}) for name in ("app", "app2")]

    def stand_ins(self) -> Variant:
        """Return a variant whose values `unfill` can find again. They are numbers, which YAML and CEL accept anywhere."""
        return Variant({name: str(FIRST_STAND_IN + place) for place, name in enumerate(self.values)})

    def unfill(self, text: str) -> str:
        """Replace each value with its variable."""
        for name, value in self.values.items():
            text = text.replace(value, f"{{{{{name}}}}}")
        return text


def read_variant(card: Fields, workers: int, seed: str) -> Variant:
    """Draw the standard variables and those of the card's `variants`. Raises BadLab."""
    nodes = [f"worker-{number}" for number in range(1, workers + 1)]
    standard = STANDARD | ({", ".join(("node", "node2")[:workers]): nodes} if nodes else {})
    values: dict[str, str] = {}
    for key, choices in (*standard.items(), *card.take("variants", dict, {}).items()):
        names = [name.strip() for name in str(key).split(",")]
        try:
            drawn = _draw(names, choices, random.Random(f"{seed} {key}"))
        except ValueError as error:
            raise card.wrong(f"the variant {key!r} {error}", "variants") from None
        values |= {name: Variant(values).fill(str(value)) for name, value in zip(names, drawn, strict=True)}
        if any(len(values[name]) > VALUE_MAX or "\n" in values[name] for name in names):
            raise card.wrong(f"each value of {key!r} must be one line of at most {VALUE_MAX} characters", "variants")
    return Variant(values)


def _draw(names: list[str], choices: Any, chance: random.Random) -> list[Any]:
    """Return one row of `choices`, or a different value for each name. Raises ValueError."""
    if not all(map(NAME.fullmatch, names)) or EACH in names:
        raise ValueError(f"must have names of lowercase letters, digits and underscores, other than {EACH!r}")
    if not isinstance(choices, list) or not choices:
        raise ValueError("must be a list of values")
    if any(isinstance(row, list) for row in choices):
        if not all(isinstance(row, list) and len(row) == len(names) for row in choices):
            raise ValueError(f"must have {len(names)} values in each row")
        return list(chance.choice(choices))
    if len(choices) < len(names):
        raise ValueError(f"must have at least {len(names)} values")
    return chance.sample(choices, len(names))
