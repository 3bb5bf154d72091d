"""Finds the last command in a shell history with which the student may have meant to change something. Pure."""

import re
import shlex
from functools import lru_cache
from typing import NamedTuple

from core.terminal.workstation.history import timed_commands

LENGTH_MAX = 2000  # characters of a line that is parsed
SEPARATORS = ("&&", "||", ";", "|", "&")
ONLY_READS = re.compile(
    r"(cd|ls|pwd|clear|history|help|man|less|more|head|tail|grep|echo|sleep|which|wc|sort|awk|jq|base64)(?![\w-])|cat (?!/)"
    r"|(kubectl|k) (.* )?(get|describe|logs|explain|events|top|diff|wait|auth|version|status|history|kustomize|--help)\b"
    r"|(docker|podman) (ps|logs|images|inspect)\b"
)
ONLY_TESTS = re.compile(
    r"(kubectl|k) (.* )?exec .* -- (printenv|env|cat|ls|ps|id|hostname|curl|wget|nc|nslookup|ping)\b"
)
API_CLIENT = re.compile(r"(?:^| )((?:kubectl|k|helm|kubeadm|sh|bash|source) .*|\./\S+.*)")


class TypedCommand(NamedTuple):
    """One program of a command line. `output` is the file that it writes to, or `|` for a pipe.

    `source` has the words of the first program of its pipeline, if that is another one.
    `line` is the first line of the whole command.
    """

    time: int
    words: tuple[str, ...]
    output: str = ""
    source: tuple[str, ...] = ()
    line: str = ""

    @property
    def text(self) -> str:
        """The words on one line."""
        return " ".join(self.words)


def last_command(history: str, since: float) -> TypedCommand | None:
    """`history` is the content of `~/.bash_history`. Commands before the time `since` do not count.

    A command that tests something in a container counts only if there is no other.
    """
    test = None
    for time, text in reversed(timed_commands(history)):
        if time < int(since):
            break
        line = text.partition("\n")[0]
        for program in reversed(_programs(text.replace("\\\n", " ").partition("\n")[0][:LENGTH_MAX])):
            writes_file = program.output not in ("", "|")
            if not writes_file and ONLY_TESTS.match(program.text):
                test = test or program._replace(time=time, line=line)
            elif writes_file or not ONLY_READS.match(program.text.partition(" -- ")[0]):
                return program._replace(time=time, line=line)
    return test


def can_write_objects(command: str) -> bool:
    """Return whether a command runs a script, or a client of the API for more than reading."""
    joined = command[:LENGTH_MAX].replace("\\\n", " ")
    programs = _programs(joined) or _programs(joined.partition("\n")[0])  # a here-document can have an open quotation
    calls = [found[1] for program in programs if (found := API_CLIENT.search(program.text))]
    writing = [call for call in calls if "--dry-run" not in call and not ONLY_READS.match(call.partition(" -- ")[0])]
    return any(not ONLY_TESTS.match(call) for call in writing)


@lru_cache(1024)
def _programs(line: str) -> list[TypedCommand]:
    """Split a line at its separators. A line with an open quotation has no programs."""
    reader = shlex.shlex(re.sub(r" 2>(&1| ?/dev/null)", "", line), posix=True, punctuation_chars=True)
    reader.whitespace_split = True
    try:
        tokens = iter([*reader, ";"])
    except ValueError:
        return []
    programs: list[TypedCommand] = []
    words, output, source = list[str](), "", tuple[str, ...]()
    for token in tokens:
        if token in SEPARATORS:
            if words:
                programs.append(TypedCommand(0, tuple(words), output or ("|" if token == "|" else ""), source))
            source = (source or tuple(words)) if token == "|" else ()
            words, output = [], ""
        elif token in (">", ">>"):
            output = next(tokens, "")
        elif token in ("<", "<<", "<<<"):
            next(tokens, "")
        elif words or token != "sudo":
            words.append(token)
    return programs
