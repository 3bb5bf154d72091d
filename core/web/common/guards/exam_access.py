"""Admits a student's browser to a class exam: enforces a required campus login, and records the browser."""

from contextlib import suppress
from http import HTTPStatus

from django.contrib.sessions.backends.base import SessionBase
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpResponse, JsonResponse
from django.shortcuts import render
from django.urls import ResolverMatch

from core.lib.language import marked, tr
from core.models import Assignment, Enrollment, Exam
from core.models.exam_pause import TASK_INFIX
from core.models.prepared import prepared
from core.models.refusals import NotWritable
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.web.common.access.student_sessions import enrollments_of, has_campus_login, session_digest
from core.web.common.access.visitor import Visitor
from core.web.common.guards.permissions import CLUSTERS
from core.web.common.notifications import with_notification
from core.web.common.policies import route_policy
from core.web.common.security import HtmxHttpRequest

BROWSERS_MAX = 20  # that are recorded for one exam
LOGIN_REQUIRED = marked("this exam requires your campus login")
COLUMNS = "pk", "ended", "browsers", "student__enrollment_id", "student__classroom__requires_campus_login"

ExamColumns = tuple[int, float | None, dict[str, float], int, bool]


def admit(session: SessionBase, visitor: Visitor, found: ResolverMatch) -> bool:
    """Return whether the session may use the route. Call it after the permission check."""
    if visitor.enrollment is None:
        return True
    if route_policy(found).opens_assignment:
        required = Assignment.objects.filter(pk=found.kwargs["number"], requires_campus_login=True)
        classes = set(required.values_list("course", flat=True))
        return all(has_campus_login(session, each.pk) for each in enrollments_of(session) if each.course_id in classes)
    for exam_id, ended, browsers, person, requires_login in _exams_of(visitor, found):
        if person != visitor.enrollment.pk and all(each.pk != person for each in enrollments_of(session)):
            continue  # the view responds with 404
        if requires_login and not has_campus_login(session, person):
            return False
        if ended is None and len(browsers) < BROWSERS_MAX and (browser := session_digest(session)) not in browsers:
            _record_browser(exam_id, browser)
    return True


def withholds_data(session: SessionBase, enrollment: Enrollment) -> bool:
    """Return whether the person's data includes an exam that this session may not open."""
    exams = Exam.objects.filter(student__enrollment=enrollment, student__classroom__requires_campus_login=True)
    return not has_campus_login(session, enrollment.pk) and exams.exists()


def refusal(request: HtmxHttpRequest) -> HttpResponse:
    """Return a 403 that asks for the campus login, in the request's format."""
    why = tr(LOGIN_REQUIRED)
    if request.path_info.startswith("/api/"):
        return JsonResponse({"error": why}, status=HTTPStatus.FORBIDDEN)
    if request.htmx:
        return with_notification(HttpResponse(why, "text/plain; charset=utf-8", HTTPStatus.FORBIDDEN), why, "wait")
    return render(request, "campus/required.html", {"why": why}, status=HTTPStatus.FORBIDDEN)


def _exams_of(visitor: Visitor, found: ResolverMatch) -> list[ExamColumns]:
    if "exam_id" in found.kwargs:
        return list(Exam.objects.filter(pk=found.kwargs["exam_id"]).values_list(*COLUMNS))
    is_task = any(TASK_INFIX in found.kwargs.get(name, "") for name in CLUSTERS)
    return _attempts(visitor.work.pk) if is_task and visitor.work else []


@prepared
def _attempts(student_id: int) -> QuerySet[Exam, ExamColumns]:
    return Exam.objects.filter(student=student_id).values_list(*COLUMNS)


def _record_browser(exam_id: int, browser: str) -> None:
    with suppress(NotWritable), turn(), transaction.atomic():
        for exam in Exam.objects.select_for_update().filter(pk=exam_id):
            exam.browsers.setdefault(browser, WallClock().wall())
            exam.save(update_fields=["browsers"])
