"""Renders and checks the text of a step, which is Markdown with two extensions.

`[[member/etcd-0]]` or `[[member/etcd-0|the leader]]` opens a panel of the dashboard. `[[term:quorum]]` or
`[[term:Pod|Pods]]` marks a glossary term. Labs are untrusted, so HTML in them is displayed as text.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from urllib.parse import unquote, urlsplit

from django.urls import reverse
from django.utils.html import escape
from django.utils.safestring import SafeString
from markdown_it import MarkdownIt
from markdown_it.common.utils import escapeHtml
from markdown_it.renderer import RendererHTML
from markdown_it.rules_inline import StateInline
from markdown_it.token import Token

from core.lib.glossary import find_term, similar_names, term_link
from core.lib.language import tr
from core.teaching.parsing.here_documents import HERE_DOCUMENT

THING = re.compile(r"\[\[([^\]|]+)(?:\|([^\]]+))?\]\]")
TERM = re.compile(r"\[\[term:([^\[\]|]*)(?:\|([^\[\]]*))?\]\]")

OPTION = re.compile(r"(?<= )--?\w[\w-]*")
"""Of a command. Browsers end lines at hyphens, and half an option is none."""

SHORT_CODE_MAX = 26  # characters, which fit on one line of the narrowest lesson pane
UNBROKEN = re.compile(r"(?<!\S)(?:-- \w{0,20}|--?\w[\w-]{0,23})")
"""An option, or `--` with the word after it. At the end of a line, `--` reads as the start of an option."""


def _thing(state: StateInline, silent: bool) -> bool:
    """`[[subject|words]]`, as a link into the diagram. A pattern or a field has no panel, so it is only marked."""
    found = THING.match(state.src, state.pos)
    if not found:
        return False
    if not silent:
        subject, words = found[1].strip(), found[2] or found[1].strip("/").rpartition("/")[2]
        has_panels = state.env.get("has_panels", True)
        name, tag = ("mark", "mark") if "*" in subject or "#" in subject else ("link", "a")
        if has_panels:
            attributes = {"href": f"#{subject}"} if tag == "a" else {"tabindex": "0"}
            state.push(f"{name}_open", tag, 1).attrs = {**attributes, "data-points": subject}
        state.push("text", "", 0).content = words.strip()
        if has_panels:
            state.push(f"{name}_close", tag, -1)
    state.pos = found.end()
    return True


def _term(state: StateInline, silent: bool) -> bool:
    """Parse `[[term:name|words]]`."""
    found = TERM.match(state.src, state.pos)
    if not found:
        return False
    if not silent:
        token = state.push("term", "", 0)
        token.content = " ".join((found[2] or found[1]).split())
        token.meta = {"name": found[1].strip()}
    state.pos = found.end()
    return True


def _render_term(renderer: RendererHTML, tokens: Sequence[Token], place: int, options: object, env: object) -> str:
    """Render a marked term. An unknown one, which `misfits` reports, is plain text."""
    token = tokens[place]
    term = find_term(token.meta["name"])
    if term is None:
        return escape(token.content)
    return term_link(term, token.content, reverse("glossary"))


def _fence(renderer: RendererHTML, tokens: list, place: int, options: object, env: object) -> str:  # type: ignore[type-arg]
    """Render a code block with a *Copy* button. A kubectl command or a block marked `sh` also gets *Run in terminal*."""
    text = escape(tokens[place].content.rstrip("\n"))
    buttons = f'<button class="button small" type="button" data-copy="{text}">{tr("Copy")}</button>'
    shown: str = text
    if is_command_block(tokens[place]):
        buttons = (
            f'<button class="button small" type="button" data-type="{text}">{tr("Run in terminal")}</button>{buttons}'
        )
        shown = command_html(tokens[place].content.rstrip("\n"))
    return f'<div class="typed"><pre tabindex="0"><code>{shown}</code></pre><p>{buttons}</p></div>'


def is_command_block(fence: Token) -> bool:
    """Return whether the terminal can run a code block."""
    return fence.content.startswith("kubectl ") or fence.info.strip() == "sh"


def command_html(script: str) -> SafeString:
    """Render commands for the inside of a `code` element."""
    return SafeString("".join(_command_lines(script)))  # each line is escaped


def _command_lines(script: str) -> Iterator[str]:
    """Mark the lines that may wrap. In a here-document or an indented line, that would look like indentation."""
    delimiter = ""
    for line in script.splitlines(keepends=True):
        if delimiter or (line.startswith(" ") and not OPTION.search(line)):
            delimiter = "" if line.strip() == delimiter else delimiter
            yield escape(line)
        else:
            delimiter = found[1] if (found := HERE_DOCUMENT.search(line)) else ""
            yield f'<span class="command-line">{_with_unbroken_options(escape(line))}</span>'


def _with_unbroken_options(escaped: str) -> str:
    return UNBROKEN.sub(r"<span>\g<0></span>", escaped)


def _code_span(renderer: RendererHTML, tokens: Sequence[Token], place: int, options: object, env: object) -> str:
    """Render code in a sentence. Short code stays on one line, and long code wraps outside its options."""
    code = tokens[place].content
    if len(code) > SHORT_CODE_MAX:
        return f'<code class="wraps">{_with_unbroken_options(escapeHtml(code))}</code>'
    can_wrap = " " in code or "-" in code
    return f'<code class="one-line">{escapeHtml(code)}</code>' if can_wrap else f"<code>{escapeHtml(code)}</code>"


def _render_picture(
    renderer: RendererHTML, tokens: Sequence[Token], place: int, options: object, env: Mapping[str, Mapping[str, str]]
) -> str:
    """Render a picture of the lab as a link to its full size. Any other picture is replaced with its description."""
    url, description = env["pictures"].get(_source(tokens[place])), escape(_description(tokens[place]))
    return f'<a href="{url}" target="_blank"><img src="{url}" alt="{description}"></a>' if url else description


def _source(picture: Token) -> str:
    return unquote(str(picture.attrs["src"]))


def _description(picture: Token) -> str:
    return " ".join("".join(token.content or " " for token in picture.children or ()).split())


_markdown = MarkdownIt("commonmark", {"html": False}).enable("table")
_markdown.inline.ruler.before("link", "thing", _thing)
_markdown.inline.ruler.before("thing", "term", _term)
_markdown.add_render_rule("term", _render_term)
_markdown.add_render_rule("fence", _fence)
_markdown.add_render_rule("code_inline", _code_span)
_markdown.add_render_rule("image", _render_picture)


_all_of_it = MarkdownIt("commonmark", {"html": True})
_all_of_it.inline.ruler.before("link", "term", _term)
_all_of_it.validateLink = lambda url: True  # type: ignore[method-assign]
"""Parses the HTML and the links that a page would show as plain text, so that a check can report them to the author."""

SCHEMES = frozenset({"", "http", "https"})
NO_HTML = "HTML is not supported and would be displayed as text; use Markdown, or put it in backticks"
NO_LINK = "unsupported link {url!r}; link to a web page (https://…) or to a panel ([[member/etcd-0]])"
NO_DESCRIPTION = (
    "the picture {name!r} needs a description for screen readers, as in ![Three Pods on one node](pods.png)"
)
SPACED_PICTURE = re.compile(r"""!\[[^\[\]]*\]\(([^()<>"']{1,200}\.(png|jpe?g|gif|webp|svg))\)""", re.IGNORECASE)
HAS_SPACE = "the name of the picture {name!r} has a space; put it between < and >"


def misfits(text: str) -> Iterator[tuple[int, str]]:
    """Yield what a page would not show as it was meant: the line, from 0, and why."""
    for line, token in _tokens(text):
        if token.type in ("html_block", "html_inline"):
            yield line, NO_HTML
        elif token.type == "image" and not _description(token):
            yield line, NO_DESCRIPTION.format(name=_source(token)[:80])
        elif token.type == "text" and (found := SPACED_PICTURE.search(token.content)) and found[0] in text:
            yield line, HAS_SPACE.format(name=found[1][:80])
        elif token.type == "link_open" and urlsplit(url := str(token.attrs["href"])).scheme.lower() not in SCHEMES:
            yield line, NO_LINK.format(url=url[:80])
        elif token.type == "term" and not find_term(name := token.meta["name"].removesuffix("\\")):
            yield line, _unknown_term(name[:80])


def pictures_in(text: str) -> list[tuple[int, str]]:
    """Return the line, from 0, and the path of each picture."""
    return [(line, _source(token)) for line, token in _tokens(text) if token.type == "image"] if "![" in text else []


def _tokens(text: str) -> Iterator[tuple[int, Token]]:
    for block in _all_of_it.parse(text):
        line = block.map[0] if block.map else 0
        for token in (block, *(block.children or ())):
            yield line, token
            line += token.type.endswith("break")


def _unknown_term(name: str) -> str:
    similar = ", ".join(map(repr, similar_names(name)))
    advice = f"did you mean {similar}?" if similar else "see /glossary/ for the terms that exist"
    return f"the glossary has no term {name!r}; {advice}"


def blocks_of(text: str) -> list[Token]:
    """Return the tokens of the text's blocks. Those of a paragraph's content have `children`."""
    return _markdown.parse(text)


def displayed_text(text: str) -> str:
    """Return the words that a reader sees, without markup, on one line."""
    pieces = (
        "".join(" " if token.type.endswith("break") else token.content for token in block.children or (block,))
        for block in _markdown.parse(text)
    )
    return " ".join(" ".join(pieces).split())


_blocks = MarkdownIt("commonmark", {"html": False}).enable("table").disable("inline")


def paragraphs(text: str) -> Iterator[tuple[str, bool]]:
    """All lines of a text, piece by piece, and whether a piece is prose: a paragraph, a list or a table, and no code."""
    lines, done = text.split("\n"), 0
    if len(lines) == 1:
        yield text, bool(text.strip())
        return
    for block in _blocks.parse(text.replace("\r", " ")):
        if block.map and not block.level and block.type not in ("fence", "code_block", "hr"):
            first, end = block.map
            prose = "\n".join(lines[first:end]).rstrip()
            yield from ((line, False) for line in lines[done:first])
            yield prose, bool(prose)
            done = first + prose.count("\n") + 1
    yield from ((line, False) for line in lines[done:])


def html(text: str, pictures: Mapping[str, str] | None = None) -> SafeString:
    """Render the text. `pictures` has the URL of each picture, by the path that the text gives."""
    return SafeString(_markdown.render(text, {"pictures": pictures or {}}))  # the renderer escapes everything


def inline_html(text: str) -> SafeString:
    """Render one line without a paragraph around it, and without links to panels."""
    return SafeString(_markdown.renderInline(text, {"has_panels": False, "pictures": {}}))


def html_without_dashboard(text: str) -> SafeString:
    """Render the text for a page that has no cluster: without links to panels, and without buttons."""
    tokens = _markdown.parse(text, {"has_panels": False})
    for token in tokens:
        if token.type == "fence":
            token.type = "code_block"
            token.attrs["tabindex"] = "0"  # so that the keyboard can scroll it
    return SafeString(_markdown.renderer.render(tokens, _markdown.options, {"pictures": {}}))
