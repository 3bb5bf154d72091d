"""Rewrites one command of a demo script from before 0.5.0, for `demo_conversion.py`. Pure.

The output below a command was not binding. It only allowed the command to fail, and after `Error`, a command without
`$` had to fail. Without `$`, kubectl ran without a shell if it could, and returned at its first wait.
"""

import re
import shlex
from dataclasses import replace

from core.simulator.engine.injection.dispatch import VERBS
from core.teaching.demos.commands import DEMO_WORDS
from core.teaching.scripts.actions import OR_TRUE
from core.teaching.scripts.scenario import Exchange
from core.teaching.upgrade.script_conversion import convert_shell_line
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.line import Refused, read

MUST_FAIL = ["exit status 1"]
ERROR_PREFIXES = ("Error", "error")
REFUSAL = re.compile(
    r"\b(?:error|no|not|cannot|already|unknown|invalid|refused|forbidden|unable|failed|specify|choose|most)(?![\w-])",
    re.IGNORECASE,
)
"""The audience sees `|| true`, so a fault or a kubectl command gets it only if its output can be a refusal."""
CONFIRMATION = re.compile(r"^[\w.]+/\S+ (?:created|configured|unchanged|replaced|drained)\Z", re.MULTILINE)
"""The last line of a kubectl command that has succeeded."""
SHELL_VERBS = ("exec", "debug", "cp", "config", "kustomize")
SHELL_FLAGS = frozenset({"kustomize", "from-file", "from-env-file", "cert", "key", "stdin", "attach"})
ENDED_BY_TIMEOUT = ("wait", "drain")  # they have no flag that skips the wait without an error
SHELL_SYNTAX = re.compile(r"[$`]| #")
SINGLE_QUOTED = re.compile(r"""("(?:\\.|[^"\\])*")|'[^']*'""")
WATCH_FLAG = re.compile(r"\s(?:-w|--watch(?:-only)?)(?:=true)?(?!\S)")
FOLLOW_FLAG = re.compile(r"\s(?:-f|--follow)(?:=true)?(?!\S)")


def convert_command(exchange: Exchange, earlier: list[str]) -> Exchange:
    """Return a command with the same effect and the same tolerance for failure. `earlier` has the lines before it."""
    line, output = exchange.command.strip(), "\n".join(exchange.expected).strip()
    word = line.partition(" ")[0]
    must_fail = output.startswith(ERROR_PREFIXES) or exchange.expected == MUST_FAIL
    may_fail = bool(REFUSAL.search(output))
    if word == "kubectl" and (command := _without_shell(line)):
        line = _without_waiting(_literal(line), command)
        line = _reading_input(line, command, earlier) if exchange.given else line
        may_fail |= bool(output) and command.verb == "diff"
        if command.verb in ENDED_BY_TIMEOUT and not must_fail:
            line, may_fail = f"timeout 1 {line}", True
    elif word == "$" or word not in DEMO_WORDS:
        prefix = "$ " if word == "$" else ""
        may_fail |= bool(output) and not CONFIRMATION.search(output)
        line = prefix + convert_shell_line(line.removeprefix("$ "), may_fail=may_fail)
        return replace(exchange, command=line, expected=[])
    elif word not in VERBS:
        may_fail = False
    if must_fail:
        return replace(exchange, command=line, expected=MUST_FAIL)
    needs_suffix = may_fail and not line.endswith(OR_TRUE)
    return replace(exchange, command=f"{line} {OR_TRUE}" if needs_suffix else line, expected=[])


def _without_shell(line: str) -> Command | None:
    """Return the parsed command, or None if it ran in a shell."""
    try:
        command = parse_command(read(line).words[1:])
    except Refused:
        return None
    return None if command.verb in SHELL_VERBS or SHELL_FLAGS & command.flags.keys() else command


def _literal(line: str) -> str:
    """Quote the arguments if a shell would expand one of them, and drop a comment."""
    unprotected = SINGLE_QUOTED.sub(lambda found: found[1] or "", line)
    return shlex.join(read(line).words) if SHELL_SYNTAX.search(unprotected) else line


def _without_waiting(line: str, command: Command) -> str:
    if command.verb in ("get", "events"):
        return WATCH_FLAG.sub("", line)
    if command.verb == "logs":
        return FOLLOW_FLAG.sub("", line)
    if command.verb == "rollout" and command.names[:1] == ("status",):
        return _with_flag(line, command, "watch", "false")
    if command.verb == "delete":
        return _with_flag(line, command, "wait", "false")
    if command.verb == "scale" and "timeout" in command.flags:
        return _with_flag(line, command, "timeout", "0s")
    return line


def _with_flag(line: str, command: Command, name: str, value: str) -> str:
    """The last value of a flag counts."""
    return line if command.value(name) == value else f"{line} --{name}={value}"


def _reading_input(line: str, command: Command, earlier: list[str]) -> str:
    """The input stood for the file of `-f`, unless the script had written that file."""
    paths = [path for path in command.listed("filename") if path != "-"]
    writers = [each for each in earlier if not each.startswith("kubectl ") or ">" in each]
    if len(paths) != 1 or any(paths[0] in each for each in writers):
        return line
    return re.sub(rf"""(\s(?:-f|--filename)[= ]*)(['"]?){re.escape(paths[0])}\2""", r"\1-", line)
