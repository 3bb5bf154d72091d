"""Finds a value that quotes split in a command, as in `--from-literal=word='Summer2024'!`."""

import re
from collections.abc import Iterator
from functools import partial

from core.lib.confidential.escapes import Escaping, Search, unescaped_spans
from core.lib.confidential.spans import Placeholder, Span
from core.lib.confidential.texts import LITERAL

QUOTES = Escaping("shell", "--from-literal", re.compile("['\"]"), lambda quote: "", str)


def split_spans(text: str, search: Search) -> Iterator[Span]:
    """Yield what `search` finds across the quotes of each literal. Other text has too many quotes to search twice."""
    if QUOTES.sign not in text:
        return
    for literal in LITERAL.finditer(text):
        for span in unescaped_spans(literal[1], QUOTES, search, literal.start(1)):
            spelling = text[span.start : span.end].rstrip("'\"")
            if quotes := "".join(QUOTES.pattern.findall(spelling)):
                yield span._replace(end=span.start + len(spelling), encode=partial(_with_quotes, span, quotes))


def _with_quotes(span: Span, quotes: str, placeholder: Placeholder) -> str:
    """The quotes stay, so that the command still runs."""
    return span.rewritten(placeholder) + quotes
