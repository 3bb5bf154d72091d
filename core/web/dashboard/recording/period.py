"""Validates the period of a recording."""

import re

from core.lib.language import tr
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history.past import earliest, position_at
from core.web.dashboard.lanes import Period
from core.web.dashboard.templatetags.formatting import clock

DEFAULT_SECONDS, SECONDS_MAX = 600, 1800
REVISIONS_MAX, EVENTS_MAX = 30_000, 300_000
TIME = re.compile(r"(?:[0-9]{1,4}:){0,2}[0-9]{1,9}(?:\.[0-9]{1,6})?")


class BadPeriod(ValueError):
    """The period cannot be recorded. The message explains what to change."""


def parse_time(text: str) -> float:
    """Return the seconds of a time such as `90`, `1:30` or `00:01:30`. Raises BadPeriod."""
    if not TIME.fullmatch(text):
        raise BadPeriod(
            tr("{text!r} is not a time on the cluster's clock; use a form such as 90 or 1:30", text=text[:40])
        )
    return sum(float(part) * 60.0**place for place, part in enumerate(reversed(text.split(":"))))


def stored_period(cluster: Cluster) -> Period:
    """Return all that can be replayed."""
    return Period(cluster, earliest(cluster), WallClock().now(cluster))


def period_of(cluster: Cluster, start: str, end: str) -> Period:
    """Return the stored part of a period. If either time is empty, it lasts ten minutes. Raises BadPeriod."""
    stored = stored_period(cluster)
    first, last = (cluster.started + parse_time(text.strip()) if text.strip() else None for text in (start, end))
    if last is None:
        last = stored.end if first is None else first + DEFAULT_SECONDS
    last = min(last, stored.end)
    first = max(stored.start, last - DEFAULT_SECONDS if first is None else first)
    if first >= last:
        oldest, newest = (clock(stored.seconds(time)) for time in (stored.start, stored.end))
        raise BadPeriod(tr("choose a start and a later end between {start} and {end}", start=oldest, end=newest))
    if round(last - first) > SECONDS_MAX:
        raise BadPeriod(
            tr("a recording can last up to {minutes} minutes; choose a shorter period", minutes=SECONDS_MAX // 60)
        )
    before, after = position_at(cluster, first), position_at(cluster, last)
    revisions = cluster.revisions.filter(revision__gt=before.revision, revision__lte=after.revision).count()
    if revisions > REVISIONS_MAX or after.seq - before.seq > EVENTS_MAX:
        raise BadPeriod(tr("this period has too many changes for one recording; choose a shorter one"))
    return Period(cluster, first, last)
