"""Splits an expression into tokens, and decodes string literals."""

import re
from typing import NamedTuple

from core.lib.apimachinery.cel.errors import ISSUES_MAX, Issue

END = "<EOF>"
ESCAPES = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}

_ESCAPE = r"""\\(?:[abfnrtv"'\\?`]|[0-3][0-7]{2}|[xX][0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})"""
_RAW = "|".join(rf"{quote * 3}[\s\S]*?{quote * 3}|{quote}[^{quote}\r\n]*{quote}" for quote in "'\"")
_QUOTED = "|".join(
    [f"[rR](?:{_RAW})"]
    + [rf"{quote * 3}(?:{_ESCAPE}|[^\\])*?{quote * 3}" for quote in "'\""]
    + [rf"{quote}(?:{_ESCAPE}|[^\\{quote}\r\n])*+{quote}" for quote in "'\""]
)
_TOKEN = re.compile(
    r"(?P<space>[ \t\r\n\f]+|//[^\n]*)"
    rf"|(?P<string>[bB]?(?:{_QUOTED}))"
    r"|(?P<double>[0-9]*\.[0-9]+(?:[eE][+-]?[0-9]+)?|[0-9]+[eE][+-]?[0-9]+)"
    r"|(?P<int>(?:0x[0-9a-fA-F]+|[0-9]+)[uU]?)"
    r"|(?P<sign>[=!<>]=|&&|\|\||[-+*/%!<>?:.,(){}\[\]]|(?:in|true|false|null)(?![A-Za-z0-9_]))"
    r"|(?P<name>[A-Za-z_][A-Za-z0-9_]*)"
    rf"""|(?P<error>(?P<quote>['"])(?:{_ESCAPE}|[^\\\r\n])*+\\?[\s\S]?|[=&|][\s\S]?|[\s\S])"""
)
_STANDARD_TOKEN = re.compile(
    rf"(?P<quoted_name>`[A-Za-z0-9_./ -]+`)|(?P<raw_bytes>[rR][bB](?:{_RAW}))|{_TOKEN.pattern}"
)


class Token(NamedTuple):
    """`kind` is `string`, `double`, `int` or `name`, or else the text itself."""

    kind: str
    text: str
    at: int


def tokenize(source: str, issues: list[Issue], *, is_standard: bool = False) -> list[Token]:
    """Return the tokens and a final `END`. Text that is not a token is added to `issues`."""
    tokens = []
    for found in (_STANDARD_TOKEN if is_standard else _TOKEN).finditer(source):
        kind, text = found.lastgroup or "", found[0]
        if kind == "error":
            issues.append((found.start(), f"Syntax error: token recognition error at: '{text}'"))
            if len(issues) >= ISSUES_MAX:
                break
        elif kind == "quoted_name":
            tokens.append(Token("name", text[1:-1], found.start()))
        elif kind == "raw_bytes":
            tokens.append(Token("string", text, found.start()))
        elif kind != "space":
            tokens.append(Token(text if kind == "sign" else kind, text, found.start()))
    return [*tokens, Token(END, END, len(source))]


def unquote(text: str) -> str | bytes:
    """Return the value of a string or bytes literal. Raises ValueError for an invalid code point."""
    quoted = text.lstrip("bBrR")
    prefix = text[: -len(quoted)].lower()
    width = 3 if len(quoted) >= 6 and quoted[:3] == quoted[0] * 3 else 1
    body = quoted[width:-width]
    if "b" in prefix:
        body = body.encode().decode("latin-1")
    if "r" not in prefix:
        body = re.sub(_ESCAPE, _unescape, body)
    return body.encode("latin-1") if "b" in prefix else body.encode().decode()


def _unescape(found: re.Match[str]) -> str:
    escape = found[0][1:]
    if len(escape) == 1:
        return ESCAPES.get(escape, escape)
    return chr(min(int(escape, 8) if escape[0].isdigit() else int(escape[1:], 16), 0x110000))
