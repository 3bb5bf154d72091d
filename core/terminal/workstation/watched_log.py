"""Records the commands that a student's teammates and the staff can read, with their authors and exit statuses.

Several shells write to the log of one cluster. Each line names its command by a key, so their order does not matter.
"""

import re
from dataclasses import replace
from typing import Any

import orjson
from django.db.models import Count, Q, QuerySet

from core.models import AssignmentWork, Cluster, Enrollment, StudentHome, TeamMember, WatchedCommand
from core.models.prepared import prepared
from core.models.running_exams import running_exams
from core.models.watched_commands import KEPT_SECONDS
from core.simulator.engine.clock import WallClock
from core.terminal.workstation.log_masking import Masks, mask_rows
from core.terminal.workstation.pending_lines import CLUSTER_KEY, Line, read_with
from core.terminal.workstation.screen import printable

COMMANDS_MAX = 500  # of one student in one cluster; older ones are deleted
LENGTH_MAX = 2000  # characters of one command, with its continuation lines
CUT = "…"  # where a text is shortened; the filter for Secrets looks for part of a value there
REORDERING = re.compile("[\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]")  # bidi controls and line separators

Entry = dict[str, Any]
"""A `key`, and either the other fields of a new `WatchedCommand`, a `continuation` of its text, or its `status`."""


def kept_commands() -> QuerySet[WatchedCommand]:
    """Return the commands that are recent enough to be read, even if `delete_expired` has not run."""
    return WatchedCommand.objects.filter(wall__gt=WallClock().wall() - KEPT_SECONDS)


def delete_expired() -> None:
    """Delete the commands that are too old. It takes the write lock only if there are any."""
    expired = WatchedCommand.objects.filter(wall__lte=WallClock().wall() - KEPT_SECONDS)
    if expired.exists():
        expired.delete()


def author_of(home_id: int, cluster_id: int) -> int | None:
    """Return the ID of the student's enrollment, or None if others may not watch what this shell reads now."""
    for (enrollment_id,) in _informed_students(home_id, cluster_id):
        if not running_exams([enrollment_id], WallClock().wall()):
            return int(enrollment_id)
    return None


def new_entry(key: str, author: int, cluster_id: int, text: str) -> Entry:
    """Return the entry for a command that a shell has just read. Raises DatabaseError or Cluster.DoesNotExist."""
    cluster = Cluster.read(cluster_id)
    time = WallClock().now(cluster)
    return {"key": key, "enrollment_id": author, "time": time, "revision": cluster.revision, "text": loggable(text)}


def loggable(text: str) -> str:
    """Return the start of a command as plain text."""
    return plain(text) if len(text) <= LENGTH_MAX else plain(text[: LENGTH_MAX - 1]) + CUT


def continued(text: str, line: str) -> str:
    """Add a line to a command. A shortened command takes no more, even if masks have made room."""
    return text if text.endswith(CUT) else loggable(f"{text}\n{line}")


def plain(text: str) -> str:
    """Replace the characters with which a text could control a terminal, or reorder what a page shows."""
    return REORDERING.sub("\ufffd", printable(text)).encode(errors="replace").decode()


def with_entry(line: Line, entry: Entry) -> Line:
    """Make a line carry an entry to the next batch."""
    return replace(line, watched_entry=orjson.dumps(entry).decode())


def store(lines: list[Line], masks: Masks) -> None:
    """Apply the entries of a batch, in a number of statements that does not depend on the lines."""
    if not lines:
        return
    clusters = {line.cluster for line in lines}
    entries = [orjson.loads(line.watched_entry) for line in lines]
    earlier_keys = {entry["key"] for entry in entries} - {entry["key"] for entry in entries if "text" in entry}
    rows = _with_lines(list(WatchedCommand.objects.filter(cluster__in=clusters, key__in=earlier_keys)), lines)
    for row in rows:
        masks[row.cluster_id].before_storing(row)
    enrolled = set(Enrollment.objects.filter(pk__in={row.enrollment_id for row in rows}).values_list("pk", flat=True))
    WatchedCommand.objects.bulk_create(
        [row for row in rows if row.enrollment_id in enrolled],
        update_conflicts=True,
        unique_fields=["pk"],
        update_fields=["text", "status"],
    )
    _delete_oldest(clusters)


def commands_in(cluster_id: int) -> list[WatchedCommand]:
    """Return the commands of all authors, oldest first, including those that wait for their batch."""
    rows, lines = read_with(CLUSTER_KEY.format(cluster_id), lambda: list(kept_commands().filter(cluster=cluster_id)))
    rows = _with_lines(rows, [line for line in lines if line.watched_entry])
    mask_rows(cluster_id, rows)
    return sorted(rows, key=lambda row: row.wall)


def _with_lines(rows: list[WatchedCommand], lines: list[Line]) -> list[WatchedCommand]:
    """Return the rows and the new commands. An entry for a command that was deleted has no effect."""
    by_key = {row.key: row for row in rows}
    added = []
    for line in lines:
        entry = orjson.loads(line.watched_entry)
        if "text" in entry:
            by_key[entry["key"]] = WatchedCommand(cluster_id=line.cluster, wall=line.wall, **entry)
            added.append(by_key[entry["key"]])
        elif row := by_key.get(entry["key"]):
            _update(row, entry)
    return [*rows, *added]


def _update(row: WatchedCommand, entry: Entry) -> None:
    if "status" in entry:
        row.status = entry["status"]
    else:
        row.text = continued(row.text, entry["continuation"])


def _delete_oldest(cluster_ids: set[int]) -> None:
    """Each student has a limit of their own, so that none can push out the commands of a teammate."""
    logs = WatchedCommand.objects.filter(cluster__in=cluster_ids).values("cluster", "enrollment")
    for full in logs.annotate(count=Count("pk")).filter(count__gt=COMMANDS_MAX):
        log = WatchedCommand.objects.filter(cluster=full["cluster"], enrollment=full["enrollment"])
        log.filter(pk__in=log.reverse().values("pk")[COMMANDS_MAX:]).delete()


@prepared
def _informed_students(home_id: int, cluster_id: int) -> QuerySet[StudentHome, tuple[Any, ...]]:
    in_assignment = AssignmentWork.objects.filter(cluster=cluster_id).exclude(classroom__kind="exam")
    in_team = TeamMember.objects.filter(team__cluster=cluster_id)
    works_here = Q(student__in=in_assignment.values("enrollment")) | Q(student__in=in_team.values("enrollment"))
    informed = StudentHome.objects.filter(home=home_id, student__watching_explained__isnull=False)
    return informed.filter(works_here).values_list("student")
