"""What the board reports about a team now. Pure.

The check judges the ticket, and the board judges the traffic. So a passed check never hides failing requests.
"""

from enum import StrEnum

from core.journal.traffic import FAILING_SHARE, RECOVERED
from core.teaching.classroom.live.board.comparison import Bucket
from core.teaching.classroom.live.board.series import BUCKET

SECONDS_MIN = 5  # of a bucket that is not full, before it stands for the present


class Status(StrEnum):
    """`WORKING` has no counts to go by. `HEALTHY` has no failures, but that may not be the team's doing."""

    WORKING = "working"
    FAILING = "failing"
    HEALTHY = "healthy"
    RESTORED = "restored"
    LASTING = "lasting"
    REPAIRED = "repaired"


def latest(buckets: list[Bucket], seconds: float) -> list[Bucket]:
    """Return the buckets without a last one that is too short to judge."""
    return buckets[: int((seconds + BUCKET - SECONDS_MIN) // BUCKET)]


def status_of(own: list[Bucket], untouched: list[Bucket], *, has_passed: bool) -> Status:
    """Judge a team by its buckets and those of *Doing nothing*.

    Some outages start without failures, and some pause by themselves. So "restored" needs failures in *Doing nothing*.
    """
    if not (own and own[-1].requests):
        return Status.REPAIRED if has_passed else Status.WORKING
    if _is_failing(own[-1]):
        return Status.FAILING
    if has_passed:
        return Status.LASTING if any(map(_is_failing, untouched)) else Status.REPAIRED
    is_steady = len(own) * BUCKET - end_of_failures(own) >= RECOVERED
    return Status.RESTORED if is_steady and _is_failing(untouched[len(own) - 1]) else Status.HEALTHY


def first_recovery(own: list[Bucket], untouched: list[Bucket]) -> int | None:
    """Return the end of the first failures after which a team counted as restored, even if they came back later."""
    for count in range(1, len(own) + 1):
        is_restored = status_of(own[:count], untouched, has_passed=False) == Status.RESTORED
        if is_restored and (ended := end_of_failures(own[:count])):
            return ended
    return None


def end_of_failures(buckets: list[Bucket]) -> int:
    """Return the time at which the last failing bucket ends."""
    return BUCKET * max((index + 1 for index, bucket in enumerate(buckets) if _is_failing(bucket)), default=0)


def _is_failing(bucket: Bucket) -> bool:
    return bucket.share > FAILING_SHARE
