"""Turns a Markdown file of the manual into HTML, and into sections of plain text for the search.

The HTML has no inline style and loads nothing from another server, as the Content Security Policy requires. HTML in the
Markdown is displayed as text, except that comments are left out.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from django.utils.html import escape
from django.utils.safestring import SafeString
from markdown_it import MarkdownIt
from markdown_it.renderer import RendererHTML
from markdown_it.token import Token

from core.web.dashboard.manual.files import address_of
from core.web.dashboard.manual.links import rewrite_links

COMMENT = re.compile(r"<!--.*?-->", re.DOTALL)
PASSAGE_ENDS = ("paragraph_close", "tr_close", "fence", "code_block", "html_block")


@dataclass(frozen=True, slots=True)
class Section:
    """A heading, and the text up to the next one. A passage is a paragraph, a code block or a row of a table."""

    level: int
    heading: str
    anchor: str
    passages: tuple[str, ...]

    @property
    def text(self) -> str:
        """All passages on one line."""
        return " ".join(self.passages)


@dataclass(frozen=True, slots=True)
class Page:
    """A rendered file. Its first section has the title."""

    address: str
    html: SafeString
    sections: tuple[Section, ...]

    @property
    def title(self) -> str:
        """The first heading."""
        return self.sections[0].heading if self.sections else self.address

    @property
    def outline(self) -> list[Section]:
        """The sections that the navigation lists."""
        return [section for section in self.sections if section.level in (2, 3)]


def render_page(markdown: str, source: str) -> Page:
    """Render the content of the file `source`."""
    address = address_of(source)
    tokens = MARKDOWN.parse(markdown)
    _add_anchors(tokens)
    _prepare_cells(tokens)
    return Page(address, _html(tokens, source, address), tuple(_sections(tokens)))


def render_line(markdown: str, source: str, address: str) -> SafeString:
    """Render a line of the file `source` for the page at `address`."""
    return _html(MARKDOWN.parseInline(markdown), source, address)


def anchor_of(heading: str) -> str:
    """Return the anchor that GitHub gives the heading, so that the same links work there and here."""
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def _html(tokens: list[Token], source: str, address: str) -> SafeString:
    for token in tokens:
        if token.children:
            token.children = rewrite_links(token.children, source, address)
    return SafeString(MARKDOWN.renderer.render(tokens, MARKDOWN.options, {}))


def _add_anchors(tokens: list[Token]) -> None:
    """Give each heading an id. A heading that repeats gets a number."""
    seen: Counter[str] = Counter()
    for opening, content in pairwise(tokens):
        if opening.type == "heading_open":
            anchor = anchor_of(_plain_text(content))
            opening.attrs["id"] = f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor
            seen[anchor] += 1


def _prepare_cells(tokens: list[Token]) -> None:
    """Align cells without inline styles, and keep an empty cell from being announced as a header."""
    for index, token in enumerate(tokens):
        if style := token.attrs.pop("style", ""):
            token.attrs["data-align"] = str(style).removeprefix("text-align:")
        if token.type == "th_open" and not tokens[index + 1].content:
            token.tag = tokens[index + 2].tag = "td"


def _sections(tokens: list[Token]) -> Iterator[Section]:
    starts = [index for index, token in enumerate(tokens) if token.type == "heading_open"]
    for start, end in pairwise([*starts, len(tokens)]):
        opening, heading, *body = tokens[start:end]
        yield Section(int(opening.tag[1]), _plain_text(heading), str(opening.attrs["id"]), tuple(_passages(body)))


def _passages(tokens: list[Token]) -> Iterator[str]:
    words: list[str] = []
    for token in tokens:
        words += _plain_text(token).split()
        if words and token.type in PASSAGE_ENDS:
            yield " ".join(words)
            words = []


def _plain_text(token: Token) -> str:
    if token.children:
        return "".join(map(_plain_text, token.children))
    if token.type.startswith("html_"):
        return COMMENT.sub("", token.content)
    return " " if token.type.endswith("break") else token.content


def _render_html(renderer: RendererHTML, tokens: Sequence[Token], index: int, options: object, env: object) -> str:
    return escape(_plain_text(tokens[index]))


def _render_code(renderer: RendererHTML, tokens: Sequence[Token], index: int, options: object, env: object) -> str:
    """The block takes the focus, so that the arrow keys can scroll it."""
    code = escape(tokens[index].content.rstrip("\n"))
    return f'<div class="listing"><pre tabindex="0"><code>{code}</code></pre></div>\n'


MARKDOWN = MarkdownIt("commonmark").enable("table")
MARKDOWN.add_render_rule("html_block", _render_html)
MARKDOWN.add_render_rule("html_inline", _render_html)
MARKDOWN.add_render_rule("fence", _render_code)
MARKDOWN.add_render_rule("code_block", _render_code)
MARKDOWN.add_render_rule("table_open", lambda *_: '<div class="table" tabindex="0"><table>\n')
MARKDOWN.add_render_rule("table_close", lambda *_: "</table></div>\n")
