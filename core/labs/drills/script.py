"""Parses set-up scripts, and the sections of a drill's `scripts.txt`. `virtual_cluster.py` runs them."""

import re
from dataclasses import dataclass, replace
from itertools import pairwise

from core.engine.injection.dispatch import VERBS
from core.labs.parsing.problems import BadLab, Problems
from core.labs.runner.actions import read_action
from core.labs.runner.scenario import Exchange, parse

SCRIPTS = "scripts.txt"
ACTIONS = frozenset({"run", "within", "let", *VERBS})
"""The first words of the commands that demo scripts also have. Any other command runs in the shell."""
HEADING = re.compile(r"== *(?:(setup|symptom)|(repair|shortcut): *(\S.*?)) *")
FAILS = "fails "

NO_COMMAND = "expected a command that starts with `> `"
BAD_HEADING = "expected `== setup`, `== symptom`, `== repair: NAME` or `== shortcut: NAME`"
NO_FAILS = "a shortcut must end with `> fails TEXT`, where TEXT is a part of the sentence that the check reports"


@dataclass(frozen=True, slots=True)
class Script:
    """Commands from the file `place`. `fails` is a part of the sentence with which a shortcut must fail."""

    place: str
    line: int = 1
    commands: tuple[Exchange, ...] = ()
    name: str = ""
    fails: str = ""


@dataclass(frozen=True, slots=True)
class DrillScripts:
    """The sections of `scripts.txt`. A missing section has no commands."""

    setup: Script
    symptom: Script
    repairs: tuple[Script, ...]
    shortcuts: tuple[Script, ...]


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


def read_scripts(text: str) -> DrillScripts:
    """Parse `scripts.txt`. Raises BadLab."""
    lines = [line.rstrip() for line in text.splitlines()]
    starts = [index for index, line in enumerate(lines) if line.startswith("==")]
    if before := read_script(SCRIPTS, "\n".join(lines[: min(starts, default=len(lines))])).commands:
        raise BadLab(SCRIPTS, before[0].line, BAD_HEADING)
    sections: dict[str, list[Script]] = {"setup": [], "symptom": [], "repair": [], "shortcut": []}
    problems = Problems()
    for start, end in pairwise([*starts, len(lines)]):
        with problems.collecting():
            if not (heading := HEADING.fullmatch(lines[start])):
                raise BadLab(SCRIPTS, start + 1, BAD_HEADING)
            if heading[1] and sections[heading[1]]:
                raise BadLab(SCRIPTS, start + 1, f"a drill can have only one `== {heading[1]}`")
            script = read_script(SCRIPTS, "\n".join(lines[start + 1 : end]), start + 2)
            script = replace(script, line=start + 1, name=heading[3] or heading[1])
            sections[heading[1] or heading[2]].append(_shortcut(script) if heading[2] == "shortcut" else script)
    problems.raise_any()
    setup, symptom = (next(iter(sections[name]), Script(SCRIPTS)) for name in ("setup", "symptom"))
    return DrillScripts(setup, symptom, tuple(sections["repair"]), tuple(sections["shortcut"]))


def is_action(command: str) -> bool:
    """Return whether a command is one of ACTIONS."""
    return command.partition(" ")[0] in ACTIONS


def _check_action(place: str, exchange: Exchange) -> None:
    try:
        if is_action(exchange.command):
            read_action(exchange)
    except ValueError as error:
        raise BadLab(place, exchange.line, str(error)) from None


def _shortcut(script: Script) -> Script:
    if not script.commands or not script.commands[-1].command.startswith(FAILS):
        raise BadLab(SCRIPTS, script.line, NO_FAILS)
    *commands, last = script.commands
    return replace(script, commands=tuple(commands), fails=last.command.removeprefix(FAILS).strip())
