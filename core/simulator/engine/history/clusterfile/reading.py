"""Parses a cluster file into a checkpoint.

Files are untrusted, so this module checks size, nesting, fields and types before anything is stored. Each error names
the line. A file is unpacked incrementally, which stops a decompression bomb at the size limit.
"""

import math
from collections.abc import Callable, Iterator, Mapping
from typing import Any

import orjson
from django.db import connection
from django.db.backends.base.operations import BaseDatabaseOperations
from django.db.models import NOT_PROVIDED, BooleanField, Field, FloatField, IntegerField, JSONField, Model
from django.utils import timezone

from core.lib.language import noted
from core.models import Cluster, Container, ImageRecord, VolumeContent
from core.models.fields import escape
from core.simulator.engine.history.clusterfile.container import (
    CUT_OFF,
    NO_FILE,
    PLAIN_MAX,
    TOO_LARGE,
    BadFile,
    Source,
    plain_chunks,
)
from core.simulator.engine.history.clusterfile.layout import (
    ADDED_IN,
    FORMAT,
    OBJECT,
    OF_THE_CLUSTER,
    PARTS,
    REMOVED_IN,
    VERSION,
    Header,
    fields_of,
    fields_of_the_cluster,
)
from core.simulator.engine.lifecycle import upgrade_servers
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, Table

__all__ = ["PLAIN_MAX", "BadFile", "Source", "WrongValue", "read", "read_header", "taker", "unpacked"]

LINE_MAX = 4 * 1024 * 1024  # bytes; an object has 1.5 MiB at most
FILES_LINE_MAX = 64 * 1024 * 1024  # of a container or a volume, whose bytes can take six characters each
ROWS_MAX = 2_000_000
TEXT_MAX = 500  # characters of a name or a reason

RANGES = BaseDatabaseOperations.integer_field_ranges
"""Of each type of whole numbers, as the strictest database has them."""

TOO_LONG = noted("line {number} is too long: more than {most} MiB")
NEWER = noted(
    "the file has format version {found}, but this cluster-viz reads only up to version {known}: upgrade cluster-viz"
)


class WrongValue(Exception):
    """A value is not what its field takes; who raises it does not know the name of the `{field}`."""

    def __init__(self, message: str, **values: object) -> None:
        super().__init__(message)
        self.values = values

    def of(self, field: str) -> str:
        """Return the message for this field."""
        return noted(str(self), field=field, **self.values)


Taken = Callable[[Any], Any]


class _Lines:
    """The file's lines as JSON values, counted for whoever has to say where something is wrong."""

    def __init__(self, source: Iterator[bytes]) -> None:
        self.number = 0
        self._source = source
        self._ahead = next(source, None)

    @property
    def at_end(self) -> bool:
        """Whether the last was taken."""
        return self._ahead is None

    def next(self, longest: int = LINE_MAX) -> Any:
        """Raises BadFile when there is none, or it is too long or no JSON."""
        if self._ahead is None:
            raise BadFile(CUT_OFF)
        line, self._ahead = self._ahead, next(self._source, None)
        self.number += 1
        if len(line) > longest:
            raise BadFile(TOO_LONG.format(number=self.number, most=longest >> 20))
        try:
            return orjson.loads(line)
        except orjson.JSONDecodeError:
            raise self.wrong(noted("not valid JSON")) if self.number > 1 else BadFile(NO_FILE) from None

    def wrong(self, why: str) -> BadFile:
        """The error that tells the line."""
        return BadFile(noted("line {number}: {text}", number=self.number, text=why))


def read(file: Source) -> tuple[Header, Checkpoint]:
    """Parse the whole file. Raises BadFile. `consistency.py` checks how the rows relate to each other."""
    lines = _Lines(unpacked(file))
    header, time, cluster_fields = _header(first := lines.next())
    cluster = _cluster(lines, cluster_fields, time)
    parts: dict[type[Model], Table] = {}
    while not lines.at_end:
        model, fields, count = _opening(lines, lines.next())
        if model in parts:
            raise lines.wrong(noted("this section appears twice"))
        parts[model] = _table(lines, model, fields, count)
    for model, version in ADDED_IN.items():
        if first["version"] < version:
            parts.setdefault(model, Table(tuple(fields_of(model)), ()))
    if len(parts) < len(PARTS):
        raise BadFile(CUT_OFF)
    checkpoint = Checkpoint(time, cluster, parts)
    if first["version"] < upgrade_servers.FILE_VERSION:
        checkpoint = upgrade_servers.upgrade_servers(checkpoint)
    return header, checkpoint


