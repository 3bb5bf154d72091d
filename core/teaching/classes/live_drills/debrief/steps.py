"""The steps of a debrief, in order. They follow from the drill and the teams, so only the current one is stored."""

from dataclasses import dataclass
from enum import StrEnum
from math import ceil

from core.lib.language import marked, tr
from core.models import LiveDrill
from core.teaching.classes.live_drills.teams import student_teams
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.starting import drill_named
from core.teaching.exercise_format.loading.registry import UnknownLab


class Kind(StrEnum):
    """What a step shows. The three steps of the poll have the names of its phases."""

    BOARD = "board"
    POLL = "open"
    RESPONSES = "responses"
    ANSWER = "answer"
    LINK = "link"
    CHAIN = "chain"
    CAUSE = "cause"
    REPAIR = "repair"
    EVENTS = "events"
    KUBERNETES = "kubernetes"
    OVERVIEW = "overview"
    TEAM = "team"
    END = "end"


TEAMS_IN_OVERVIEW = 10  # more would be too small for the back row
POLL_KINDS = (Kind.POLL, Kind.RESPONSES, Kind.ANSWER)
TITLES = {
    Kind.BOARD: marked("The final board"),
    Kind.POLL: marked("Poll: the diagnosis"),
    Kind.RESPONSES: marked("The responses"),
    Kind.ANSWER: marked("The correct answer"),
    Kind.LINK: marked("Link {number} of the chain"),
    Kind.CHAIN: marked("The whole chain"),
    Kind.CAUSE: marked("The cause"),
    Kind.REPAIR: marked("The repair"),
    Kind.EVENTS: marked("The events of the challenge"),
    Kind.KUBERNETES: marked("What Kubernetes did"),
    Kind.OVERVIEW: marked("All teams"),
    Kind.TEAM: marked("Team {number}"),
    Kind.END: marked("Each team’s own debrief"),
}


@dataclass(frozen=True, slots=True)
class Step:
    """`number` is that of a link, a page of the overview or a team, from 1."""

    kind: Kind
    number: int = 0

    @property
    def key(self) -> str:
        """The name under which the step is stored and posted."""
        return f"{self.kind}-{self.number}" if self.number else str(self.kind)

    @property
    def title(self) -> str:
        """The name on the console, in the reader's language."""
        if self.kind == Kind.OVERVIEW and self.number > 1:
            return tr("All teams, page {number}", number=self.number)
        return tr(TITLES[self.kind], number=self.number)


def drill_of(live: LiveDrill) -> DrillLab | None:
    """Return the drill that the teams had. Return None for a challenge, and for a drill that has been removed."""
    if live.kind != LiveDrill.Kind.DRILL:
        return None
    try:
        return DrillLab(drill_named(live.exercise, live.seed, live.edition))
    except UnknownLab:
        return None


def steps_of(live: LiveDrill, drill: DrillLab | None) -> list[Step]:
    """Return all steps. If its drill has been removed, the debrief only compares the teams."""
    teams = [Step(Kind.TEAM, number) for number in student_teams(live).values_list("number", flat=True)]
    pages = ceil(len(teams) / TEAMS_IN_OVERVIEW)
    comparison = [*(Step(Kind.OVERVIEW, number) for number in range(1, pages + 1)), *teams]
    if live.kind == LiveDrill.Kind.CHALLENGE:
        return [Step(Kind.BOARD), Step(Kind.EVENTS), *comparison, Step(Kind.KUBERNETES)]
    if drill is None:
        return [Step(Kind.BOARD), *comparison]
    poll = [] if drill.card.is_task else [Step(kind) for kind in POLL_KINDS]
    links = [Step(Kind.LINK, number) for number in range(1, len(drill.debrief.chain) + 1)]
    chain = [*links, Step(Kind.CHAIN)] if links else []
    return [Step(Kind.BOARD), *poll, *chain, Step(Kind.CAUSE), Step(Kind.REPAIR), *comparison, Step(Kind.END)]


def current_step(live: LiveDrill, steps: list[Step]) -> Step:
    """Return the stored step, or else the first."""
    stored = live.debrief.get("step")
    return next((step for step in steps if step.key == stored), steps[0])
