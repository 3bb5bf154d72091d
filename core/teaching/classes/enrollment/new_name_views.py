"""The console's list of the names that await approval, and the poll of a student who waits."""

from http import HTTPStatus

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods
from django_htmx.http import HttpResponseClientRefresh

from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates
from core.teaching.classes.enrollment import new_names
from core.teaching.classes.lookup import course_with, enrollment_in
from core.teaching.labs.forms import parse_index
from core.web.common.security import HtmxHttpRequest


@never_cache
@require_http_methods(["GET", "POST"])
def console_list(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Return the list. A POST approves the enrollments whose IDs are in `students`, separated by spaces.

    *Approve all* sends the IDs that the page shows, so it approves nobody who has joined since.
    """
    course = course_with(code)
    if request.method == "POST":
        numbers = map(parse_index, request.POST.get("students", "").split()[: course.enrollments.count()])
        new_names.approve(course, [number for number in numbers if number is not None])
        if not request.htmx:
            return redirect("class", course.code)
    people = new_names.awaiting_approval(course, WallClock().wall())
    context = {
        "course": course,
        "people": [(person, dates.as_text(person.unapproved_since, course.time_zone)) for person in people],
        "all_ids": " ".join(str(person.pk) for person in people),
    }
    return render(request, "classroom/new-names.html", context)


@never_cache
@require_GET
def wait_for_approval(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Reload the student's page once the name is approved, or removed."""
    enrollment = enrollment_in(request, code)
    if enrollment is None or enrollment.unapproved_since is None:
        return HttpResponseClientRefresh()
    return HttpResponse(status=HTTPStatus.NO_CONTENT)
