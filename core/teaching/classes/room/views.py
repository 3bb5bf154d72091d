"""The instructor's side of the room view: the page itself, its controls on the console, and the form for a question."""

from functools import lru_cache
from typing import Any
from urllib.parse import urlsplit

import segno
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from core.lib.language import marked, tr
from core.models import Course
from core.teaching.classes.lookup import course_to_edit, course_with
from core.teaching.classes.room import own_polls
from core.teaching.classes.room.content import content_of, public_lab
from core.teaching.classes.room.forms import PollActionForm, QuestionForm
from core.teaching.classes.room.own_polls import POLLS_MAX, Phase
from core.teaching.classes.watching.staff_views import projection_context
from core.teaching.exercise_format.model.lab import Lab
from core.web.common.errors import BadRequest
from core.web.common.origins import absolute_url, is_loopback
from core.web.common.security import POLICY, HtmxHttpRequest, framed

TOO_MANY = marked("A class can have at most {most} questions. Delete one first.")


@never_cache
@require_GET
def room_view(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show the page for the projector. An htmx request gets its content."""
    course = course_with(code)
    context = {
        "code": course.code,
        "can_join": not course.closed,
        "is_paused": course.current and course.current.frozen and not course.closed,
        "address": absolute_url(request, reverse("join")).removeprefix("http://"),
        "qr_code": qr_code(absolute_url(request, reverse("join-class", args=[course.code]))),
        "content": content_of(course),
    }
    return framed(render(request, f"classroom/room/{'content' if request.htmx else 'page'}.html", context), POLICY)


def local_host(request: HtmxHttpRequest) -> str:
    """Return the host of the join address if other computers cannot reach it, and otherwise an empty string."""
    host = urlsplit(absolute_url(request, "/")).hostname or ""
    return host if is_loopback(host) or host in ("localhost", "0.0.0.0", "::") or host.endswith(".localhost") else ""


def console_context(
    request: HtmxHttpRequest, course: Course, lab: Lab | None, omitted_poll: int | None = None
) -> dict[str, Any]:
    """Return what `classroom/room/controls.html` needs.

    `lab` is that of the current assignment. `omitted_poll` is the ID of a poll that has controls of its own.
    """
    polls = [poll for poll in own_polls.with_votes(course) if poll.pk != omitted_poll]
    active = own_polls.active_poll(course)
    if active not in polls:
        active = None
    return {
        "local_host": "" if course.closed else local_host(request),
        "active_poll": active and (active, own_polls.own_chart(active, Phase.ANSWER)),
        "closed_polls": [(poll, own_polls.own_chart(poll, Phase.ANSWER)) for poll in polls if poll != active],
        **projection_context(course),
        "is_secret": course.current is not None and public_lab(course.current, lab) is None,
    }


@require_http_methods(["GET", "POST"])
def new_poll(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Take an instructor's question, and open it or keep it for later."""
    course = course_to_edit(request, code)
    form = QuestionForm(request.POST if request.method == "POST" else None)
    if form.is_valid() and course.own_polls.count() >= POLLS_MAX:
        form.add_error(None, tr(TOO_MANY, most=POLLS_MAX))
    if not form.is_valid():
        context = {"code": course.code, "form": form}
        return render(request, "classroom/room/new_poll.html", context, status=400 if form.errors else 200)
    poll = course.own_polls.create(**form.cleaned_data)
    if "open" in request.POST:
        own_polls.set_phase(poll, Phase.OPEN)
    return redirect("class", course.code)


@require_POST
def do_poll(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Change or delete one of the instructor's polls, or choose the lab poll for the room view."""
    course = course_to_edit(request, code)
    try:
        _apply(course, **PollActionForm.read(request.POST))
    except BadRequest as error:
        messages.warning(request, str(error))
    return redirect("class", course.code)


def _apply(course: Course, poll: int | None, phase: str, step: str) -> None:
    """Raises BadRequest."""
    if poll is None:
        own_polls.project_step(course, step)
    elif (found := course.own_polls.filter(pk=poll).first()) is None:
        raise BadRequest(tr("This question no longer exists."))
    elif phase == "delete":
        found.delete()
    elif phase:
        own_polls.set_phase(found, phase)


@lru_cache(maxsize=16)
def qr_code(address: str) -> str:
    """Return the QR code of an address as inline SVG."""
    return segno.make(address).svg_inline(scale=5, border=3, omitsize=True, svgclass="qr-code", lineclass=None)
