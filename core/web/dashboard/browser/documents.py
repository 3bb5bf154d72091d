"""Turns a response's body into HTML that runs no script and has no link.

The frame's Content Security Policy blocks scripts and resources, but not a link, a refresh or a DNS hint. So this writes
a new document from listed elements and attributes, and escapes everything else. No input reaches the output as markup,
so it does not matter whether a browser would have parsed it differently. Styles keep their URLs, which the policy blocks.
"""

import re
from html import escape
from html.parser import HTMLParser
from typing import NamedTuple

from core.linux.kernel.encoding import to_text
from core.linux.programs.http import Response

ELEMENTS = frozenset(
    """
    a abbr address article aside b big blockquote body br caption center cite code col colgroup dd del details dfn div dl dt
    em fieldset figcaption figure font footer h1 h2 h3 h4 h5 h6 header hr html i img ins kbd label legend li main mark
    nav ol p pre q s samp section small span strong style sub summary sup table tbody td tfoot th thead time title
    tr tt u ul var
    form button input select option textarea
    svg g circle ellipse line path polygon polyline rect text
    """.split()  # noqa: SIM905
)
ATTRIBUTES = frozenset(
    """
    class id style lang dir title alt role aria-label aria-hidden aria-labelledby hidden open
    align valign bgcolor color face size border cellpadding cellspacing colspan rowspan width height start
    type value placeholder checked selected
    viewbox d points x y x1 y1 x2 y2 cx cy r rx ry fill stroke stroke-width stroke-linecap stroke-linejoin opacity transform
    """.split()  # noqa: SIM905
)
CONTROLS = ("button", "input", "select", "textarea")
WITHOUT_CONTENT = ("script", "template", "iframe", "noembed", "noframes")
INLINE_IMAGE = re.compile(r"data:image/(?:png|jpeg|gif|webp|svg\+xml)[;,]")
HTML_TYPES = ("text/html", "application/xhtml+xml")
HTML_START = re.compile(r"\s*<(?:!doctype html|html|head|body|h1|div|p)[\s>]", re.IGNORECASE)
HUGE_REFERENCE = re.compile(r"&#[0-9]{100,};?")  # the parser raises ValueError at Python's limit on digits
LINKS_MAX = 20
PROLOGUE = '<!DOCTYPE html><meta charset="utf-8">'
TEXT_STYLE = (
    "<style>:root { color-scheme: light dark; } pre { white-space: pre-wrap; overflow-wrap: anywhere; }</style>"
)


class Document(NamedTuple):
    """`links` are the references that were removed, and `lines` is the text that a reader sees."""

    html: str
    links: list[str]
    lines: list[str]
    has_scripts: bool = False


def document_of(response: Response) -> Document:
    """Return the page of a response. Any other type than HTML shows as text."""
    text, kind = to_text(response.body), response.header("Content-Type").partition(";")[0].strip().lower()
    is_html = kind in HTML_TYPES if kind else HTML_START.match(text) is not None
    if not is_html:
        return Document(f"{PROLOGUE}{TEXT_STYLE}<pre>{escape(text)}</pre>", [], text.splitlines())
    writer = _Writer()
    writer.feed(HUGE_REFERENCE.sub("\N{REPLACEMENT CHARACTER}", text))
    writer.close()
    return Document(PROLOGUE + "".join(writer.parts), writer.links[:LINKS_MAX], writer.lines, writer.has_scripts)


class _Writer(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.parts: list[str] = []
        self.links: list[str] = []
        self.lines: list[str] = []
        self.has_scripts = False
        self._skipped = ""  # the open element whose content is left out
        self._last = ""  # the element that the next text is directly in, if no other has ended since its start

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        values = {name: value or "" for name, value in attrs}
        self._last = tag
        self.has_scripts |= tag == "script"
        if self._skipped or tag in WITHOUT_CONTENT:
            self._skipped = self._skipped or tag
        elif tag in ELEMENTS:
            self.parts.append(f"<{tag}{_attributes(tag, values)}>")
            if tag == "a" and values.get("href"):
                self.links.append(values["href"])

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.handle_starttag(tag, attrs)
        if tag != "br":  # a browser reads its end tag as another line break
            self.handle_endtag(tag)

    def handle_endtag(self, tag: str) -> None:
        self._last = ""
        if self._skipped:
            self._skipped = "" if tag == self._skipped else self._skipped
        elif tag in ELEMENTS:
            self.parts.append(f"</{tag}>")

    def handle_data(self, data: str) -> None:
        if self._skipped:
            return
        if self._last == "style":  # inside `<svg>`, a browser would read markup here
            self.parts.append(data.replace("<", r"\3c "))
            return
        self.parts.append(escape(data))
        if data.strip() and self._last != "title":
            self.lines.append(" ".join(data.split()))


def _attributes(tag: str, values: dict[str, str]) -> str:
    kept = {name: value for name, value in values.items() if name in ATTRIBUTES}
    if tag == "img" and INLINE_IMAGE.match(values.get("src", "")):
        kept["src"] = values["src"]
    if tag in CONTROLS:
        kept["disabled"] = ""
    return "".join(f' {name}="{escape(value)}"' for name, value in kept.items())
