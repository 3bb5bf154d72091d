"""Records a learner's commands, for the debrief of a drill and for submissions. The learner cannot edit this log.

A team's cluster has only `watched_log.py`, which knows the authors, so that a removed student's commands are deleted.
"""

from collections import Counter
from contextlib import suppress
from dataclasses import replace
from typing import Any

from django.db import DatabaseError
from django.db.models import Count, QuerySet

from core.models import Cluster, DrillEvent, LabRun, StudentCommand, StudentHome, Team
from core.models.prepared import prepared
from core.simulator.engine.clock import WallClock
from core.terminal.workstation import watched_log
from core.terminal.workstation.log_masking import Masks, mask_rows
from core.terminal.workstation.pending_lines import CLUSTER_KEY, Line, read_with

COMMANDS_MAX = 500  # of one run of a drill
STUDENT_COMMANDS_MAX = 2000  # of any other cluster, which can last for a term


def with_log_entry(line: Line, text: str) -> Line:
    """Mark a line for the log. If the database does not respond, the line stays unresolved."""
    if line.is_continuation or text.strip():
        line = replace(line, log_text=watched_log.loggable(text), is_unresolved=True)
    with suppress(DatabaseError):
        return resolve(line)
    return line


def resolve(line: Line) -> Line:
    """Choose the log: a drill's until its debrief, and otherwise the cluster's if its student has entered the line."""
    if not line.is_unresolved:
        return line
    line, drills = replace(line, is_unresolved=False), _drills(line.cluster)
    if drills and drills[0].fog:
        with suppress(Cluster.DoesNotExist):
            cluster = Cluster.read(line.cluster)
            return replace(line, run=drills[0].pk, time=WallClock().now(cluster), revision=cluster.revision)
    return line if not drills and _student_homes(line.home, line.cluster) else replace(line, log_text=None)


def store(lines: list[Line], masks: Masks) -> None:
    """Add resolved lines to their logs."""
    in_drills = DrillEvent.objects.filter(kind=DrillEvent.Kind.COMMAND)
    _append(in_drills, "run", [(line.run, line) for line in lines if line.run], masks)
    _append(StudentCommand.objects.all(), "cluster", [(line.cluster, line) for line in lines if not line.run], masks)


def commands_of(cluster_id: int, run_id: int | None = None) -> list[Any]:
    """Return the masked log of a student's cluster, or of a drill's run, including the lines that wait for their batch."""
    for (ended,) in _ends_of_live_drill(cluster_id):
        return _team_commands(cluster_id, ended)
    rows, lines = read_with(CLUSTER_KEY.format(cluster_id), lambda: list(_rows(cluster_id, run_id)))
    for line in map(resolve, lines):
        row = _row_with(line, len(rows), rows[-1] if rows else None) if line.run == run_id else None
        if row and not line.is_continuation:
            rows.append(row)
    mask_rows(cluster_id, rows)
    return rows


def _team_commands(cluster_id: int, ended: float | None) -> list[DrillEvent]:
    """Like the log of any drill, it ends with the debrief."""
    return [
        DrillEvent(kind=DrillEvent.Kind.COMMAND, time=each.time, revision=each.revision, text=each.text)
        for each in watched_log.commands_in(cluster_id)
        if ended is None or each.wall <= ended
    ]


def _append(table: QuerySet[Any], column: str, lines: list[tuple[int, Line]], masks: Masks) -> None:
    """Each line comes with the ID of its log, which `table` has in `column`."""
    if not lines:
        return
    stored = table.filter(**{f"{column}__in": {log for log, _ in lines}})
    counts = Counter(dict(stored.values_list(column).annotate(Count("pk"))))
    changed: dict[tuple[int, int], Any] = {}  # by log and position
    for log, line in lines:
        last = (
            (changed.get((log, counts[log])) or _rows(line.cluster, line.run).last()) if line.is_continuation else None
        )
        if row := _row_with(line, counts[log], last):
            counts[log] += not line.is_continuation
            changed[log, counts[log]] = row
    clusters = {log: line.cluster for log, line in lines}
    for (log, _), row in changed.items():
        masks[clusters[log]].before_storing(row)
    table.bulk_create(changed.values(), update_conflicts=True, unique_fields=["pk"], update_fields=["text"])


@prepared
def _drills(cluster_id: int) -> QuerySet[LabRun]:
    runs = LabRun.objects.filter(cluster_id=cluster_id, cluster__team=None)
    return runs.filter(events__kind=DrillEvent.Kind.INJECTION).only("fog")


@prepared
def _ends_of_live_drill(cluster_id: int) -> QuerySet[Team, tuple[float | None]]:
    return Team.objects.filter(cluster_id=cluster_id).order_by().values_list("live_drill__ended")


@prepared
def _student_homes(home_id: int, cluster_id: int) -> QuerySet[StudentHome]:
    return StudentHome.objects.filter(home=home_id, student__students__cluster=cluster_id)


def _rows(cluster_id: int, run_id: int | None) -> QuerySet[Any]:
    if run_id:
        return DrillEvent.objects.filter(run=run_id, kind=DrillEvent.Kind.COMMAND).order_by("pk")
    return StudentCommand.objects.filter(cluster=cluster_id)


def _row_with(line: Line, count: int, last: DrillEvent | StudentCommand | None) -> DrillEvent | StudentCommand | None:
    """Return a new row for a log with `count` commands, or extend its `last` one."""
    if (text := line.log_text) is None or count >= (COMMANDS_MAX if line.run else STUDENT_COMMANDS_MAX):
        return None
    if line.is_continuation:
        if last:
            last.text = watched_log.continued(last.text, text)
        return last
    if line.run:
        return DrillEvent(
            run_id=line.run, kind=DrillEvent.Kind.COMMAND, time=line.time, revision=line.revision, text=text
        )
    return StudentCommand(cluster_id=line.cluster, time=line.wall, text=text)
