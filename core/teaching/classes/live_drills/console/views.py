"""The live console, which replaces a class's console until its live drill is finished."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_POST
from django_htmx.http import HttpResponseClientRefresh

from core.lib.language import noted, tr
from core.models import Course, LiveDrill
from core.simulator.engine.clock import WallClock
from core.teaching.classes.console.actions import ANONYMOUS, StalePage, last_action, record_action, stale_page
from core.teaching.classes.live_drills import lifecycle, teams
from core.teaching.classes.live_drills.board import read_board
from core.teaching.classes.live_drills.console import exercises
from core.teaching.classes.live_drills.console.forms import TEAM_SIZES, LiveActionForm, MoveForm, TeamSizeForm
from core.teaching.classes.live_drills.console.rows import lineups_of, rows_of
from core.teaching.classes.live_drills.debrief.controls import controls_context
from core.teaching.classes.live_drills.deletion import delete_live_drill
from core.teaching.classes.live_drills.lookup import clusters_of, current_live_drill
from core.teaching.classes.lookup import course_with
from core.teaching.classes.room.views import console_context
from core.web.common.access.visitor import visitor_of
from core.web.common.errors import BadRequest
from core.web.common.forms import UNKNOWN_ACTION
from core.web.common.origins import absolute_url
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.actions import person
from core.web.dashboard.templatetags.navigation import configures

State = LiveDrill.State


@ensure_csrf_cookie
@require_GET
def live_console(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show the live console. An htmx request gets the part that changes, which has no fields to fill in."""
    course = course_with(code)
    live = current_live_drill(course)
    if live is None:
        return HttpResponseClientRefresh() if request.htmx else redirect("class", course.code)
    if request.htmx and request.GET.get("shown") not in (None, _layout_of(live)):
        return HttpResponseClientRefresh()
    context = _status_context(request, live)
    if request.htmx:
        return render(request, "classroom/live/console/status.html", context)
    address = absolute_url(request, reverse("join-class", args=[course.code]))
    context |= {
        "title": exercises.title_of(live),
        "layout": _layout_of(live),
        "address": address,
        "graded_uses": exercises.graded_uses(live),
        "earlier_live_drills": exercises.finished_live_drills(course),
    }
    return render(request, "classroom/live/console.html", context)


def _layout_of(live: LiveDrill) -> str:
    """The page is loaded again when this changes. A pause keeps the page, and so what the instructor has entered."""
    phase = "debrief" if live.is_over else "drill" if live.is_in_progress else "joining"
    return f"{live.pk}-{phase}"


def _status_context(request: HtmxHttpRequest, live: LiveDrill) -> dict[str, Any]:
    course = live.course
    can_act = configures(visitor_of(request), course)
    lineups = lineups_of(live)
    context = console_context(request, course, None, live.poll_id) | {
        "course": course,
        "live": live,
        "can_act": can_act,
        "is_secret": False,
        "said": last_action(course),
        "since": WallClock().wall() - course.acted,
        "lineups": lineups,
        "student_count": sum(len(lineup.members) for lineup in lineups),
    }
    if live.state == State.STARTING:
        context |= {"clusters_created": clusters_of(live).count(), "clusters_needed": len(lineups) + 1}
    if live.is_in_progress or live.is_over:
        board = read_board(live)
        context |= {"board": board, "rows": rows_of(live, board.rows, is_masked=not can_act)}
        context["asking_count"] = sum(row.asks_for_help for row in board.rows)
    if live.is_over:
        context |= controls_context(live)
    return context


@require_GET
def change_teams(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Return the forms that change the teams, for htmx."""
    course = course_with(code)
    live = current_live_drill(course)
    if live is None:
        return HttpResponseClientRefresh()
    context = {"course": course, "live": live, "lineups": lineups_of(live), "team_sizes": TEAM_SIZES}
    return render(request, "classroom/live/console/change_teams.html", context)


@require_POST
def do(request: HtmxHttpRequest, code: str, action: str) -> HttpResponse:
    """Apply an instructor's action. The console's log gets it only if it has succeeded."""
    course = course_with(code)
    if action not in ACTIONS:
        raise Http404(tr(UNKNOWN_ACTION, name=action, names=", ".join(ACTIONS)))
    message, run = ACTIONS[action]
    try:
        live = _displayed_live_drill(course, request.POST)
        run(live, request.POST)
        record_action(course, message.format(who=person(request) or ANONYMOUS))
    except (BadRequest, StalePage) as error:
        messages.error(request, str(error))
    except LiveDrill.DoesNotExist, Course.DoesNotExist:
        messages.error(request, tr(lifecycle.WRONG_STATE))
    else:
        if request.htmx and action in ("pause", "resume"):
            live.course = course
            return render(request, "classroom/live/console/status.html", _status_context(request, live))
    return HttpResponseClientRefresh() if request.htmx else redirect("class", course.code)


def _displayed_live_drill(course: Course, data: QueryDict) -> LiveDrill:
    """Raises BadRequest, StalePage or LiveDrill.DoesNotExist."""
    fields = LiveActionForm.read(data)
    if fields["seen"] not in (None, course.acts):
        raise stale_page(course)
    if fields["live"] is not None:
        return course.live_drills.get(pk=fields["live"])
    return course.live_drills.exclude(state=State.FINISHED).get()


def _move(live: LiveDrill, data: QueryDict) -> None:
    fields = MoveForm.read(data)
    member = live.members.filter(enrollment=fields["student"] or 0).first()
    if member is None:
        raise BadRequest(tr("choose a student from the list"))
    numbered = {team.number: team for team in teams.student_teams(live)}
    if fields["team"] is not None and fields["team"] not in numbered:
        raise BadRequest(tr(teams.UNKNOWN_TEAM))
    teams.move(member, numbered.get(fields["team"]))


def _regroup(live: LiveDrill, data: QueryDict) -> None:
    teams.regroup(live, TeamSizeForm.read(data)["team_size"])


def _delete(live: LiveDrill, data: QueryDict) -> None:
    if live.state != State.FINISHED:
        raise BadRequest(tr("finish the live drill before you delete it"))
    delete_live_drill(live)


ACTIONS: dict[str, tuple[str, Callable[[LiveDrill, QueryDict], None]]] = {
    "start": (noted("{who} started the live drill"), lambda live, _: lifecycle.start(live)),
    "cancel": (noted("{who} canceled the live drill"), lambda live, _: lifecycle.cancel(live)),
    "pause": (noted("{who} paused the live drill"), lambda live, _: lifecycle.pause(live)),
    "resume": (noted("{who} resumed the live drill"), lambda live, _: lifecycle.resume(live)),
    "end": (noted("{who} ended the live drill"), lambda live, _: lifecycle.end(live)),
    "finish": (noted("{who} finished the live drill"), lambda live, _: lifecycle.finish(live)),
    "move": (noted("{who} moved a student to another team"), _move),
    "regroup": (noted("{who} formed new teams"), _regroup),
    "delete": (noted("{who} deleted a live drill"), _delete),
}
"""The message for the log and the function of each action, by the last segment of its URL."""
