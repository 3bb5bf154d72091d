"""Converts between the bytes of a file and its text, so that unchanged lines keep their bytes."""

import re
from codecs import BOM_UTF8
from collections import defaultdict, deque

from core.simulator.engine.files import normalize_text

LINE_END = re.compile(rb"\r\n?|\n")
NOT_TEXT = re.compile("[\0\ud800-\udfff]")


def decoded(data: bytes) -> str:
    """Return the text as the loader sees it. Bytes that are not UTF-8 become U+FFFD."""
    return normalize_text(data.decode(errors="replace"))


def typed_text(text: str) -> str:
    """Return what an author typed with line feeds only, and without empty lines around it."""
    lines = NOT_TEXT.sub("\ufffd", text).splitlines()
    return normalize_text("\n".join(lines)).strip("\n")


def lines_of(text: str) -> list[str]:
    """Split only at line feeds, and keep them."""
    return re.findall(r"[^\n]*\n|[^\n]+", text)


def terminated(text: str) -> str:
    """Return the text with a line feed after its last line."""
    return f"{text}\n" if text and not text.endswith("\n") else text


def with_content(text: str, content: str) -> str:
    """Replace all but the empty lines at both ends of `text`."""
    if not text.strip("\n"):
        return terminated(content) + text
    start = len(text) - len(text.lstrip("\n"))
    end = len(text.rstrip("\n"))
    return text[:start] + terminated(content) + text[end + 1 :]


def encoded(text: str, original: bytes) -> bytes:
    """Return the bytes of `text`. New lines end like the first line of the `original`."""
    byte_order_mark = BOM_UTF8 if original.startswith(BOM_UTF8) else b""
    old = original.removeprefix(byte_order_mark).splitlines(keepends=True)
    new = lines_of(text)
    ending: list[bytes] = []
    while old and new and decoded(old[-1]) == new[-1]:
        ending.append(old.pop())
        new.pop()
    unused: defaultdict[str, deque[bytes]] = defaultdict(deque)
    for line in old:
        unused[decoded(line)].append(line)
    line_end = found[0] if (found := LINE_END.search(original)) else b"\n"
    beginning = [unused[line].popleft() if unused[line] else line.encode().replace(b"\n", line_end) for line in new]
    data = byte_order_mark + b"".join([*beginning, *reversed(ending)])
    if decoded(data) != text:  # a carriage return and a line feed of two lines have become one line end
        return byte_order_mark + text.encode().replace(b"\n", line_end)
    return data
