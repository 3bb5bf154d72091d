"""Orders the commands of a copied cluster as they happened, with the waits between them. Pure.

A failure has stages, so a copy must wait about as long as the original has. Longer waits change nothing more.
"""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

WAIT_MIN, WAIT_MAX = 5, 60  # cluster seconds
EVICTION_WAIT = 420  # until the Pods of a lost node have been evicted and replaced
TOTAL_MAX = 900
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
            yield f"run {seconds}s"
