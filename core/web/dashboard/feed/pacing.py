"""The share of a web process that its dashboards get. Pure.

The process reads all clusters that have news in one round. The more CPU time a round takes, the later the next one starts,
so busy dashboards get larger and rarer batches, which cost less for each write.
"""

from core.web.dashboard.feed.batches import BRIEF, FULL, Detail

INTERVAL_MIN, INTERVAL_MAX = 0.05, 1.0  # wall seconds from the start of a round to the start of the next
FEW = 10  # broadcasts
SHARE_OF_FEW, SHARE_OF_MANY = 0.25, 0.06  # of one core; many dashboards mean many API clients too
OVERLOAD_SHARE = 0.12
SHARING_MAX = 2  # web processes; a host with more also has more cores
CLASS_SIZE, CLASS_INTERVAL = 40, 0.5  # broadcasts, and their longest interval; it grows in proportion for more
EXPENSIVE = INTERVAL_MIN * SHARE_OF_FEW  # CPU seconds of one batch that would delay the next round
WRITE_INTERVAL_MIN, WRITE_SHARE = 0.25, 0.04
LATE_AFTER, LATE_SLOWDOWN = 0.25, 3  # wall seconds of a round; the factor for the polls in the rest of it


def sharing_processes(broadcasts: int, processes: int) -> int:
    """Return how many processes divide the shares. In a class, each has about as many broadcasts as this one."""
    return min(processes, SHARING_MAX) if broadcasts * processes > FEW else 1


def slowdown(broadcasts: int) -> float:
    """Return how many times less often each broadcast polls, so that all together poll no more than `FEW` would."""
    return max(1, broadcasts / FEW)


def slowdown_after(seconds: float, usual: float) -> float:
    """Return the slowdown for a batch that is read `seconds` into its round. A poll takes more queries than a batch."""
    return usual * LATE_SLOWDOWN if seconds > LATE_AFTER else usual


def interval(cost: float, broadcasts: int, *, has_sent: bool = True) -> float:
    """Return the wall seconds from the start of a round that took `cost` CPU seconds to the start of the next.

    There is no minimum after a round that sent nothing, so that a poll does not delay the next write.
    """
    share = max(SHARE_OF_MANY, SHARE_OF_FEW / slowdown(broadcasts))
    longest = CLASS_INTERVAL * max(1, broadcasts / CLASS_SIZE) if broadcasts > FEW else INTERVAL_MAX
    return min(INTERVAL_MAX, longest, max(INTERVAL_MIN if has_sent else 0.0, cost / share))


def share_costs(costs: list[float], broadcasts: int) -> tuple[float, list[float]]:
    """Return the CPU seconds that count for a round, and the wall seconds for which each of its broadcasts waits.

    The most expensive batch delays only its own dashboards.
    """
    delays, highest = [0.0] * len(costs), max(costs)
    if broadcasts == 1 or highest <= EXPENSIVE:
        return sum(costs), delays
    delays[costs.index(highest)] = interval(highest, broadcasts)
    return sum(costs) - highest, delays


def write_interval(held: float) -> float:
    """Return the wall seconds until the scribe's next turn, after one that held the write lock for `held` seconds."""
    return min(INTERVAL_MAX, max(WRITE_INTERVAL_MIN, held / WRITE_SHARE))


def detail_after(cost: float, broadcasts: int) -> Detail:
    """Return the detail of the next round's batches. It is reduced only when the longest interval is not enough."""
    return BRIEF if broadcasts > FEW and cost > OVERLOAD_SHARE * INTERVAL_MAX else FULL
