"""Reads the newest request counts and the time of the last failed call in one query, for cheap detection."""

from functools import cached_property
from itertools import takewhile
from math import inf

from core.journal.events import FailuresCounted, RequestsCounted
from core.journal.traffic import counted_between
from core.lib.kube.remembering import remembered
from core.models.fields import load_json
from core.models.prepared import prepared_cursor

ENTRIES = 16  # about one a second
NEWEST = "SELECT seq, kind, time, data FROM core_journalentry WHERE cluster_id = %s AND kind = %s ORDER BY seq DESC"
QUERY = f"SELECT * FROM ({NEWEST} LIMIT {ENTRIES}) AS a UNION ALL SELECT * FROM ({NEWEST} LIMIT 1) AS b"


class NewestCounts:
    """The counts of a cluster up to the virtual time `now`, read on first use."""

    def __init__(self, cluster_id: int, now: float) -> None:
        self._cluster_id, self._now = cluster_id, now

    @cached_property
    def _rows(self) -> list[tuple[int, str, float, str]]:
        with prepared_cursor() as cursor:
            cursor.execute(QUERY, [self._cluster_id, RequestsCounted.kind, self._cluster_id, FailuresCounted.kind])
            return sorted(cursor.fetchall(), reverse=True)

    def failed_at(self) -> float:
        """Return the time of the newest count of failed calls."""
        return next((time for _, kind, time, _ in self._rows if kind == FailuresCounted.kind), -inf)

    def since(self, time: float) -> list[RequestsCounted]:
        """Return the same as `counted_between`."""
        entries = (_parsed(text) for _, kind, _, text in self._rows if kind == RequestsCounted.kind)
        found = list(takewhile(lambda entry: entry.end >= time, entries))
        if len(found) == ENTRIES:
            return counted_between(self._cluster_id, time, self._now)
        return [entry for entry in reversed(found) if entry.start <= self._now]


@remembered(64, longest=16_384)
def _parsed(text: str) -> RequestsCounted:
    return RequestsCounted.from_wire(load_json(text))
