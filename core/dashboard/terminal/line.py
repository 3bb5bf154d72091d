"""What was typed, as words and as the text that follows `<<EOF`. There is no shell: what only a shell could do is
refused."""

import re
import shlex
from typing import NamedTuple

from core.language import marked, tr

HEREDOC = re.compile(r"\s*<<-?\s*(['\"]?)(\w+)\1\s*$")
SIGNS = frozenset("();<>|&")
WORDS_MAX = 200

NO_SHELL = marked(
    "there is no shell here, so no pipes, redirections and lists of commands: -l, -o and --field-selector choose what is"
    " shown, and <<EOF after `-f -` begins a text"
)
NO_END = marked("the text after <<{word} ends with a line that says {word}")
OPEN_QUOTE = marked("a quotation mark is not closed")
TOO_MANY = marked("a command may have {most} words")


class Refused(ValueError):
    """It is not done; the message says why, and what to do instead."""


class Typed(NamedTuple):
    """`text` is what followed the command; None when nothing did."""

    words: tuple[str, ...]
    text: str | None


def read(typed: str) -> Typed:
    """Raises Refused."""
    first, _, rest = typed.partition("\n")
    text = None
    if begins := HEREDOC.search(first):
        first, (text, end, after) = first[: begins.start()], f"\n{rest}\n".partition(f"\n{begins[2]}\n")
        if not end or after.strip():
            raise Refused(tr(NO_END, word=begins[2]) if not end else tr(NO_SHELL))
        text = text.removeprefix("\n") + "\n"
    elif rest.strip():
        raise Refused(tr(NO_SHELL))
    return Typed(words_of(first), text)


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
