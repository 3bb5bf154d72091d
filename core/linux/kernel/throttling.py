"""How a CPU limit delays requests. As in Linux, a limit is a quota of CPU time for each period of 100 ms.

A container runs at full speed until it has spent the quota, and is then throttled until the next period. Single requests
follow the periods one by one. Steady load gets estimates, which the tests compare with a simulation of the periods.
Limits are in cores.
"""

from functools import lru_cache
from math import erfc, exp, factorial, sqrt
from typing import NamedTuple

from core.linux.kernel.clock import SECOND

PERIOD = 100_000  # microseconds
PERIOD_SECONDS = PERIOD / SECOND
PHASES = 20  # starting points within a period, over which a request's time is averaged
EXACT_TERMS = 4  # of a Poisson distribution; beyond these, an approximation is close enough


class Run(NamedTuple):
    """When a piece of work ends, and in how many periods it is throttled.

    spent_until   marks the quota that is spent: a time 30 % into a period stands for 30 % of that period's quota
    """

    end: int
    periods: int
    spent_until: int


def run(start: int, work: int, limit: float, spent_until: int = 0) -> Run:
    """Spend `work` microseconds of CPU time from the time `start`, under a limit below one core."""
    refill = (start // PERIOD + 1) * PERIOD
    spent_until = max(spent_until, refill - PERIOD)
    if work > refill - start and (refill - spent_until) * limit >= refill - start:  # the quota outlasts the period
        return run(refill, work - (refill - start), limit)
    first = max(-(-spent_until // PERIOD) * PERIOD, refill)
    spent_until += int(work / limit + 1e-6)
    if spent_until <= refill or not work:
        return Run(start + work, 0, spent_until)
    last = (spent_until - 1) // PERIOD * PERIOD
    end = last + round((spent_until - last) * limit)
    return Run(end, (last - first) // PERIOD + 1, spent_until)


@lru_cache(maxsize=1024)
def on_idle_server(cpu: float, limit: float) -> tuple[float, float]:
    """Return the mean seconds and throttled periods of a request that needs `cpu` seconds and finds a full quota."""
    if limit >= 1 or cpu <= limit * PERIOD_SECONDS:
        return cpu, 0.0
    starts = range(PERIOD // PHASES // 2, PERIOD, PERIOD // PHASES)
    runs = [run(start, round(cpu * SECOND), limit) for start in starts]
    took = sum(each.end for each in runs) - sum(starts)
    return took / PHASES / SECOND, sum(each.periods for each in runs) / PHASES


def share_at_random(rate: float, cpu: float, limit: float) -> float:
    """Return the share of throttled periods if `rate` requests a second arrive independently of each other."""
    utilization = rate * cpu / limit
    if not 0 < utilization < 1:
        return min(utilization, 1.0)
    fitting = limit * PERIOD_SECONDS / min(cpu, PERIOD_SECONDS) + 1e-9  # requests in one quota
    if fitting < 1:
        alone = rate * PERIOD_SECONDS * on_idle_server(cpu, limit)[1]
        return alone + (utilization - alone) * utilization
    overflow = _more_than(int(fitting), utilization * fitting)
    # Work that is left over throttles later periods too, and all of them at full utilization.
    overflow *= 1 + utilization * (0.5 / _more_than(int(fitting), fitting) - 1)
    return overflow / (1 - overflow)


def idle_share(limit: float) -> float:
    """Return the throttled part of a period, for the fewest busy threads that exceed a limit."""
    return 1 - limit / (limit // 1 + 1)


def _more_than(count: int, mean: float) -> float:
    """Return the tail of a Poisson distribution, for a large `count` by the Wilson-Hilferty approximation."""
    terms = count + 1
    if terms <= EXACT_TERMS:
        return max(1 - exp(-mean) * sum(mean**each / factorial(each) for each in range(terms)), 0.0)
    deviations = 3 * sqrt(terms) * (1 - 1 / (9 * terms) - (mean / terms) ** (1 / 3))
    return erfc(deviations / sqrt(2)) / 2
