"""The declaration of a setting. In TOML, it is a table with the fields of `Setting`, or only the name of its type."""

import re
import tomllib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from math import inf
from pathlib import Path
from typing import Any

NAMES_MAX = 40  # in one notice


@dataclass(frozen=True, slots=True)
class Setting:
    """What the real program accepts, and what the simulator does with it.

    type       how the program parses the value;  min, max, choices, pattern  the allowed values, or items of a list
    place      the blocks in which a directive may stand;  arguments  the least and the most that it takes
    once       whether a block can have it only once;  requires  a setting that must be given with it
    acts       whether the simulator implements it
    fixed      a value that describes the simulator, and so needs no notice;  default  the real program's value
    flag       the flag that overrides a field of a file;  content  what the file that the value names must hold
    error      the real message for a value that is not allowed, with `{name}`, `{value}`, `{min}` and `{max}`
    """

    name: str
    type: str = "string"
    min: float = -inf
    max: float = inf
    choices: Sequence[str] = ()
    pattern: str = ""
    place: Sequence[str] = ()
    arguments: Sequence[float] = (1, 1)
    once: bool = False
    requires: str = ""
    acts: bool = False
    fixed: Any = None
    default: Any = None
    flag: str = ""
    content: str = ""
    error: str = ""

    def allows(self, value: object) -> bool:
        """Report whether a parsed number is in the range, or a string fits the choices or the pattern."""
        if isinstance(value, int | float):
            return not (value < self.min or value > self.max)  # as in Go, NaN is in every range
        if self.pattern:
            return re.fullmatch(self.pattern, str(value)) is not None
        return not self.choices or value in self.choices

    def takes(self, count: int) -> bool:
        """Report whether a directive can have this many arguments."""
        return self.arguments[0] <= count <= self.arguments[1]

    def is_simulated(self, value: object) -> bool:
        """Report whether the simulator behaves as the real program does with this value."""
        return self.acts or value == self.fixed

    def message(self, value: object, usual: str = "") -> str:
        """Return the error for a value that is not allowed. `usual` is the program's format for most settings."""
        return (self.error or usual).format(name=self.name, value=value, min=self.min, max=self.max)


Declarations = Mapping[str, Setting]


@cache
def read_declarations(path: Path) -> Mapping[str, Declarations]:
    """Return the settings in each table of a TOML file."""
    tables = tomllib.loads(path.read_text(encoding="utf-8"))
    return {title: {name: _setting(name, row) for name, row in table.items()} for title, table in tables.items()}


def no_effect(what: str, names: Iterable[str]) -> str:
    """Return the notice for valid settings that the simulator ignores. `what` is their plural, such as `flags`."""
    return f"these {what} have no effect in the simulator: {', '.join(list(names)[:NAMES_MAX])}"


def _setting(name: str, row: str | dict[str, Any]) -> Setting:
    return Setting(name, row) if isinstance(row, str) else Setting(name, **row)
