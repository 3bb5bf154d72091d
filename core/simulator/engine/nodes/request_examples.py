"""Keeps a few example requests for each Service, and writes them to the journal with the request counts."""

from collections.abc import Iterator, Sequence
from itertools import islice
from math import inf
from typing import Any

from core.journal.events import Example, Outcome, RequestSampled, Span
from core.kubernetes.etcd import Transaction
from core.linux.kernel.interfaces import Exchange

PERIOD = 15.0  # virtual seconds between two examples of a kind for one Service
WALL_PERIOD = 5.0  # and seconds of wall time
AT_ONCE = 20  # examples in one transaction
KEPT_MAX = 1000
SPANS_MAX = 100
SLOWER = 1.5  # times the mean latency, from which a request can be the slowest


class RequestExamples:
    """The best candidate of each kind since the last one was written."""

    def __init__(self) -> None:
        self._candidates: dict[tuple[str, Example], Exchange] = {}
        self._written: dict[tuple[str, Example], float] = {}
        self._sums: dict[str, tuple[float, float]] = {}  # of successful requests and their seconds

    def offer(self, exchange: Exchange, outcome: str) -> None:
        """Consider a finished request to a Service. One without spans is an example only if it reached no server."""
        service, seconds, candidates = exchange.service, exchange.seconds, self._candidates
        requests, total = self._sums.get(service, (0.0, 0.0))
        if outcome == Outcome.SUCCESS:
            self._sums[service] = requests + exchange.weight, total + exchange.weight * seconds
        if not exchange.spans:
            if exchange.policy or outcome in (Outcome.REFUSED, Outcome.UNREACHABLE, Outcome.CLOSED):
                candidates.setdefault((service, Example.FAILED), exchange)
            return
        if outcome != Outcome.SUCCESS:
            candidates[service, Example.FAILED] = exchange
            return
        mean = total / requests if requests else seconds
        if abs(seconds - mean) <= abs(candidates.get((service, Example.TYPICAL), exchange).seconds - mean):
            candidates[service, Example.TYPICAL] = exchange
        if seconds > SLOWER * mean and seconds >= candidates.get((service, Example.SLOWEST), exchange).seconds:
            candidates[service, Example.SLOWEST] = exchange

    def save(self, transaction: Transaction, now: float, speed: float) -> None:
        """Write the candidates that are due. The first one after a quiet period is due at once."""
        expired = now - max(PERIOD, WALL_PERIOD * speed)
        for key in [key for key in self._candidates if self._written.get(key, -inf) <= expired][:AT_ONCE]:
            transaction.record(_event(self._candidates.pop(key), key[1]))
            self._written[key] = now
            requests, total = self._sums.get(key[0], (0.0, 0.0))
            self._sums[key[0]] = requests / 2, total / 2  # so that the mean follows a change
        if len(self._written) > KEPT_MAX:
            self._written = {key: time for key, time in self._written.items() if time > expired}
            self._sums.clear()


def _event(exchange: Exchange, example: Example) -> RequestSampled:
    result = exchange.pod, exchange.outcome, exchange.status, exchange.attempt
    whole = Span(0, "call", 0, round(exchange.seconds * 1e6), _name(exchange.service), *result)
    spans = whole, *islice(_flattened(exchange.spans, 1, 0), SPANS_MAX)
    return RequestSampled(exchange.service, example.value, int(exchange.time * 1000), exchange.client, spans)


def _name(key: str) -> str:
    return key.partition("/")[2]


def _flattened(spans: Sequence[Any], depth: int, offset: int) -> Iterator[Span]:
    for kind, start, duration, detail in spans:
        if kind != "call":
            yield Span(depth, kind, offset + start, duration)
            continue
        result = detail["pod"], detail["outcome"], detail["status"], detail["attempt"]
        yield Span(
            depth, kind, offset + start, duration, _name(detail["service"] or detail["pod"]), *result, detail["target"]
        )
        yield from _flattened(detail["spans"], depth + 1, offset + start)
