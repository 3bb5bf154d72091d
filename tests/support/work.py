"""Limits on the work of a block of code that do not depend on the machine's speed or load."""

import cProfile
import pstats
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

NEGLIGIBLE = 0.05  # CPU seconds, far below every limit


@dataclass
class Calls:
    count: int = 0


@contextmanager
def counting_calls() -> Iterator[Calls]:
    """Count the block's calls of Python and built-in functions."""
    calls = Calls()
    with cProfile.Profile() as profile:
        yield calls
    calls.count = pstats.Stats(profile).total_calls


@contextmanager
def costing_less_than(sorts: int) -> Iterator[None]:
    """Fail if the block takes more CPU than `sorts` times a fixed job that runs right after it.

    Use it only where calls do not show the work, as inside Python's parser or a comparison of lists.
    """
    began = time.process_time()
    yield
    spent = time.process_time() - began
    if spent > NEGLIGIBLE:
        cost = spent / seconds_for_a_sort()
        assert cost < sorts, f"cost as much as {cost:.0f} sorts, and the limit is {sorts}"


def seconds_for_a_sort() -> float:
    """Return the CPU time of a fixed job, which takes about 10 ms."""
    began = time.process_time()
    sorted(str(number * 7919 % 25_000) for number in range(25_000))
    return time.process_time() - began