def read_header(file: Source) -> tuple[Header, Checkpoint]:
    """Parse only the first line. The checkpoint has the time and the cluster's row, and no parts. Raises BadFile."""
    lines = _Lines(unpacked(file))
    header, time, row = _header(lines.next())
    return header, Checkpoint(time, _cluster(lines, row, time), {})


def unpacked(file: Source) -> Iterator[bytes]:
    """The lines of a packed file. Raises BadFile."""
    size, number, rest = 0, 1, bytearray()
    for plain in plain_chunks(file):
        size += len(plain)
        if size > PLAIN_MAX:
            raise BadFile(TOO_LARGE.format(most=PLAIN_MAX >> 20))
        first, *others = plain.split(b"\n")
        rest += first
        if others:
            yield from (bytes(rest), *others[:-1])
            number, rest = number + len(others), bytearray(others[-1])
        if len(rest) > (longest := LINE_MAX if number == 1 else FILES_LINE_MAX):
            raise BadFile(TOO_LONG.format(number=number, most=longest >> 20))
    if rest:
        raise BadFile(CUT_OFF)


# -- What the lines say -------------------------------------------------------------------------------------------------


def _header(document: Any) -> tuple[Header, float, Mapping[str, Any]]:
    if not isinstance(document, dict) or document.get("format") != FORMAT:
        raise BadFile(NO_FILE)
    version = document.get("version")
    if type(version) is not int or version < 1:
        raise BadFile(NO_FILE)
    if version > VERSION:
        raise BadFile(NEWER.format(found=version, known=VERSION))
    name, about, time, cluster = (document.get(key) for key in ("name", "about", "time", "cluster"))
    if not all(isinstance(text, str) and len(text) <= TEXT_MAX for text in (name, about)):
        raise BadFile(noted("line 1: name and about must be strings of at most {most} characters", most=TEXT_MAX))
    if not isinstance(time, float) or not isinstance(cluster, dict):
        raise BadFile(noted("line 1: the header lacks the time or the cluster data"))
    run = document.get("run")
    if not isinstance(run, dict | None):
        raise BadFile(noted("line 1: the lab run data must be an object"))
    removed = {field for field, removal in REMOVED_IN.items() if version < removal}
    kept = {field: value for field, value in cluster.items() if field not in removed}
    return Header(str(name), str(about), run), time, kept


def _cluster(lines: _Lines, cluster_fields: Mapping[str, Any], time: float) -> Table:
    """The cluster's own row: what the file says of it, and for the rest what a new one has."""
    _check_fields(lines, cluster_fields, fields_of_the_cluster())
    known = {name: taker(name, field) for name, field in fields_of_the_cluster().items()}
    row = {str(field.column): _default(field) for field in Cluster._meta.concrete_fields if not field.primary_key}
    row |= {"clock_base": time, "clock_anchor": time, "started": time}
    row |= {"created_at": Cluster._meta.get_field("created_at").get_db_prep_save(timezone.now(), connection)}
    row |= {
        name: _value(lines, name, known[name], cluster_fields[name])
        for name in OF_THE_CLUSTER
        if name in cluster_fields
    }
    return Table(tuple(row), (tuple(row.values()),))


def _opening(lines: _Lines, document: Any) -> tuple[type[Model], list[str], int]:
    """The line before a part: which it is, its fields, and how many rows follow."""
    if not isinstance(document, dict) or document.keys() != {"part", "fields", "rows"}:
        raise lines.wrong(noted("expected the start of a section"))
    name, fields, count = document["part"], document["fields"], document["rows"]
    if not isinstance(name, str) or name not in PARTS:
        raise lines.wrong(
            noted("unknown section {name!r}; valid sections: {names}", name=str(name)[:40], names=", ".join(PARTS))
        )
    if not isinstance(fields, list) or not all(isinstance(field, str) for field in fields):
        raise lines.wrong(noted("the fields must be a list of names"))
    if type(count) is not int or not 0 <= count <= ROWS_MAX:
        raise lines.wrong(noted("a section must have 0 to {most} rows", most=f"{ROWS_MAX:,}"))
    _check_fields(lines, dict.fromkeys(fields), fields_of(PARTS[name]))
    if len(set(fields)) != len(fields):
        raise lines.wrong(noted("a field is listed twice"))
    return PARTS[name], fields, count


