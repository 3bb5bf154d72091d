"""What the room view shows in each step of a debrief. A slide holds only what the class may see in that step."""

from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from core.models import LiveDrill
from core.teaching.classes.live_drills.challenge.slides import events_context, kubernetes_context
from core.teaching.classes.live_drills.debrief import chain
from core.teaching.classes.live_drills.debrief.chain_page import scene_number
from core.teaching.classes.live_drills.debrief.comparison import Comparison, TeamReport, labels_of
from core.teaching.classes.live_drills.debrief.diagnosis import poll_chart
from core.teaching.classes.live_drills.debrief.solution import links_of, solution_of
from core.teaching.classes.live_drills.debrief.steps import (
    POLL_KINDS,
    TEAMS_IN_OVERVIEW,
    Kind,
    Step,
    current_step,
    drill_of,
    steps_of,
)
from core.teaching.classes.room.chart import Chart
from core.teaching.drills.drill_lab import DrillLab

CHANGES_ON_SLIDE = 4
FAULTS_IN_OVERVIEW = 5
FAULTS_BESIDE_TEAM = 2  # with more, only the overview explains their letters


@dataclass(frozen=True, slots=True)
class Slide:
    """A step, and the context of its template."""

    step: Step
    context: dict[str, Any]

    @property
    def template(self) -> str:
        """The template that draws the step."""
        return f"classroom/live/debrief/slides/{self.step.kind}.html"


def slide_of(live: LiveDrill) -> Slide | Chart | None:
    """Return the current step, or the chart of its poll. Return None while the room sees the board."""
    if live.state != LiveDrill.State.DEBRIEF or "step" not in live.debrief:
        return None
    drill = drill_of(live)
    step = current_step(live, steps_of(live, drill))
    if step.kind == Kind.OVERVIEW:
        first = TEAMS_IN_OVERVIEW * (step.number - 1)
        comparison = Comparison(live)
        teams = comparison.teams[first : first + TEAMS_IN_OVERVIEW]
        faults_max = len(comparison.board.events) or FAULTS_IN_OVERVIEW  # events have short titles
        return Slide(step, overview_context(comparison, teams, faults_max))
    if step.kind == Kind.TEAM:
        team = next(each for each in Comparison(live).teams if each.row.team.number == step.number)
        return Slide(step, team_context(team, CHANGES_ON_SLIDE))
    if step.kind == Kind.EVENTS:
        return Slide(step, events_context(Comparison(live)))
    if step.kind == Kind.KUBERNETES:
        return Slide(step, kubernetes_context(Comparison(live)))
    if drill is None or step.kind == Kind.BOARD:
        return None
    if step.kind in POLL_KINDS:
        return poll_chart(live, drill, step.kind)
    if step.kind == Kind.LINK:
        return Slide(step, _link_context(live, drill, step.number))
    if step.kind == Kind.CHAIN:
        return Slide(step, {"links": links_of(drill, chain.request_chain(live, drill))})
    return Slide(step, {"solution": solution_of(drill)})


def overview_context(comparison: Comparison, teams: list[TeamReport], faults_max: int) -> dict[str, Any]:
    """Return the context of `classroom/live/debrief/slides/overview.html`."""
    marks = comparison.marks()
    return {
        "board": comparison.board,
        "faults": comparison.faults[:faults_max],
        "omitted": len(comparison.faults[faults_max:]),
        "teams": teams,
        "marks": marks,
        "labels": labels_of(marks),
    }


def team_context(team: TeamReport, most: int) -> dict[str, Any]:
    """Return the context of `classroom/live/debrief/slides/team.html`, with at most so many numbered changes."""
    comparison, changes = team.comparison, team.shown_changes(most)
    marks = comparison.marks(changes, team.row.repaired)
    return {
        "board": comparison.board,
        "faults": comparison.faults if len(comparison.faults) <= FAULTS_BESIDE_TEAM else [],
        "team": team,
        "changes": changes,
        "has_commands": any(change.command for change in team.changes),
        "omitted": len(team.changes) - len(changes),
        "last_commands": [] if changes else team.last_commands(most),
        "marks": marks,
        "fault_marks": comparison.marks(),
        "labels": labels_of(marks),
    }


def _link_context(live: LiveDrill, drill: DrillLab, number: int) -> dict[str, Any]:
    stored = chain.request_chain(live, drill)
    links = links_of(drill, stored)
    scene = scene_number(links, number)
    page = reverse("live-debrief-chain", args=[live.course.code, live.pk])
    return {
        "link": links[number - 1],
        "number": number,
        "total": len(links),
        "diagram_url": f"{page}#{scene}" if scene else "",
        "percent": None if chain.is_complete(stored) else stored.get("percent", 0),
    }
