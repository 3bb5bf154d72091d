"""A place in a text that has a confidential value, and how to put something else there."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

MASK = "•••"

Placeholder = Callable[[str], str]
"""Returns the replacement for a value, both as plain text."""


class Span(NamedTuple):
    """`text[start:end]` has `value` inside `encodings`, of which the first is the outermost.

    A span of Base64 or hex covers the whole encoded text, which can have more values. `value` is then the first.
    """

    start: int
    end: int
    value: str
    encodings: tuple[str, ...] = ()
    encode: Callable[[Placeholder], str] | None = None

    def rewritten(self, placeholder: Placeholder) -> str:
        """Return the text that takes the place of the span: the placeholder, in the span's encodings."""
        return self.encode(placeholder) if self.encode else placeholder(self.value)


def disjoint(spans: Iterable[Span]) -> tuple[Span, ...]:
    """Sort spans, drop those that lie inside another, and shorten those that begin inside another."""
    kept: list[Span] = []
    end = 0
    for span in sorted(spans, key=lambda span: (span.start, -span.end, len(span.encodings))):
        if span.end > end:
            kept.append(span if span.start >= end else span._replace(start=end))
            end = span.end
    return tuple(kept)


def substituted(text: str, spans: Iterable[Span], replacement: Callable[[Span], str]) -> str:
    """Return a text with a replacement for each of its disjoint spans."""
    parts, position = [], 0
    for span in spans:
        parts += [text[position : span.start], replacement(span)]
        position = span.end
    return "".join(parts) + text[position:]
