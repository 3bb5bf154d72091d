"""Collects the confidential values of a Secret. The API server can have rejected it, so any field can have any type."""

import json
import re
from base64 import b64decode
from collections.abc import Iterator
from contextlib import suppress
from typing import Any
from urllib.parse import unquote

from core.lib.confidential.spans import MASK
from core.lib.confidential.words import LONG_MIN, PASSWORD_KEY, Value, is_setting, is_telling
from core.lib.kube import bootstraptokens
from core.lib.kube.wellknown import TOKEN_SECRET

GENERATED_TYPES = (TOKEN_SECRET, bootstraptokens.TYPE)
PUBLIC_KEYS = re.compile(r"namespace|ca\.crt|token-id|expiration|description|auth-extra-groups|usage-bootstrap-\w+")
"""The keys that only describe a generated token."""
SPLIT_MAX = 16_384  # characters; of a longer value, such as a Helm release, only the lines count as parts
DEPTH_MAX = 3  # of values inside values
URL_PASSWORD = re.compile(r"(?:://|^)[^\s:/@]*+:(?!//)([^\s/]+)@")
URL_PATH = re.compile(r"""://[^\s/]*+(/[^\s"';]{9,}+)""")  # which a server logs; a shorter one is mostly a common word
PAIR = re.compile(r"""(?<![\w.-])([\w.-]++)["']? *+[:=] *+(?!//)("[^"\n]++"|'[^'\n]++'|[^\s"',;&]++)""")
DIRECTIVE = re.compile(r"""(?i)(?<![\w.-])([\w.-]*(?:pass|password|secret|token|key)) +["']?([^\s"',;&=:]++)""")
LINE = re.compile(r"""(?:export +|- +)?["']?([\w.-]++)["']? *(?:=|: ) *([^=\s].*)""")
VARIABLE = re.compile(r"(?:export )?[A-Z][A-Z0-9_]*=[^=]")
USER_AND_PASSWORD = re.compile(r"[\w.@-]++:(?!//|\d{1,5}$)(\S++)")
WORD = re.compile(r"[\w-]++(?:\.[\w-]++)*")
RANDOM_WORD = re.compile(r"(?=.*\d)(?=.*[A-Za-z]).{8,}")


def values_in_object(obj: Any) -> set[Value]:
    """Return the values of a Secret, or of the Secrets in a list, with the passwords inside them."""
    if not isinstance(obj, dict):
        return set()
    if isinstance(obj.get("items"), list):
        return {value for item in obj["items"] for value in values_in_object(item)}
    if str(obj.get("kind", "Secret")).lower() != "secret":
        return set()
    values = set()
    for field in ("data", "stringData"):
        for key, text in _leaves(obj.get(field)):
            if obj.get("type") not in GENERATED_TYPES or not PUBLIC_KEYS.fullmatch(key):
                values |= values_in_data(key, text) if field == "data" else values_in_entry(key, text)
    return values


def values_in_data(key: str, stored: str) -> set[Value]:
    """Return the values of an entry that should be in Base64. By mistake, it can be plain text."""
    try:
        data = b64decode("".join(stored.split()), validate=True)
    except ValueError:
        return values_in_entry(key, stored)
    try:
        return values_in_entry(key, data.decode())
    except UnicodeDecodeError:  # binary data, or a plain text such as `correcthorse`, which is valid Base64 by chance
        return {Value(data.decode(errors="surrogateescape"), key), Value(stored, key)}


def values_in_entry(key: str, text: str, depth: int = 0) -> set[Value]:
    """Return a plain value, and its parts that are confidential alone, such as the password in a URL or in a file."""
    text = text.strip()
    if not text.strip(MASK + "{}|>-"):
        return set()
    values = {Value(text, key)}
    if len(text) > SPLIT_MAX:
        values.update(Value(line, key) for line in map(str.strip, text.splitlines()) if _is_content(line))
    elif depth < DEPTH_MAX and not text.isalpha():
        for part in set(_parts(key, text)) - values:
            values |= values_in_entry(part.key, part.text, depth + 1)
    return values


def unquoted(text: str) -> str:
    """Return a text without the quotes around it."""
    text = text.strip()
    return text[1:-1] if len(text) > 1 and text[0] == text[-1] and text[0] in "\"'" else text


def _parts(key: str, text: str) -> Iterator[Value]:
    if text[0] in "{[":
        with suppress(ValueError, RecursionError):
            yield from _settings(list(_leaves(json.loads(text))))
            return
    with suppress(ValueError):  # encoded twice, or the `auth` of a Docker configuration
        decoded = b64decode(text, validate=True).decode()
        if len(decoded) >= LONG_MIN // 2 and decoded.strip().isprintable():
            yield Value(decoded, key)
    if "\n" in text or VARIABLE.match(text):
        yield from _lines(key, text)
    if "\n" in text:
        return
    for password in URL_PASSWORD.findall(text):
        yield from (Value(password, "password"), Value(unquote(password), "password"))
    yield from (Value(path, "path") for path in URL_PATH.findall(text))
    pairs = [*PAIR.findall(text), *DIRECTIVE.findall(text)]
    yield from (Value(unquoted(value), name) for name, value in pairs if PASSWORD_KEY.search(name))
    if login := USER_AND_PASSWORD.fullmatch(text):
        yield Value(login[1], key)
    yield from (Value(word, "name") for word in WORD.findall(text) if RANDOM_WORD.match(word) and word != text)


def _lines(key: str, text: str) -> Iterator[Value]:
    for line in map(str.strip, text.splitlines()):
        if found := LINE.fullmatch(line):
            yield from _settings([(found[1], unquoted(found[2])), (found[1], unquoted(found[2].partition(" #")[0]))])
        elif _is_content(line):
            yield Value(line, key)


def _settings(pairs: list[tuple[str, str]]) -> Iterator[Value]:
    """A configuration file also has values such as `true` and `info`, which say nothing."""
    for key, text in pairs:
        is_variable = key.isupper() and not is_setting(key)
        if PASSWORD_KEY.search(key) or is_variable or is_telling(text):
            yield Value(text, key)


def _is_content(line: str) -> bool:
    return len(line) >= LONG_MIN and not line.startswith("-----")


def _leaves(value: Any, key: str = "") -> Iterator[tuple[str, str]]:
    if isinstance(value, dict):
        for name, part in value.items():
            yield from _leaves(part, str(name))
    elif isinstance(value, list):
        for item in value:
            yield from _leaves(item, key)
    elif value is not None:
        yield key, str(value)
