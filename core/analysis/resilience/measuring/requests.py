"""Counts the users' requests in each second. The journal's counts would include the calls between Services."""

from collections import Counter, defaultdict
from collections.abc import Collection
from dataclasses import replace
from itertools import pairwise

from core.analysis.resilience.results import Figures
from core.journal.events import Outcome
from core.lib.kube.pods import workload_of
from core.linux.kernel.interfaces import Exchange
from core.simulator.engine.nodes.request_counts import outcome_of
from core.simulator.jobs.runner import Runner

GAP_REQUESTS = 10  # fewer successful requests between two failures do not show that an outage has ended


class Series:
    """The requests to one Service, by second."""

    def __init__(self) -> None:
        self.requests: Counter[int] = Counter()
        self.failed: Counter[int] = Counter()

    def add(self, second: int, weight: int, *, has_failed: bool) -> None:
        """Count `weight` equal requests."""
        self.requests[second] += weight
        if has_failed:
            self.failed[second] += weight

    def outage(self) -> set[int]:
        """Return the seconds in which requests were failing."""
        seconds = set(self.failed)
        for first, second in pairwise(sorted(self.failed)):
            if sum(self.requests[each] for each in range(first + 1, second)) < GAP_REQUESTS:
                seconds.update(range(first, second))
        return seconds


class RequestCounter:
    """Counts from its creation on. Users are outside clients and the workloads in `generators`."""

    def __init__(self, runner: Runner, generators: Collection[str], ignored: Collection[str] = ()) -> None:
        self.services: defaultdict[str, Series] = defaultdict(Series)
        self.received: defaultdict[str, Series] = defaultdict(Series)  # including calls
        self.outside: Counter[str] = Counter()
        self.calls: Counter[tuple[str, str]] = Counter()  # by client Pod and Service
        self.busy_pods: set[str] = set()
        self.last_failure = -1
        self._start = int(runner.now())
        self._generators = generators
        self._ignored = ignored
        self._pods = runner.host.informers("pods")
        self._journal = runner.host.network.on_exchange
        runner.host.network.on_exchange = self._count

    def _count(self, exchange: Exchange) -> None:
        self._journal(exchange)
        if not (exchange.weight and exchange.service):
            return
        self.busy_pods.add(exchange.pod)
        second = max(int(exchange.time) - self._start, 0)
        has_failed = outcome_of(exchange) != Outcome.SUCCESS
        self.received[exchange.service].add(second, exchange.weight, has_failed=has_failed)
        if not exchange.client:
            self.outside[exchange.service] += exchange.weight
        elif not self._is_generator(exchange.client):
            self.calls[exchange.client, exchange.service] += exchange.weight
            return
        if exchange.service in self._ignored:
            return
        self.services[exchange.service].add(second, exchange.weight, has_failed=has_failed)
        if has_failed:
            self.last_failure = max(self.last_failure, second)

    def _is_generator(self, name: str) -> bool:
        pod = self._pods.by_key(name) if self._generators else None
        return pod is not None and workload_of(pod) in self._generators


def figures_of_shares(series: Series, shares: dict[int, float], end: int) -> Figures:
    """Add up one workload's run. `shares` follow from the state of its Pods, so they need no requests."""
    series.failed |= Counter({second: series.requests[second] for second, share in shares.items() if share == 1})
    figures = figures_of([series], set(shares), end)
    return replace(figures, outage_share=round(sum(shares.values()) / len(shares), 4)) if shares else figures


def figures_of(counted: Collection[Series], unavailable: set[int], end: int) -> Figures:
    """Add up a run of `end` seconds. In the seconds `unavailable`, something without counted requests was down."""
    unavailable = unavailable - {end}  # the run ends at the start of that second
    failing = {second for series in counted for second in series.outage()}
    failed = sum(series.failed.total() for series in counted)
    exposed = sum(series.requests[second] for series in counted for second in failing)
    outage = failing | unavailable
    recovery = max(outage, default=-1) + 1
    is_ongoing = bool(outage) and recovery > end - GAP_REQUESTS
    return Figures(
        requests=sum(series.requests.total() for series in counted),
        failed=failed,
        outage_s=len(outage),
        recovery_s=None if is_ongoing else recovery,
        outage_share=round(failed / max(exposed, 1), 4),
        uncounted_s=len(unavailable - failing),
        is_ongoing=is_ongoing,
    )
