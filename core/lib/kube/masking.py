"""Replaces confidential values in text. Each caller chooses the values (decision 92). Pure."""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from urllib.parse import quote, quote_plus

from core.lib.kube.objects import Obj

MASK = "•••"
LENGTH_MIN = 4  # a shorter value, such as `1` or `on`, occurs in any text
DISTINCTIVE_MIN, LONG_MIN = 6, 8  # characters
SHORTENED_MAX = 4096  # characters that a shortened text keeps of a value
PASSWORD = re.compile(
    r"""://[^\s:/@]*+:([^\s@/]++)@|(?i:pass|password|secret|token|key)["']?[ :=]++["']?([^\s"',;&]++)"""
)
URL_PATH = re.compile(r"""://[^\s/]*+(/[^\s"';]{9,}+)""")  # which a server logs; a shorter one is mostly a common word
ENCODED_CREDENTIAL = re.compile(r"\b((?:LS0tLS1CRUdJTi|eyJhbGci)[\w+/=.…-]*)")  # PEM in Base64, or a JWT
WORD_START = r"(?:(?<![^\W_])|(?<= -\w)|(?<=\\n)|(?<=%\w\w))"  # also as in `mysql -pVALUE`, `\nVALUE` and `%20VALUE`
WORD_END = r"(?![^\W_])"
CUTS = {"…": LENGTH_MIN, "...": LONG_MIN, "”": LONG_MIN}
"""What can follow a shortened value, and how many of the value's characters identify it there."""


def values_of(secret: Obj) -> Iterator[str]:
    """Yield the values of a Secret, as stored and decoded. The Secret can be invalid."""
    for name in ("data", "stringData"):
        content = secret.get(name) or {}
        for value in map(str, content.values() if isinstance(content, dict) else [content]):
            yield value
            if name == "data":
                with suppress(ValueError):
                    yield b64decode(value).decode(errors="replace")


def forms_of(value: str) -> set[str]:
    """Return the ways in which a text can spell a value: quoted, encoded, or only a line, password or path in it."""
    plain = value.strip()
    if not plain:
        return set()
    data = plain.encode(errors="replace")
    forms = {plain, " ".join(plain.split()), quote(data), quote(data, safe=""), quote_plus(data)}
    forms.add(plain.replace("'", "''"))  # in YAML's single quotes
    forms.update(json.dumps(plain, ensure_ascii=is_ascii)[1:-1] for is_ascii in (True, False))
    forms.update(line for line in map(str.strip, plain.splitlines()) if len(line) >= LONG_MIN)
    forms.update(map("".join, PASSWORD.findall(plain)), URL_PATH.findall(plain))
    if is_distinctive(plain):
        forms.add(plain.lower())  # as a host name
    for each in (data, data + b"\n", value.encode(errors="replace")):
        encoded = b64encode(each).decode()
        forms.update((encoded, *re.findall(".{1,76}", encoded)))  # `base64` wraps its lines
    return forms


def is_distinctive(value: str) -> bool:
    """Return whether a value is unlikely to occur by chance, as a word or a small number does."""
    return len(value) >= (LONG_MIN if value.isdigit() else DISTINCTIVE_MIN) and not value.isalpha()


def masked(text: str, values: Iterable[str], mask: str = MASK, public: Sequence[str] = ()) -> str:
    """Replace the values in a text, except inside the `public` names, in which anyone could fill the gap.

    A short word is replaced only as a whole, so that `info` does not damage "informer".
    """
    is_cut = any(cut in text for cut in CUTS)
    if is_cut:
        candidates = [value for value in values if value[:LENGTH_MIN] in text or value[-LENGTH_MIN:] in text]
    else:
        candidates = [value for value in values if value in text]
    for value in sorted(filter(None, candidates), key=lambda value: (-len(value), value)):
        names = "|".join(re.escape(name) for name in public if value in name and value != name)
        parts = re.split(f"({names})", text) if names else [text]
        parts[::2] = [_without(part, value, mask) for part in parts[::2]]
        if is_cut:
            parts[::2] = [_without_ends(part, value, mask) for part in parts[::2]]
        text = "".join(parts)
    return text


def _without(text: str, value: str, mask: str) -> str:
    if len(value) >= LONG_MIN or is_distinctive(value):
        return text.replace(value, mask)
    return re.sub(WORD_START + re.escape(value) + WORD_END, mask, text)


def _without_ends(text: str, value: str, mask: str) -> str:
    """A shortened line can begin or end inside a value."""
    for cut, size_min in CUTS.items():
        text = _without_start(text, value, mask, cut, size_min)
    return _without_start(text[::-1], value[::-1], mask[::-1], "…", LENGTH_MIN)[::-1]


def _without_start(text: str, value: str, mask: str, cut: str, size_min: int) -> str:
    if len(value) <= size_min:
        return text
    parts = text.split(cut)
    for index, part in enumerate(parts[:-1]):
        start = part.find(value[:size_min], -min(len(value), SHORTENED_MAX))
        while start >= 0 and not value.startswith(part[start:]):
            start = part.find(value[:size_min], start + 1)
        if start >= 0:
            parts[index] = part[:start] + mask
    return cut.join(parts)
