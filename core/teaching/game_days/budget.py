"""A service level objective, and how the requests of a run spend its error budget. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import accumulate

from core.journal.events import Outcome, RequestCount
from core.lib.kube.rates import parse_rate, rate_at

OUTAGE_GAP = 5  # seconds without a bad request that still belong to one outage


@dataclass(frozen=True, slots=True)
class Objective:
    """`percent` of the requests must succeed within `millis`. Clients send `rate` requests a second for `seconds`.

    rate        a number, or the stages of `core.lib.kube.rates`
    cpu_millis  what the application may request on average, or 0 for any amount
    """

    percent: float
    millis: int
    seconds: int
    rate: int | str
    cpu_millis: int = 0

    @property
    def rates(self) -> list[float]:
        """The number of requests in each second."""
        stages = parse_rate(str(self.rate))
        return [rate_at(stages, second) for second in range(self.seconds)]

    @property
    def requests(self) -> int:
        """The number of requests in one run."""
        return round(sum(self.rates))

    @property
    def budget(self) -> int:
        """The number of requests that may be bad. More traffic does not raise it."""
        return int(round(self.requests * (100 - self.percent) / 100, 6))

    def is_good(self, count: RequestCount) -> bool:
        """Return whether these requests count toward the objective."""
        return count.outcome == Outcome.SUCCESS and count.millis <= self.millis

    def bad_requests(self, counts: Iterable[RequestCount], service: str, began: float) -> list[int]:
        """Return the number of bad requests to a Service in each second of a run."""
        bad = [0] * self.seconds
        for count in counts:
            second = count.second - int(began)
            if count.service == service and 0 <= second < self.seconds and not self.is_good(count):
                bad[second] += count.requests
        return bad


@dataclass(frozen=True, slots=True)
class Result:
    """A run, or its first seconds. `bad` has a number for each second; `budget` and `requests` are for the whole run.

    faults    each action of the chaos experiment, with its second
    problems  why the run does not count, whatever its budget
    history   its lanes and charts, as `history.py` packs them
    replicas  for each Deployment, the seconds at which it changed and its ready replicas from then on
    cpu       the millicores that the application requested on average, or 0 if that is unknown
    """

    bad: Sequence[int]
    budget: int
    requests: int
    faults: Sequence[tuple[float, str]] = field(default_factory=list)
    problems: Sequence[str] = field(default_factory=list)
    history: str = field(default="", compare=False, repr=False)
    replicas: Mapping[str, Sequence[tuple[int, int]]] = field(default_factory=dict, compare=False)
    cpu: int = field(default=0, compare=False)

    @property
    def failed(self) -> int:
        """The number of bad requests."""
        return sum(self.bad)

    @property
    def spent(self) -> int:
        """The percentage of the budget that is spent, rounded up, so that only a miss shows more than 100."""
        return -(-100 * self.failed // self.budget)

    @property
    def availability(self) -> float:
        """The percentage of good requests."""
        return max(0.0, 100 - 100 * self.failed / self.requests)

    @property
    def is_met(self) -> bool:
        """Whether the run meets the objective, and counts."""
        return self.failed <= self.budget and not self.problems

    @property
    def outages(self) -> list[range]:
        """The periods in which requests kept failing."""
        found: list[range] = []
        for second in (second for second, requests in enumerate(self.bad) if requests):
            start = found.pop().start if found and second - found[-1].stop <= OUTAGE_GAP else second
            found.append(range(start, second + 1))
        return found

    @property
    def outage(self) -> int:
        """The seconds of the longest outage."""
        return max(map(len, self.outages), default=0)

    @property
    def rank(self) -> tuple[bool, int, int]:
        """A key by which better runs sort first."""
        return bool(self.problems), self.failed, self.outage

    def spent_over_time(self) -> list[float]:
        """Return the percentage of the budget that is spent at the start, and after each second."""
        return [100 * total / self.budget for total in accumulate(self.bad, initial=0)]
