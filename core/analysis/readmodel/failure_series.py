"""Groups the failed calls of the last minutes, to tell a lasting failure from a single or an ended one. Pure."""

from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from core.journal.events import FailuresCounted
from core.journal.traffic import WINDOW
from core.lib.kube.failed_calls import FailedCall

SERIES_SECONDS = 330  # a container that crashes calls again after at most five minutes
SERIES_ENTRIES_MAX = 400
REPEAT_SECONDS = 20  # for objects that are applied together to start
EXEC_MIN = 10  # typed calls that make a loop; fewer are a test by hand


class FailureSeries(NamedTuple):
    """One client's calls that failed in the same way. `call` is the newest, and `since` the time of the oldest.

    is_ongoing   the next failure is not overdue, even if the client doubles its pauses
    is_lasting   the call has been failing for `REPEAT_SECONDS`, and still is
    """

    call: FailedCall
    since: float
    is_ongoing: bool
    is_lasting: bool


def series_by_client(entries: Sequence[tuple[float, FailuresCounted]], now: float) -> dict[str, list[FailureSeries]]:
    """Return each client's series, newest first. `entries` have their ages, and are in that order too."""
    groups: dict[tuple[object, ...], tuple[FailedCall, list[float]]] = {}
    for age, entry in entries:
        for call in entry.failures if age < SERIES_SECONDS else ():
            key = *call[:3], call.target or call.pod, call.port, call.protocol, call.verb, call.namespace, call.is_exec
            groups.setdefault(key, (call, []))[1].append(age)
    is_cut = len(entries) >= SERIES_ENTRIES_MAX
    needed = min(REPEAT_SECONDS, entries[-1][0] / 2) if is_cut else REPEAT_SECONDS
    found: dict[str, list[FailureSeries]] = {}
    for call, ages in groups.values():
        pause = max((older - newer for newer, older in pairwise(ages)), default=0.0)
        is_ongoing = ages[0] <= 2 * pause + WINDOW
        is_lasting = is_ongoing and ages[-1] - ages[0] >= needed and (not call.is_exec or len(ages) >= EXEC_MIN)
        found.setdefault(call.client, []).append(FailureSeries(call, now - ages[-1], is_ongoing, is_lasting))
    return found
