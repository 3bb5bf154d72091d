"""Command lines as Go programs read them. A program declares its flags as data, in a `FlagSet`."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from typing import NamedTuple

from core.lib.kube.go.duration import parse_duration
from core.lib.kube.go.strconv import RANGE, parse_bool, parse_int, quote

BOOL, INT, INT32, DURATION, STRING, STRINGS = "bool", "int", "int32", "duration", "string", "strings"
KINDS = {kind.upper(): kind for kind in (BOOL, INT, INT32, DURATION, STRINGS)}


class Syntax(Enum):
    """The library that a program reads its flags with."""

    FLAG = "flag"  # the standard library: -name is --name, and the first operand ends the flags
    PFLAG = "spf13/pflag"  # --name and -n differ, short flags combine, and flags can follow operands
    CLI = "urfave/cli"  # as FLAG, but a flag can have a short name, and short flags combine


class Flag(NamedTuple):
    """The declaration of a flag. The values of a repeated STRINGS flag add up."""

    kind: str = STRING
    default: str = ""
    help: str = ""
    short: str = ""


class FlagError(Exception):
    """The command line is invalid. The message is the library's."""


class UnknownFlag(FlagError):
    """The argument `word` has a flag that is not declared."""

    def __init__(self, message: str, word: str) -> None:
        super().__init__(message)
        self.word = word


@dataclass(slots=True)
class Arguments:
    """A parsed command line. Flags are under their long names, a Boolean is `true` or `false`, and an integer is decimal.

    given    each use of a flag, in order;  values  the resulting value of each flag that was used
    unknown  the long flags that were skipped
    """

    given: list[tuple[str, str]] = field(default_factory=list)
    values: dict[str, str] = field(default_factory=dict)
    operands: list[str] = field(default_factory=list)
    unknown: list[str] = field(default_factory=list)


def declare(text: str) -> dict[str, Flag]:
    """Return the flags of a synopsis such as `force/f ttl=DURATION output/o=FORMAT`.

    A flag without a value is a Boolean that is off by default. A value other than those in KINDS is a string.
    """
    flags = {}
    for word in text.split():
        names, _, value = word.partition("=")
        name, _, short = names.partition("/")
        flags[name] = Flag(KINDS.get(value, STRING), short=short) if value else Flag(BOOL, "false", short=short)
    return flags


@dataclass(frozen=True, slots=True)
class FlagSet:
    """A program's flags. With `allows_underscores`, `--a_b` is `--a-b`, as in the Kubernetes components."""

    syntax: Syntax
    flags: Mapping[str, Flag]
    allows_underscores: bool = False

    def parse(self, arguments: Sequence[str], *, interspersed: bool = False, skips_unknown: bool = False) -> Arguments:
        """Parse a command line. Raises FlagError.

        `interspersed` lets flags follow operands in any syntax. `skips_unknown` collects unknown long flags.
        """
        words, parsed = list(reversed(arguments)), Arguments()
        while words and (word := words.pop()) != "--":
            if word == "-" or not word.startswith("-"):
                parsed.operands.append(word)
                if not interspersed and self.syntax is not Syntax.PFLAG:
                    break
                continue
            try:
                for name, text in self._read(word, words):
                    value = self.normalized(name, text)
                    parsed.given.append((name, value))
                    adds_up = self.flags[name].kind == STRINGS and parsed.values.get(name)
                    parsed.values[name] = f"{parsed.values[name]},{value}" if adds_up else value
            except UnknownFlag:
                if not (skips_unknown and word.startswith("--")):
                    raise
                parsed.unknown.append(word[2:].partition("=")[0])
        parsed.operands += reversed(words)
        return parsed

    def in_effect(self, parsed: Arguments) -> list[tuple[str, str]]:
        """Return the uses of flags, except of those Booleans that end up with their default."""
        unchanged = {name for name, flag in self.flags.items() if flag[:2] == (BOOL, parsed.values.get(name))}
        return [(name, value) for name, value in parsed.given if name not in unchanged]

    def normalized(self, name: str, text: str) -> str:
        """Return a flag's value in its normal form. Raises FlagError if it is not of the flag's kind."""
        kind = self.flags[name].kind
        try:
            if kind == BOOL:
                return str(parse_bool(text)).lower()
            if kind in (INT, INT32):
                return str(parse_int(text, 32 if kind == INT32 else 64))
            if kind == DURATION:
                parse_duration(text)
        except ValueError as error:
            raise FlagError(self._invalid(name, text, str(error))) from None
        return text

    def _invalid(self, name: str, text: str, cause: str) -> str:
        flag = self.flags[name]
        if self.syntax is Syntax.PFLAG:
            names = f"-{flag.short}, --{name}" if flag.short else f"--{name}"
            return f'invalid argument {quote(text)} for "{names}" flag: {cause}'
        if flag.kind == BOOL:
            return f"invalid boolean value {quote(text)} for -{name}: parse error"
        return f"invalid value {quote(text)} for flag -{name}: {RANGE if cause.endswith(RANGE) else 'parse error'}"

    def _read(self, word: str, rest: list[str]) -> Iterator[tuple[str, str]]:
        """Yield the flags in one argument. A value may come from the end of `rest`."""
        is_pflag = self.syntax is Syntax.PFLAG
        if is_pflag and not word.startswith("--"):
            yield from self._read_letters(word, rest)
            return
        written, has_value, value = word[1:].removeprefix("-").partition("=")
        if not written or written.startswith("-"):
            raise FlagError(f"bad flag syntax: {word}")
        name = written.replace("_", "-") if self.allows_underscores else written
        if self.syntax is Syntax.CLI and name not in self.flags:
            if len(written) > 1 and word == f"-{written}" and all(map(self._long_name, written)):
                rest += (f"-{letter}" for letter in reversed(written))
                return
            name = self._long_name(written)
        if name not in self.flags:
            raise UnknownFlag(
                f"unknown flag: --{written}" if is_pflag else f"flag provided but not defined: -{written}", word
            )
        if has_value:
            yield name, value
        elif self.flags[name].kind == BOOL:
            yield name, "true"
        elif rest:
            yield name, rest.pop()
        else:
            raise FlagError(f"flag needs an argument: {'--' if is_pflag else '-'}{written}")

    def _read_letters(self, word: str, rest: list[str]) -> Iterator[tuple[str, str]]:
        for start, letter in enumerate(word[1:], 1):
            if not (name := self._long_name(letter)):
                raise UnknownFlag(f"unknown shorthand flag: '{letter}' in -{word[start:]}", word)
            if word.startswith("=", start + 1) and len(word) > start + 2:
                yield name, word[start + 2 :]
                return
            if self.flags[name].kind == BOOL:
                yield name, "true"
                continue
            if not (value := word[start + 1 :]) and not rest:
                raise FlagError(f"flag needs an argument: '{letter}' in -{letter}")
            yield name, value or rest.pop()
            return

    def _long_name(self, short: str) -> str:
        return next((name for name, flag in self.flags.items() if flag.short == short), "")
