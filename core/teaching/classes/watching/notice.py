"""Records that a student has seen `classroom/watching/notice.html`. No command is stored for watching before that."""

from core.models import Enrollment
from core.models.turns import turn
from core.simulator.engine.clock import WallClock


def explain(enrollment: Enrollment) -> None:
    """Call this only for a page that shows the notice. The first time counts."""
    if enrollment.watching_explained is None:
        enrollment.watching_explained = WallClock().wall()
        uninformed = Enrollment.objects.filter(pk=enrollment.pk, watching_explained=None)
        with turn():
            uninformed.update(watching_explained=enrollment.watching_explained)
