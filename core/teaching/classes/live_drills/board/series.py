"""What `Team.series` holds. Pure. All times are virtual seconds from the start of the live drill.

A series holds its cursors together with the counts up to them. So any stored version can be continued, whichever process
has written it, and no journal entry counts twice.
"""

from bisect import bisect_left
from collections.abc import Iterator
from dataclasses import dataclass, field
from math import ceil

BUCKET = 10  # virtual seconds
JITTER = 2.0  # seconds of traffic by which the counts of identical clusters can differ
RESTART_MAX = 40.0  # virtual seconds of counts that a killed worker can lose
LATE = 20.0  # virtual seconds after which absent counts are missing; a clock runs less than that ahead of its worker

Rates = dict[str, float]
"""The requests a second of a users annotation, by path."""


@dataclass
class Series:
    """A target is a Service or an Ingress that gets requests from outside, as `Kind/namespace/name`.

    version           counts how often the series was stored
    seq, revision     the last journal entry and the last revision that it includes
    clock             the cluster's time when they were read
    last_count        the time at which the newest request count ends
    requests, failed  for each target, the number in each bucket
    users             for each target, the time and the rates of each version of its users annotation
    lost              the start and end of each period whose counts the server has lost
    target_written    the time of the last write to any Service or Ingress
    commands, changes the seconds in which a student entered a command, and those in which one wrote an object
    checks, repaired  how many checks the team has requested, and the time of the one that passed
    """

    version: int = 0
    seq: int = 0
    revision: int = 0
    clock: float = 0.0
    last_count: float = 0.0
    requests: dict[str, list[int]] = field(default_factory=dict)
    failed: dict[str, list[int]] = field(default_factory=dict)
    users: dict[str, list[tuple[float, Rates]]] = field(default_factory=dict)
    lost: list[tuple[float, float]] = field(default_factory=list)
    target_written: float | None = None
    commands: list[int] = field(default_factory=list)
    changes: list[int] = field(default_factory=list)
    checks: int = 0
    repaired: float | None = None

    @property
    def counted(self) -> float:
        """The time up to which the counts are complete."""
        return max(self.last_count, self.clock - LATE)

    def add_period(self, start: float, end: float) -> None:
        """Note that a journal entry has counted a period.

        A killed worker loses the counts that it holds. That leaves a short gap which no write to a target explains.
        """
        is_explained = self.target_written is not None and self.target_written >= self.last_count - BUCKET
        if JITTER < start - self.last_count <= RESTART_MAX and not is_explained:
            self.lost.append((self.last_count, start))
        self.last_count = max(self.last_count, end)

    def add_requests(self, target: str, start: float, end: float, requests: int, failed: int) -> None:
        """Spread the requests of a period evenly over its buckets. Those before the start do not count."""
        for numbers, total in ((self.requests, requests), (self.failed, failed)):
            buckets = numbers.setdefault(target, [])
            for index, number in _spread(total, start, end):
                buckets.extend([0] * (index + 1 - len(buckets)))
                buckets[index] += number

    def add_users(self, target: str, time: float, rates: Rates) -> None:
        """Note the users annotation of a target, if it has changed."""
        versions = self.users.setdefault(target, [])
        if not versions or versions[-1][1] != rates:
            versions.append((time, rates))


def add_second(seconds: list[int], time: float) -> None:
    """Insert the second of a time into a sorted list, unless the list has it."""
    second = int(time)
    index = bisect_left(seconds, second)
    if seconds[index : index + 1] != [second]:
        seconds.insert(index, second)


def _spread(total: int, start: float, end: float) -> Iterator[tuple[int, int]]:
    """Yield the index of each bucket of a period, and its part of `total`."""
    if end <= start:
        if start >= 0:
            yield int(start // BUCKET), total
        return
    given = round(total * max(0.0, -start) / (end - start))
    for index in range(max(0, int(start // BUCKET)), ceil(end / BUCKET)):
        due = round(total * (min(end, (index + 1) * BUCKET) - start) / (end - start))
        yield index, due - given
        given = due
