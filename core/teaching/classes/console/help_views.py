"""The student's button *Ask for help*, and the staff's list of open requests."""

from http import HTTPStatus

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from core.lib.language import marked, tr
from core.models import Enrollment
from core.teaching.classes.console import help_requests
from core.teaching.classes.console.console_rows import render_requests
from core.teaching.classes.console.help_requests import Requester
from core.teaching.classes.live_drills.lookup import current_live_drill
from core.teaching.classes.lookup import course_with, enrollment_in, find_work
from core.web.common.errors import BadRequest
from core.web.common.forms import UNKNOWN_ACTION, Choice, CommandForm
from core.web.common.notifications import with_notification
from core.web.common.security import HtmxHttpRequest

ASKED = marked("Your instructor can now see that you need help.")


class HelpForm(CommandForm):
    """The action is explicit, so a request that is sent twice has the same effect as one."""

    action = Choice(("ask", "withdraw"), UNKNOWN_ACTION)


@never_cache
@require_http_methods(["GET", "POST"])
def ask_for_help(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Return the button for the work on `?assignment=`, or else for the student's team. A POST asks or withdraws."""
    enrollment = enrollment_in(request, code)
    requester = _requester(enrollment, request.GET.get("assignment", "")) if enrollment else None
    if requester is None or not requester.can_ask_for_help:
        return HttpResponse()
    if request.method == "GET":
        return _button(request, requester)
    try:
        action = HelpForm.read(request.POST)["action"]
    except BadRequest as error:
        return HttpResponse(str(error), "text/plain", HTTPStatus.BAD_REQUEST)
    if action == "withdraw":
        help_requests.withdraw(requester)
        return _button(request, requester)
    help_requests.ask(requester)
    return with_notification(_button(request, requester), tr(ASKED))


def _requester(enrollment: Enrollment, assignment_id: str) -> Requester | None:
    if assignment_id:
        return find_work(enrollment, assignment_id)
    live = current_live_drill(enrollment.course)
    return live.members.filter(enrollment=enrollment).first() if live else None


def _button(request: HtmxHttpRequest, requester: Requester) -> HttpResponse:
    return render(request, "classroom/help/button.html", {"requester": requester, "address": request.get_full_path()})


@never_cache
@require_http_methods(["GET", "POST"])
def request_list(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """List the open requests of a class, or with `?count` link to them. A POST first answers the one named `request`."""
    course = course_with(code)
    if "count" in request.GET:
        context = {"code": course.code, "count": len(help_requests.open_requests(course))}
        return render(request, "classroom/help/count.html", context)
    if request.method == "POST":
        help_requests.mark_answered(course, request.POST.get("request", ""))
        if not request.htmx:
            return redirect("class", course.code)
    items = render_requests(help_requests.open_requests(course), course.code, course.time_zone)
    return render(request, "classroom/help/requests.html", {"code": course.code, "items": items})
