"""Parses a file of solutions."""

import re
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from core.teaching.drills.script import read_script

CASES = Path(__file__).parent / "cases"
HEADING = re.compile(r"(cause|correct|false)((?: \d+)*): (.+)")
REPAIR = re.compile(r"repair (\d+)(?: (\d+)(?:-(\d+))?)?")
EDIT = re.compile(r"edit (.+?) =>(?: (.*))?")


class Solution(NamedTuple):
    name: str
    cause: str
    is_correct: bool
    unmet: tuple[int, ...]
    text: str


def read_solutions(folder, cases=CASES):
    file, cause = f"{folder.name}.txt", ""
    stored = (cases / file).read_text() if (cases / file).exists() else ""
    for section in re.split(r"(?m)^== ", stored)[1:]:
        line, _, text = section.partition("\n")
        heading = HEADING.fullmatch(line)
        assert heading, f"{file}: invalid heading {line!r}"
        kind, goals, name = heading.groups()
        if kind == "cause":
            cause = name
        else:
            yield Solution(name, cause, kind == "correct", tuple(map(int, goals.split())), text)


def script_of(solution, drill):
    """Return the script for one variant, with `repair` and `edit` expanded. Raises ValueError."""
    script, commands = read_script(solution.name, drill.card.variant.fill(solution.text)), []
    for exchange in script.commands:
        if found := REPAIR.fullmatch(exchange.command):
            number, first, last = found.groups()
            steps = drill.scripts.repairs[int(number) - 1].commands
            commands += steps[int(first or 1) - 1 : int(last or first or len(steps))]
        elif found := EDIT.fullmatch(exchange.command):
            edited = [_edit(each, found[1], found[2] or "") for each in commands]
            if edited == commands:
                raise ValueError(f"no command contains {found[1]!r}")
            commands = edited
        else:
            commands.append(exchange)
    return replace(script, commands=tuple(commands))


def _edit(exchange, old, new):
    given = [line.replace(old, new) for line in exchange.given]
    return replace(exchange, command=exchange.command.replace(old, new), given=given)