def _check_fields(lines: _Lines, found: Mapping[str, Any], known: Mapping[str, Field[Any, Any]]) -> None:
    """None that nobody knows; none missing that was always there. One that came later has its default."""
    for name in found:
        if name not in known:
            raise lines.wrong(
                noted("unknown field {name!r}; valid fields: {names}", name=name[:40], names=", ".join(known))
            )
    for name, field in known.items():
        if name not in found and field.default is NOT_PROVIDED and not field.null:
            raise lines.wrong(noted("the field {name} is missing", name=name))


def _table(lines: _Lines, model: type[Model], fields: list[str], count: int) -> Table:
    known = fields_of(model)
    takers = [(name, taker(name, known[name])) for name in fields]
    lacking = [name for name in known if name not in fields]
    defaults = [_default(known[name]) for name in lacking]
    rows = []
    for _ in range(count):
        row = lines.next(FILES_LINE_MAX if model in (Container, VolumeContent, ImageRecord) else LINE_MAX)
        if not isinstance(row, list) or len(row) != len(fields):
            raise lines.wrong(noted("each row of this section must have {count} values", count=len(fields)))
        values = [_value(lines, name, take, value) for (name, take), value in zip(takers, row, strict=True)]
        rows.append((*values, *defaults))
    return Table((*fields, *lacking), tuple(rows))


# -- What a field takes -------------------------------------------------------------------------------------------------


def _value(lines: _Lines, name: str, take: Taken, value: Any) -> Any:
    try:
        return take(value)
    except WrongValue as error:
        raise lines.wrong(error.of(name)) from None


def _default(field: Field[Any, Any]) -> Any:
    """As the database holds it; None where there is none, for what is always told."""
    if isinstance(field, JSONField) and field.get_default() is not None:
        return _stored_json(field.get_default())  # for PostgreSQL, Django returns an adapter instead of text
    return field.get_db_prep_save(field.get_default(), connection)


def taker(column: str, field: Field[Any, Any]) -> Taken:
    """What makes a value of the file one of the database, or raises WrongValue."""
    if column == OBJECT:
        take: Taken = _object
    elif isinstance(field, JSONField):
        take = _stored_json
    elif isinstance(field, BooleanField):
        take = _boolean
    elif isinstance(field, FloatField):
        take = _number
    elif isinstance(field, IntegerField):
        take = _whole(*RANGES[field.get_internal_type()])
    else:
        take = _text(field.max_length, [key for key, _ in field.flatchoices])
    return (lambda value: None if value is None else take(value)) if field.null else take


def _object(value: Any) -> str:
    if not isinstance(value, dict):
        raise WrongValue(noted("{field} must be an object"))
    return _json(value)


def _stored_json(value: Any) -> str:
    return escape(_json(value))


def _json(value: Any) -> str:
    try:
        return orjson.dumps(value).decode()
    except TypeError:
        raise WrongValue(noted("{field} is nested too deeply")) from None


def _boolean(value: Any) -> bool:
    if not isinstance(value, bool):
        raise WrongValue(noted("{field} must be true or false"))
    return value


def _number(value: Any) -> float:
    if type(value) not in (int, float) or not math.isfinite(value):
        raise WrongValue(noted("{field} must be a number"))
    return float(value)


def _whole(low: int, high: int) -> Taken:
    def take(value: Any) -> int:
        if type(value) is not int or not low <= value <= high:
            raise WrongValue(noted("{field} must be an integer from {low} to {high}"), low=low, high=high)
        return value

    return take


def _text(longest: int | None, choices: list[Any]) -> Taken:
    def take(value: Any) -> str:
        if not isinstance(value, str) or "\0" in value:
            raise WrongValue(noted("{field} must be a string"))
        if longest is not None and len(value) > longest:
            raise WrongValue(noted("{field} must have at most {most} characters"), most=longest)
        if choices and value not in choices:
            raise WrongValue(noted("{field} must be one of: {names}"), names=", ".join(map(str, choices)))
        return value

    return take
