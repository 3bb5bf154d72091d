"""Reads the request counts of a cluster, and adds them up. `core.simulator.engine.nodes.request_counts` records them."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from core.journal.events import EdgeCount, Outcome, PathCount, RequestCount, RequestsCounted
from core.lib.kube.grouping import group_by
from core.lib.kube.remembering import remembered
from core.models import JournalEntry
from core.models.fields import load_json
from core.models.paging import paged
from core.models.prepared import prepared_cursor

PAGE = 100  # entries that are read at a time
WINDOW = 10.0  # virtual seconds that current figures cover, as on the traffic map
SLOW_MILLIS = 250
FAILING_SHARE = 0.01
SAMPLE_MIN = 20  # requests from which a share is taken
REFUSALS = (Outcome.REFUSED, Outcome.CLOSED)
REFUSAL_MILLIS = 1  # a quicker HTTP error is how a proxy passes a refusal on
RECOVERED = 30  # virtual seconds without a failure that end a period of failures
LATE_MAX = 30.0  # virtual seconds by which the counts can lag behind a fast clock
NEWEST = (
    "SELECT seq, data FROM core_journalentry WHERE cluster_id = %s AND kind = %s AND seq <= %s"
    " ORDER BY seq DESC LIMIT %s"
)
ANY_SEQ = 2**62


def newest_rows(cluster_id: int, last: int, size: int) -> Iterator[tuple[int, str]]:
    """Yield the number and the JSON of the request count entries up to `last`, newest first, in queries of `size` rows."""
    while True:
        with prepared_cursor() as cursor:
            cursor.execute(NEWEST, [cluster_id, RequestsCounted.kind, last, size])
            page = cursor.fetchall()
        yield from page
        if len(page) < size:
            return
        last = page[-1][0] - 1


def counted_between(cluster_id: int, since: float, until: float, last: int | None = None) -> list[RequestsCounted]:
    """Return the entries that count requests between two virtual times, oldest first, up to journal entry `last`."""
    size = int(min(PAGE, max(0.0, until - since) + 4))  # there is about one entry a second
    newest_first = _started_by(cluster_id, until, ANY_SEQ if last is None else last, size)
    return list(takewhile(lambda entry: entry.end >= since, newest_first))[::-1]


def _started_by(cluster_id: int, until: float, last: int, size: int) -> Iterator[RequestsCounted]:
    """Yield the request count entries that start by the virtual time `until`, newest first.

    Most readers ask for the present. For a time in the past, the database skips the later entries.
    """
    for seq, text in newest_rows(cluster_id, last, size):
        if (entry := _parsed(text)).start > until:
            rows = JournalEntry.objects.filter(cluster_id=cluster_id, kind=RequestsCounted.kind, seq__lt=seq)
            yield from (
                RequestsCounted.from_wire(each)
                for (each,) in paged(rows.filter(data__start__lte=until), "-seq", ["data"], size)
            )
            return
        yield entry


@remembered(64, longest=16_384)
def _parsed(text: str) -> RequestsCounted:
    """Several readers ask for the same recent entries, and ask again after each new one."""
    return RequestsCounted.from_wire(load_json(text))


def counts_between(cluster_id: int, since: float, until: float, last: int | None = None) -> list[RequestCount]:
    """Return the counts of the virtual seconds from `since` to `until`, including both."""
    return counts_in(counted_between(cluster_id, int(since), until, last), since, until)


def counts_in(entries: Iterable[RequestsCounted], since: float, until: float) -> list[RequestCount]:
    """Return the counts in `entries` of the virtual seconds from `since` to `until`, including both."""
    return [count for entry in entries for count in entry.counts if int(since) <= count.second <= until]


def by_service(counts: Iterable[RequestCount]) -> dict[str, list[RequestCount]]:
    """Return the counts of each Service, ordered by name."""
    found = group_by(counts, lambda count: count.service)
    return dict(sorted(found.items()))


def is_refusal(outcome: str, millis: float) -> bool:
    """Return whether a request was turned away. In a mean latency, such requests would make an overload look fast."""
    return outcome in REFUSALS or (outcome == Outcome.ERROR and millis < REFUSAL_MILLIS)


class Totals(NamedTuple):
    """The number of requests, how many of them did not succeed, and the mean latency in ms without refusals."""

    requests: int
    failed: int
    millis: float


def totals_of(counts: Iterable[RequestCount]) -> Totals:
    """Add up request counts to the number of requests, the number of failures and the mean latency."""
    requests, failed, accepted, millis = 0, 0, 0, 0.0
    for count in counts:
        requests += count.requests
        failed += count.requests * (count.outcome != Outcome.SUCCESS)
        if not is_refusal(count.outcome, count.millis):
            accepted += count.requests
            millis += count.requests * count.millis
    return Totals(requests, failed, millis / max(accepted, 1))


def edges_of(entry: RequestsCounted) -> tuple[EdgeCount, ...]:
    """Return an entry's request counts by caller and target. If it was stored without them, derive them from its paths."""
    if entry.edges:
        return entry.edges
    latency = {service: totals_of(counts).millis for service, counts in by_service(entry.counts).items()}
    edges = []
    for client, service, _, outcome, requests in entry.paths:
        if service in latency:
            failed = requests * (outcome != Outcome.SUCCESS)
            source = client and f"Pod/{client}"
            edges.append(EdgeCount(source, "", f"Service/{service}", requests, failed, latency[service]))
    return tuple(merged_edges(edges))


