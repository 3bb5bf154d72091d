"""What all teams of a live challenge have in common: its end, its events, and what Kubernetes did on the copy.

The team *Doing nothing* keeps the scenario as its result, so that the board and the debrief need no cluster.
"""

from dataclasses import asdict, dataclass

from core.models import LiveDrill, Team
from core.models.live_drills import DOING_NOTHING
from core.simulator.faults.experiments.steps import Step
from core.teaching.challenges.catalog import challenge_named
from core.teaching.challenges.scenario import events_of


@dataclass(frozen=True, slots=True)
class Scenario:
    """All times are virtual seconds from the start.

    service      the `NAMESPACE/NAME` of the Service whose requests count
    experiment   the chaos experiment, with its targets
    counts       as in `ChallengeRun.kubernetes`
    writes       for each role, the seconds in which its real loop wrote
    """

    service: str
    seconds: int
    experiment: str
    counts: dict[str, list[int]]
    writes: dict[str, list[int]]

    def events_until(self, seconds: float) -> list[Step]:
        """Return the events that are due by a time. Later ones are secret."""
        return [event for event in events_of(self.experiment) if seconds > 0 and event.at <= seconds]


def store_scenario(live: LiveDrill, scenario: Scenario) -> None:
    """Store the scenario, and create *Doing nothing* if necessary."""
    live.teams.update_or_create(number=DOING_NOTHING, defaults={"result": asdict(scenario)})


def scenario_in(live: LiveDrill, teams: list[Team]) -> Scenario | None:
    """Return the scenario from the teams of a live drill. Return None for a drill, and before the start."""
    if live.kind != LiveDrill.Kind.CHALLENGE:
        return None
    stored = next((team.result for team in teams if team.number == DOING_NOTHING), None)
    return Scenario(**stored) if stored else None


def end_time(live: LiveDrill) -> float | None:
    """Return the virtual time at which a challenge ends. A drill has none."""
    if live.kind != LiveDrill.Kind.CHALLENGE or live.began is None:
        return None
    return live.began + challenge_named(live.exercise).seconds
