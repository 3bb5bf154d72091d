"""The role that an instructor needs for the routes of a class, an upload and a student's run.

A route of a class that is not listed here needs a co-teacher, so a new route is closed to assistants.
"""

from django.urls import ResolverMatch

from core.lib.language import marked
from core.models import Course, Exam, Upload
from core.models.staff import Staffed
from core.web.common.access.rights import Permission
from core.web.common.access.staff import StaffRole, role_in, student_with
from core.web.common.access.visitor import Visitor
from core.web.common.guards.permissions import TERMINALS, required

ASSISTANTS_READ = frozenset(
    {
        *("class-stuck", "exam-results"),
        *("class", "class-load", "projector", "room-view", "results", "assignments", "students", "student"),
        *("gradebook", "gradebook-csv", "student-run", "review-run", "submission", "class-staff"),
        *("exam", "exam-timer", "exam-grading", "own-labs-zip", "upload-staff"),
    }
)
ASSISTANTS_WRITE = frozenset({"grade", "written-answers"})
OWNERS_WRITE = frozenset({"class-staff", "upload-staff"})
READ_ONLY = marked("this cluster belongs to a student; select Allow changes on its dashboard first")


def allows(visitor: Visitor, found: ResolverMatch, method: str) -> bool:
    """Return whether a visitor who may teach has the role for the request. The view reports what does not exist."""
    if _acts_for_student(found):
        return False
    resource = _resource_of(found) if visitor.user else None
    return resource is None or role_in(resource, visitor.user) >= _needed(found.url_name or "", method)


def needs_changes_allowed(visitor: Visitor, found: ResolverMatch, method: str) -> bool:
    """Return whether a button or a terminal would change a cluster that the instructor is only viewing.

    A call to the control API is deliberate, so it needs no such choice.
    """
    is_button = method == "POST" and not found.route.startswith("api/")
    if not is_button and found.url_name not in TERMINALS:
        return False
    permission, clusters = required(found, method)
    return permission == Permission.WORK and any(map(visitor.is_read_only, clusters))


def _needed(route: str, method: str) -> StaffRole:
    if route in ASSISTANTS_WRITE or (method in ("GET", "HEAD") and route in ASSISTANTS_READ):
        return StaffRole.ASSISTANT
    return StaffRole.OWNER if route in OWNERS_WRITE else StaffRole.CO_TEACHER


def _resource_of(found: ResolverMatch) -> Staffed | None:
    if found.route.startswith("class/<"):
        return Course.objects.filter(code=Course.normalize_code(found.kwargs["code"])).first()
    if "exam_id" in found.kwargs:
        return Course.objects.filter(assignments__students__exams=found.kwargs["exam_id"]).first()
    if "pack" in found.kwargs:
        return Upload.objects.filter(name__iexact=found.kwargs["pack"]).first()  # a file system may ignore case
    return None


def _acts_for_student(found: ResolverMatch) -> bool:
    """Only the student answers, takes hints, gives up, flags a task or ends the exam."""
    if found.url_name in ("exam-flag", "end-exam"):
        return Exam.objects.filter(pk=found.kwargs["exam_id"]).exclude(student=None).exists()
    return found.url_name in ("do-lab", "lab-draft") and student_with(found.kwargs["name"]) is not None
