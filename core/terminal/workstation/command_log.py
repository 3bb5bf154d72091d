"""Records a learner's commands, for the debrief of a drill and for submissions. The learner cannot edit this log."""

from dataclasses import replace
from typing import Any

from django.db.models import QuerySet

from core.models import Cluster, DrillEvent, LabRun, StudentCommand, StudentHome
from core.simulator.engine.clock import WallClock
from core.terminal.workstation.pending_lines import CLUSTER_KEY, Line, read_with
from core.terminal.workstation.screen import printable

COMMANDS_MAX = 500  # of one run of a drill
STUDENT_COMMANDS_MAX = 2000  # of any other cluster, which can last for a term
LENGTH_MAX = 2000  # characters of one command, with its continuation lines


def with_log_entry(line: Line, text: str) -> Line:
    """Mark a line for the log: in a drill until its debrief, and otherwise if the cluster's student has entered it."""
    if not (line.is_continuation or text.strip()):
        return line
    logged = replace(line, log_text=printable(text[:LENGTH_MAX]).encode(errors="replace").decode())
    drills = LabRun.objects.filter(cluster_id=line.cluster, events__kind=DrillEvent.Kind.INJECTION)
    if run := drills.only("fog").first():
        cluster = Cluster.read(line.cluster)
        return (
            replace(logged, run=run.pk, time=WallClock().now(cluster), revision=cluster.revision) if run.fog else line
        )
    is_student = StudentHome.objects.filter(home=line.home, student__students__cluster=line.cluster).exists()
    return logged if is_student else line


def store(line: Line) -> None:
    """Add a line to its log, if it has one."""
    rows = _rows(line.cluster, line.run)
    if row := _row_with(line, rows.count(), rows.last() if line.is_continuation else None):
        row.save()


def commands_of(cluster_id: int, run_id: int | None = None) -> list[Any]:
    """Return the log of a student's cluster, or of a drill's run, including the lines that wait for their batch."""
    rows, lines = read_with(CLUSTER_KEY.format(cluster_id), lambda: list(_rows(cluster_id, run_id)))
    for line in lines:
        row = _row_with(line, len(rows), rows[-1] if rows else None) if line.run == run_id else None
        if row and not line.is_continuation:
            rows.append(row)
    return rows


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
            last.text = f"{last.text}\n{text}"[:LENGTH_MAX]
        return last
    if line.run:
        return DrillEvent(
            run_id=line.run, kind=DrillEvent.Kind.COMMAND, time=line.time, revision=line.revision, text=text
        )
    return StudentCommand(cluster_id=line.cluster, time=line.wall, text=text)
