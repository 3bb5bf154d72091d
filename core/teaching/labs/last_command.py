"""Finds the last command in a shell history with which the student may have meant to change something. Pure."""

import re
import shlex
from functools import lru_cache
from typing import NamedTuple

from core.terminal.workstation.history import timed_commands

LENGTH_MAX = 2000  # characters of a line that is parsed
SEPARATORS = ("&&", "||", ";", "|", "&")
ONLY_READS = re.compile(
    r"(cd|ls|pwd|clear|history|help|man|less|more|head|tail|grep|echo|sleep|which|wc|sort|awk|jq|base64|cat (?!/))(?![\w-])"
    r"|(kubectl|k) (.* )?(get|describe|logs|explain|events|top|diff|wait|auth|version|status|history|kustomize|--help)\b"
    r"|(docker|podman) (ps|logs|images|inspect)\b"
)


class TypedCommand(NamedTuple):
    """One program of a command line. `output` is the file that it writes to, or `|` for a pipe."""

    time: int
    words: tuple[str, ...]
    output: str = ""

    @property
    def text(self) -> str:
        """The words on one line."""
        return " ".join(self.words)


def last_command(history: str, since: float) -> TypedCommand | None:
    """`history` is the content of `~/.bash_history`. Commands before the time `since` do not count."""
    for time, text in reversed(timed_commands(history)):
        if time < int(since):
            break
        for words, output in reversed(_programs(text.replace("\\\n", " ").partition("\n")[0][:LENGTH_MAX])):
            if output not in ("", "|") or not ONLY_READS.match(" ".join(words).partition(" -- ")[0]):
                return TypedCommand(time, words, output)
    return None


@lru_cache(1024)
def _programs(line: str) -> list[tuple[tuple[str, ...], str]]:
    """Split a line at its separators. A line with an open quotation has no programs."""
    reader = shlex.shlex(re.sub(r" 2>(&1| ?/dev/null)", "", line), posix=True, punctuation_chars=True)
    reader.whitespace_split = True
    try:
        tokens = iter([*reader, ";"])
    except ValueError:
        return []
    programs: list[tuple[tuple[str, ...], str]] = []
    words, output = list[str](), ""
    for token in tokens:
        if token in SEPARATORS:
            programs += [(tuple(words), output or ("|" if token == "|" else ""))] if words else []
            words, output = [], ""
        elif token in (">", ">>"):
            output = next(tokens, "")
        elif token in ("<", "<<", "<<<"):
            next(tokens, "")
        elif words or token != "sudo":
            words.append(token)
    return programs
