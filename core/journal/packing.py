"""Unpacks the database rows that hold several journal entries.

While a dashboard is open, each write to three etcd members records eight Raft messages and three commits. So consecutive
entries of a `packed` kind share a row if they have the same time and revision. The row's `data` is a list with one item
for each entry, its `seq` is the number of the last one, and it has no `actor`. Cluster files have one row for each entry.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from core.journal.events import JOURNALED

PACKED = frozenset(event.kind for event in JOURNALED if event.packed)

Row = tuple[int, float, str, Any]
"""The `seq`, `time`, `kind` and parsed `data` of a row or of an entry."""


def unpack(rows: Iterable[Row], after: int = 0) -> Iterator[Row]:
    """Yield the journal entries in database rows. Of a row with several entries, skip those numbered up to `after`."""
    for row in rows:
        last, time, kind, data = row
        if kind in PACKED and isinstance(data, list):
            for seq, entry in enumerate(data, last - len(data) + 1):
                if seq > after:
                    yield seq, time, kind, entry
        else:
            yield row
