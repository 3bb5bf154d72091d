"""What the board reports about a team now. Pure.

The check judges the ticket, and the board judges the traffic. So a passed check never hides failing requests.
"""

from collections.abc import Sequence
from enum import StrEnum

from core.journal.traffic import FAILING_SHARE, RECOVERED
from core.teaching.classes.live_drills.board.buckets import Bucket
from core.teaching.classes.live_drills.board.series import BUCKET

SECONDS_MIN = 5  # of a bucket that is not full, before it stands for the present


class Status(StrEnum):
    """`WORKING` has no counts to go by. `HEALTHY` has no failures, but that may not be the team's doing."""

    WORKING = "working"
    FAILING = "failing"
    HEALTHY = "healthy"
    RESTORED = "restored"
    LASTING = "lasting"
    REPAIRED = "repaired"


def latest(buckets: Sequence[Bucket], seconds: float) -> Sequence[Bucket]:
    """Return the buckets without last ones that are too short to judge, or that have no counts."""
    judged = buckets[: int((seconds + BUCKET - SECONDS_MIN) // BUCKET)]
    while judged and not judged[-1].requests:
        judged = judged[:-1]
    return judged


def status_of(own: Sequence[Bucket], untouched: Sequence[Bucket], *, has_passed: bool) -> Status:
    """Judge a team by its buckets and those of *Doing nothing*.

    Some outages start without failures, and some pause by themselves. So "restored" needs failures in *Doing nothing*.
    """
    if not own:
        return Status.REPAIRED if has_passed else Status.WORKING
    if _is_failing(own[-1]):
        return Status.FAILING
    if has_passed:
        return Status.LASTING if any(map(_is_failing, untouched)) else Status.REPAIRED
    is_steady = len(own) * BUCKET >= RECOVERED and not any(map(_is_failing, own[-RECOVERED // BUCKET :]))
    return Status.RESTORED if is_steady and _is_failing(untouched[len(own) - 1]) else Status.HEALTHY


def first_recovery(own: Sequence[Bucket], untouched: Sequence[Bucket]) -> int | None:
    """Return the end of the first failures after which a team counted as restored, even if they came back later."""
    for count in range(1, len(own) + 1):
        is_restored = status_of(own[:count], untouched, has_passed=False) == Status.RESTORED
        if is_restored and (ended := end_of_failures(own[:count])):
            return ended
    return None


def end_of_failures(buckets: Sequence[Bucket]) -> int:
    """Return the time at which the last failing bucket ends."""
    newest_first = reversed(range(len(buckets)))
    return BUCKET * next((index + 1 for index in newest_first if _is_failing(buckets[index])), 0)


def _is_failing(bucket: Bucket) -> bool:
    return bucket.share > FAILING_SHARE
