"""Parses the scripts of set-ups, solutions, repairs and designs. `virtual_cluster.py` runs them."""

from dataclasses import dataclass, replace

from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.scripts.actions import PATH, WORDS, file_command, read_action, with_continuation
from core.teaching.scripts.scenario import Exchange, parse, with_marked_input, with_whole_output

ACTIONS = frozenset(WORDS.keys() - {"$", "file"})
"""The first words of the commands that do not run in the shell."""
NO_COMMAND = "expected a command that starts with `> `"


@dataclass(frozen=True, slots=True)
class Script:
    """Commands from the file `place`. `fails` is a part of the sentence with which a shortcut must fail."""

    place: str
    line: int = 1
    commands: tuple[Exchange, ...] = ()
    name: str = ""
    fails: str = ""


def read_script(place: str, text: str, line: int = 1) -> Script:
    """Parse commands that start at `line` of the file `place`. Raises BadLab."""
    commands, problems = [], Problems()
    for exchange in with_whole_output(parse(with_marked_input(text))):
        exchange.line += line - 1
        if exchange.command:
            commands.append(exchange)
            with problems.collecting():
                _check_action(place, exchange)
        elif exchange.given or any(each.strip() and not each.startswith("#") for each in exchange.expected):
            problems.append(BadLab(place, exchange.line, NO_COMMAND))
    problems.raise_any()
    return Script(place, line, tuple(commands))


def is_action(command: str) -> bool:
    """Return whether a command is one of ACTIONS."""
    return command.partition(" ")[0] in ACTIONS


def as_shell_line(exchange: Exchange) -> Exchange:
    """Return the same command without `$` and `file`, as you would enter it in the terminal."""
    word, _, rest = exchange.command.partition(" ")
    if word == "file" and PATH.fullmatch(rest):
        return replace(exchange, command=file_command(rest))
    if word == "$" and rest:
        exchange = replace(exchange, command=f"command {rest}" if rest.partition(" ")[0] in WORDS else rest)
    return exchange if is_action(exchange.command) else with_continuation(exchange)


def _check_action(place: str, exchange: Exchange) -> None:
    try:
        read_action(exchange)
    except ValueError as error:
        raise BadLab(place, exchange.line, str(error)) from None
