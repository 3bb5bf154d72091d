"""Keeps the name of a removed or renamed student out of the debriefs of live drills.

Until a live drill is finished, a teammate can still type the name, so the live drill keeps it for its filter. After that,
the name is masked in the stored commands, and deleted.
"""

from django.db import transaction

from core.models import Enrollment, LiveDrill, WatchedCommand
from core.models.turns import turn
from core.teaching.classes.name_masking.name_filter import NameFilter


def retire_name(enrollment: Enrollment) -> None:
    """Call this before you change or delete the student's name."""
    with turn(), transaction.atomic():
        for live in LiveDrill.objects.filter(course=enrollment.course_id).select_for_update().order_by("pk"):
            live.former_names = sorted({*live.former_names, enrollment.name})
            live.save(update_fields=["former_names"])
            if live.state == LiveDrill.State.FINISHED:
                erase_names(live)


def erase_names(live: LiveDrill) -> None:
    """Mask the former names in the teams' commands, and delete them. Call this in a transaction."""
    live.refresh_from_db(fields=["former_names"])
    if not live.former_names:
        return
    name_filter = NameFilter(live.former_names)
    changed = []
    for command in WatchedCommand.objects.filter(cluster__team__live_drill=live).only("text"):
        if (text := name_filter.text(command.text)) != command.text:
            command.text = text
            changed.append(command)
    WatchedCommand.objects.bulk_update(changed, ["text"], batch_size=100)
    live.former_names = []
    live.save(update_fields=["former_names"])
