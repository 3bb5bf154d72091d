"""Divides the counted requests of a Service into periods with and without failures."""

from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from core.journal.events import Outcome, RequestCount
from core.journal.traffic import RECOVERED

QUIET = 30.0  # virtual seconds without a request, after which the counts reveal nothing about the Service


class Counted(NamedTuple):
    """Between `start` and `end`, `requests` ended, and `failed` of them did not succeed."""

    start: float
    end: float
    requests: int
    failed: int


def periods(counts: Iterable[RequestCount], since: float, until: float) -> list[Counted]:
    """Return the periods with traffic between two times, in order. The counts are those of one Service."""
    requests: Counter[int] = Counter()
    failed: Counter[int] = Counter()
    for count in counts:
        requests[count.second] += count.requests
        failed[count.second] += count.requests * (count.outcome != Outcome.SUCCESS)
    found: list[Counted] = []
    for second in sorted(+requests):
        start, end = max(since, second), min(until, second + 1)
        _extend(found, Counted(start, end, requests[second], failed[second]), since)
    if found and until - found[-1].end <= QUIET:
        _extend(found, Counted(found[-1].end, until, 0, 0), since)
    if len(found) > 1 and not found[-1].requests:  # nothing has succeeded since the last failure
        found[-2:] = [_joined(found[-2:])]
    return found


def _extend(found: list[Counted], new: Counted, since: float) -> None:
    """Add a second, and merge it with the periods that it continues."""
    previous_end = found[-1].end if found else since
    if new.start - previous_end > QUIET:
        found.append(new)
    elif not found:
        found.append(new._replace(start=since))
    elif bool(new.failed) == bool(found[-1].failed):
        found[-1] = _joined([found[-1], new])
    elif not new.failed:
        found.append(new._replace(start=previous_end))
    elif len(found) > 1 and found[-2].failed and new.start - found[-2].end < RECOVERED:
        found[-2:] = [_joined([*found[-2:], new])]
    else:
        found[-1:] = [found[-1]._replace(end=new.start), new]


def _joined(parts: list[Counted]) -> Counted:
    return Counted(
        parts[0].start, parts[-1].end, sum(part.requests for part in parts), sum(part.failed for part in parts)
    )
