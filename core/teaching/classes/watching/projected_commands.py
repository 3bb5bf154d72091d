"""What the room may see of a student's commands and their output."""

from typing import NamedTuple

from django.db.models import Q

from core.analysis.readmodel.known_secrets import confidential_values
from core.lib.confidential import MASK, ConfidentialValues
from core.lib.confidential.commands import own_values
from core.lib.kube import unreadable
from core.models import Enrollment, WatchedCommand
from core.teaching.classes.name_masking.name_filter import NameFilter
from core.teaching.classes.submissions.read_only import live_filter
from core.teaching.classes.watching import commands
from core.teaching.classes.watching.rewriting import effect_of, rewritten_names
from core.terminal.workstation.watched_log import CUT, kept_commands

COMMANDS_SHOWN = 8
LINES_SHOWN = 16  # of one output, so that its command stays on the screen
CAN_STORE = Q(text__contains=">") | Q(text__contains="tee ") | Q(text__contains="$") | Q(text__contains="`")


class ProjectedCommand(NamedTuple):
    """Never save `command`, whose text is masked. `is_withheld` says that it has output which the room does not get."""

    command: WatchedCommand
    output: str
    is_withheld: bool


def projected_commands(cluster_id: int, student: Enrollment, *, is_named: bool) -> list[ProjectedCommand]:
    """Return the last commands, oldest first. Unless `is_named`, the student's name is masked too."""
    found = commands.with_output(cluster_id, student.pk, limit=COMMANDS_SHOWN)
    texts = [text for command, output in found for text in (command.text, output)]
    try:
        values = confidential_values(cluster_id)
    except Exception as error:  # any text could be the value of an unreadable Secret
        unreadable.report(error, "Secrets")
        return [
            ProjectedCommand(WatchedCommand(text=MASK, status=each.status), "", bool(output)) for each, output in found
        ]
    values = values.with_values(value for text in texts for value in own_values(text))
    withheld = _unsearchable(cluster_id, student, [command for command, output in found if output], values)
    names = NameFilter([] if is_named else [student.name])
    shown = []
    for command, output in found:
        is_withheld = command.pk in withheld
        command.text = names.text(values.mask(command.text))
        masked = "" if is_withheld else names.text(_last_lines(values.mask(output)))
        shown.append(ProjectedCommand(command, masked, is_withheld))
    return shown


def _unsearchable(
    cluster_id: int, student: Enrollment, shown: list[WatchedCommand], values: ConfidentialValues
) -> set[int]:
    """Return the IDs of the commands whose output can have a value that a program has rewritten."""
    if not (shown and values.values):
        return set()
    earlier = kept_commands().filter(CAN_STORE, cluster=cluster_id, enrollment=student)
    rewritten = rewritten_names(earlier.values_list("text", flat=True))
    effects = {command.pk: effect_of(command.text) for command in shown}
    withheld = {pk for pk, effect in effects.items() if effect.rewrites or effect.words & rewritten}
    logs = {pk for pk, effect in effects.items() if effect.prints_log}
    return withheld | logs if logs and live_filter(cluster_id).has_pod_with_secret() else withheld


def _last_lines(output: str) -> str:
    lines = output.split("\n")
    return output if len(lines) <= LINES_SHOWN else "\n".join([CUT, *lines[1 - LINES_SHOWN :]])
