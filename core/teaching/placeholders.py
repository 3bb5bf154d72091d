"""Replaces confidential values in a link, an exercise or a demo, so that its cluster still works. Pure.

Equal values get the same placeholder in every encoding, and different values get different ones. So a client's password
still matches its server's, and a wrong one stays wrong. docs/internals/confidential.md gives the other rules.
"""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import count
from typing import Any
from urllib.parse import unquote

from core.lib.confidential import MASK, ConfidentialValues, Value, names_in_object, values_in_entry, values_in_object
from core.lib.confidential.passwords import COMMAND_FIELDS, passwords_in_object
from core.lib.confidential.spans import substituted
from core.lib.confidential.words import PASSWORD_KEY, is_public, is_setting
from core.lib.kube import unreadable
from core.lib.kube.import_notes import with_notes_masked
from core.lib.kube.manifests import manifest_of
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import TOKEN_SECRET
from core.lib.language import noted
from core.lib.language.notes import fixed_parts
from core.linux.programs.registry import PROGRAMS

NO_CONTENT = noted("The content of {key} in {name}, for which a placeholder cannot work")
NO_UNREADABLE = noted("{name}, which cluster-viz cannot check for passwords")

JSON_KEYS = (".dockerconfigjson", ".dockercfg")  # the API server requires JSON in these
SWITCH = re.compile(r"(?i)true|false|yes|no|on|off|[01]")  # as in `ALLOW_EMPTY_PASSWORD=yes`
PORT = re.compile(r"\d{1,5}")
ADDRESS = re.compile(r"([a-z0-9.-]+?)(?:\.svc(?:\.cluster\.local\.?)?)?(?::\d{1,5})?")
URL = re.compile(
    r"(?:jdbc:)?[a-z][a-z0-9+]*://(?:(?P<user>[^\s:/@]*)(?::(?P<password>[^\s/]*))?@)?"
    r"(?P<host>[^\s/:?@]+)(?::\d{1,5})?(?:/(?P<database>[^\s?]*))?(?:\?(?P<query>\S*))?"
)
OPTION = re.compile(r"(?i)(?:ssl|tls|sslmode|charset|authSource|\w*timeout)=[\w-]*")  # of a URL's query
LOGIN = re.compile(r"(?P<user>[\w.@-]{4,}):(?P<password>\S+)")
SCHEME_AND_TOKEN = re.compile(r"(?:Bearer|Basic) (?P<token>\S+)")
PATH = re.compile(r"/(?P<database>\S+)")  # as the filter finds it in a URL
STRUCTURES = (URL, LOGIN, SCHEME_AND_TOKEN, PATH)
"""Values that keep their punctuation. Each group is replaced by itself, and its name is its key."""


