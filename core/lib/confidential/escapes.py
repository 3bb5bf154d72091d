"""Finds values behind escapes: percent encoding, HTML, and the quoting of JSON, YAML and the shell.

Programs differ in which characters they escape. So the text is unescaped, and no escaped form of a value is listed.
"""

import html
import json
import re
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import NamedTuple
from urllib.parse import quote, quote_plus, unquote_plus

from core.lib.confidential.spans import Placeholder, Span

Search = Callable[[str], Sequence[Span]]

CONTROLS = {"n": "\n", "t": "\t", "r": "\r", "b": "\b", "f": "\f", "a": "\a", "e": "\x1b", "v": "\v", "0": "\0"}
UTF8 = r"{0}[0-7]{1}|{0}[c-dC-D]{1}{0}{1}{1}|{0}[eE]{1}(?:{0}{1}{1}){{2}}|{0}[fF]{1}(?:{0}{1}{1}){{3}}"
HEX = "[0-9a-fA-F]"
PERCENT = UTF8.format("%", HEX)
BACKSLASH = (
    rf"\\u[dD][89abAB]{HEX}{{2}}\\u{HEX}{{4}}|\\u{HEX}{{4}}|\\U000{HEX}{{5}}"
    + "|"
    + UTF8.format(r"\\x", HEX)
    + rf"|\\x{HEX}{{2}}|(?:\\[23][0-7][0-7])+|\\[01][0-7][0-7]|\\\n[ \t]*|\\."
)


class Escaping(NamedTuple):
    """One family of escapes. A text without `sign` has none."""

    name: str
    sign: str
    pattern: re.Pattern[str]
    decode: Callable[[str], str]
    encode: Callable[[str], str]


def _without_backslash(escape: str) -> str:
    kind, digits = escape[1], escape.split("\\")[1:]
    if kind == "\n":  # a continued line
        return ""
    if len(escape) == 2:
        return CONTROLS.get(kind, kind)
    if kind == "u":
        return str(json.loads(f'"{escape}"'))
    if kind == "U":
        return chr(int(escape[2:], 16))
    data = bytes(int(each[1:], 16) if kind == "x" else int(each, 8) for each in digits)
    return data.decode("latin-1" if len(data) == 1 else "utf-8", "replace")


def _with_backslashes(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)[1:-1]


ESCAPINGS = (
    Escaping("percent", "%", re.compile(PERCENT), unquote_plus, partial(quote, safe="")),
    Escaping("backslash", "\\", re.compile(BACKSLASH), _without_backslash, _with_backslashes),
    Escaping("html", "&", re.compile(r"&#?\w{1,8};"), html.unescape, html.escape),
    Escaping("quotes", "'", re.compile(r"""'"'"'|'\\''|''"""), lambda escape: "'", str),
)
FORM = Escaping("form", "+", re.compile(rf"\+|{PERCENT}"), unquote_plus, quote_plus)
WHITESPACE = Escaping("folded", "\n", re.compile(r"\s{2,}|\n"), lambda escape: " ", str)
"""YAML indents the lines of a value, and folds a long line at its spaces."""


def escaped_spans(text: str, search: Search, *, has_spaces: bool) -> Iterator[Span]:
    """Yield what `search` finds in each line that has escapes, once it is unescaped. `has_spaces` is of the values."""
    for escaping in (*ESCAPINGS, FORM) if has_spaces else ESCAPINGS:
        position = text.find(escaping.sign)
        while position >= 0:
            start, end = _line_around(text, position)
            yield from unescaped_spans(text[start:end], escaping, search, start)
            position = text.find(escaping.sign, end)


def unescaped_spans(text: str, escaping: Escaping, search: Search, offset: int = 0) -> Iterator[Span]:
    """Yield what `search` finds in the unescaped text, with the positions in `text` plus `offset`."""
    parts = []
    plain_ends, text_ends = [0], [0]  # of each escape
    for found in escaping.pattern.finditer(text):
        parts.append(text[text_ends[-1] : found.start()] + escaping.decode(found[0]))
        plain_ends.append(plain_ends[-1] + len(parts[-1]))
        text_ends.append(found.end())
    if not parts:
        return

    def position_of(plain_position: int) -> int:
        index = bisect_right(plain_ends, plain_position) - 1
        return offset + text_ends[index] + plain_position - plain_ends[index]

    for span in search("".join(parts) + text[text_ends[-1] :]):
        encode = partial(_escaped, span, escaping)
        yield Span(position_of(span.start), position_of(span.end), span.value, (escaping.name, *span.encodings), encode)


def _escaped(span: Span, escaping: Escaping, placeholder: Placeholder) -> str:
    return escaping.encode(span.rewritten(placeholder))


def _line_around(text: str, position: int) -> tuple[int, int]:
    """A backslash at the end of a line continues it."""
    start, end = text.rfind("\n", 0, position) + 1, text.find("\n", position)
    while end > 0 and text[end - 1] == "\\":
        end = text.find("\n", end + 1)
    return start, len(text) if end < 0 else end
