"""Rewrites the links and pictures of a Markdown file, which are relative to that file, for the manual's addresses.

The new links are relative too, so one rendering also serves the pages below a read-only link.
"""

import posixpath
from itertools import takewhile
from urllib.parse import unquote, urlsplit

from markdown_it.token import Token

from core.web.dashboard.manual.files import address_of, is_served


def rewrite_links(tokens: list[Token], source: str, address: str) -> list[Token]:
    """Return the inline tokens of the file `source`, for the page at `address`."""
    rewritten: list[Token] = []
    remaining = iter(tokens)
    for token in remaining:
        if token.type == "link_open":
            label = list(takewhile(lambda inner: inner.type != "link_close", remaining))
            rewritten += _link(str(token.attrs["href"]), rewrite_links(label, source, address), source, address)
        elif token.type == "image":
            rewritten += _picture(token, source, address)
        else:
            rewritten.append(token)
    return rewritten


def _link(target: str, label: list[Token], source: str, address: str) -> list[Token]:
    """A link to source code becomes its label and the file's path, because the server publishes no code."""
    parts = urlsplit(target)
    if parts.scheme or parts.netloc:
        return _anchor(label, href=target, rel="external")
    if not parts.path:
        return _anchor(label, href=target)
    name = _resolve(parts.path, source)
    if is_served(name):
        fragment = f"#{parts.fragment}" if parts.fragment else ""
        return _anchor(label, href=_relative(name, address) + fragment)
    path = Token("code_inline", "code", 0, content=name)
    if name.endswith("".join(token.content for token in label).rstrip("/")):
        return [path]
    return [*label, _text(" ("), path, _text(")")]


def _picture(picture: Token, source: str, address: str) -> list[Token]:
    """An animation becomes a link, because a reader cannot pause it. So does a picture on another server."""
    target = str(picture.attrs["src"])
    name = _resolve(target, source)
    if name.endswith(".gif") or not is_served(name):
        return _link(target, picture.children or [], source, address)
    picture.attrs["src"] = _relative(name, address)
    return [picture]


def _resolve(path: str, source: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(source), unquote(path)))


def _relative(name: str, address: str) -> str:
    return "../" * address.count("/") + address_of(name)


def _anchor(label: list[Token], **attributes: str) -> list[Token]:
    return [Token("link_open", "a", 1, attrs={**attributes}), *label, Token("link_close", "a", -1)]


def _text(content: str) -> Token:
    return Token("text", "", 0, content=content)
