"""Parses command-line options as GNU `getopt_long` does. No option is ever ignored."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import NoReturn

from core.linux.kernel.calls import System
from core.linux.kernel.spec import BUSYBOX
from core.linux.programs.applets import check_option, lacks_option, reject_as_applet
from core.linux.programs.manual import applet, help_text, real_options, real_program
from core.linux.programs.manual.typos import NC_LETTERS, typo_error

NO_APPLETS = ("curl", "jq", "yq")  # these have their own parsers, also in an image with BusyBox


@dataclass(slots=True)
class Options:
    """The options in their order, each under its short name if it has one, and the other arguments."""

    given: list[tuple[str, str]] = field(default_factory=list)
    operands: list[str] = field(default_factory=list)

    def __contains__(self, name: str) -> bool:
        return any(each == name for each, _ in self.given)

    def get(self, name: str, default: str = "") -> str:
        """Return the value of the last use of an option."""
        return next((value for each, value in reversed(self.given) if each == name), default)

    def all(self, name: str) -> list[str]:
        """Return the values of all uses of an option."""
        return [value for each, value in self.given if each == name]


def parse(
    system: System,
    short: str,
    long: Mapping[str, str] | None = None,
    *,
    arguments: Sequence[str] | None = None,
    permute: bool = True,
    status: int = 1,
) -> Options:
    """Parse the arguments of a process, or end it.

    short     letters, each followed by `:` if it takes a value
    long      name → the short name or its own name, followed by `:` if it takes a value: `{"lines": "n:"}`
    permute   options may follow operands;  status  of the process if a value is missing

    `--help` lists these options. See `reject` for any other.
    """
    words, found = list(system.argv[1:] if arguments is None else arguments)[::-1], Options()

    def value_of(option: str) -> str:
        return words.pop() if words else fail(system, f"option requires an argument -- '{option}'", status)

    while words:
        word = words.pop()
        if word == "--":
            break
        if word == "-" or not word.startswith("-"):
            found.operands.append(word)
            if not permute:
                break
        elif word.startswith("--"):
            name, has_value, value = word[2:].partition("=")
            target = (long or {}).get(name) or (long or {}).get(_unabbreviated(system, name), "")
            if not target and word == "--help":
                system.write(help_text(system.name, short, long, partial(lacks_option, system)))
                system.exit(0)
            if not target and long and (error := typo_error(system.name, word, long)):
                system.print(error, 2)
                system.exit(1)
            if not target or (has_value and not target.endswith(":")):
                reject(system, word)
            check_option(system, word)
            found.given.append(
                (target.rstrip(":"), value_of(name) if target.endswith(":") and not has_value else value)
            )
        else:
            for position, letter in enumerate(word[1:], 2):
                if letter == ":" or letter not in short:
                    reject(system, f"-{letter}")
                check_option(system, f"-{letter}")
                if f"{letter}:" in short:
                    found.given.append((letter, word[position:] or value_of(letter)))
                    break
                found.given.append((letter, ""))
    found.operands += reversed(words)
    return found


def reject(system: System, option: str) -> NoReturn:
    """End with the real program's error if it is known to lack the option too, and otherwise with a refusal."""
    check_option(system, option)
    real, is_long = real_program(system.name), option.startswith("--")
    name = option[2:] if is_long else option[1:]
    if system.name == "nc" and not is_long and name not in NC_LETTERS:
        fail(system, f"invalid option -- '{name}'")
    stem = name.partition("=")[0].removeprefix("no-")  # curl and wget can negate each option
    prefixes = (f"--{stem}", f"--no-{stem}") if is_long else (option,)
    known = real_options(system.name)
    if system.spec.family == BUSYBOX:
        known += applet(system.name).get("options", "").split()
    if "status" not in real or any(each.startswith(prefixes) for each in known):
        system.not_simulated(f"the option {option} of {system.name}")
    if system.spec.family != BUSYBOX or system.name in NO_APPLETS:
        system.print(real["long" if is_long else "short"].replace("{}", name), 2)
        system.exit(real["status"])
    reject_as_applet(system, option)


def _unabbreviated(system: System, name: str) -> str:
    """Return the only long option of the real program that starts with `name`, or nothing."""
    found = [each[2:] for each in real_options(system.name) if each.startswith(f"--{name}")]
    return found[0] if len(found) == 1 and system.name not in NO_APPLETS else ""


def fail(system: System, message: str, status: int = 1) -> NoReturn:
    """End the process with `name: message` on standard error."""
    system.error(message)
    system.exit(status)
