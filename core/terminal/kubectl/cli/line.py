"""Splits terminal input into words and the here-document after `<<EOF`. Other shell syntax is rejected."""

import re
import shlex
from typing import NamedTuple

from core.lib.language import marked, tr
from core.simulator.engine.files import normalize_text
from core.terminal.kubectl.errors import Refused as Refused

HEREDOC = re.compile(r"\s*<<-?\s*(['\"]?)(\w+)\1\s*$")
PROMPT = re.compile(r"\s*(?:#.*\n\s*)*(?:\$[^\S\n]+)?")  # with the blank lines and comments before it
TOKEN = re.compile(r"""'[^']*'|"(?:\\.|[^"\\])*"|\\[ \t]*\n|\\.|.""", re.DOTALL)
CONTINUATION = re.compile(r"\\[ \t]*\n")
SIGNS = frozenset("();<>|&")
WORDS_MAX = 200
COMMAND_MAX = 65_536  # characters, without the text after <<EOF

NO_SHELL = marked(
    "this terminal has no shell, so pipes, redirections and command lists do not work: filter output "
    "with -l, -o or --field-selector, and pass a manifest with `-f -` and <<EOF"
)
NO_END = marked("the text after <<{word} must end with a line that contains only {word}")
OPEN_QUOTE = marked("a closing quotation mark is missing")
TOO_MANY = marked("the command is too long: the limit is {most} words")
TOO_LONG = marked("the command is too long: the limit is {most} characters")


class CommandLine(NamedTuple):
    """A command split into words. `text` is its here-document, or None."""

    words: tuple[str, ...]
    text: str | None


def read(typed: str) -> CommandLine:
    """Raises Refused."""
    first, rest = split_command(normalize_text(typed))
    text = None
    if begins := HEREDOC.search(first):
        first, (text, end, after) = first[: begins.start()], f"\n{rest}\n".partition(f"\n{begins[2]}\n")
        if not end or has_command(after):
            raise Refused(tr(NO_END, word=begins[2]) if not end else tr(NO_SHELL))
        text = text.removeprefix("\n") + "\n"
    elif has_command(rest):
        raise Refused(tr(NO_SHELL))
    return CommandLine(words_of(first), text)


def split_command(typed: str) -> tuple[str, str]:
    """Return the first command as one line, and the lines after it. Raises Refused.

    Commands are often copied from a tutorial, so this drops a leading `$ ` and comments, and joins continued lines.
    """
    prompt = PROMPT.match(typed)
    start = prompt.end() if prompt else 0
    kept: list[str] = []
    end = len(typed)
    for match in TOKEN.finditer(typed, start):
        token = match[0]
        if match.end() - start > COMMAND_MAX:
            raise Refused(tr(TOO_LONG, most=COMMAND_MAX))
        if token == "\n" or (token == "#" and (not kept or kept[-1].isspace())):
            end = match.start()
            break
        if not CONTINUATION.fullmatch(token):
            kept.append(token.replace("\\\n", "") if token.startswith('"') else token)
    return "".join(kept), typed[end:].partition("\n")[2]


def has_command(text: str) -> bool:
    """Report whether a text has more than blank lines and comments."""
    return any(line.strip() and not line.lstrip().startswith("#") for line in text.split("\n"))


def words_of(line: str) -> tuple[str, ...]:
    """As a shell takes them apart, with nothing replaced: `$HOME` and `*` are what they are. Raises Refused."""
    reader = shlex.shlex(line, posix=True, punctuation_chars=True)
    reader.whitespace_split, reader.commenters = True, ""
    try:
        words = tuple(reader)
    except ValueError:
        raise Refused(tr(OPEN_QUOTE)) from None
    if any(word and SIGNS.issuperset(word) for word in words):
        raise Refused(tr(NO_SHELL))
    if len(words) > WORDS_MAX:
        raise Refused(tr(TOO_MANY, most=WORDS_MAX))
    return words
