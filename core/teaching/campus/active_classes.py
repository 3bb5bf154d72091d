"""Finds the classes whose grades can have changed, without reading their gradebooks."""

from django.db.models import Exists, OuterRef, Q, QuerySet

from core.models import Assignment, AssignmentWork, Course, Enrollment, Exam


def active_between(courses: QuerySet[Course], start: float, end: float) -> QuerySet[Course]:
    """Return the classes in which a person acted, a score rose, an exam ended or a closing date passed."""
    course, period = OuterRef("pk"), (start, end)
    works = AssignmentWork.objects.filter(classroom__course=course)
    return courses.filter(
        Q(edited__gte=start)
        | Q(acted__gte=start)
        | Exists(Enrollment.objects.filter(course=course, seen__gte=start))
        | Exists(Assignment.objects.filter(course=course, closes__range=period))
        | Exists(works.filter(Q(scored__gte=start) | Q(extension__range=period)))
        | Exists(Exam.objects.filter(student__classroom__course=course, ended__gte=start))
    )
