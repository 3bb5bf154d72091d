"""The student's side of an instructor's own poll."""

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from core.models import Enrollment, OwnPoll
from core.teaching.classes.lookup import enrollment_in
from core.teaching.classes.room import own_polls
from core.teaching.classes.room.forms import VoteForm
from core.web.common.errors import BadRequest
from core.web.common.security import HtmxHttpRequest


@never_cache
@require_http_methods(["GET", "POST"])
def ballot(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Take a vote, and return the active poll of a class as a part of another page."""
    enrollment = enrollment_in(request, code)
    if enrollment is None:
        return HttpResponse() if request.htmx else redirect("join-class", code)
    poll = own_polls.active_poll(enrollment.course)
    is_refused = request.method == "POST" and not _vote(request, poll, enrollment)
    if not request.htmx:
        return redirect("my-labs")
    context: dict[str, object] = {"code": code, "poll": poll, "is_refused": is_refused}
    if poll is not None:
        context |= {
            "labels": own_polls.labels_of(poll),
            "chosen": poll.votes.filter(enrollment=enrollment).values_list("choice", flat=True).first(),
            "correct": poll.correct if poll.phase == OwnPoll.Phase.ANSWER else None,
        }
    return render(request, "classroom/room/ballot.html", context)


def _vote(request: HtmxHttpRequest, poll: OwnPoll | None, enrollment: Enrollment) -> bool:
    """A vote counts only for the poll that the student's page showed."""
    try:
        fields = VoteForm.read(request.POST)
    except BadRequest:
        return False
    if poll is None or fields["poll"] != poll.pk or fields["choice"] is None:
        return False
    return own_polls.vote(poll.pk, enrollment, fields["choice"])
