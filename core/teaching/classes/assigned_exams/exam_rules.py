"""Opens the debriefs of an assignment, and requires the campus login for an exam. The history lists both."""

from dataclasses import replace

from core.lib.language import tr
from core.models import Assignment, GradeChange, IdentityProvider
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import assignments
from core.teaching.classes.grading import grade_changes
from core.teaching.classes.grading.grade_history import Reason, locked, log_change
from core.teaching.classes.student_work import runs
from core.teaching.runs.policy import MINUTE, holds_debriefs
from core.web.common.errors import BadRequest


def open_debriefs(assignment: Assignment, reason: Reason) -> None:
    """Set the date of the debriefs to the current minute, unless they are open."""
    now = WallClock().wall()
    with locked(assignment):
        if holds_debriefs(assignment, now):
            schedule = replace(assignments.schedule_of(assignment), debriefs_open=now // MINUTE * MINUTE)
            grade_changes.reschedule(assignment, schedule, reason)


def require_campus_login(assignment: Assignment, reason: Reason, *, is_required: bool) -> None:
    """Set the requirement. Turning it on revokes the credentials, which any browser could get. Raises BadRequest."""
    with locked(assignment):
        if assignment.requires_campus_login == is_required:
            return
        if is_required:
            _check_enforceable(assignment)
            runs.revoke_credentials(assignment.students.all())
        assignment.requires_campus_login = is_required
        assignment.save(update_fields=["requires_campus_login"])
        log_change(assignment, GradeChange.Action.CAMPUS if is_required else GradeChange.Action.ANY_LOGIN, reason)


def _check_enforceable(assignment: Assignment) -> None:
    if assignment.kind != "exam":
        raise BadRequest(tr("only an exam can require the campus login"))
    if not IdentityProvider.objects.exists():
        raise BadRequest(tr("this server has no campus login; connect a provider or a learning platform first"))
