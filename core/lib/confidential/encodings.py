"""Finds values inside Base64 and hex, at any alignment, and also if the lines are wrapped.

Each run of such characters is decoded, and its readable stretches are searched like any other text. So encodings can
be nested, and a placeholder can be encoded together with the text around it, as in `user:password`.
"""

import re
from base64 import b64encode
from binascii import a2b_base64
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache, partial
from typing import NamedTuple

from core.lib.confidential.escapes import Search
from core.lib.confidential.spans import Placeholder, Span, substituted

CACHED_MAX = 200  # characters of a run
DIGIT = "[A-Za-z0-9+/_-]"
CHARACTER = rb"[\t\n\r -~]|[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}"
READABLE = re.compile(rb"(?:%b){4,}" % CHARACTER)
READABLE_IN_LONG_RUN = re.compile(rb"(?:%b){6,}" % CHARACTER)  # compressed data has many shorter stretches
FILLER = re.compile(r"[\s:=]")
STANDARD = str.maketrans("-_", "+/")
URL_SAFE = str.maketrans("+/", "-_")
CUT = re.compile(r"…|\.\.\.|”")


class Encoding(NamedTuple):
    """Writes each group of `size` bytes as `digits` characters. `encode` also gets the run, to imitate its style."""

    name: str
    run: re.Pattern[str]
    digits: int
    size: int
    decode: Callable[[str], bytes]
    encode: Callable[[bytes, str], str]


class Stretch(NamedTuple):
    """`run[start:end]` encodes `before + text + after`, of which only `text` is readable."""

    start: int
    end: int
    before: bytes
    text: str
    after: bytes


def _from_base64(digits: str) -> bytes:
    whole = digits[:-1] if len(digits) % 4 == 1 else digits
    return a2b_base64(whole.translate(STANDARD) + "==")


def _to_base64(data: bytes, run: str) -> str:
    encoded = b64encode(data).decode()
    is_unpadded = len(FILLER.sub("", run)) % 4 and not run.endswith("=")
    encoded = encoded.rstrip("=") if is_unpadded else encoded
    return encoded.translate(URL_SAFE) if "-" in run or "_" in run else encoded


def _from_hex(digits: str) -> bytes:
    return bytes.fromhex(digits[: len(digits) // 2 * 2])


def _to_hex(data: bytes, run: str) -> str:
    return data.hex().upper() if run.isupper() else data.hex()


NEXT_LINE = rf"(?:(?<={DIGIT}{{16}})\r?\n[ \t]*|(?<={DIGIT}{{60}}) ){DIGIT}++(?!:|=[^=\s\"'])"
BASE64 = Encoding("base64", re.compile(rf"{DIGIT}{{6,}}+(?:{NEXT_LINE})*={{0,2}}"), 4, 3, _from_base64, _to_base64)
HEX_RUN = re.compile(r"[0-9a-fA-F]{2}(?:(?::|\s{1,12}+)?[0-9a-fA-F]{2}){3,}[0-9a-fA-F]?")
HEX = Encoding("hex", HEX_RUN, 2, 1, _from_hex, _to_hex)
ENCODINGS = {encoding.name: encoding for encoding in (BASE64, HEX)}


def encoded_spans(text: str, search: Search) -> Iterator[Span]:
    """Yield a span for each encoded part of a text in which `search` finds something."""
    for name, encoding in ENCODINGS.items():
        for found in encoding.run.finditer(text):
            run = found[0]
            for stretch in _cached_stretches(name, run) if len(run) <= CACHED_MAX else _stretches(name, run):
                cut = CUT.match(text, found.start() + stretch.end)
                if inner := search(stretch.text + cut[0] if cut else stretch.text):
                    start, end = found.start() + stretch.start, found.start() + stretch.end
                    encode = partial(_encoded, encoding, text[start:end], stretch, inner)
                    yield Span(start, end, inner[0].value, (name, *inner[0].encodings), encode)


def _stretches(name: str, run: str) -> tuple[Stretch, ...]:
    encoding = ENCODINGS[name]
    digits = FILLER.sub("", run)
    is_dense = run.startswith(digits)
    positions = range(len(digits)) if is_dense else [index for index, each in enumerate(run) if not FILLER.match(each)]
    readable = READABLE if len(run) <= CACHED_MAX else READABLE_IN_LONG_RUN
    stretches = []
    for shift in range(encoding.digits):
        data = encoding.decode(digits[shift:])
        for found in readable.finditer(data):
            first, last = found.start() // encoding.size, -(-found.end() // encoding.size)  # groups
            start, end = shift + first * encoding.digits, shift + last * encoding.digits
            before, after = data[first * encoding.size : found.start()], data[found.end() : last * encoding.size]
            run_end = len(run) if end >= len(digits) else positions[end - 1] + 1
            stretches.append(Stretch(positions[start], run_end, before, found[0].decode(errors="replace"), after))
    return tuple(stretches)


_cached_stretches = lru_cache(16_384)(_stretches)  # most runs are ordinary words and names


def _encoded(encoding: Encoding, run: str, stretch: Stretch, inner: Sequence[Span], placeholder: Placeholder) -> str:
    text = substituted(stretch.text, inner, lambda span: span.rewritten(placeholder))
    return encoding.encode(stretch.before + text.encode(errors="replace") + stretch.after, run)
