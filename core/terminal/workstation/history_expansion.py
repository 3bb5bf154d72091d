"""Expands `!!`, `!$`, `!42` and `!kubectl` in a command line, as an interactive bash does."""

import re
from collections.abc import Sequence

TOKEN = re.compile(
    r"""\\.|[$\[]!|\$\{!|["']|(?<!\S)\#
    | !(?P<event>!|-?[0-9]{1,9}|[A-Za-z][\w./-]*|(?=[$^*]|:[0-9]))(?P<word>:?[$^*]|:[0-9]{1,3})?""",
    re.VERBOSE,
)
WORD = re.compile(r"""(?:\\.|'[^']*'|"[^"]*"|[^\s|&;<>])+|[|&;<>]+""")
SUBSTITUTION = re.compile(r"\^([^^]+)\^([^^]*)\^?")
REFERENCES_MAX = 16  # in one line; further ones stay as they are


class ExpansionError(Exception):
    """bash prints this, and does not run the line."""


def expand(line: str, commands: Sequence[str]) -> str:
    """Return the line with its references to `commands`, oldest first, replaced. Raises ExpansionError."""
    if found := SUBSTITUTION.fullmatch(line):
        if not commands or found[1] not in commands[-1]:
            raise ExpansionError(f":s{line}: substitution failed")
        return commands[-1].replace(found[1], found[2], 1)
    pieces: list[str] = []
    end, quote = 0, ""
    for token in TOKEN.finditer(line):
        if (token[0] == "#" and not quote) or len(pieces) == REFERENCES_MAX:
            break
        if token[0] in ('"', "'") and quote in ("", token[0]):
            quote = "" if quote else token[0]
        elif token["event"] is not None and quote != "'":
            command = _command(token["event"] or "!", commands)
            pieces.append(line[end : token.start()] + _words(command, token["word"]))
            end = token.end()
    return "".join(pieces) + line[end:]


def _command(event: str, commands: Sequence[str]) -> str:
    if event[0].isalpha():
        found = [each for each in commands if each.startswith(event)]
    else:
        number = -1 if event == "!" else int(event)
        found = [commands[number - (number > 0)]] if 0 < abs(number) <= len(commands) else []
    if not found:
        raise ExpansionError(f"!{event}: event not found")
    return found[-1]


def _words(command: str, designator: str | None) -> str:
    if designator is None:
        return command
    words, which = WORD.findall(command), designator.removeprefix(":")
    if which == "*":
        return " ".join(words[1:])
    try:
        return str(words[{"$": -1, "^": 1}.get(which) or int(which)])
    except IndexError:
        raise ExpansionError(f"{designator}: bad word specifier") from None