def merged_edges(edges: Iterable[EdgeCount]) -> list[EdgeCount]:
    """Add up the request counts with the same caller, proxy and target. Failing ones come first, and then the busiest."""
    groups = group_by(edges, lambda edge: edge[:3])
    return sorted(map(sum_of_edges, groups.values()), key=lambda edge: (not edge.failed, -edge.requests, edge))


def sum_of_edges(edges: Sequence[EdgeCount]) -> EdgeCount:
    """Add up the request counts of one or more edges of the traffic map. The result has the ends of the first."""
    requests, failed, millis, retries, policy, refused = 0, 0, 0.0, 0, "", 0
    for edge in edges:
        requests += edge.requests
        failed += edge.failed
        millis += edge.millis * (edge.requests - edge.refused)
        refused += edge.refused
        retries += edge.retries
        policy = edge.policy or policy
    mean = round(millis / max(requests - refused, 1), 2)
    return EdgeCount(*edges[0][:3], requests, failed, mean, retries, policy, refused)


def edges_in(entries: Iterable[RequestsCounted]) -> list[EdgeCount]:
    """Add up the request counts of several journal entries, by caller, proxy and target."""
    return merged_edges(edge for entry in entries for edge in edges_of(entry))


def is_failing(edge: EdgeCount) -> bool:
    """Return whether enough of these requests failed to be a problem."""
    return edge.failed > FAILING_SHARE * edge.requests


def failed_percent(edge: EdgeCount | Totals) -> int:
    """Return the share of failed requests, rounded as in the diagram, but never down to zero."""
    return max(min(edge.failed, 1), int(100 * edge.failed / max(edge.requests, 1) + 0.5))


def is_troubled(edge: EdgeCount) -> bool:
    """Return whether these requests are failing or slow."""
    return is_failing(edge) or edge.millis >= SLOW_MILLIS


class RecentTraffic(NamedTuple):
    """The requests of the last seconds that have been counted."""

    edges: list[EdgeCount]
    paths: list[PathCount]
    counts: Sequence[RequestCount] = ()

    def failed_percent(self, service: str) -> int:
        """Return the share of the requests to the Service `namespace/name` that fail now.

        The seconds before the first failure would dilute it, so they count only if too few requests came after them.
        """
        counts = [count for count in self.counts if count.service == service]
        first = min((count.second for count in counts if count.outcome != Outcome.SUCCESS), default=0)
        for start in (first + 1, first):
            total = totals_of(count for count in counts if count.second >= start)
            if total.failed and total.requests >= SAMPLE_MIN:
                return failed_percent(total)
        edges = [edge for edge in self.edges if edge.target == f"Service/{service}"]
        return failed_percent(sum_of_edges(edges)) if edges else 0


def window_of(entries: Sequence[RequestsCounted]) -> list[RequestsCounted]:
    """Return the entries of the last `WINDOW` seconds that `entries` cover."""
    return [entry for entry in entries if entry.end > entries[-1].end - WINDOW]


def recent_in(entries: Sequence[RequestsCounted]) -> RecentTraffic:
    """Add up the request counts of the last `WINDOW` seconds that `entries` cover."""
    recent = window_of(entries)
    paths = [path for entry in recent for path in entry.paths]
    return RecentTraffic(edges_in(recent), paths, [count for entry in recent for count in entry.counts])
