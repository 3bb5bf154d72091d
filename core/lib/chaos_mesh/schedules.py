"""When a Schedule starts its next run. Unlike that of a CronJob, its expression can begin with a field for seconds."""

from dataclasses import dataclass
from math import inf

from core.lib.kube import cron

ACTIVE_MAX = 10  # runs of one Schedule at a time, with the policy `Allow`


@dataclass(frozen=True, slots=True)
class Schedule:
    """`deadline` is the number of seconds by which a run may start late."""

    expression: str
    active_max: int = 1
    deadline: float = inf
    history_limit: int = 0

    def next_start(self, last: float, now: float) -> float:
        """Return when the run after the one at `last` starts: `now` if it is overdue, or infinity if there is none."""
        return max(now, next_time(self.expression, max(last, now - self.deadline)))


def next_time(expression: str, after: float) -> float:
    """Return the first matching time later than `after`, or infinity. Raises ValueError."""
    seconds, minutes = parse(expression)
    if minutes.every:
        return minutes.next(after) or inf
    starts = (minutes.next(after - cron.MINUTE) or inf, minutes.next(after) or inf)
    return min((start + second for start in starts for second in seconds if start + second > after), default=inf)


def parse(expression: str) -> tuple[tuple[int, ...], cron.Schedule]:
    """Return the seconds of each matching minute, and the schedule of those minutes. Raises ValueError."""
    fields = expression.split()
    zone_name = fields.pop(0).partition("=")[2] if expression.startswith(("TZ=", "CRON_TZ=")) else ""
    zone = cron.time_zone(zone_name)
    if zone is None:
        raise ValueError(f"unknown time zone {zone_name}")
    seconds = fields.pop(0) if len(fields) == len(cron.FIELDS) + 1 else "0"
    as_minutes = cron.parse_schedule(f"{seconds} * * * *")  # both fields have the same range
    return as_minutes.minutes, cron.parse_schedule(" ".join(fields), zone)
