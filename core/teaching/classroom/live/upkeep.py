"""The periodic job of live drills. It reads only stored state, so it also completes what a crash has interrupted."""

from django.db.models import QuerySet

from core.lib.language import noted
from core.models import LiveDrill
from core.models.prepared import prepared
from core.teaching.classroom.actions import record_action
from core.teaching.classroom.live import lifecycle
from core.teaching.classroom.live.board.reading import read_series

PAUSED_ITSELF = noted("the live drill paused itself after two hours")


def sync_all() -> None:
    """Keep the clusters of every live drill awake and at one time, and pause the live drills that are unattended."""
    errors = []
    for live in _before_debrief():
        try:
            _sync(live)
        except LiveDrill.DoesNotExist:
            continue
        except Exception as error:  # one class must not hold back the others
            errors.append(error)
    if errors:
        raise errors[0]  # the job's thread logs an error only once while it repeats


def _sync(live: LiveDrill) -> None:
    if live.state == LiveDrill.State.RUNNING and lifecycle.pause_if_unattended(live):
        record_action(live.course, PAUSED_ITSELF)
    lifecycle.sync(live)
    if live.state == LiveDrill.State.RUNNING:
        read_series(live)  # a board that opens late then has little to read


@prepared
def _before_debrief() -> QuerySet[LiveDrill]:
    return LiveDrill.objects.exclude(state=LiveDrill.State.DEBRIEF).exclude(state=LiveDrill.State.FINISHED)
