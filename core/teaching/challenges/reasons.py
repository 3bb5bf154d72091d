"""Sorts the failed requests of a challenge by what stopped them, as the journal has recorded it."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from enum import StrEnum
from math import ceil

from core.journal import reading
from core.journal.events import FailuresCounted, Outcome
from core.journal.traffic import LATE_MAX
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.stops import Stop
from core.teaching.challenges.catalog import Challenge
from core.teaching.challenges.counts import Counts

ENTRIES_MAX = 5000
CAUSES = {Outcome.TIMEOUT: Cause.DROPPED, Outcome.REFUSED: Cause.REFUSED}
"""The outcomes that can have several reasons, and the cause under which their calls are recorded."""


class Reason(StrEnum):
    """Why a request failed. The values are stored."""

    NODE_DOWN = "node-down"
    POD_GONE = "pod-gone"
    NO_ENDPOINTS = "no-endpoints"
    NOT_LISTENING = "not-listening"
    OVERLOAD = "overload"
    OTHER = "other"


BY_OUTCOME = {Outcome.UNREACHABLE: Reason.POD_GONE, Outcome.CLOSED: Reason.OVERLOAD}
BY_STOP: dict[str, Reason] = {
    Stop.NODE_DOWN: Reason.NODE_DOWN,
    Stop.NO_ENDPOINTS: Reason.NO_ENDPOINTS,
    Stop.CLOSED_PORT: Reason.NOT_LISTENING,
}

Failures = Mapping[Reason, list[int]]
"""The failed requests of each second from the start, by reason."""


def read_failures(cluster_id: int, challenge: Challenge, began: float, counts: Counts) -> Failures:
    """Return the reasons for the failed requests in `counts`, which start at the virtual time `began`."""
    end = began + challenge.seconds + LATE_MAX
    entries = reading.newest(cluster_id, [FailuresCounted], ENTRIES_MAX, since=began, before=end)
    recorded = _recorded((entry.event for entry in entries), challenge.service, int(began))
    failures = {reason: [0] * len(counts.sent) for reason in Reason}
    for outcome in set(Outcome) - {Outcome.SUCCESS}:
        for second, requests in enumerate(counts.of(outcome)):
            shares = recorded.get((CAUSES.get(outcome, ""), second)) or {BY_OUTCOME.get(outcome, Reason.OTHER): 1.0}
            for reason, part in _split(requests, shares).items():
                failures[reason][second] += part
    return failures


def stored_failures(counts: Counts) -> Failures:
    """Return the reasons that `with_failures` has added to the counts of a copy.

    A run from an earlier release has none. On a copy, Kubernetes leaves no stale endpoint, so the outcomes decide.
    """
    if Reason.OTHER in counts.by_outcome:
        return {reason: counts.by_outcome[reason] for reason in Reason}
    by_outcome = BY_OUTCOME | {Outcome.TIMEOUT: Reason.NODE_DOWN, Outcome.REFUSED: Reason.NOT_LISTENING}
    failures = {reason: counts.of(outcome) for outcome, reason in by_outcome.items()}
    return failures | {Reason.OTHER: counts.of(Outcome.ERROR), Reason.NO_ENDPOINTS: []}


def with_failures(counts: Counts, failures: Failures) -> Counts:
    """Return the counts with a series for each reason, so that both are stored together."""
    return Counts({**counts.by_outcome, **{reason.value: each for reason, each in failures.items()}})


def _recorded(
    entries: Iterable[FailuresCounted], service: str, start: int
) -> dict[tuple[str, int], dict[Reason, float]]:
    """Return the calls for each reason, by cause and second."""
    calls: dict[tuple[str, int], dict[Reason, float]] = defaultdict(lambda: defaultdict(float))
    for entry in entries:
        seconds = range(int(entry.start) - start, max(ceil(entry.end), int(entry.start) + 1) - start)
        for call in (each for each in entry.failures if each.target == service):
            for second in seconds:
                calls[call.cause, second][_reason_of(call)] += call.calls / len(seconds)
    return calls


def _reason_of(call: FailedCall) -> Reason:
    """A call to an address without a Pod would also fail if the node were running."""
    if call.stop == Stop.NODE_DOWN and not call.pod:
        return Reason.POD_GONE
    return BY_STOP.get(call.stop, Reason.OTHER)


def _split(requests: int, shares: Mapping[Reason, float]) -> dict[Reason, int]:
    """Divide the requests of one second in whole numbers, so that the reasons add up to the chart's total."""
    total = sum(shares.values())
    parts = {reason: int(requests * share / total) for reason, share in shares.items()}
    parts[max(shares, key=shares.__getitem__)] += requests - sum(parts.values())
    return parts
