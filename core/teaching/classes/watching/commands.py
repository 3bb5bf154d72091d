"""Reads the commands that others may watch. A command appears about a second after a shell has read it.

The author of a command is its `enrollment`. Pass `is_masked` for an assistant and for a debrief, and never save the
rows that you then get. `projected_commands.py` has the rule for the projector.
"""

from collections.abc import Collection
from functools import lru_cache
from typing import Any

from django.db.models import Max

from core.lib.confidential.commands import masked_command
from core.models import Enrollment, WatchedCommand
from core.models.watched_commands import FAILED
from core.simulator.engine.clock import WallClock
from core.teaching.classes.submissions.read_only import live_filter
from core.terminal.workstation.watched_log import kept_commands
from core.terminal.workstation.watched_output import outputs_of

RECENT = 20
MASKED_SECONDS = 30  # after which a console masks a failed command again, because a new Secret can have its value
MASKED_MAX = 1024  # failed commands in the cache


def recent_commands(
    cluster_id: int, *, enrollment_id: int | None = None, limit: int = RECENT, is_masked: bool = False
) -> list[WatchedCommand]:
    """Return the last commands in a cluster, or only those of one student, oldest first."""
    log = kept_commands().filter(cluster=cluster_id)
    if enrollment_id is not None:
        log = log.filter(enrollment=enrollment_id)
    found = list(log.select_related("enrollment").reverse()[:limit])[::-1]
    return _masked(found, cluster_id) if is_masked else found


def last_failed(cluster_ids: Collection[int], *, is_masked: bool = False) -> dict[tuple[int, int], WatchedCommand]:
    """Return each student's last failed command, by the IDs of the cluster and the enrollment, in one query."""
    failed = kept_commands().filter(FAILED, cluster__in=cluster_ids)
    last_ids = failed.order_by().values("cluster", "enrollment").annotate(last=Max("pk")).values("last")
    found = list(WatchedCommand.objects.filter(pk__in=last_ids))
    if is_masked:
        period = int(WallClock().wall() // MASKED_SECONDS)
        for command in found:
            command.text = _cached_mask(command.cluster_id, command.wall, command.text, period)
    return {(each.cluster_id, each.enrollment_id): each for each in found}


def command_times(cluster_ids: Collection[int], since: float = 0.0) -> dict[int, list[float]]:
    """Return the virtual times of the commands in each cluster from the virtual time `since`, oldest first."""
    times: dict[int, list[float]] = {cluster_id: [] for cluster_id in cluster_ids}
    commands = kept_commands().filter(cluster__in=cluster_ids, time__gte=since)
    for cluster_id, time in commands.values_list("cluster", "time"):
        times[cluster_id].append(time)
    return times


def with_output(cluster_id: int, enrollment_id: int, *, limit: int = RECENT) -> list[tuple[WatchedCommand, str]]:
    """Return a student's last commands, oldest first, each with the end of its output, which is not masked."""
    found = recent_commands(cluster_id, enrollment_id=enrollment_id, limit=limit)
    outputs = outputs_of(enrollment_id) if found else {}
    return [(command, outputs.get(command.key, "")) for command in found]


def export(enrollment: Enrollment) -> list[dict[str, Any]]:
    """Return the student's own commands as JSON."""
    outputs = outputs_of(enrollment.pk)
    return [
        {"time": each.wall, "text": each.text, "status": each.status, "output": outputs.get(each.key)}
        for each in kept_commands().filter(enrollment=enrollment)
    ]


def _masked(commands: list[WatchedCommand], cluster_id: int) -> list[WatchedCommand]:
    """The log has masked what it knew. The whole filter also knows deleted Secrets, and which words are names."""
    if commands:
        secret_filter = live_filter(cluster_id)
        for command in commands:
            command.text = secret_filter.text(masked_command(command.text))
    return commands


@lru_cache(MASKED_MAX)
def _cached_mask(cluster_id: int, wall: float, text: str, period: int) -> str:
    """A console refreshes every second, and masking reads the Secrets of each student's cluster."""
    return live_filter(cluster_id).text(masked_command(text))
