"""Parses the scripts of set-ups, repairs and designs. `virtual_cluster.py` runs them."""

from dataclasses import dataclass

from core.simulator.engine.injection.dispatch import VERBS
from core.teaching.labs.parsing.problems import BadLab, Problems
from core.teaching.labs.runner.actions import read_action
from core.teaching.labs.runner.scenario import Exchange, parse

ACTIONS = frozenset({"run", "within", "let", *VERBS})
"""The first words of the commands that demo scripts also have. Any other command runs in the shell."""

NO_COMMAND = "expected a command that starts with `> `"


@dataclass(frozen=True, slots=True)
class Script:
    """Commands from the file `place`. `fails` is a part of the sentence with which a shortcut must fail."""

    place: str
    line: int = 1
    commands: tuple[Exchange, ...] = ()
    name: str = ""
    fails: str = ""


def read_script(place: str, text: str, line: int = 1) -> Script:
    """Parse commands that start at `line` of the file `place`. Raises BadLab."""
    commands, problems = [], Problems()
    for exchange in parse(text):
        exchange.line += line - 1
        if exchange.command:
            commands.append(exchange)
            with problems.collecting():
                _check_action(place, exchange)
        elif exchange.given or any(each.strip() and not each.startswith("#") for each in exchange.expected):
            problems.append(BadLab(place, exchange.line, NO_COMMAND))
    problems.raise_any()
    return Script(place, line, tuple(commands))


def is_action(command: str) -> bool:
    """Return whether a command is one of ACTIONS."""
    return command.partition(" ")[0] in ACTIONS


def _check_action(place: str, exchange: Exchange) -> None:
    try:
        if is_action(exchange.command):
            read_action(exchange)
    except ValueError as error:
        raise BadLab(place, exchange.line, str(error)) from None
