"""Decides how long a script waits between its commands. Pure.

A failure has stages, so the copy in a link must wait about as long as the original has. Longer waits change nothing more.
A recorded script waits until the cluster has settled, unless its author has waited for a later effect, or has not waited.
"""

import re
from collections.abc import Iterable, Iterator
from math import ceil
from typing import NamedTuple

WAIT_MIN, WAIT_MAX = 5, 60  # cluster seconds
EVICTION_WAIT = 420  # until the Pods of a lost node have been evicted and replaced
TOTAL_MAX = 900
NOTICE_SECONDS = 60  # until the cluster has noticed a silent node
LATE_MIN, LATE_MAX = 30, 600  # after a command; `settle` waits for an earlier effect
BUSY_SECONDS = 5  # around a command, in which a change shows that the cluster had not settled
SKIP_MARGIN = 15  # by which a replay's timers can be later, because the steps before it took another time
LOSES_NODE = re.compile(r"(kill|pause|partition|terminate|one-way|loss) .*\b(node|kubelet|runtime)/|ssh ")


class Step(NamedTuple):
    """Commands that had their effect at the cluster time `since`.

    A step from the history has an exact time, and a `revision`, which orders the steps of a paused clock.
    """

    since: float
    commands: tuple[str, ...]
    stops_api: bool = False
    revision: float = 0


def with_waits(steps: Iterable[Step], now: float) -> Iterator[str]:
    """Yield the commands, and a last wait. Those that can stop the API come after all others."""
    ordered = sorted(steps, key=lambda step: (step.stops_api, step.since, step.revision))
    ends = [*(step.since for step in ordered[1:]), now]
    longest, left, time = WAIT_MAX, TOTAL_MAX, 0.0
    for step, end in zip(ordered, ends, strict=False):
        yield from step.commands
        if any(map(LOSES_NODE.match, step.commands)):
            longest = EVICTION_WAIT
        time = max(time, step.since)
        seconds = min(round(now - time) - round(now - end), longest, max(left, WAIT_MIN))
        if step is ordered[-1] and not step.revision:
            seconds = max(seconds, WAIT_MIN)
        if seconds > 0:
            left -= seconds
            yield run(seconds)


def run(seconds: float) -> str:
    """Return the command that lets cluster time pass."""
    return f"run {ceil(round(seconds, 3))}s"


def long_wait(seconds: float, *, is_demo: bool) -> list[str]:
    """Return the commands that let time pass and the cluster settle. An audience sees that at a higher speed."""
    return ["speed 30", run(seconds), "speed 5", "settle"] if is_demo else [run(seconds), "settle"]


def late_effect(start: float, end: float, effects: Iterable[float]) -> float:
    """Return the seconds from `start` to a late effect before `end`, such as an eviction from a lost node, or 0."""
    seconds = max((time - start for time in effects if start < time < min(end, start + LATE_MAX)), default=0)
    return seconds if seconds > LATE_MIN else 0


def end_of_skip(skip_to: float, end: float, effects: Iterable[float]) -> float:
    """Return until when a script waits for a skip. If the skip ended at an effect before `end`, a replay must see it."""
    awaited = [time for time in effects if skip_to - BUSY_SECONDS <= time < min(end, skip_to + LATE_MIN)]
    return max(awaited) + SKIP_MARGIN if awaited else skip_to


def is_cut_short(start: float, end: float, changes: Iterable[float]) -> bool:
    """Return whether a command at the time `end` came while the effects of one at `start` were still under way."""
    is_busy = end == start or any(max(start, end - BUSY_SECONDS) <= time < end for time in changes)
    return is_busy and end - start <= LATE_MIN
