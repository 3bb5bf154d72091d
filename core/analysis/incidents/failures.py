"""Counts the failed requests of an incident."""

from collections import Counter
from math import inf
from typing import Any, NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import Outcome, RequestsCounted
from core.journal.traffic import RECOVERED
from core.models import JournalEntry
from core.models.paging import paged

PAGE = 20  # journal entries that are read at a time
SUCCESS_ENTRIES = 120  # in which a success is looked for
SERVICES_MAX = 1024


class Failures(NamedTuple):
    """`requests` failed between the cluster times `start` and `end`."""

    start: float
    end: float
    requests: int


_newest: dict[tuple[int, str, float], tuple[Any, Counter[int]]] = {}
"""Each last result and the entry that it ends with, so that a long outage is not read again and again."""


def failures_of(view: ClusterView, service: str, since: float, earliest: float) -> Failures | None:
    """Return the failures of the Service `namespace/name` from `since` on, with the earlier ones that they continue.

    None from before the time `earliest` counts.
    """
    failed = {second: count for second, count in _by_second(view, service, since).items() if second >= int(earliest)}
    start = inf
    for second in sorted(failed, reverse=True):
        if second >= int(since) or start - second <= RECOVERED:
            start = second
    total = sum(count for second, count in failed.items() if second >= start)
    return Failures(max(start, earliest), max(failed) + 1, total) if total else None


def _by_second(view: ClusterView, service: str, since: float) -> Counter[int]:
    cluster, key = view.cluster, (view.cluster.pk, service, since)
    rows = JournalEntry.objects.filter(cluster=cluster, kind=RequestsCounted.kind, seq__lte=cluster.journal_seq)
    known_row, known = _newest.get(key, (None, Counter()))
    failed: Counter[int] = Counter()
    newest_row, first = None, int(since)
    for row in paged(rows, "-seq", ["id", "data"], PAGE):
        newest_row = newest_row or row
        if row == known_row:
            failed += known
            break
        if row[1]["end"] < first - RECOVERED:
            break
        for second, name, outcome, _, requests in row[1].get("counts", ()):
            if name == service and outcome != Outcome.SUCCESS:
                failed[second] += requests
                first = min(first, second)
    if len(_newest) >= SERVICES_MAX:
        _newest.clear()
    _newest[key] = newest_row, failed
    return failed


def has_succeeded(view: ClusterView, service: str) -> bool:
    """Return whether the journal's newest counts have a successful request to the Service `namespace/name`."""
    counts = (count for past in view.journal(RequestsCounted, most=SUCCESS_ENTRIES) for count in past.event.counts)
    return any(count.service == service and count.outcome == Outcome.SUCCESS for count in counts)
