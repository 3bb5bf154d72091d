"""Parses the sections of a drill's `scripts.txt`."""

import re
from dataclasses import dataclass, replace
from itertools import pairwise

from core.labs.parsing.problems import BadLab, Problems
from core.labs.runner.script import ACTIONS, NO_COMMAND, Script, is_action, read_script

__all__ = ["ACTIONS", "NO_COMMAND", "SCRIPTS", "DrillScripts", "Script", "is_action", "read_script", "read_scripts"]

SCRIPTS = "scripts.txt"
HEADING = re.compile(r"== *(?:(setup|symptom)|(repair|shortcut): *(\S.*?)) *")
FAILS = "fails "
BAD_HEADING = "expected `== setup`, `== symptom`, `== repair: NAME` or `== shortcut: NAME`"
NO_FAILS = "a shortcut must end with `> fails TEXT`, where TEXT is a part of the sentence that the check reports"


@dataclass(frozen=True, slots=True)
class DrillScripts:
    """The sections of `scripts.txt`. A missing section has no commands."""

    setup: Script
    symptom: Script
    repairs: tuple[Script, ...]
    shortcuts: tuple[Script, ...]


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


def _shortcut(script: Script) -> Script:
    if not script.commands or not script.commands[-1].command.startswith(FAILS):
        raise BadLab(SCRIPTS, script.line, NO_FAILS)
    *commands, last = script.commands
    return replace(script, commands=tuple(commands), fails=last.command.removeprefix(FAILS).strip())
