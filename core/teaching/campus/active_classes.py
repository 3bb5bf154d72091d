"""Finds the classes whose grades can have changed, without reading their gradebooks."""

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from core.models import Assignment, AssignmentWork, Course, Enrollment, Exam


def active_between(courses: QuerySet[Course], start: float, end: float) -> QuerySet[Course]:
    """Return the classes in which a person acted, a score rose, an exam ended or a date passed."""
    course, period = OuterRef("pk"), (start, end)
    works = AssignmentWork.objects.filter(classroom__course=course)
    own_period = (start - 60.0 * F("waited_minutes"), end)  # time in line moves a student's deadlines
    own_dates = Q(classroom__due__range=own_period) | Q(classroom__closes__range=own_period)
    dates = Q(opens__range=period) | Q(due__range=period) | Q(closes__range=period)
    return courses.filter(
        Q(edited__gte=start)
        | Q(acted__gte=start)
        | Exists(Enrollment.objects.filter(course=course, seen__gte=start))
        | Exists(Assignment.objects.filter(dates, course=course))
        | Exists(works.filter(Q(scored__gte=start) | Q(extension__range=own_period) | own_dates))
        | Exists(Exam.objects.filter(student__classroom__course=course, ended__gte=start))
    )
