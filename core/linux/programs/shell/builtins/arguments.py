"""Parses the arguments of builtins."""

import re

from core.linux.programs.shell.flavors import BAD_NAME, BAD_NUMBER, BAD_OPTION, NotSimulatedError, ShellError
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.words import NAME


def split_options(
    shell: Shell, arguments: list[str], known: str, lacking: str = ""
) -> tuple[dict[str, str], list[str]]:
    """Return the options and the operands. `known` is as for getopt, and the real shell also has the letters `lacking`."""
    options: dict[str, str] = {}
    words = arguments[::-1]
    while words and words[-1].startswith("-") and words[-1] != "-" and (word := words.pop()) != "--":
        for position, letter in enumerate(word[1:], 2):
            if letter in lacking:
                raise NotSimulatedError(f"the option -{letter} of {shell.builtin}")
            if letter == ":" or letter not in known:
                raise ShellError(BAD_OPTION.of(shell.flavor, f"-{letter}"), 2)
            if f"{letter}:" in known:
                if not word[position:] and not words:
                    raise ShellError(f"No arg for -{letter} option", 2)
                options[letter] = word[position:] or words.pop()
                break
            options[letter] = ""
    return options, words[::-1]


def natural(shell: Shell, text: str) -> int:
    """Return a number that is not negative."""
    if not re.fullmatch(r"\+?[0-9]{1,18}", text):
        raise ShellError(BAD_NUMBER.of(shell.flavor, text), 2)
    return int(text)


def check_name(shell: Shell, name: str, argument: str = "") -> str:
    """Return the name of a variable, if it is one."""
    if not NAME.fullmatch(name):
        raise ShellError(BAD_NAME.of(shell.flavor, name, argument or name))
    return name
