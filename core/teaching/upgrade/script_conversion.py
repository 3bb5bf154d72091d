"""Rewrites a script from before 0.5.0 so that it means the same in today's language. Pure.

In such a script, an expected line matched any part of the output, and a command with expected output could fail. Each
line of a set-up had its own shell, and no placeholders. The result keeps its line numbers where it can.
"""

import re
import shlex
from collections.abc import Callable, Collection
from typing import NamedTuple

from core.teaching.scripts.actions import OR_TRUE, PATH, with_continuation
from core.teaching.scripts.comparison import ABSENT, ANY_TEXT
from core.teaching.scripts.placeholders import NAMES
from core.teaching.scripts.scenario import Exchange, parse
from core.teaching.scripts.script import is_action
from core.terminal.workstation.script_shell import SECONDS_MAX

CHANGES_SHELL = re.compile(
    r"(?:^|[;&|({]|\b(?:do|then|else)\b)\s*"
    r"(?:\w+\+?=|\w+ *\(\)|\. |(?:cd|pushd|export|declare|readonly|unset|read|set|shopt|alias|function|source|eval"
    r"|exec|exit|trap|umask|for)\b)"
)
TAKES_NO_SUFFIX = re.compile(r"(?:^|\s)#|<<(?!<)|[;&\\]$")
"""A comment, a here-document or a final operator."""
NEVER_ENDS = re.compile(r"\bkubectl [^|;&]*\s(?:-w|--watch|--watch-only|--follow)(?!\S)|\bkubectl logs[^|;&]* -f(?!\S)")
PLACEHOLDER = re.compile(rf"(?<![^ ])(?:{'|'.join(NAMES)})(?![^ ])")
HEADING = re.compile(r"^(==.*\n?)", re.MULTILINE)


class Edges(NamedTuple):
    """Each pattern matches the expected lines that can start, or end, inside a word."""

    start: re.Pattern[str]
    end: re.Pattern[str]


WORD_EDGES = Edges(re.compile(r"[\w{<]"), re.compile(r".*[\w}>]$"))  # brackets belong to a variable
SYMPTOM_EDGES = Edges(re.compile(r"[A-Z][a-z]+[A-Z]"), re.compile(r".{7,}\w$"))
"""A check fails while the symptom remains, so a short line such as `no`, `Ready` or `0/1` stays a whole word.

`BackOff` can end a longer name, and `CrashLoop` or `error: 50` can start one.
"""


def convert_script(text: str) -> str:
    """Convert a set-up, or a file with sections such as `== repair: NAME`."""
    parts = HEADING.split(text)
    for index in range(0, len(parts), 2):
        is_symptom = index > 0 and parts[index - 1].strip("= \n") == "symptom"
        edges = SYMPTOM_EDGES if is_symptom else WORD_EDGES
        parts[index] = _rewrite(parts[index], _setup_command, edges, own_words=("fails",))
    return "".join(parts)


def convert_solution(text: str, own_words: Collection[str]) -> str:
    """Convert the solution of a lab. Its `own_words`, such as `next`, have not changed."""
    return _rewrite(text, _solution_command, WORD_EDGES, own_words)


def convert_expected(line: str, edges: Edges = WORD_EDGES) -> str:
    """Let an expected line start and end inside a word."""
    text = line.strip()
    if not text or text.startswith(ABSENT):
        return line
    before = ANY_TEXT if edges.start.match(text) else ""
    after = ANY_TEXT if edges.end.match(text) else ""
    return line.replace(text, f"{before}{text}{after}", 1)


def convert_shell_line(line: str, *, may_fail: bool) -> str:
    """Return a shell line that leaves the shell as it is, and has no placeholders."""
    line = line.strip()
    is_endless = may_fail and NEVER_ENDS.search(line)
    changes_shell = CHANGES_SHELL.search(line)
    is_hard_to_extend = (may_fail or changes_shell) and TAKES_NO_SUFFIX.search(line)
    if is_endless or is_hard_to_extend or PLACEHOLDER.search(line):
        quoted = PLACEHOLDER.sub(r"''\g<0>", shlex.quote(line))
        line = f"bash -c {quoted}"
    elif changes_shell:
        line = f"( {line} )"
    if is_endless:
        line = f"timeout {SECONDS_MAX - 1:g} {line}"
    return f"{line} {OR_TRUE}" if may_fail and not line.endswith(OR_TRUE) else line


def _rewrite(text: str, convert: Callable[[Exchange], Exchange], edges: Edges, own_words: Collection[str]) -> str:
    lines = []
    for exchange in parse(text):
        is_unchanged = not exchange.command or exchange.command.partition(" ")[0] in own_words
        if not is_unchanged:
            exchange.expected = [convert_expected(line, edges) for line in exchange.expected]
        if not is_unchanged and _is_shell_line(exchange.command):
            exchange = convert(exchange)
        lines += [f"> {exchange.command}"] if exchange.command else []
        lines += [f"| {line}" if line else "|" for line in exchange.given]
        lines += exchange.expected
    return "\n".join(lines) + ("\n" if text.endswith("\n") else "")


def _is_shell_line(command: str) -> bool:
    word, _, rest = command.partition(" ")
    writes_file = word == "file" and PATH.fullmatch(rest.strip())
    return not (writes_file or is_action(command))


def _setup_command(exchange: Exchange) -> Exchange:
    prefix, line = _split_prefix(exchange.command)
    command = prefix + convert_shell_line(line, may_fail=_has_output(exchange))
    return Exchange(exchange.line, command, exchange.given, exchange.expected)


def _solution_command(exchange: Exchange) -> Exchange:
    """A solution had one shell and placeholders. The input below `$` always continued the line."""
    prefix, line = _split_prefix(exchange.command)
    given, may_fail = exchange.given, _has_output(exchange)
    suffix = f" {OR_TRUE}" if may_fail else ""
    if exchange.command.startswith("$ ") and given:
        if may_fail or with_continuation(exchange).given:
            line, given = f"{{ {line}", [*given, f"}}{suffix}"]
    elif may_fail and NEVER_ENDS.search(line):
        line = f"timeout {SECONDS_MAX - 1:g} bash -c {shlex.quote(line)}{suffix}"
    elif may_fail and TAKES_NO_SUFFIX.search(line):
        line = f"eval {shlex.quote(line)}{suffix}"
    elif not line.endswith(OR_TRUE):
        line += suffix
    return Exchange(exchange.line, prefix + line, given, exchange.expected)


def _split_prefix(command: str) -> tuple[str, str]:
    """The program `file` needs `$`, because it is also a command of scripts."""
    prefix = "$ " if command.startswith(("$ ", "file ")) else ""
    return prefix, command.removeprefix("$ ").strip()


def _has_output(exchange: Exchange) -> bool:
    return any(map(str.strip, exchange.expected))
