"""Decides whether an outage has ended, so that the current traffic figures show a repair before their window has passed.

A success alone proves little, because a Service that fails most requests also has some. If every request in the window
failed, the evidence must be this:

- The first success is enough if a user changed the cluster during the outage.
- Otherwise, it takes `SUCCESSES_MIN` in a row.
- If the requests had already failed and recovered in the last `HISTORY` seconds, it takes both.

If only some failed, the failures must have stopped within `WINDOW` seconds of a user's change. The successes since then
must be `SUCCESSES_MIN` times as many as there were from one failure to the next.

The journal keeps every count, and grades, plots and measurements read those. The browser gets the result in the report.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import accumulate
from math import inf

from core.journal.events import EdgeCount, Outcome, PathCount, RequestsCounted
from core.journal.traffic import WINDOW
from core.lib.kube.failed_calls import CONNECTIONS, LOOKUPS, Cause, FailedCall

DNS_PORT = 53
SUCCESSES_MIN = 3
HISTORY = 60.0  # virtual seconds

Ends = tuple[str, str, str]
"""The caller, the proxy and the target of an `EdgeCount`."""

Successes = Sequence[tuple[float, int]]
"""The virtual time and the number of successful requests in each entry that has any, oldest first."""


@dataclass(frozen=True)
class Recoveries:
    """The outages that have ended in `window`, the entries of the current figures.

    `read_history` returns the entries of the last `HISTORY` seconds, and `read_last_change` the virtual time of the last
    write or fault. They are called only if an outage may have ended.
    """

    window: Sequence[RequestsCounted]
    read_history: Callable[[], Sequence[RequestsCounted]]
    read_last_change: Callable[[], float]

    @cached_property
    def edges(self) -> Mapping[Ends, float]:
        """The time from which each recovered edge counts as working."""
        failing = {edge[:3] for entry in self.window for edge in entry.edges if edge.failed}
        recent = _outcomes(self.window, failing)
        total = {ends for ends, outcomes in recent.items() if _has_only_later_successes(*outcomes)}
        candidates = total | {ends for ends, outcomes in recent.items() if self._follows_change(*outcomes)}
        found: dict[Ends, float] = {}
        for ends, outcomes in _outcomes(self._history, candidates).items() if candidates else ():
            time = self._ended_at(*outcomes) if ends in total else None
            if time is None:
                time = self._repaired_at(*outcomes)
            if time is not None:
                found[ends] = time
        return found

    def includes(self, call: FailedCall, failures: Sequence[float]) -> bool:
        """Return whether a program reaches what it asked for again. `failures` are the times at which the call failed."""
        recent = {} if call.is_exec else _successes_by_target(call, self.window)
        targets = [target for target, successes in recent.items() if _has_only_later_successes(failures, successes)]
        if not targets:
            return False
        history = _successes_by_target(call, self._history)
        aligned = [_end_of_entry(time, self._history) for time in failures]
        return any(self._ended_at(aligned, history.get(target, ())) is not None for target in targets)

    @cached_property
    def _history(self) -> Sequence[RequestsCounted]:
        return self.read_history()

    @cached_property
    def _last_change(self) -> float:
        return self.read_last_change()

    def _ended_at(self, failures: Sequence[float], successes: Successes) -> float | None:
        last_failure = max(failures, default=inf)
        worked_at = max((time for time, _ in successes if time < last_failure), default=-inf)
        began = min((time for time in failures if time >= worked_at), default=inf)
        is_flapping = any(time < worked_at for time in failures)
        later = [each for each in successes if each[0] > last_failure]
        confirmed_at = _reached_at(later, SUCCESSES_MIN)
        if is_flapping:
            return confirmed_at if confirmed_at is not None and self._last_change > began else None
        if confirmed_at is None and later and self._last_change > began:
            return later[0][0]
        return confirmed_at

    def _follows_change(self, failures: Sequence[float], successes: Successes) -> bool:
        last_failure = max(failures, default=inf)
        later = sum(count for time, count in successes if time > last_failure)
        return later >= SUCCESSES_MIN and self._last_change > last_failure - WINDOW

    def _repaired_at(self, failures: Sequence[float], successes: Successes) -> float | None:
        """The failures of one entry count as one, because they often come in bursts."""
        if not self._follows_change(failures, successes) or self._last_change <= min(failures):
            return None
        first, last = min(failures), max(failures)
        between = sum(count for time, count in successes if first <= time <= last) / len(failures)
        later = [each for each in successes if each[0] > last]
        return _reached_at(later, SUCCESSES_MIN * (between + 1))


def _reached_at(successes: Successes, needed: float) -> float | None:
    totals = zip(successes, accumulate(count for _, count in successes), strict=True)
    return next((time for (time, _), total in totals if total >= needed), None)


def without_failures(entries: Sequence[RequestsCounted], recovered: Iterable[Ends]) -> Sequence[RequestsCounted]:
    """Return the entries without the failures of these edges."""
    recovered = set(recovered)
    if not recovered:
        return entries

    def is_current(edge: EdgeCount) -> bool:
        return not edge.failed or edge[:3] not in recovered

    still_failing = {edge.target for entry in entries for edge in entry.edges if edge.failed and is_current(edge)}
    services = {target.removeprefix("Service/") for _, _, target in recovered if target not in still_failing}
    return [
        replace(
            entry,
            edges=edges,
            paths=tuple(row for row in entry.paths if row.outcome == Outcome.SUCCESS or row.service not in services),
            counts=tuple(row for row in entry.counts if row.outcome == Outcome.SUCCESS or row.service not in services),
        )
        for entry in entries
        if (edges := tuple(filter(is_current, entry.edges)))
    ]


def _end_of_entry(time: float, entries: Iterable[RequestsCounted]) -> float:
    """Return the end of the entry that covers `time`. Successes have only that time, so failures must use it too."""
    return next((entry.end for entry in entries if entry.start <= time <= entry.end), time)


def _has_only_later_successes(failures: Sequence[float], successes: Successes) -> bool:
    """The entry in which an outage ends can have both failures and successes."""
    return bool(successes) and successes[0][0] >= max(failures) and successes[-1][0] > max(failures)


def _outcomes(entries: Iterable[RequestsCounted], wanted: set[Ends]) -> Mapping[Ends, tuple[list[float], Successes]]:
    """Return the times of the failures, and the successes, of each wanted edge."""
    found: dict[Ends, tuple[list[float], list[tuple[float, int]]]] = {ends: ([], []) for ends in wanted}
    for entry in entries if wanted else ():
        for edge in (each for each in entry.edges if each[:3] in wanted):
            failures, successes = found[edge[:3]]
            if edge.failed:
                failures.append(entry.end)
            if edge.failed < edge.requests:
                successes.append((entry.end, edge.requests - edge.failed))
    return found


def _successes_by_target(call: FailedCall, entries: Iterable[RequestsCounted]) -> Mapping[str, Successes]:
    found: dict[str, list[tuple[float, int]]] = {}
    for entry in entries:
        for path in entry.paths:
            if path.client == call.client and path.outcome == Outcome.SUCCESS and _could_lead_to(call, path):
                found.setdefault(path.service or f"Pod/{path.pod}", []).append((entry.end, path.requests))
    return found


def _could_lead_to(call: FailedCall, path: PathCount) -> bool:
    if call.cause in LOOKUPS:
        return path.service.partition("/")[2] == call.target.partition(".")[0]
    if call.cause == Cause.NO_RULE or call.port == DNS_PORT:
        return True  # the call names no Service, so any that the client did not reach before counts
    is_same_target = path.service == call.target if call.target else path.pod == call.pod
    return call.cause in CONNECTIONS and is_same_target
