"""Parses the sections of a drill's `scripts.txt`."""

import random
import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.scripts.manual_roles import read_script_without_roles
from core.teaching.scripts.script import ACTIONS, NO_COMMAND, Script, as_shell_line, is_action, read_script

__all__ = [
    "ACTIONS",
    "NO_COMMAND",
    "SCRIPTS",
    "DrillScripts",
    "Script",
    "is_action",
    "read_script",
    "read_scripts",
    "select_cause",
]

SCRIPTS = "scripts.txt"
HEADING = re.compile(r"== *(?:(setup|symptom)|(cause|repair|shortcut|valid): *(\S.*?)) *")
FAILS = "fails "
WAITS = ("run ", "within ", "settle")
BAD_HEADING = (
    "expected `== setup`, `== symptom`, `== cause: NAME`, `== repair: NAME`, `== shortcut: NAME` or `== valid: NAME`"
)
NO_REASON = "`== valid` must be followed by the reason why the mutant is a correct solution, and by no command"
NO_FAILS = "a shortcut must end with `> fails TEXT`, where TEXT is a part of the sentence that the check reports"


@dataclass(frozen=True, slots=True)
class DrillScripts:
    """The sections of `scripts.txt`. A missing section has no commands.

    If the drill has several `causes`, these are the sections that apply to the selected `cause`.
    """

    setup: Script
    symptom: Script
    repairs: tuple[Script, ...]
    shortcuts: tuple[Script, ...]
    causes: tuple[str, ...] = ()
    cause: str = ""
    needs_button: bool = False  # for some cause, which may not be the selected one
    valid_mutants: tuple[Script, ...] = ()  # each has only a name and a line

    @property
    def is_first_cause(self) -> bool:
        """Whether the selected cause is the first or the only one."""
        return self.cause not in self.causes[1:]

    @property
    def terminal_repair(self) -> Script | None:
        """The first repair that needs no fault button."""
        return next(filter(_runs_in_terminal, self.repairs), None)


def select_cause(names: Sequence[str], seed: int) -> str:
    """Return the cause of a seed, or an empty string if there is none to select. Stored runs depend on the result."""
    return random.Random(f"{seed} {' '.join(names)}").choice(names) if names else ""


def read_scripts(text: str, seed: int = 0) -> DrillScripts:
    """Parse `scripts.txt`. Raises BadLab."""
    sections = _read_sections(text)
    causes = tuple(owner for owner, kind in sections if kind == "cause")
    cause = select_cause(causes, seed)

    def scripts_of(kind: str, cause: str = cause) -> tuple[Script, ...]:
        return tuple(script for owner in dict.fromkeys((cause, "")) for script in sections.get((owner, kind), ()))

    setup, symptom, fault = (next(iter(scripts_of(kind)), Script(SCRIPTS)) for kind in ("setup", "symptom", "cause"))
    setup = replace(setup, commands=fault.commands + setup.commands)
    repairs = (scripts_of("repair", each) for each in causes or ("",))
    needs_button = any(each and not any(map(_runs_in_terminal, each)) for each in repairs)
    shortcuts, valid = scripts_of("shortcut"), scripts_of("valid")
    return DrillScripts(setup, symptom, scripts_of("repair"), shortcuts, causes, cause, needs_button, valid)


def _read_sections(text: str) -> dict[tuple[str, str], list[Script]]:
    """Return the sections by their cause and kind. The cause of a shared section is empty."""
    lines = [line.rstrip() for line in text.splitlines()]
    starts = [index for index, line in enumerate(lines) if line.startswith("==")]
    if before := read_script(SCRIPTS, "\n".join(lines[: min(starts, default=len(lines))])).commands:
        raise BadLab(SCRIPTS, before[0].line, BAD_HEADING)
    sections: dict[tuple[str, str], list[Script]] = {}
    problems, cause = Problems(), ""
    for start, end in pairwise([*starts, len(lines)]):
        with problems.collecting():
            if not (heading := HEADING.fullmatch(lines[start])):
                raise BadLab(SCRIPTS, start + 1, BAD_HEADING)
            kind = heading[1] or heading[2]
            cause = heading[3] if kind == "cause" else cause
            if heading[1] and cause:
                raise BadLab(SCRIPTS, start + 1, f"all causes share `== {kind}`; put it before the first one")
            if kind not in ("repair", "shortcut", "valid") and (cause, kind) in sections:
                raise BadLab(SCRIPTS, start + 1, f"a drill can have only one `{lines[start]}`")
            read = _read_reason if kind == "valid" else read_script_without_roles
            script = read(SCRIPTS, "\n".join(lines[start + 1 : end]), start + 2)
            commands = tuple(map(as_shell_line, script.commands))
            script = replace(script, commands=commands, line=start + 1, name=heading[3] or kind)
            sections.setdefault((cause, kind), []).append(_shortcut(script) if kind == "shortcut" else script)
    problems.raise_any()
    return sections


def _read_reason(place: str, text: str, line: int) -> Script:
    if not text.strip() or re.search(r"^> ", text, re.MULTILINE):
        raise BadLab(place, line - 1, NO_REASON)
    return Script(place)


def _runs_in_terminal(script: Script) -> bool:
    return all(each.command.startswith(WAITS) or not is_action(each.command) for each in script.commands)


def _shortcut(script: Script) -> Script:
    if not script.commands or not script.commands[-1].command.startswith(FAILS):
        raise BadLab(SCRIPTS, script.line, NO_FAILS)
    *commands, last = script.commands
    return replace(script, commands=tuple(commands), fails=last.command.removeprefix(FAILS).strip())
