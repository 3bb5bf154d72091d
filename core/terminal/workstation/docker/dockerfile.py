"""Parses a Dockerfile into stages and instructions, with the error messages of BuildKit. Pure."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from difflib import get_close_matches
from typing import NamedTuple

import orjson

from core.terminal.workstation.docker.errors import BuildError

SIZE_MAX, INSTRUCTIONS_MAX, STAGES_MAX = 64 << 10, 300, 32
FLAGS: dict[str, tuple[str, ...]] = {
    "FROM": ("platform",),
    "RUN": ("mount", "network"),
    "COPY": ("from", "chown", "chmod", "link"),
    "ADD": ("chown", "chmod", "link"),
    "HEALTHCHECK": ("interval", "timeout", "start-period", "start-interval", "retries"),
    **dict.fromkeys(("ARG", "CMD", "ENTRYPOINT", "ENV", "EXPOSE", "LABEL", "MAINTAINER", "ONBUILD"), ()),
    **dict.fromkeys(("SHELL", "STOPSIGNAL", "USER", "VOLUME", "WORKDIR"), ()),
}
"""Each instruction, with its flags."""
NOT_SIMULATED_FLAGS = ("checksum", "device", "exclude", "keep-git-dir", "parents", "security", "unpack")
FLAG = re.compile(r"--([a-z-]+)(?:=(\S*))?\s*")
HERE_DOCUMENT = re.compile(r""""[^"]*"|'[^']*'|(?<!\S)\d?<<(-?) ?(["']?)([A-Za-z_][\w.-]*)\2""")
BACKTICK_ESCAPE = re.compile(r"(?:# *syntax.*\n)?# *escape *= *`", re.IGNORECASE)

Lines = Iterator[tuple[int, str]]


class HereDocument(NamedTuple):
    """Text that follows an instruction. It `expands` variables unless its name is quoted."""

    name: str
    text: str
    expands: bool


class Instruction(NamedTuple):
    """`arguments` is the text after the flags, and `text` is the whole instruction on one line."""

    line: int
    name: str
    arguments: str
    text: str
    flags: tuple[tuple[str, str], ...] = ()
    documents: tuple[HereDocument, ...] = ()

    def flag(self, name: str) -> str:
        """Return the value of a flag, or nothing."""
        return dict(self.flags).get(name, "")

    @property
    def exec_form(self) -> list[str] | None:
        """The arguments if they are a JSON array of strings. Anything else is the shell form."""
        try:
            words = orjson.loads(self.arguments)
        except orjson.JSONDecodeError:
            return None
        return words if isinstance(words, list) and all(isinstance(word, str) for word in words) else None


@dataclass(slots=True)
class Stage:
    """A FROM instruction, and those that follow it."""

    start: Instruction
    base: str
    name: str
    instructions: list[Instruction] = field(default_factory=list)


class Dockerfile(NamedTuple):
    """`arguments` are the ARG instructions before the first stage."""

    arguments: list[Instruction]
    stages: list[Stage]


def parse(text: str) -> Dockerfile:
    """Return the stages of a Dockerfile. Raises BuildError."""
    if len(text) > SIZE_MAX:
        raise BuildError(f"cluster-viz: a Dockerfile can have {SIZE_MAX >> 10} KiB")
    if "\0" in text:
        raise BuildError("cluster-viz: the Dockerfile is not UTF-8 text")
    found = Dockerfile([], [])
    for count, instruction in enumerate(instructions_in(text), 1):
        if instruction.name == "FROM":
            found.stages.append(_stage(instruction))
        elif found.stages:
            found.stages[-1].instructions.append(instruction)
        elif instruction.name == "ARG":
            found.arguments.append(instruction)
        else:
            raise BuildError("no build stage in current context", instruction.line)
        if count > INSTRUCTIONS_MAX or len(found.stages) > STAGES_MAX:
            raise BuildError(
                f"cluster-viz: a Dockerfile can have {INSTRUCTIONS_MAX} instructions in {STAGES_MAX} stages"
            )
    if not found.stages:
        raise BuildError("file with no instructions" if text else "the Dockerfile cannot be empty")
    return found


def lines_of(text: str) -> list[str]:
    """Return the lines of a file that may have been saved on Windows."""
    return text.removeprefix("\ufeff").replace("\r\n", "\n").split("\n")


def instructions_in(text: str) -> Iterator[Instruction]:
    """Yield the instructions. Raises BuildError."""
    if BACKTICK_ESCAPE.match(text.removeprefix("\ufeff")):
        raise BuildError("cluster-viz: the escape character of Windows images is not simulated", 1)
    lines = enumerate(lines_of(text), 1)
    significant = ((number, line.rstrip()) for number, line in lines if line.strip()[:1] not in ("", "#"))
    for number, first in significant:
        parts = [first]
        while parts[-1].endswith("\\"):
            parts[-1] = parts[-1][:-1]
            parts.append(next(significant, (0, ""))[1])
        if whole := "".join(parts).strip():
            yield _instruction(number, whole, lines)


def _instruction(number: int, text: str, lines: Lines) -> Instruction:
    word = text.split(maxsplit=1)[0]
    name, rest = word.upper(), text[len(word) :].lstrip()
    if name not in FLAGS:
        hints = [f" (did you mean {each}?)" for each in get_close_matches(name[:20], FLAGS, 1)]
        raise _parse_error(number, f"unknown instruction: {word[:80]}{''.join(hints)}")
    flags, start = [], 0
    while found := FLAG.match(rest, start):
        if found[1] in NOT_SIMULATED_FLAGS:
            raise BuildError(f"cluster-viz: {name} --{found[1]} is not simulated", number)
        if found[1] not in FLAGS[name]:
            raise _parse_error(number, f"unknown flag: --{found[1]}")
        flags.append((found[1], found[2] or ""))
        start = found.end()
    if not (arguments := rest[start:]):
        raise _parse_error(number, f"{name} requires at least one argument")
    markers = HERE_DOCUMENT.findall(arguments) if name in ("RUN", "COPY", "ADD") else []
    documents = tuple(_here_document(number, lines, *marker) for marker in markers if marker[2])
    return Instruction(number, name, arguments, f"{name} {rest}", tuple(flags), documents)


def _here_document(number: int, lines: Lines, dash: str, quote: str, name: str) -> HereDocument:
    text = ""
    for _, written in lines:
        line = written.lstrip("\t") if dash else written
        if line == name:
            return HereDocument(name, text, expands=not quote)
        text += f"{line}\n"
    raise _parse_error(number, "unterminated heredoc")


def _stage(instruction: Instruction) -> Stage:
    match instruction.arguments.split():
        case [base]:
            return Stage(instruction, base, "")
        case [base, word, name] if word.upper() == "AS":
            return Stage(instruction, base, name.lower())
    raise _parse_error(instruction.line, "FROM requires either one or three arguments")


def _parse_error(number: int, message: str) -> BuildError:
    return BuildError(f"dockerfile parse error on line {number}: {message}", number)