class Placeholders:
    """Knows the `values`, and the Secrets and passwords in the `objects`. `form` turns a number into a placeholder.

    `names` are words that the outlet shows, beside the names in the objects.
    """

    def __init__(self, form: str, objects: Iterable[Obj], values: Iterable[Value], names: Iterable[str] = ()) -> None:
        self._names = {*names, *PROGRAMS}
        self._unreadable: set[str] = set()
        self._secret_names: set[str] = set()
        known = set(values)
        for obj in objects:
            try:
                known.update(_values_of(obj))
                self._names |= names_in_object(obj)
                if _is_secret(obj):
                    self._secret_names.add(obj["metadata"]["name"])
            except Exception as error:
                unreadable.report(error, obj)
                self._unreadable.add(unreadable.name_of(obj))
        known.update([part for value in known for part in _parts_of_url(value.text)])
        self._filter = ConfidentialValues((value for value in known if not self._stays(value)), self._names)
        self._texts = {value.text for value in self._filter.values}
        self._unused = (each for each in map(form.format, count(1)) if each not in self._texts)
        self._by_value: dict[str, str] = {}

    def text(self, text: str) -> str:
        """Return a command with the placeholders. Its further lines can be a file that has only a common word."""
        command, _, content = text.partition("\n")
        if self._filter.is_public(word := content.strip()):
            return f"{self.text(command)}\n{content.replace(word, self._placeholder(word))}"
        return self._filter.replace(text, self._placeholder)

    def note(self, text: str) -> str:
        """Return a `noted` text with the placeholders. A value stays where it is one of the message's own words."""
        spans = self._filter.find(text)
        fixed = fixed_parts(text) if spans else []
        quoted = [span for span in spans if not any(span.start in part and span.end - 1 in part for part in fixed)]
        return substituted(text, quoted, lambda span: span.rewritten(self._placeholder))

    def object(self, obj: Obj) -> Obj | None:
        """Return a copy of an object with the placeholders, or None if the filter cannot read it."""
        if unreadable.name_of(obj) in self._unreadable:
            return None
        return next(unreadable.read_each(self._replaced, [obj]), None)

    def lost_keys(self, obj: Obj) -> Iterator[str]:
        """Yield the keys of a Secret whose placeholder cannot do the value's work, such as a key or a whole file."""
        for key, text in _entries(obj):
            value = text.strip()
            is_file = "\n" in value or value.startswith("{") or not value.isprintable()
            has_shared_part = any(part.text in self._by_value for part in values_in_entry(key, value) - {(value, key)})
            if value in self._by_value and (is_file or has_shared_part):
                yield key

    def _replaced(self, obj: Obj) -> Obj:
        if not _is_secret(obj):
            replaced = self._filter.replace_in_object(with_notes_masked(obj, MASK), self._placeholder)
            self._replace_arguments(replaced)
            return replaced
        data = {self._key(key): _base64(self._entry(key, text)) for key, text in _entries(obj)}
        return self._filter.replace_in_object(obj | {"data": {}}, self._placeholder) | {"data": data}

    def _replace_arguments(self, value: Any) -> None:
        """Only the arguments before it can show that a common word, such as `admin`, is a password."""
        if isinstance(value, dict):
            self._replace_in_command([value[field] for field in COMMAND_FIELDS if isinstance(value.get(field), list)])
            value = list(value.values())
        for part in value if isinstance(value, list) else ():
            self._replace_arguments(part)

    def _replace_in_command(self, lists: list[list[Any]]) -> None:
        """A password ends its argument. It can follow a flag there, as in `-proot`."""
        line = "".join(f" {word}" for arguments in lists for word in arguments)
        by_end = {span.end: line[span.start : span.end] for span in self._filter.find(line)}
        end = 0
        for arguments in lists:
            for index, word in enumerate(map(str, arguments)):
                end += 1 + len(word)
                password = by_end.get(end, "")
                if self._filter.is_public(password) and word.endswith(password):
                    arguments[index] = word.removesuffix(password) + self._placeholder(password)

    def _key(self, key: str) -> str:
        """Replace a Secret's key as in the references to it."""
        return self._filter.replace_in_object({"key": key}, self._placeholder)["key"]

    def _entry(self, key: str, text: str) -> str:
        """The space around a value stays, because a line break after a password is a common mistake."""
        value = text.strip()
        shown = self._part(Value(value, key))
        return json.dumps({"auths": {}, "replaced": shown}) if key in JSON_KEYS else text.replace(value, shown)

    def _part(self, value: Value) -> str:
        return value.text if not value.text or self._stays(value) else self._placeholder(value.text)

    def _stays(self, value: Value) -> bool:
        """Whether a value is a setting that the cluster needs, and that tells a reader nothing new."""
        is_reference = value.key.endswith("_SECRET") and value.text in self._secret_names
        if is_reference or SWITCH.fullmatch(value.text):
            return True
        if PASSWORD_KEY.search(value.key):
            return False
        if is_setting(value.key) and (is_public(value, self._names) or PORT.fullmatch(value.text)):
            return True
        address = ADDRESS.fullmatch(value.text)
        is_qualified = "." in value.text or ":" in value.text
        return address is not None and is_qualified and self._names.issuperset(address[1].split("."))

    def _placeholder(self, value: str) -> str:
        if value in self._by_value:
            return self._by_value[value]
        if (plain := unquote(value)) != value and plain in self._texts:
            return self._placeholder(plain)
        with suppress(ValueError):
            if (decoded := b64decode(value, validate=True).decode()).strip() in self._texts:
                return _base64(decoded.replace(decoded.strip(), self._placeholder(decoded.strip())))
        for structure in STRUCTURES:
            if found := structure.fullmatch(value):
                return self._with_parts_replaced(found)
        self._by_value[value] = self._new_placeholder(value)
        return self._by_value[value]

    def _new_placeholder(self, value: str) -> str:
        return next(self._unused)

    def _with_parts_replaced(self, found: re.Match[str]) -> str:
        pieces, position = [], 0
        for key, text in found.groupdict().items():
            if text:
                shown = self._query(text) if key == "query" else self._part(Value(text, key))
                pieces += [found.string[position : found.start(key)], shown]
                position = found.end(key)
        return "".join(pieces) + found.string[position:]

    def _query(self, query: str) -> str:
        def replaced(pair: str) -> str:
            key, separator, value = pair.partition("=")
            if not value:
                return self._part(Value(pair))
            return pair if OPTION.fullmatch(pair) else key + separator + self._part(Value(value, key))

        return "&".join(map(replaced, query.split("&")))


def _values_of(obj: Obj) -> Iterator[Value]:
    manifest = manifest_of(obj)
    if _is_secret(obj):
        yield from values_in_object(obj)
        manifest.pop("data", None)
    yield from passwords_in_object(manifest)


def _parts_of_url(text: str) -> Iterator[Value]:
    """A server can have the user or the database of a URL in another form, which must get the same placeholder."""
    if found := URL.fullmatch(text):
        yield from (Value(found[key], key) for key in ("user", "host", "database") if found[key])


def _is_secret(obj: Obj) -> bool:
    return (obj["apiVersion"], obj["kind"]) == ("v1", "Secret")


def _entries(obj: Obj) -> Iterator[tuple[str, str]]:
    """The new cluster fills the Secret of a ServiceAccount token."""
    if _is_secret(obj) and obj.get("type") != TOKEN_SECRET:
        for key, stored in (obj.get("data") or {}).items():
            yield key, b64decode(stored).decode(errors="surrogateescape")


def _base64(text: str) -> str:
    return b64encode(text.encode(errors="surrogateescape")).decode()
