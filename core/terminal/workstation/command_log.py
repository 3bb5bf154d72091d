"""Records a learner's commands, for the debrief of a drill and for submissions. The learner cannot edit this log."""

from typing import Any

from django.db.models import QuerySet

from core.models import Cluster, DrillEvent, LabRun, StudentCommand, StudentHome
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.terminal.workstation.screen import printable

COMMANDS_MAX = 500  # of one run of a drill
STUDENT_COMMANDS_MAX = 2000  # of any other cluster, which can last for a term
LENGTH_MAX = 2000  # characters of one command, with its continuation lines


def record_command(cluster_id: int, line: str, *, is_continuation: bool, home_id: int = 0) -> None:
    """Store a line that the shell has read, until a drill's debrief.

    Outside a drill, store it only if `home_id` is the home directory of the cluster's student.
    """
    if not (is_continuation or line.strip()):
        return
    text = printable(line[:LENGTH_MAX])
    drills = LabRun.objects.filter(cluster_id=cluster_id, events__kind=DrillEvent.Kind.INJECTION)
    if run := drills.only("fog").first():
        _record_in_drill(run, cluster_id, text, is_continuation=is_continuation)
    elif StudentHome.objects.filter(home=home_id, student__students__cluster=cluster_id).exists():
        _record_for_student(cluster_id, text, is_continuation=is_continuation)


def _record_in_drill(run: LabRun, cluster_id: int, text: str, *, is_continuation: bool) -> None:
    commands = run.events.filter(kind=DrillEvent.Kind.COMMAND)
    if not run.fog or commands.count() >= COMMANDS_MAX:
        return
    with turn():
        if is_continuation:
            _continue_last(commands, text)
        else:
            cluster = Cluster.read(cluster_id)
            now = WallClock().now(cluster)
            run.events.create(kind=DrillEvent.Kind.COMMAND, time=now, revision=cluster.revision, text=text)


def _record_for_student(cluster_id: int, text: str, *, is_continuation: bool) -> None:
    commands = StudentCommand.objects.filter(cluster=cluster_id)
    if commands.count() >= STUDENT_COMMANDS_MAX:
        return
    with turn():
        if is_continuation:
            _continue_last(commands, text)
        else:
            commands.create(cluster_id=cluster_id, time=WallClock().wall(), text=text)


def _continue_last(commands: QuerySet[Any], text: str) -> None:
    if (last := commands.order_by("pk").last()) and len(last.text) < LENGTH_MAX:
        commands.filter(pk=last.pk).update(text=f"{last.text}\n{text}"[:LENGTH_MAX])
