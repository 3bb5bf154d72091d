"""Field types, and how JSON and text reach the database so that no value can fail a transaction.

PostgreSQL stores no NUL character in `jsonb` or `text`, and no database stores a lone surrogate. Both can come from a user:
from a Secret, or from the output of a script. All nodes of a cluster are saved in one transaction, so one such value would
stop every kubelet.

In JSON, a NUL is stored as U+001A followed by `NUL`, on every database, and read back as a NUL. U+001A itself is stored as
U+001A followed by `SUB`. A lone surrogate becomes U+FFFD, as it does in Go.
In PostgreSQL's text columns, both become U+FFFD.
"""

import json
import re
from dataclasses import asdict
from functools import cache
from typing import Any

import orjson
from django.db import models
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.models.expressions import Col

ESCAPES = ((r"\u001a", r"\u001aSUB"), (r"\u0000", r"\u001aNUL"))  # in the order in which they are applied
UNESCAPES = tuple((stored, plain) for plain, stored in reversed(ESCAPES))
SURROGATE = re.compile("[\ud800-\udfff]")
REPLACEMENT = "\ufffd"


def escape(text: str) -> str:
    """Convert JSON text to its stored form."""
    return _replace(text, ESCAPES) if r"\u00" in text else text


def unescape(text: str) -> str:
    """Convert stored JSON text back."""
    return _replace(text, UNESCAPES) if r"\u001a" in text else text


def _replace(text: str, pairs: tuple[tuple[str, str], ...]) -> str:
    """Escaped backslashes are set aside as NUL, which JSON text never holds, so that they cannot start a match."""
    text = text.replace("\\\\", "\0")
    for old, new in pairs:
        text = text.replace(old, new)
    return text.replace("\0", "\\\\")


def dump_json(value: Any) -> str:
    """Return the stored form of a value, which may hold dataclasses, for a JSON column in raw SQL."""
    try:
        return escape(orjson.dumps(value).decode())
    except orjson.JSONEncodeError:  # a lone surrogate, or an integer of more than 64 bits
        return _Encoder(default=asdict).encode(value)


def load_json(stored: str) -> Any:
    """Return the value of a JSON column that raw SQL has read."""
    return orjson.loads(unescape(stored))


class _Encoder(json.JSONEncoder):
    def encode(self, o: Any) -> str:
        self.ensure_ascii = False
        return escape(SURROGATE.sub(REPLACEMENT, super().encode(o)))


class _Decoder(json.JSONDecoder):
    def decode(self, s: str, *args: Any) -> Any:
        return super().decode(unescape(s), *args)


class JSONField(models.JSONField):
    """The field type of every JSON column."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **{**kwargs, "encoder": _Encoder, "decoder": _Decoder})

    def from_db_value(self, value: Any, expression: Any, connection: Any) -> Any:
        """Skip the custom decoder, which is slower, for a row that holds no escape."""
        if isinstance(value, str) and r"\u001a" not in value and isinstance(expression, Col):
            return {} if value == "{}" else json.loads(value)
        return super().from_db_value(value, expression, connection)

    def deconstruct(self) -> Any:
        """Appear as Django's own field to migrations: the column is the same, and they copy the stored form."""
        name, _, args, kwargs = super().deconstruct()
        del kwargs["encoder"], kwargs["decoder"]
        return name, "django.db.models.JSONField", args, kwargs


class RowIdField(models.BigAutoField):
    """The primary key of a table that every write adds to, and whose IDs nothing refers to.

    On SQLite it has no AUTOINCREMENT, which costs a lookup for each row and a page for each commit. A new row still gets
    a higher ID than every existing one, but that can be the ID of a deleted row.
    """

    def db_type_suffix(self, connection: BaseDatabaseWrapper) -> str | None:
        """Leave out AUTOINCREMENT."""
        return None if connection.vendor == "sqlite" else super().db_type_suffix(connection)


def adapt_text(connection: BaseDatabaseWrapper, **kwargs: Any) -> None:
    """Make a new PostgreSQL connection accept any string as a parameter. Receives `connection_created`."""
    if connection.vendor == "postgresql":
        connection.connection.adapters.register_dumper(str, _text_dumper())


@cache
def _text_dumper() -> type:
    from psycopg.types.string import StrDumperUnknown  # only PostgreSQL needs this slow import

    class TextDumper(StrDumperUnknown):
        def dump(self, obj: str) -> Any:
            text = obj.replace("\0", REPLACEMENT)
            return super().dump(text if text.isascii() else SURROGATE.sub(REPLACEMENT, text))

    return TextDumper
