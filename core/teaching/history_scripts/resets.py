"""Tells the commands of a recording that a restored checkpoint has undone from those that still have their effect.

A restore replaces the history with that of the checkpoint, and never uses a revision again. So it leaves a gap between
the checkpoint's last write and its own journal entry. The log of commands is not restored.
"""

from collections.abc import Mapping
from typing import Any

from core.journal.events import Continued
from core.lib.language import tr
from core.models import Cluster, JournalEntry
from core.teaching.history_scripts.actions import revisions_of
from core.teaching.history_scripts.history import last_write
from core.teaching.history_scripts.jobs import Refused
from core.teaching.history_scripts.typed_commands import Typed, changes_shell


def split_at_resets(
    cluster: Cluster, mark: Mapping[str, Any], commands: list[Typed]
) -> tuple[list[Typed], list[Typed]]:
    """Return the commands that count, and the undone ones. Raises Refused if the history no longer has the mark."""
    if mark["cluster"] != cluster.pk:
        raise Refused(tr("The recording began in another cluster. Record again."))
    resets = list(cluster.journal.filter(kind=Continued.kind, seq__gt=mark["seq"], data__how="reset"))
    if resets and not _has_mark(cluster, mark, resets):
        raise Refused(tr("The cluster was restored to a state that this recording did not lead to. Record again."))
    gaps = [(last_write(cluster, reset.revision), reset) for reset in resets]
    kept, undone = list[Typed](), list[Typed]()
    for typed in commands:
        is_undone = any(_is_in_gap(cluster, typed, *gap) for gap in gaps) and not changes_shell(typed.first)
        (undone if is_undone else kept).append(typed)
    return kept, undone


def _has_mark(cluster: Cluster, mark: Mapping[str, Any], resets: list[JournalEntry]) -> bool:
    has_same_past = last_write(cluster, mark["revision"]) == mark["write"] and cluster.forgotten <= mark["revision"]
    return has_same_past and all(reset.time >= mark["time"] for reset in resets)


def _is_in_gap(cluster: Cluster, typed: Typed, restored: int, reset: JournalEntry) -> bool:
    """`restored` is the last write of the checkpoint, whose time the reset has."""
    start, end = revisions_of(cluster, typed.first)[0], revisions_of(cluster, typed.last)[1]
    is_after_checkpoint = (end or start) > restored or (start == restored and typed.first.time > reset.time)
    return start < reset.revision and is_after_checkpoint
