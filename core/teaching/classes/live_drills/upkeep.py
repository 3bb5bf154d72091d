"""The periodic job of live drills. It reads only stored state, so it also completes what a crash has interrupted."""

from django.db.models import Exists, OuterRef, Q, QuerySet

from core.lib.language import noted
from core.models import Cluster, LiveDrill
from core.models.prepared import prepared
from core.teaching.classes.console.actions import record_action
from core.teaching.classes.live_drills import lifecycle
from core.teaching.classes.live_drills.board.reading import read_series

State = LiveDrill.State

PAUSED_ITSELF = noted("the live drill paused itself after two hours")


def sync_all() -> None:
    """Keep the clusters of every live drill awake and at one time, and pause the live drills that are unattended."""
    errors = []
    for live in _unsettled():
        try:
            _sync(live)
        except LiveDrill.DoesNotExist:
            continue
        except Exception as error:  # one class must not hold back the others
            errors.append(error)
    if errors:
        raise errors[0]  # the job's thread logs an error only once while it repeats


def _sync(live: LiveDrill) -> None:
    if live.state == State.RUNNING and lifecycle.pause_if_unattended(live):
        record_action(live.course, PAUSED_ITSELF)
    lifecycle.sync(live)
    if live.state == State.RUNNING:
        read_series(live)  # a board that opens late then has little to read


@prepared
def _unsettled() -> QuerySet[LiveDrill]:
    """A live drill that waits, or whose paused clusters are suspended, can stay for months, and must cost nothing."""
    has_class_ended = Q(course__closed__isnull=False)
    has_awake_cluster = Exists(Cluster.objects.filter(team__live_drill=OuterRef("pk"), asleep=None))
    is_active = Q(state=State.STARTING) | Q(state=State.RUNNING)
    must_be_canceled = Q(state=State.WAITING) & has_class_ended
    may_have_to_stop = Q(state=State.PAUSED) & (has_class_ended | Q(ended__isnull=False) | has_awake_cluster)
    return LiveDrill.objects.filter(is_active | must_be_canceled | may_have_to_stop)
