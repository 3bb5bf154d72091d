"""The view behind *Continue*, which starts or resumes an item of the course."""

from http import HTTPStatus

from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_http_methods

from core.lib.language import tr, translate_noted
from core.models import LabRun
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.jobs.protocol import JobFailed
from core.teaching.demos.views import start_demo
from core.teaching.drills.starting import set_up_error, start_drill
from core.teaching.exercise_format.question import Truth
from core.teaching.game_days.starting import start_game_day
from core.teaching.labs.lab_references import lesson_text
from core.teaching.labs.next_item import NextItem
from core.teaching.labs.views import start_lab
from core.teaching.learning_path.reviews import Offer, close, offer_for
from core.teaching.parsing.text import html_without_dashboard
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.progress import Item, progress_of
from core.teaching.runs.records import Fact
from core.teaching.runs.shuffling import shuffled
from core.teaching.runs.start_lock import start_lock
from core.teaching.topics.topics import DEMO, GAME_DAY, LAB
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.guards.middleware import refusal
from core.web.common.security import HtmxHttpRequest


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def continue_course(request: HtmxHttpRequest) -> HttpResponse:
    """Open the item `item`, the one that follows `after`, or else the next one. A GET only shows which that is."""
    visitor = visitor_of(request)
    if visitor.enrollment is None and Permission.MAKE not in visitor.rights():
        return refusal(request, visitor)
    if (review := _review(request)) is not None:
        return review
    if visitor.enrollment is not None:
        return _to_assignments(request)
    if request.method == "GET":
        return _page(request, NextItem(request).item)
    with start_lock("user", visitor.user.pk if visitor.user else 0):  # a second click resumes what the first started
        if (item := _requested(request)) is None:
            return redirect("learn-continue")
        try:
            return redirect(open_item(item))
        except BadCluster as error:
            return _page(request, item, translate_noted(str(error)))
        except JobFailed as error:
            return _page(request, item, set_up_error(item.name, error))


def redirect_to_review(request: HtmxHttpRequest) -> HttpResponse | None:
    """Return a redirect to the offer of a review, if one is due."""
    return redirect(reverse("learn-continue", query=_position(request))) if offer_for(request) else None


def _review(request: HtmxHttpRequest) -> HttpResponse | None:
    """Show the offer, or store the response to it. Return None to go on to an exercise."""
    if request.method == "POST" and "review" not in request.POST:
        return None if "item" in request.POST else redirect_to_review(request)
    if (offer := offer_for(request)) is None:
        return None
    context = {"offer": offer, "position": _position(request), **_question_context(request, offer)}
    if request.POST.get("review") == offer.key:
        if "check" not in request.POST:
            close(offer, visitor_of(request))
            if "item" in request.POST and offer.resumes_run:
                mistake = offer.mistake
                LabSession(mistake.run, mistake.lab).go_to(mistake.lab.steps.index(mistake.step))
            return None
        if context.get("fact"):
            close(offer, visitor_of(request))
    return render(request, "learn/continue.html", context)


def _question_context(request: HtmxHttpRequest, offer: Offer) -> dict[str, object]:
    if offer.question is None:
        return {}
    step, choices, correct = offer.question
    given = request.POST.get("answer") if request.POST.get("review") == offer.key else None
    return {
        "text": html_without_dashboard(lesson_text(offer.mistake.lab, step.text)),
        "question": shuffled(step.question, offer.mistake.run),
        "fact": Fact(step.question, given, Truth(correct)) if given in choices else None,
    }


def _position(request: HtmxHttpRequest) -> dict[str, str]:
    """Return the fields that say where Continue leads after the review."""
    fields = request.POST or request.GET
    return {name: fields.get(name, "") for name in ("after", "assignment") if name in fields}


def _to_assignments(request: HtmxHttpRequest) -> HttpResponse:
    """The assignments of the class are a student's course."""
    if request.method == "GET":
        return redirect("my-labs")
    return redirect("next-assignment", preserve_request=True)


def _requested(request: HtmxHttpRequest) -> Item | None:
    """Raises Http404 if the form names an unknown item."""
    if not (key := request.POST.get("item")):
        return NextItem(request, request.POST.get("after", "")).item
    item = progress_of(request).everything.find(key)
    if item is None or item.exercise is None:
        raise Http404(tr("the course has no such item"))
    return item


def open_item(item: Item) -> str:
    """Resume or start an item, and return its page. Raises BadCluster or JobFailed."""
    return _resume(item) if item.can_resume else _start(item)


def _resume(item: Item) -> str:
    """Make the item the visitor's position in the course, and return its page."""
    with turn():
        LabRun.objects.filter(cluster__name=item.attempts[-1].cluster).update(moved=WallClock().wall())
    return item.url


def _start(item: Item) -> str:
    """Start an attempt, and return its page. Raises BadCluster or JobFailed."""
    if item.kind == DEMO:
        return reverse("showing", args=[start_demo(item.exercise).name])
    if item.kind == LAB:
        run = start_lab(item.exercise)
    elif item.kind == GAME_DAY:
        run = start_game_day(item.exercise)
    else:
        run = start_drill(item.name)
    return reverse("lab", args=[run.cluster.name])


def _page(request: HtmxHttpRequest, item: Item | None, problem: str = "") -> HttpResponse:
    course = progress_of(request).course
    context: dict[str, object] = {"item": item, "problem": problem, "course": course}
    if item is None:
        context["unavailable"] = [each for each in course.items if not each.is_passed]
    return render(request, "learn/continue.html", context, status=HTTPStatus.CONFLICT if problem else HTTPStatus.OK)
