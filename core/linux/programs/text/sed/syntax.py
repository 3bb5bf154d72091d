"""Parses a sed script into a flat list of commands."""

import re
from dataclasses import dataclass, replace
from typing import NamedTuple

from core.linux.programs.text.inputs import unescape

LAST, LINE, PATTERN, FOLLOWING, STEP = "last", "line", "pattern", "following", "step"
PLAIN = "dDgGhHnNpPx=z}"
NOT_SIMULATED = "lewWRF"


class ScriptError(ValueError):
    """The script is not valid."""


class Unsupported(ValueError):
    """The script has a command that the simulator lacks."""


class Address(NamedTuple):
    """A line, the last line, a pattern, `+N` or `FIRST~STEP`."""

    kind: str
    number: int = 0
    step: int = 0
    pattern: str = ""
    ignore_case: bool = False


@dataclass(frozen=True, slots=True)
class Command:
    """`text` is a pattern, label, path or line of text. `target` is the index at which a jump or a skipped block goes on."""

    name: str
    first: Address | None = None
    second: Address | None = None
    is_negated: bool = False
    text: str = ""
    replacement: str = ""
    flags: str = ""
    number: int = 0
    target: int = 0


def parse_script(script: str) -> list[Command]:
    """Return the commands. Raises ScriptError and Unsupported."""
    parser, commands, blocks = _Parser(script), list[Command](), list[int]()
    while parser.take(r"(?:[\s;]|#.*)*") is not None and parser.position < len(script):
        commands.append(command := parser.command())
        if command.name == "{":
            blocks.append(len(commands) - 1)
        elif command.name == "}":
            if not blocks:
                raise ScriptError("unexpected '}'")
            start = blocks.pop()
            commands[start] = replace(commands[start], target=len(commands))
    if blocks:
        raise ScriptError("unterminated {")
    labels = {"": len(commands)} | {each.text: index for index, each in enumerate(commands) if each.name == ":"}
    for each in commands:
        if each.name in "btT" and each.text not in labels:
            raise ScriptError(f"can't find label for jump to '{each.text}'")
    return [replace(each, target=labels[each.text]) if each.name in "btT" else each for each in commands]


class _Parser:
    def __init__(self, script: str) -> None:
        self.script = script
        self.position = 0

    def take(self, pattern: str) -> re.Match[str] | None:
        if (found := re.compile(pattern, re.ASCII).match(self.script, self.position)) is not None:
            self.position = found.end()
        return found

    def text(self, pattern: str) -> str:
        found = self.take(pattern)
        return found[1] if found else ""

    def command(self) -> Command:
        first = self._address()
        second = self._address() if first is not None and self.take(r" *, *") else None
        is_negated = bool(self.text(r" *(!?) *"))
        if not (name := self.text(r"(.)")):
            raise ScriptError("missing command")
        command = self._arguments(Command(name, first, second, is_negated))
        if name != "{" and not self.take(r"[ \t]*(?:[;\n]|(?=[}#])|\Z)"):
            raise ScriptError(
                "bad option in substitution expression" if name == "s" else "extra characters after command"
            )
        return command

    def _arguments(self, command: Command) -> Command:
        name = command.name
        if name in PLAIN or name == "{":
            return command
        if name in "sy":
            delimiter = self.text(r"(.)")
            text, replacement = self._delimited(delimiter), self._delimited(delimiter)
            flags = self.text(r"([gpiI0-9]{0,12})") if name == "s" else ""
            if name == "y" and len(text := unescape(text)) != len(replacement := unescape(replacement)):
                raise ScriptError("strings for 'y' command are different lengths")
            number = int(re.sub(r"\D", "", flags) or 1)
            return replace(command, text=text, replacement=replacement, flags=flags.lower(), number=number)
        if name in "aic":
            text = self.text(r"[ \t]*(?:\\\n|\\(?![nt]))?((?:\\[\s\S]|[^\n])*)")
            return replace(command, text=unescape(text))
        if name in "qQ":
            return replace(command, number=int(self.text(r" *(\d{1,3})") or 0))
        if name in ":btTr":
            return replace(command, text=self.text(r" *([^\n]*)" if name == "r" else r" *([^\s;}]*)"))
        if name in NOT_SIMULATED:
            raise Unsupported(f"the command {name} of sed")
        raise ScriptError(f"unsupported command {name}")

    def _address(self) -> Address | None:
        if found := self.take(r"(\+?)(\d{1,15})(?:~(\d{1,15}))?"):
            return Address(FOLLOWING if found[1] else STEP if found[3] else LINE, int(found[2]), int(found[3] or 0))
        if self.take(r"\$"):
            return Address(LAST)
        if found := self.take(r"/|\\(.)"):
            return Address(PATTERN, pattern=self._delimited(found[1] or "/"), ignore_case=bool(self.take("I")))
        return None

    def _delimited(self, delimiter: str) -> str:
        parts: list[str] = []
        while self.position < len(self.script):
            char = self.script[self.position]
            piece = self.script[self.position : self.position + 1 + (char == "\\")]
            self.position += len(piece)
            if piece == delimiter:
                return "".join(parts)
            parts.append(delimiter if piece == f"\\{delimiter}" and delimiter not in "&." else piece)
        raise ScriptError(f"unmatched '{delimiter}'")
