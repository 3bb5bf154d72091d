"""An instructor's role in a class or an upload.

Callers have established that the visitor may teach. `user` is then None only on an instance without logins, where every
visitor owns everything.
"""

from enum import IntEnum

from django.contrib.auth.models import User

from core.models import AssignmentWork, Course
from core.models.cluster_ownership import clusters_in as clusters_in
from core.models.cluster_ownership import ownership_named
from core.models.staff import Staffed


class StaffRole(IntEnum):
    """Each role includes the ones before it."""

    NONE = 0
    ASSISTANT = 1
    CO_TEACHER = 2
    OWNER = 3


def role_in(resource: Staffed, user: User | None) -> StaffRole:
    """Return the user's role. In a class that is not private, every unlisted instructor is a co-teacher."""
    if user is None or resource.teacher_id in (None, user.pk):
        return StaffRole.OWNER
    if resource.co_teachers.contains(user):
        return StaffRole.CO_TEACHER
    if resource.assistants.contains(user):
        return StaffRole.ASSISTANT
    if resource.is_private:
        return StaffRole.NONE
    return StaffRole.CO_TEACHER if isinstance(resource, Course) else StaffRole.ASSISTANT


def closed_courses(user: User | None, needed: StaffRole = StaffRole.ASSISTANT) -> list[int]:
    """Return the IDs of the classes in which the user lacks the role."""
    return [course.pk for course in Course.objects.all() if role_in(course, user) < needed] if user else []


def work_with(cluster: str) -> AssignmentWork | None:
    """Return the student who works in the cluster with this name."""
    ownership = ownership_named(cluster)
    return ownership.work if ownership else None
