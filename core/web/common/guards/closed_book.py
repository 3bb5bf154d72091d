"""Closes every route to a student during a class exam, except the exam's own and those with `open_during_exam`."""

from http import HTTPStatus

from django.http import HttpResponse, JsonResponse
from django.shortcuts import render
from django.urls import ResolverMatch, reverse

from core.lib.language import marked, tr
from core.models.running_exams import RunningExam, closing_exam
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import Visitor
from core.web.common.notifications import with_notification
from core.web.common.policies import route_policy
from core.web.common.security import HtmxHttpRequest

CLOSED = marked("your other work is closed until your exam ends")


def exam_closing(visitor: Visitor, found: ResolverMatch) -> RunningExam | None:
    """Return the exam that closes the route to the visitor, or None."""
    exam = closing_exam(visitor.exams)
    if exam is None or (policy := route_policy(found)).open_during_exam:
        return None
    if policy.permission in (Permission.LOOK, Permission.WORK):
        return visitor.exam_closing_work
    assignment_id = found.kwargs["number"] if policy.opens_assignment else None
    exam_id = found.kwargs.get("exam_id")
    is_own = any(each.pk == exam_id or each.assignment_id == assignment_id for each in visitor.exams)
    return None if is_own else exam


def refusal(request: HtmxHttpRequest, exam: RunningExam) -> HttpResponse:
    """Return a 403 in the request's format. htmx does not swap it, so an open page keeps its input."""
    why, url = tr(CLOSED), reverse("exam", args=[exam.pk])
    if request.path_info.startswith("/api/"):
        return JsonResponse({"error": f"{why}: {url}"}, status=HTTPStatus.FORBIDDEN)
    if request.htmx:
        return with_notification(HttpResponse(why, "text/plain; charset=utf-8", HTTPStatus.FORBIDDEN), why, "wait")
    return render(request, "dashboard/closed-book.html", {"why": why, "exam_url": url}, status=HTTPStatus.FORBIDDEN)
