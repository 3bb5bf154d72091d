"""The role that an instructor needs for the routes of a class, an upload and a student's run.

A route of a class needs a co-teacher unless its policy names another role, so a new route is closed to assistants.
"""

from django.urls import ResolverMatch

from core.lib.language import marked
from core.models import Course, Exam, Upload
from core.models.cluster_ownership import ownership_named
from core.models.staff import Staffed
from core.web.common.access.rights import Permission
from core.web.common.access.staff import role_in
from core.web.common.access.visitor import Visitor
from core.web.common.guards.permissions import required
from core.web.common.policies import route_policy

READ_ONLY = marked("this cluster belongs to a student; select Allow changes on its dashboard first")


def allows(visitor: Visitor, found: ResolverMatch, method: str) -> bool:
    """Return whether a visitor who may teach has the role for the request. The view reports what does not exist."""
    policy = route_policy(found)
    if policy.student_only and _belongs_to_student(found):
        return False
    resource = _resource_of(found) if visitor.user else None
    needed = policy.read_role if method in ("GET", "HEAD") else policy.write_role
    return resource is None or role_in(resource, visitor.user) >= needed


def needs_changes_allowed(visitor: Visitor, found: ResolverMatch, method: str) -> bool:
    """Return whether a button or a terminal would change a cluster that the instructor is only viewing.

    A call to the control API is deliberate, so it needs no such choice.
    """
    is_button = method == "POST" and not found.route.startswith("api/")
    if not is_button and not route_policy(found).is_terminal:
        return False
    permission, clusters = required(found, method)
    return permission == Permission.WORK and any(map(visitor.is_read_only, clusters))


def _resource_of(found: ResolverMatch) -> Staffed | None:
    if _names_class(found):
        return Course.objects.filter(code=Course.normalize_code(found.kwargs["code"])).first()
    if "exam_id" in found.kwargs:
        return Course.objects.filter(assignments__students__exams=found.kwargs["exam_id"]).first()
    if "pack" in found.kwargs:
        return Upload.objects.filter(name__iexact=found.kwargs["pack"]).first()  # a file system may ignore case
    return None


def _names_class(found: ResolverMatch) -> bool:
    if "code" not in found.kwargs:
        return False
    permission = route_policy(found).permission
    if permission is None:  # an extension can use `code` for something else
        return found.route.startswith("class/<")
    return permission != Permission.ENTER  # joining needs no role


def _belongs_to_student(found: ResolverMatch) -> bool:
    """Return whether the exam or the cluster in the path is a student's or a team's."""
    if "exam_id" in found.kwargs:
        return Exam.objects.filter(pk=found.kwargs["exam_id"]).exclude(student=None).exists()
    ownership = ownership_named(found.kwargs["name"])
    return ownership is not None and ownership.is_for_students
