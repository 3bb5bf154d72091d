"""Writes a checkpoint as a cluster file. Stored JSON is copied into the file without being parsed."""

from collections.abc import Callable, Iterable, Iterator
from itertools import chain
from typing import Any

import orjson
from django.db.models import BooleanField, Field, JSONField, Model
from isal import isal_zlib

from core.journal import KINDS
from core.journal.packing import PACKED, unpack
from core.models import JournalEntry
from core.models.fields import load_json, unescape
from core.simulator.engine.history.clusterfile.layout import (
    FORMAT,
    OBJECT,
    PARTS,
    VERSION,
    Header,
    fields_of,
    fields_of_the_cluster,
)
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, Table

LEVEL = 1  # of ISA-L, which writes gzip about four times as fast as the fastest level of zlib
GZIP = 31  # zlib's `wbits` for gzip's header
NEWLINE = orjson.OPT_APPEND_NEWLINE

Plain = Callable[[Any], Any]


def write(checkpoint: Checkpoint, header: Header) -> bytes:
    """The file. The same checkpoint makes the same bytes."""
    return packed(chain((opening(checkpoint, header),), parts(checkpoint)))


def packed(lines: Iterable[bytes]) -> bytes:
    """Lines as a file."""
    packing = isal_zlib.compressobj(LEVEL, wbits=GZIP)
    return b"".join((*map(packing.compress, lines), packing.flush()))


def opening(checkpoint: Checkpoint, header: Header) -> bytes:
    """The first line."""
    (row,) = rows_of(checkpoint.cluster, fields_of_the_cluster())
    cluster = dict(zip(fields_of_the_cluster(), row, strict=True))
    document = {
        "format": FORMAT,
        "version": VERSION,
        "name": header.name,
        "about": header.about,
        "time": checkpoint.time,
        "cluster": cluster,
    }
    return orjson.dumps(document if header.run is None else document | {"run": header.run}, option=NEWLINE)


def parts(checkpoint: Checkpoint) -> Iterator[bytes]:
    """The lines of each part that the checkpoint has."""
    for name, model in PARTS.items():
        if table := checkpoint.parts.get(model):
            yield from part(name, model, _unpacked(table) if model is JournalEntry else table)


def _unpacked(journal: Table) -> Table:
    """Return the journal with one row for each entry."""
    seq, time, kind, actor, data = map(journal.columns.index, ("seq", "time", "kind", "actor", "data"))
    rows = []
    for row in journal.rows:
        if row[kind] not in PACKED:
            rows.append(row)
            continue
        stored = load_json(row[data]) if isinstance(row[data], str) else row[data]
        for number, _, name, entry in unpack([(row[seq], row[time], row[kind], stored)]):
            own = list(row)
            own[seq], own[actor], own[data] = number, entry.get(KINDS[name].author.rstrip("_"), ""), entry
            rows.append(tuple(own))
    return Table(journal.columns, tuple(rows))


def part(name: str, model: type[Model], table: Table) -> Iterator[bytes]:
    """A line that says what follows, and a line a row."""
    fields = fields_of(model)
    yield orjson.dumps({"part": name, "fields": list(fields), "rows": len(table.rows)}, option=NEWLINE)
    for row in rows_of(table, fields):
        yield orjson.dumps(row, option=NEWLINE)


def rows_of(table: Table, fields: dict[str, Field[Any, Any]]) -> Iterator[list[Any]]:
    """The rows with the values of `fields` only, as JSON has them."""
    chosen = [(table.columns.index(column), plain(column, field)) for column, field in fields.items()]
    for row in table.rows:
        yield [convert(row[position]) if convert else row[position] for position, convert in chosen]


def plain(column: str, field: Field[Any, Any]) -> Plain | None:
    """What makes JSON of a column's values, if they are not so in the database already."""
    if isinstance(field, BooleanField):
        return bool  # SQLite has numbers for them
    if isinstance(field, JSONField):
        return lambda value: embedded(unescape(value) if isinstance(value, str) else value)
    return embedded if column == OBJECT else None


def embedded(value: Any) -> Any:
    """Text that is JSON goes in unread; PostgreSQL may have read it already."""
    return orjson.Fragment(value) if isinstance(value, str) else value
