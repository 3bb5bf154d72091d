"""Queries a cluster's journal, and converts its rows back into `JournalEvent` objects."""

from bisect import bisect_left
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import lru_cache
from math import inf
from operator import attrgetter
from sys import maxsize
from typing import Any, NamedTuple

from django.db.models import Max, Min, QuerySet, TextField
from django.db.models.fields.json import KT
from django.db.models.functions import Cast

from core.journal.events import KINDS, SERVER_ONLY_KINDS, Before
from core.journal.events.base import JournalEvent
from core.journal.packing import unpack
from core.models import JournalEntry
from core.models.fields import load_json
from core.models.prepared import prepared, prepared_cursor

Rows = dict[str, dict[str, Any] | None]
COLUMNS = ("seq", "time", "kind", "data")
BETWEEN = (
    "SELECT seq, time, kind, data FROM core_journalentry WHERE cluster_id = %s AND seq > %s AND seq <= %s ORDER BY seq"
)
SENT = {name: kind for name, kind in KINDS.items() if not kind.server_only}


class Entry[H: JournalEvent](NamedTuple):
    """A journal event with its sequence number and its time, in virtual seconds."""

    seq: int
    time: float
    event: H


class RawEntry(NamedTuple):
    """An entry whose event is still in its JSON form, for a reader that passes it on."""

    seq: int
    time: float
    kind: type[JournalEvent]
    data: dict[str, Any]

    @classmethod
    def of(cls, entry: Entry[Any]) -> RawEntry:
        """Return the JSON form of an entry."""
        return cls(entry.seq, entry.time, type(entry.event), entry.event.to_wire())

    def typed(self) -> Entry[Any]:
        """Return the entry with its event as an object."""
        return Entry(self.seq, self.time, self.kind.from_wire(self.data))


def raw_between(cluster_id: int, seq: int, until: int, *also: str) -> list[RawEntry]:
    """Return the entries after `seq` up to `until` that browsers receive, and those of the kinds `also`, oldest first.

    The fields are not checked, so use `after` for entries that another version may have written.
    """
    with prepared_cursor() as cursor:
        cursor.execute(BETWEEN, [cluster_id, seq, until])
        rows = cursor.fetchall()
    parsed = ((last, time, kind, load_json(data)) for last, time, kind, data in rows if kind in SENT or kind in also)
    return [RawEntry(number, time, KINDS[kind], data) for number, time, kind, data in unpack(parsed, seq)]


def after(cluster_id: int, seq: int, most: int | None = None) -> list[Entry[Any]]:
    """Return up to `most` journal entries after number `seq`, oldest first, without the server-only kinds."""
    return _typed(_all_sent_after(cluster_id, seq) if most is None else _sent_after(cluster_id, seq)[:most], seq)[:most]


def of_kinds(cluster_id: int, seq: int, kinds: Iterable[str]) -> list[Entry[Any]]:
    """Return the journal entries of these kinds after number `seq`, oldest first, without the server-only kinds."""
    return _typed(sorted(row for kind in kinds for row in _sent_of_kind(cluster_id, seq, kind)), seq)


def _sent_after(cluster_id: int, seq: int) -> QuerySet[JournalEntry, Any]:
    rows = JournalEntry.objects.filter(cluster_id=cluster_id, seq__gt=seq).exclude(kind__in=SERVER_ONLY_KINDS)
    return rows.order_by("seq").values_list(*COLUMNS)


_all_sent_after = prepared(_sent_after)


@prepared
def _sent_of_kind(cluster_id: int, seq: int, kind: str) -> QuerySet[JournalEntry, Any]:
    return _sent_after(cluster_id, seq).filter(kind=kind)


