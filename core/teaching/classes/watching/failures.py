"""The failed commands of all students in an assignment, for its console. Two queries read them."""

from collections import defaultdict
from dataclasses import dataclass, field

from django.db.models import QuerySet

from core.models import Assignment, WatchedCommand
from core.models.prepared import prepared
from core.models.watched_commands import FAILED
from core.teaching.classes.watching.commands import last_failed


@dataclass(slots=True)
class Failures:
    """`times` are the wall-clock times of a student's recent failed commands."""

    last_text: str = ""
    times: list[float] = field(default_factory=list)

    def count_since(self, time: float) -> int:
        """Return how many of the recent commands have failed from this time on."""
        return sum(each >= time for each in self.times)


def failures_in(
    assignment: Assignment, cluster_ids: list[int], recent_since: float, *, is_masked: bool
) -> dict[int, Failures]:
    """Return the failures by the ID of the cluster. Every ID has an entry."""
    found: dict[int, Failures] = defaultdict(Failures)
    for cluster_id, time in _recent_failures(assignment.pk, int(recent_since)):
        found[cluster_id].times.append(time)
    for (cluster_id, _), command in last_failed(cluster_ids, is_masked=is_masked).items():
        found[cluster_id].last_text = command.text
    return found


@prepared
def _recent_failures(assignment_id: int, since: int) -> QuerySet[WatchedCommand, tuple[int, float]]:
    failed = WatchedCommand.objects.filter(FAILED)
    return failed.filter(cluster__student__classroom=assignment_id, wall__gt=since).values_list("cluster", "wall")
