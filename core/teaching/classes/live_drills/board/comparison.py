"""Measures a team's failures against the requests that *Doing nothing* gets. Pure.

The users' requests are those from outside to the targets that *Doing nothing* has. A team cannot gain by sending users
away, because a missing request counts as failed. It cannot gain from more load either, because only failures count.
"""

from itertools import compress, repeat
from math import ceil, log10
from operator import add, ne

from core.teaching.classes.live_drills.board.buckets import Buckets
from core.teaching.classes.live_drills.board.series import BUCKET, JITTER, Rates, Series


class Expected:
    """The requests that every team should have had. `lost` are the periods that count for no team."""

    def __init__(self, untouched: Series, lost: list[tuple[float, float]]) -> None:
        self.untouched = untouched
        self._lost = {index for start, end in lost for index in range(int(start // BUCKET), ceil(end / BUCKET))}

    def compare(self, series: Series, seconds: float) -> Buckets:
        """Return a team's buckets up to a time that both it and *Doing nothing* have counted."""
        count = ceil(seconds / BUCKET)
        requests, failed = [0.0] * count, [0.0] * count
        for target in self.untouched.requests:
            expected = cut_off(self.untouched.requests[target], self.untouched.counted, seconds)
            requests = list(map(add, requests, expected, strict=False))
            failed = list(map(add, failed, self._failures(series, target, expected, seconds), strict=False))
        for index in self._lost:
            if index < count:
                requests[index] = failed[index] = 0.0
        return Buckets(requests, failed)

    def _failures(self, series: Series, target: str, expected: list[float], seconds: float) -> list[float]:
        arrived = cut_off(series.requests.get(target, []), series.counted, seconds)
        failed = cut_off(series.failed.get(target, []), series.counted, seconds)
        factors = self._factors(series, target, expected)
        indexes = range(len(expected))
        has_same_users = factors.count(1.0) == len(factors)
        unusual = compress(indexes, map(ne, arrived, expected, strict=False)) if has_same_users else indexes
        for index in unusual:
            jitter = _jitter(self.untouched.requests[target], index)
            failed[index] = _failed_in_bucket(expected[index], arrived[index], failed[index], jitter, factors[index])
        return failed

    def _factors(self, series: Series, target: str, expected: list[float]) -> list[float]:
        """Return `users_factor` for each bucket. A bucket in which it has changed gets its mean."""
        count = len(expected)
        factors = [1.0] * count
        if target not in self.untouched.users:
            return factors
        original = self.untouched.users[target][0][1]
        before = 1.0
        for time, rates in series.users.get(target, ()):
            first, factor = int(time // BUCKET), users_factor(original, rates)
            if first < count and factor != before:
                factors[first] += (factor - before) * (first + 1 - time / BUCKET)
                factors[first + 1 :] = [factor] * (count - first - 1)
            before = factor
        if factors.count(1.0) == count:
            return factors
        declared = BUCKET * sum(original.values())
        return list(map(_factor_with_load, factors, expected, repeat(declared)))


def users_factor(original: Rates, changed: Rates) -> float:
    """Return the share of the original users that remains, or, if all do, by how much each rate has at least grown.

    The counts have no paths. Without this, a team could send the users to a page that never fails.
    """
    growth = min(changed.get(path, 0.0) / rate for path, rate in original.items())
    if growth >= 1:
        return growth
    return sum(min(rate, changed.get(path, 0.0)) for path, rate in original.items()) / sum(original.values())


def rounding_unit(requests: float, seconds: float) -> int:
    """Return the power of ten that is closest to what chance adds to a total."""
    noise = JITTER * requests / seconds if seconds else 0.0
    return int(10 ** round(log10(max(noise, 1.0))))


def _factor_with_load(factor: float, expected: float, declared: float) -> float:
    """More users multiply only the requests that the annotation has `declared`, and not an instructor's load."""
    if factor <= 1 or expected <= declared:
        return factor
    return 1 + (factor - 1) * declared / expected


def _failed_in_bucket(expected: float, arrived: float, failed: float, jitter: float, factor: float) -> float:
    is_complete = arrived > 0 and expected - arrived <= jitter
    missing = 0.0 if is_complete else max(0.0, expected - arrived)
    if factor > 1:
        failed /= factor
    elif factor < 1:
        missing = max(missing, expected * (1 - factor))
    return min(expected, failed + missing)


def _jitter(requests: list[int], index: int) -> float:
    """A rate that changes near the end of a bucket shows in full only in the next one."""
    neighbors = requests[max(0, index - 1) : index + 2]
    return max(neighbors, default=0) * JITTER / BUCKET


def cut_off(numbers: list[int] | list[float], counted: float, seconds: float) -> list[float]:
    """Cut off buckets that are filled up to the time `counted` at the time `seconds`."""
    count = ceil(seconds / BUCKET)
    buckets: list[float] = [*numbers[:count], *[0] * (count - len(numbers))]
    if buckets:
        start = (count - 1) * BUCKET
        buckets[-1] *= (seconds - start) / (min(counted, start + BUCKET) - start)
    return buckets
