"""Turns a repair of `scripts.txt` into what a learner would type. The proofs run that form. Pure."""

import re
import shlex
from dataclasses import replace

import yaml

from core.lib.kube import nesting
from core.lib.language import tr
from core.teaching.drills.script import DrillScripts, Script, is_action
from core.teaching.scripts.scenario import Exchange

LONG_PATCH = re.compile(r"^(kubectl patch [^'\"]* -p )'([^']{60,})'$")
WAIT = re.compile(r"run ([\d.]+)s")
QUOTED = re.compile(r"""'[^']*'|"(?:\\.|[^"\\])*\"""")
OPERATOR = re.compile(r"[|;&#]")
LINE_MAX = 1000  # characters; YAML folds longer lines


def worked_repair(scripts: DrillScripts) -> str:
    """Return the first repair that needs only the terminal, or else the first repair, as shell commands."""
    script = scripts.terminal_repair or next(iter(scripts.repairs), None)
    return "\n".join(_shown(each.command) for each in as_typed(script).commands) if script else ""


def as_typed(script: Script) -> Script:
    """Return an equivalent script with here-documents, `sleep`, and long patches in YAML."""
    return replace(script, commands=tuple(map(_as_typed, script.commands)))


def _as_typed(exchange: Exchange) -> Exchange:
    if wait := WAIT.fullmatch(exchange.command):
        return replace(exchange, command=f"sleep {wait[1]}")
    if is_action(exchange.command):
        return exchange
    if exchange.given:
        return replace(exchange, command=_with_input(exchange.command, exchange.given), given=[])
    return replace(exchange, command=LONG_PATCH.sub(_yaml_patch, exchange.command))


def _with_input(command: str, lines: list[str]) -> str:
    delimiter = "EOF"
    while delimiter in lines:
        delimiter += "_"
    if OPERATOR.search(QUOTED.sub("", command)):
        command = f"{{ {command}\n}}"  # the input belongs to the whole line, not to its last command
    return "\n".join([f"{command} <<'{delimiter}'", *lines, delimiter])


def _yaml_patch(found: re.Match[str]) -> str:
    try:
        patch = nesting.loads(found[2])
    except ValueError:
        return found[0]
    events = list(yaml.parse(yaml.safe_dump(patch, sort_keys=False), yaml.SafeLoader))
    for event in events:
        if isinstance(event, yaml.ScalarEvent) and event.style == "'":
            event.style = '"'  # the shell's quotes are single
    text = yaml.emit(events, width=LINE_MAX, allow_unicode=True)
    return found[1] + shlex.quote(f"\n{text.rstrip()}")


def _shown(command: str) -> str:
    if command.startswith(("within ", "settle")):
        return "# " + tr("Wait until the change has taken effect.")
    return "# " + tr("Outside the terminal: {action}", action=command) if is_action(command) else command
