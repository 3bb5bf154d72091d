"""The form for a new live drill, which also creates a class if the instructor has none."""

import secrets
from typing import Any

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from core.lib.language import marked, noted, tr
from core.models import Course, LiveDrill
from core.teaching.challenges.catalog import challenges
from core.teaching.classes import dates
from core.teaching.classes.class_settings import courses
from core.teaching.classes.console.actions import ANONYMOUS, record_action
from core.teaching.classes.live_drills import lifecycle
from core.teaching.classes.live_drills.console import exercises
from core.teaching.classes.live_drills.console.forms import TEAM_SIZES, NewLiveDrillForm
from core.teaching.classes.live_drills.lookup import current_live_drill
from core.teaching.drills.starting import drill_named
from core.teaching.exercise_format.loading.private_uploads import hidden_from
from core.teaching.exercise_format.loading.registry import UnknownLab, outage_names
from core.web.common.access.visitor import visitor_of
from core.web.common.errors import BadRequest
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.actions import person
from core.web.dashboard.templatetags.navigation import configures

PREPARED = noted("{who} prepared a live drill")
UNKNOWN_EXERCISE = marked("choose an exercise from the list")


@require_http_methods(["GET", "POST"])
def new_live_drill(request: HtmxHttpRequest) -> HttpResponse:
    """Show the form, or prepare a live drill. An htmx request gets the further exercises, which are slow to read."""
    problem = ""
    if request.method == "POST":
        try:
            return redirect("live-console", _prepare(request).code)
        except BadRequest as error:
            problem = str(error)
    if request.htmx:
        further = exercises.further_exercises(hidden_from(request))
        return render(request, "classroom/live/console/exercises.html", {"exercises": further})
    values = request.POST or request.GET
    chosen = values.get("exercise")
    context = {**form_context(request), "values": values, "problem": problem}
    context["previous_team_size"] = _previous_team_size(context["open_classes"], values.get("course"))
    context["chosen_class"] = next(
        (each for each in context["open_classes"] if each.code == values.get("course")), None
    )
    if "all" in values or (chosen and chosen not in outage_names()):
        context["further_exercises"] = exercises.further_exercises(hidden_from(request))
    return render(request, "classroom/live/console/new.html", context, status=400 if problem else 200)


def form_context(request: HtmxHttpRequest) -> dict[str, Any]:
    """Return what `classroom/live/console/form.html` needs."""
    return {
        "outages": exercises.built_in_outages(),
        "challenges": exercises.offered_challenges(),
        "open_classes": _open_classes(request),
        "team_sizes": TEAM_SIZES,
        "previous_team_size": "",
        "time_zones": dates.time_zones(),
        "request_key": secrets.token_hex(16),
    }


def _open_classes(request: HtmxHttpRequest) -> list[Course]:
    not_ended = Course.objects.filter(closed=None).order_by("-opened")
    return [course for course in not_ended if configures(visitor_of(request), course)]


def _previous_team_size(classes: list[Course], code: str | None) -> str:
    """Students keep their teams only if the next live drill has this size. It is empty for a class's first one."""
    previous = LiveDrill.objects.filter(course__in=classes, course__code=code).order_by("pk").last()
    return str(previous.team_size) if previous else ""


def _prepare(request: HtmxHttpRequest) -> Course:
    fields = NewLiveDrillForm.read(request.POST)
    kind, name = _chosen_exercise(request, fields["exercise"])
    course = _existing_class(request, fields["course"]) if fields["course"] else _new_class(request, fields)
    earlier = current_live_drill(course)
    if lifecycle.prepare(course, name, fields["team_size"], kind=kind) != earlier:
        record_action(course, PREPARED.format(who=person(request) or ANONYMOUS))
    return course


def _chosen_exercise(request: HtmxHttpRequest, choice: str) -> tuple[str, str]:
    """Return the kind and the name. Raises BadRequest."""
    name = choice.removeprefix(exercises.CHALLENGE_PREFIX)
    if name != choice and name in challenges():
        return LiveDrill.Kind.CHALLENGE, name
    _check_exercise(request, choice)
    return LiveDrill.Kind.DRILL, choice


def _check_exercise(request: HtmxHttpRequest, name: str) -> None:
    try:
        is_offered = bool(name) and name not in hidden_from(request) and exercises.is_suitable(drill_named(name))
    except UnknownLab:
        is_offered = False
    if not is_offered:
        raise BadRequest(tr(UNKNOWN_EXERCISE))


def _existing_class(request: HtmxHttpRequest, code: str) -> Course:
    course = courses.find(code)
    if course is None or not configures(visitor_of(request), course):
        raise BadRequest(tr("choose a class from the list"))
    return course


def _new_class(request: HtmxHttpRequest, fields: dict[str, Any]) -> Course:
    user = request.user if request.user.is_authenticated else None
    key = repr(fields) if fields["request_key"] else ""
    return courses.create(fields["name"], fields["time_zone"], user, request_key=key)
