"""Counts the finished connections of a cluster, and writes the counts to the journal.

The counts go into a transaction of the worker as one `RequestsCounted` entry. With the wall clock, an entry is
written at most once in a virtual second and three times in a wall second, on average. The first entries after a quiet
period are written at once, so sparse traffic needs no timer.
A worker that is killed loses the counts that it was still holding.
"""

from collections import Counter
from collections.abc import Callable, Iterator
from math import inf

from core.journal.events import EdgeCount, Outcome, PathCount, RequestCount, RequestsCounted
from core.journal.events.traffic import FIRST_ERROR, PageCount
from core.journal.traffic import is_refusal, merged_edges
from core.kubernetes.client import Agenda, Reconciler
from core.kubernetes.etcd import Transaction
from core.lib.kube.failed_calls import FailedCall
from core.linux.kernel.interfaces import ANSWERED, Exchange
from core.linux.network.objects import ListedObjects, Objects
from core.simulator.engine.nodes.failure_counts import FailureCounts
from core.simulator.engine.nodes.pod_groups import PodGroups
from core.simulator.engine.nodes.request_examples import RequestExamples

ENTRIES_PER_SECOND = 3  # of wall time
BURST = 3  # entries that can follow each other without a pause
PATHS_MAX, EDGES_MAX, PAGES_MAX = 40, 400, 40  # in one entry


class RequestCounts:
    """`speed` returns the pace of the cluster's clock, or 0 if it does not advance by itself."""

    def __init__(self, agenda: Agenda[Reconciler], speed: Callable[[], float], objects: Objects | None = None) -> None:
        self._groups = PodGroups(objects or ListedObjects(lambda resource: ()))
        self._examples = RequestExamples()
        self._failures = FailureCounts()
        self._agenda = agenda
        self.speed = speed
        self._requests: Counter[tuple[int, str, str, int]] = Counter()  # by second, Service, outcome and latency class
        self._millis: dict[tuple[int, str, str, int], float] = {}
        self._paths: Counter[tuple[str, str, str, str]] = Counter()
        self._pages: Counter[tuple[str, str, str, int]] = Counter()
        self._edges: dict[tuple[str, ...], list[int]] = {}  # see `_grouped_edges`
        self._start, self._end = inf, -inf
        self._next_write = -inf

    def count(self, exchange: Exchange) -> None:
        """Add a finished connection. One with a weight of 0 is only an example of steady load."""
        outcome, weight, millis = outcome_of(exchange), exchange.weight, exchange.seconds * 1000
        if exchange.service:
            self._examples.offer(exchange, outcome)
        if not weight:
            return
        if not self._paths and exchange.time < self._next_write:
            self._agenda.at(self._next_write, lambda: None)  # the driver then finds the counts due
        self._start = min(self._start, exchange.time)
        self._end = max(self._end, exchange.time + exchange.period)
        self._paths[exchange.client, exchange.service, exchange.pod, outcome] += weight
        route = exchange.client, exchange.via, exchange.service, "" if exchange.service else exchange.pod
        sums = self._edges.setdefault((*route, exchange.policy), [0, 0, 0, 0, 0])
        sums[0] += weight
        sums[1] += weight * (outcome != Outcome.SUCCESS)
        refused = weight * is_refusal(outcome, millis)
        sums[2] += (weight - refused) * round(millis * 1000)
        sums[3] += weight * (exchange.attempt > 0)
        sums[4] += refused
        if exchange.service:
            key = int(exchange.time), exchange.service, outcome, int(millis).bit_length()
            self._requests[key] += weight
            self._millis[key] = self._millis.get(key, 0.0) + millis * weight
            if exchange.page:
                self._pages[exchange.service, exchange.page, outcome, exchange.status] += weight

    def count_failure(self, call: FailedCall, calls: float, start: float, end: float) -> None:
        """Add calls that failed between two virtual times."""
        if not (self._paths or self._failures) and end < self._next_write:
            self._agenda.at(self._next_write, lambda: None)
        self._failures.add(call, calls, start, end)

    def _grouped_edges(self, now: float) -> Iterator[EdgeCount]:
        for service in {key[2] for key in self._edges}:
            self._groups.note_call(service)
        for (client, via, service, pod, policy), sums in self._edges.items():
            requests, failed, microseconds, retries, refused = sums
            millis = microseconds / max(requests - refused, 1) / 1000
            source = client and self._groups.group_of(client, now)
            target = f"Service/{service}" if service else self._groups.group_of(pod, now)
            yield EdgeCount(source, via, target, requests, failed, millis, retries, policy, refused)

    def is_due(self, now: float) -> bool:
        """Return whether there are counts to write at the virtual time `now`."""
        return bool(self._paths or self._failures) and (now >= self._next_write or not self.speed())

    def save(self, transaction: Transaction, now: float) -> None:
        """Write the counts if they are due."""
        if not self.is_due(now):
            return
        speed = self.speed()
        if self._paths:
            self._save_requests(transaction, now)
            self._examples.save(transaction, now, speed)
        self._failures.save(transaction)
        pause = max(1.0, speed / ENTRIES_PER_SECOND)
        self._next_write = max(self._next_write, now - (BURST - 1) * pause) + pause if speed else -inf

    def _save_requests(self, transaction: Transaction, now: float) -> None:
        counts = (
            RequestCount(*key[:3], round(self._millis[key] / n, 2), n) for key, n in sorted(self._requests.items())
        )
        paths = sorted((PathCount(*key, n) for key, n in self._paths.items()), key=_failures_first)
        if len(paths) > PATHS_MAX:  # each server keeps a row, so that the diagram draws its flow
            busiest = {(path.service, path.pod): path for path in reversed(paths)}
            paths.sort(key=lambda path: path.outcome == Outcome.SUCCESS and path != busiest[path.service, path.pod])
        edges = tuple(merged_edges(self._grouped_edges(now))[:EDGES_MAX])
        rows = tuple(counts), tuple(paths[:PATHS_MAX]), edges, self._pages_of_failing_services()
        transaction.record(RequestsCounted(self._start, self._end, *rows))
        for pending in (self._requests, self._millis, self._paths, self._edges, self._pages):
            pending.clear()
        self._start, self._end = inf, -inf

    def _pages_of_failing_services(self) -> tuple[PageCount, ...]:
        """These rows include the successes, so that the Browser pane can tell a working page from a failing one."""
        pages = [PageCount(*key, n) for key, n in sorted(self._pages.items())]
        failing = {page.service for page in pages if page.outcome != Outcome.SUCCESS}
        return tuple(page for page in pages if page.service in failing)[:PAGES_MAX]


def outcome_of(exchange: Exchange) -> str:
    """Return the `Outcome` of a connection."""
    if exchange.outcome != ANSWERED:
        return Outcome(exchange.outcome).value
    return (Outcome.ERROR if exchange.status >= FIRST_ERROR else Outcome.SUCCESS).value


def _failures_first(path: PathCount) -> tuple[bool, int, PathCount]:
    return path.outcome == Outcome.SUCCESS, -path.requests, path
