"""Finds planted words in a page or a file. It decodes the text, and shares no code with the filter."""

import gzip
import html
import re
import zlib
from base64 import b64decode
from collections.abc import Collection, Iterator
from contextlib import suppress
from urllib.parse import unquote

DEPTH = 3  # a payload has a Secret in Base64, whose value can be in Base64 again
CONTEXT = 60  # characters
BASE64 = re.compile(r"[A-Za-z0-9+/_-]{12,}")
ESCAPE = re.compile(r"\\u([0-9a-fA-F]{4})")
LINE_BREAKING = re.compile(r'<wbr>|<span class="name">|</span>')
URL_SAFE = str.maketrans("-_", "+/")


def leaks(text: str, words: Collection[str]) -> list[str]:
    """Return each word that a reader can get from the text, with the text before it."""
    pattern = re.compile("|".join(map(re.escape, words)), re.IGNORECASE)
    found = {
        match[0]: reading[max(0, match.start() - CONTEXT) : match.end()]
        for reading in _readings(text, DEPTH)
        for match in pattern.finditer(reading)
    }
    return list(found.values())


def _readings(text: str, depth: int) -> Iterator[str]:
    text = html.unescape(LINE_BREAKING.sub("", text))
    text = unquote(ESCAPE.sub(lambda found: chr(int(found[1], 16)), text))
    yield text
    if depth:
        decoded = [content for run in set(BASE64.findall(text)) for content in _decoded(run)]
        yield from _readings("\n".join(decoded), depth - 1)


def _decoded(run: str) -> Iterator[str]:
    """A run can start with other letters, so each of the four alignments is tried."""
    for start in range(4):
        digits = run[start:].translate(URL_SAFE)
        data = b64decode(digits + "A" * (len(digits) % 4 == 1) + "==")
        for decompress in (gzip.decompress, zlib.decompress):
            with suppress(OSError, EOFError, zlib.error):
                data = decompress(data)
        yield from (each.decode() for each in re.findall(rb"[ -~]{8,}", data))
