"""Finds English in what should be German, by words that no sentence does without and that German does not have."""

import re
from html.parser import HTMLParser

WORDS = (
    ""
    "the|is|are|of|and|it|its|to|not|no|for|with|from|by|has|have|that|this|what|who|why|when|which|nothing|nobody|none|"
    "on|at|or|ago|yet|now|more|can|cannot|were|be|one|as|you|your|after|until|only|each|all|again|waits|runs|since"
)
ENGLISH = re.compile(rf"(?<![\w./=:-])(?:{WORDS})(?![\w/=-]|[.:]\w)", re.IGNORECASE)
LITERAL = {"code", "pre", "kbd", "samp", "script", "style", "textarea"}
EMPTY = {"br", "hr", "img", "input", "link", "meta", "wbr", "col"}
SPOKEN = {"title", "aria-label", "aria-description", "placeholder", "alt", "hx-confirm"}


def is_english(text: str) -> bool:
    """But for what it quotes: „…“ and `…`."""
    return ENGLISH.search(re.sub(r"„[^“]*“|`[^`]*`", "", text)) is not None


class Reader(HTMLParser):
    """Collects what a person reads or hears, but for code and what says that it is English (`lang="en"`)."""

    def __init__(self) -> None:
        super().__init__()
        self.texts: list[str] = []
        self.literal = [False]

    def handle_starttag(self, tag, attrs):
        is_literal = self.literal[-1] or ("lang", "en") in attrs
        if not is_literal:
            self.texts += [value for name, value in attrs if name in SPOKEN and value]
        if tag not in EMPTY:
            self.literal.append(is_literal or tag in LITERAL)

    def handle_endtag(self, tag):
        if tag not in EMPTY and len(self.literal) > 1:
            self.literal.pop()

    def handle_data(self, data):
        if not self.literal[-1] and data.strip():
            self.texts.append(data.strip())


def texts_of(html: str) -> list[str]:
    reader = Reader()
    reader.feed(html.replace("<wbr>", ""))  # a text goes on behind it, and so does a quotation
    return list(dict.fromkeys(reader.texts))


def english_in(html: str) -> list[str]:
    """What of a page is English, or has a place that nobody filled."""
    assert '<html lang="en"' not in html
    texts = texts_of(html)
    english = list(filter(is_english, texts))
    return [text for text in texts if text in english or re.search(r"\{\w+\}|%\(\w+\)s", text)]
