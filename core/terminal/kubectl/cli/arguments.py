"""Parses a command line as cobra and pflag do, and accepts only the verbs and flags in a program's allowlist.

`Command.words` rebuilds the arguments in one canonical form, so the real program cannot interpret them differently.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import cache
from typing import NamedTuple

from core.lib.language import marked, tr
from core.linux.programs.manual import real_options
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.credentials import Credentials
from core.terminal.kubectl.errors import FlagRefused

FLAG = re.compile(r"([a-z-]+)(?:/(\w))?(?:(=)|\?(\w+))?")
UNPASSABLE = re.compile("[\0\ud800-\udfff]")

NO_VERB = marked("{program} {verb} is not available in this terminal")
NO_FLAG = marked("{command} does not support {flag} in this terminal")
NO_VALUE = marked("{flag} requires a value")
NO_PART = marked("{command} requires one of these subcommands: {parts}")
AFTER_DASHES = marked("The container's command and its flags go after --, as in: kubectl exec web -- ls -l")
NOT_TEXT = marked("an argument contains a NUL character or is not valid Unicode")


@dataclass(frozen=True, slots=True)
class Flag:
    """`alone` is the value of the flag when none is given, or None if it requires one."""

    name: str
    letter: str
    alone: str | None


class Manifest(NamedTuple):
    """The text of one `-f` file. `path` is as the user wrote it, or STDIN."""

    path: str
    text: str


@dataclass(frozen=True, slots=True)
class Command:
    """A parsed command. `flags` has every value of each flag, and `rest` has the words after `--`.

    `inputs.py` fills in the other fields from the workstation: `manifests` has the files of `-f` or the result of `-k`,
    and `text` all of them in one. `data` has the keys and contents of `--from-file`, `--cert` and `--key`.
    `default_namespace` is the namespace of the kubeconfig's context. Without `credentials`, the command runs as the
    person at the terminal.
    """

    verb: str
    names: tuple[str, ...] = ()
    flags: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    rest: tuple[str, ...] = ()
    text: str | None = None
    manifests: tuple[Manifest, ...] = ()
    data: tuple[tuple[str, bytes], ...] = ()
    default_namespace: str = "default"
    credentials: Credentials | None = None
    is_insecure: bool = False  # --insecure-skip-tls-verify

    @property
    def words(self) -> tuple[str, ...]:
        """The arguments in canonical form."""
        flags = (f"--{name}={value}" for name, values in self.flags.items() for value in values)
        flags = ("--help" if each == "--help=true" else each for each in flags)  # wrappers of kubectl know only this
        return self.verb, *self.names, *flags, *(("--", *self.rest) if self.rest else ())

    def value(self, name: str, default: str = "") -> str:
        """Return the last value of a flag."""
        return self.flags.get(name, (default,))[-1]

    def has(self, name: str) -> bool:
        """Report whether a flag is set."""
        return self.value(name, "false").lower() not in ("false", "0", "f", "none")

    def listed(self, name: str) -> list[str]:
        """Return all values of a flag that also takes a comma-separated list."""
        return [part for value in self.flags.get(name, ()) for part in value.split(",")]

    def with_flags(self, changes: Mapping[str, Sequence[str]]) -> Command:
        """Return a copy with other values for some flags. A flag without values is removed."""
        return replace(
            self, flags={name: tuple(values) for name, values in {**self.flags, **changes}.items() if values}
        )


@cache
def flag_table(notation: str) -> dict[str, Flag]:
    """Read the flags of an allowlist row. The keys are their names, and their letters with a dash: `output`, `-o`."""
    found: dict[str, Flag] = {}
    for name, letter, value, alone in FLAG.findall(notation):
        flag = found[name] = Flag(name, letter, None if value else alone or "true")
        if letter:
            found[f"-{letter}"] = flag
    return found


@dataclass(frozen=True, slots=True)
class Grammar:
    """The allowlist of one program. `reasons` explains refused verbs and flags, and `letters` names refused letters."""

    program: str
    verbs: Mapping[str, str]
    global_flags: str
    reasons: Mapping[str, str]
    letters: Mapping[str, str] = field(default_factory=dict)

    def flags_of(self, verb: str) -> dict[str, Flag]:
        """Return the flags of a verb, as `flag_table` does."""
        return flag_table(f"{self.verbs.get(verb, '')} {self.global_flags}")

    def parse(self, words: Sequence[str]) -> Command:
        """Parse the words after the program's name. The verb is empty if there is none. Raises Refused."""
        if any(map(UNPASSABLE.search, words)):
            raise Refused(tr(NOT_TEXT))
        flags: dict[str, list[str]] = {}
        left = iter(words)
        verb = ""
        names: list[str] = []
        rest: tuple[str, ...] = ()
        for word in left:
            if word == "--":
                rest = tuple(left)
            elif word.startswith("-") and word != "-":
                with suggesting_dashes(verb, applies="--" not in words):
                    for name, value in self.parse_flags(verb, word, left):
                        flags.setdefault(name, []).append(value)
            elif verb:
                names.append(word)
            elif word in self.verbs:
                verb = word
            elif word not in self.reasons and self.is_unknown("", word):
                raise Refused(f'unknown command "{word}" for "{self.program}"')
            else:
                raise self.refusal(word, tr(NO_VERB, program=self.program, verb=word))
        return Command(verb, tuple(names), rest=rest).with_flags(flags)

    def parse_flags(self, verb: str, word: str, left: Iterator[str]) -> Iterator[tuple[str, str]]:
        """Yield the flags in one word with their values: `--output=yaml`, `-o yaml`, `-oyaml`, `-Aw`."""
        flags, command = self.flags_of(verb), f"{self.program} {verb}".strip()
        if word.startswith("--"):
            name, has_value, value = word[2:].partition("=")
            flag = flags.get(name)
            if flag is None and verb and name not in self.reasons and self.is_unknown(verb, f"--{name}"):
                raise FlagRefused(f"unknown flag: --{name}\nSee '{command} --help' for usage.")
            if flag is None:
                raise self.refusal(name, tr(NO_FLAG, command=command, flag=f"--{name}"))
            yield flag.name, value if has_value else flag.alone or next_value(left, word)
            return
        letters = word[1:]
        while letters:
            letter, letters = letters[0], letters[1:]
            flag = flags.get(f"-{letter}")
            if flag is None and verb and self.is_unknown(verb, f"-{letter}"):
                raise FlagRefused(
                    f"unknown shorthand flag: '{letter}' in -{letter}{letters}\nSee '{command} --help' for usage."
                )
            if flag is None:
                raise self.refusal(self.letters.get(letter, ""), tr(NO_FLAG, command=command, flag=f"-{letter}"))
            if flag.alone is None or letters.startswith("="):
                yield flag.name, letters.removeprefix("=") or next_value(left, f"-{letter}")
                return
            yield flag.name, flag.alone

    def check_subcommand(self, command: Command, parts: Sequence[str]) -> None:
        """Require that the first name is one of `parts`. Raises Refused."""
        first = command.names[0] if command.names else ""
        if first in self.reasons:
            raise self.refusal(first, tr(NO_VERB, program=self.program, verb=f"{command.verb} {first}"))
        if first not in parts and (command.names or not command.has("help")):
            raise Refused(tr(NO_PART, command=f"{self.program} {command.verb}", parts=", ".join(parts)))

    def is_unknown(self, verb: str, word: str) -> bool:
        """Report whether the real program is known to lack a verb, or a flag of `verb`."""
        own = real_options(f"{self.program} {verb}".strip())
        return bool(own) and word not in own + real_options(self.program)

    def refusal(self, name: str, message: str) -> Refused:
        """Return the error for a refused verb or flag, with the reason if there is one."""
        return Refused(f"{message}: {tr(self.reasons[name])}" if name in self.reasons else message)


@contextmanager
def suggesting_dashes(verb: str, *, applies: bool) -> Iterator[None]:
    """Add advice to the refusal of a flag that may be meant for the container. kubectl's own errors stay unchanged."""
    try:
        yield
    except Refused as error:
        if applies and verb in ("exec", "run", "debug") and not isinstance(error, FlagRefused):
            raise Refused(f"{tr(AFTER_DASHES)}\n{error}") from None
        raise


def next_value(left: Iterator[str], flag: str) -> str:
    """Return the next word as a flag's value. Raises Refused if there is none."""
    for word in left:
        return word
    raise FlagRefused(tr(NO_VALUE, flag=flag))
