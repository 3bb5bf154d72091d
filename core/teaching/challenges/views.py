"""The page that opens a challenge, the dashboard on which you play it, and its panel."""

from contextlib import AbstractContextManager
from http import HTTPStatus
from typing import Any

from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_http_methods
from django_htmx.http import HttpResponseClientRedirect

from core.journal.actors import author
from core.lib.language import tr, translate_noted
from core.models import ChallengeRun
from core.models.cluster_ownership import live_drill_state
from core.models.team_roles import team_roles
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.engine.loop import control
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.teaching.challenges import starting
from core.teaching.challenges.activity import ChallengeActivity
from core.teaching.challenges.catalog import DEFAULT, challenge_named
from core.teaching.challenges.forms import read_roles, read_seed
from core.teaching.challenges.panel import panel_context, team_context
from core.teaching.challenges.progress import Phase, progress_of
from core.teaching.challenges.starting import NOT_STARTED
from core.teaching.scripts import jobs
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.errors import BadRequest, NotNow, UnknownAction
from core.web.common.forms import UNKNOWN_ACTION
from core.web.common.found import cluster_named
from core.web.common.guards.middleware import refusal
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.actions import person
from core.web.dashboard.views.commands import command
from core.web.dashboard.views.dashboard import context_of

EARLIER_MAX = 5  # runs that the start page lists
PHASES = {
    "start": (Phase.READY,),
    "pause": (Phase.RUNNING,),
    "resume": (Phase.PAUSED,),
    "explore": (Phase.FINISHED, Phase.EXPLORING, Phase.LOST),
    "same-seed": tuple(Phase),
    "new-seed": tuple(Phase),
}
"""The phases in which each action applies. In another one, its page was out of date."""


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def start_page(request: HtmxHttpRequest) -> HttpResponse:
    """Describe the challenge. A POST creates its cluster, from the optional field `seed`."""
    visitor = visitor_of(request)
    if visitor.enrollment is None and Permission.MAKE not in visitor.rights():
        return refusal(request, visitor)
    if request.method == "GET":
        return _start_page(request)
    try:
        with _jobs_of(request):
            run = starting.create_challenge(challenge_named(DEFAULT), read_seed(request.POST))
    except BadRequest as error:
        return _start_page(request, str(error), HTTPStatus.BAD_REQUEST)
    except (BadCluster, JobFailed) as error:
        return _start_page(request, tr(NOT_STARTED, why=translate_noted(str(error))), HTTPStatus.CONFLICT)
    return redirect("challenge-run", run.cluster.name)


def _start_page(
    request: HttpRequest,
    problem: str = "",
    status: int = HTTPStatus.OK,
) -> HttpResponse:
    visitor = visitor_of(request)
    context: dict[str, Any] = {"challenge": challenge_named(DEFAULT), "problem": problem}
    if visitor.enrollment is not None:
        assignments = visitor.enrollment.course.assignments.filter(kind=ChallengeActivity.kind)
        has_opened = Q(opens=None) | Q(opens__lte=WallClock().wall())
        context |= {"is_student": True, "assignment": assignments.filter(has_opened).last()}
    else:
        jobs.prepare()
        runs = ChallengeRun.objects.filter(cluster__owner=visitor.user, cluster__guest=False)
        context["runs"] = runs.select_related("cluster").order_by("-pk")[:EARLIER_MAX]
    return render(request, "challenges/start.html", context, status=status)


@ensure_csrf_cookie
@require_GET
def run_page(request: HttpRequest, name: str) -> HttpResponse:
    """Show the dashboard, with the panel below it."""
    run = _run_in(name)
    context = context_of(request, run.cluster) | _panel_context(request, run)
    return render(request, "challenges/run.html", context)


@require_GET
def panel(request: HttpRequest, name: str) -> HttpResponse:
    """Return the panel. With `?text`, it is that of the text view."""
    return render(request, "challenges/panel.html", _panel_context(request, _run_in(name)))


@command
def do(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Perform the action in the field `do`, and return the panel."""
    run, action = _run_in(name), request.POST.get("do", "")
    if action not in PHASES:
        raise UnknownAction(tr(UNKNOWN_ACTION, name=action, names=", ".join(PHASES)))
    applies = progress_of(run).phase in PHASES[action]
    if applies:
        _perform(request, run, action)
    is_text = "text" in request.GET
    if not request.htmx:
        return redirect("text" if is_text else "challenge-run", name)
    if applies and action == "explore" and not is_text:
        return HttpResponseClientRedirect(f"{reverse('stage', args=[name])}?challenge")
    return render(request, "challenges/panel.html", _panel_context(request, _run_in(name)))


def _perform(request: HttpRequest, run: ChallengeRun, action: str) -> None:
    cluster = run.cluster
    by = author(cluster, person(request))
    match action:
        case "start":
            starting.set_roles(cluster, read_roles(request.POST), by=by)
            starting.resume(run, by=by)
        case "pause":
            control.pause(cluster, by=by)
        case "resume":
            starting.resume(run, by=by)
        case "explore":
            starting.explore(cluster, by=by)
        case _:
            seed = run.seed if action == "same-seed" else starting.random_seed()
            _play_again(request, run, seed, by)


def _play_again(request: HttpRequest, run: ChallengeRun, seed: int, by: str) -> None:
    try:
        with _jobs_of(request):
            starting.start_challenge(run.cluster, challenge_named(run.challenge), seed, by=by)
    except JobFailed as error:
        raise NotNow(tr(NOT_STARTED, why=translate_noted(str(error)))) from None


def _panel_context(request: HttpRequest, run: ChallengeRun) -> dict[str, Any]:
    """In a live drill, only the instructor's console controls the clock."""
    progress, visitor = progress_of(run), visitor_of(request)
    is_live = run.cluster.guest and live_drill_state(run.cluster.name) is not None
    can_act = not is_live and Permission.WORK in visitor.offered(run.cluster.name).split()
    if can_act and progress.phase in (Phase.READY, Phase.RUNNING, Phase.PAUSED):
        starting.stop_at_end(run)
    context = panel_context(run, progress) | {"can_act": can_act, "is_text": "text" in request.GET}
    return context | team_context(team_roles(visitor.member)) if is_live else context


def _run_in(name: str) -> ChallengeRun:
    cluster = cluster_named(name)
    run = get_object_or_404(ChallengeRun, cluster=cluster)
    run.cluster = cluster
    return run


def _jobs_of(request: HttpRequest) -> AbstractContextManager[None]:
    return jobs.using(JobClient("set-up", requester_for(visitor_of(request))))
