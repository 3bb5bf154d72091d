"""The whole debrief as one HTML file, and the teams' times as CSV. Neither names a student."""

import secrets
from typing import Any

from django.template.loader import render_to_string

from core.lib.language import ENGLISH, speaking
from core.models import LiveDrill, OwnPoll
from core.teaching.classes import dates
from core.teaching.classes.live_drills.board import Row
from core.teaching.classes.live_drills.challenge.slides import events_context, kubernetes_context
from core.teaching.classes.live_drills.console.exercises import title_of
from core.teaching.classes.live_drills.debrief.chain import wait_for_chain
from core.teaching.classes.live_drills.debrief.chain_page import chain_page
from core.teaching.classes.live_drills.debrief.comparison import Comparison, TeamReport
from core.teaching.classes.live_drills.debrief.diagnosis import poll_chart
from core.teaching.classes.live_drills.debrief.results import WRITES_MAX
from core.teaching.classes.live_drills.debrief.slides import overview_context, team_context
from core.teaching.classes.live_drills.debrief.solution import links_of, solution_of
from core.teaching.classes.live_drills.debrief.steps import drill_of
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.parsing.text import html_without_dashboard
from core.teaching.runs.report import as_csv
from core.web.dashboard.recording.assets import inlined_styles, licenses

STYLES = "css/live-debrief-file.css"
MARKS_MAX = 12  # numbered changes on one chart
FIELDS = (
    "team",
    "members",
    "seconds_to_first_change",
    "seconds_to_restore",
    "seconds_to_repair",
    "checks",
    "api_writes",
    "requests",
    "failed_requests",
)


def debrief_html(live: LiveDrill) -> str:
    """Return the file in the reader's language. Without a request, it cannot leak a session."""
    comparison, drill, nonce = Comparison(live), drill_of(live), secrets.token_hex(16)
    context = {
        "title": title_of(live),
        "date": dates.as_text(live.ended, live.course.time_zone),
        "nonce": nonce,
        "styles": inlined_styles(STYLES),
        "licenses": licenses(),
        "overview": overview_context(comparison, comparison.teams, len(comparison.faults)),
        "teams": [_team_context(team) for team in comparison.teams],
        "drill": _drill_context(live, drill, nonce) if drill else None,
    }
    if comparison.board.scenario:
        context |= {"events": events_context(comparison), "kubernetes": kubernetes_context(comparison)}
    return render_to_string("classroom/live/debrief/file.html", context).strip()


def _team_context(team: TeamReport) -> dict[str, Any]:
    """The list has every change, and the chart has the numbers that fit."""
    return team_context(team, MARKS_MAX) | {"changes": team.shown_changes(WRITES_MAX), "omitted": 0}


def _drill_context(live: LiveDrill, drill: DrillLab, nonce: str) -> dict[str, Any]:
    links = links_of(drill, wait_for_chain(live, drill))
    has_diagrams = any(link.diagram for link in links)
    return {
        "ticket": html_without_dashboard(drill.lab.translations.say(drill.ticket.text)),
        "poll": None if drill.card.is_task else poll_chart(live, drill, OwnPoll.Phase.ANSWER),
        "links": links,
        "diagrams": chain_page(title_of(live), links, has_captions=True, nonce=nonce).decode() if has_diagrams else "",
        "source": drill.debrief.source,
        "solution": solution_of(drill),
    }


def debrief_csv(live: LiveDrill) -> str:
    """Return a row for each team, and for *Kubernetes* and *Doing nothing* if the board has them."""
    with speaking(ENGLISH):
        comparison = Comparison(live)
        rows = [_counts(team.row) | _times(team) for team in comparison.teams]
        rows += map(_counts, filter(None, (comparison.board.kubernetes, comparison.board.doing_nothing)))
        return as_csv(FIELDS, rows)


def _counts(row: Row) -> dict[str, Any]:
    team = {"team": row.name, "members": row.members}
    if not row.has_users:
        return team
    return team | {"requests": row.requests_rounded, "failed_requests": row.failed_rounded}


def _times(team: TeamReport) -> dict[str, Any]:
    times = {
        "seconds_to_first_change": team.first_change,
        "seconds_to_restore": team.restored,
        "seconds_to_repair": team.row.repaired,
    }
    whole_seconds = {field: int(seconds) for field, seconds in times.items() if seconds is not None}
    return whole_seconds | {"checks": team.row.checks, "api_writes": team.result.write_count}