def newest[H: JournalEvent](
    cluster_id: int,
    kinds: Iterable[type[H]],
    most: int,
    *,
    since: float = 0.0,
    before: float = inf,
    until: int | None = None,
    **filters: Any,
) -> list[Entry[H]]:
    """Return the `most` newest journal entries of these kinds, newest first.

    since, before   the earliest and the latest virtual time to include
    until           the highest sequence number to include
    filters         the values that the events' fields must have, by their JSON names
    """
    names = tuple(each.kind for each in kinds)
    if (
        names
        and most
        and (since, before) == (0.0, inf)
        and all(map(_is_plain, filters, filters.values(), strict=False))
    ):
        rows = _newest_query(names, tuple(filters), most)(
            cluster_id, maxsize if until is None else until, *filters.values()
        )
        return sorted(_typed(rows), key=attrgetter("seq"), reverse=True)[:most]
    found = JournalEntry.objects.filter(cluster_id=cluster_id, kind__in=names, time__gte=since)
    found = found if before == inf else found.filter(time__lte=before)
    found = found if until is None else found.filter(seq__lte=until)
    found = found.filter(**{f"data__{name}": value for name, value in filters.items()})
    return sorted(_read(found.order_by("-seq")[:most]), key=attrgetter("seq"), reverse=True)[:most]


def _is_plain(name: str, value: object) -> bool:
    return "__" not in name and type(value) is str and value.isprintable()


@lru_cache(maxsize=64)
def _newest_query(kinds: tuple[str, ...], fields: tuple[str, ...], most: int) -> Callable[..., list[Any]]:
    """Return a prepared query, whose arguments are the cluster's ID, the highest number and the text of each field."""

    def query(cluster_id: int, until: int, *values: str) -> QuerySet[JournalEntry, Any]:
        texts = {f"text_{name}": Cast(KT(f"data__{name}"), TextField()) for name in fields}
        rows = JournalEntry.objects.filter(cluster_id=cluster_id, kind__in=kinds, seq__lte=until).alias(**texts)
        return rows.filter(**dict(zip(texts, values, strict=True))).order_by("-seq").values_list(*COLUMNS)[:most]

    return prepared(query)


def rows_as_of(cluster_id: int, seq: int, table: str, *, notes: int | None = None) -> Rows:
    """Return the rows of `table` that changed after journal entry `seq`, by name, with the values that they had then.

    A row that did not exist yet is None. `notes` limits how many undo records (`Before`) are read, oldest first.
    """
    rows: Rows = {}
    for (data,) in _undo_query(table, notes)(cluster_id, seq):
        rows = data["rows"] | rows
    return rows


@lru_cache(maxsize=32)
def _undo_query(table: str, most: int | None) -> Callable[[int, int], list[Any]]:
    def query(cluster_id: int, seq: int) -> QuerySet[JournalEntry, Any]:
        rows = JournalEntry.objects.filter(cluster_id=cluster_id, kind=Before.kind, seq__gt=seq)
        rows = rows.alias(table=Cast(KT("data__table"), TextField())).filter(table=table)
        return rows.order_by("seq").values_list("data")[:most]

    return prepared(query)


def _read(query: QuerySet[JournalEntry]) -> list[Entry[Any]]:
    return _typed(query.values_list(*COLUMNS))


def _typed(rows: Iterable[Any], after: int = 0) -> list[Entry[Any]]:
    """Convert database rows to journal entries. Skip those of another version, with an unknown kind or a missing field."""
    found = []
    for seq, time, kind, data in unpack(rows, after):
        with suppress(KeyError, TypeError):  # the kind is unknown, or a field is missing
            found.append(Entry(seq, time, KINDS[kind].from_wire(data)))
    return found


def since(
    cluster_id: int, time: float, until: float, kinds: Iterable[type[JournalEvent]], most: int
) -> list[Entry[Any]]:
    """Return the first `most` journal entries of these kinds between the virtual times `time` and `until`.

    Only the sequence numbers have an index. They are in order of time, so a binary search finds the first entry.
    """
    rows = JournalEntry.objects.filter(cluster_id=cluster_id).order_by("seq")
    ends = rows.aggregate(first=Min("seq"), last=Max("seq"))
    if ends["first"] is None:
        return []

    def written_at(seq: int) -> float:
        return rows.filter(seq__gte=seq).values_list("time", flat=True)[0]

    first = ends["first"] + bisect_left(range(ends["first"], ends["last"] + 1), time, key=written_at)
    found = rows.filter(seq__gte=first, time__lte=until, kind__in=[each.kind for each in kinds])
    return _read(found[:most])[:most]
