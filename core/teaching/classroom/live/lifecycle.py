"""Moves a live drill from one state to the next. No other module changes `LiveDrill.state`."""

from core.journal.actors import TEACHER
from core.models import Course, LiveDrill
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.loop import control
from core.teaching.classroom.live.lookup import clusters_of
from core.teaching.classroom.live.starting import create_clusters

State = LiveDrill.State


def prepare(course: Course, exercise: str, team_size: int, seed: int, kind: str = LiveDrill.Kind.DRILL) -> LiveDrill:
    """Create a live drill that students can join."""
    with turn():
        return course.live_drills.create(
            kind=kind, exercise=exercise, team_size=team_size, seed=seed, created=WallClock().wall()
        )


def start(live: LiveDrill) -> None:
    """Create the clusters, and run their clocks."""
    _set_state(live, State.STARTING)
    create_clusters(live)
    resume(live)


def pause(live: LiveDrill) -> None:
    """Stop the clocks of all teams."""
    _set_state(live, State.PAUSED)
    for cluster in clusters_of(live):
        control.pause(cluster, by=TEACHER)


def resume(live: LiveDrill) -> None:
    """Run the clocks of all teams."""
    _set_state(live, State.RUNNING)
    for cluster in clusters_of(live):
        control.resume(cluster, by=TEACHER)


def end(live: LiveDrill) -> None:
    """Stop the clocks for good, and begin the debrief."""
    assert live.began is not None, "the live drill has started"
    pause(live)
    live.seconds = min(WallClock().now(cluster) for cluster in clusters_of(live)) - live.began
    live.ended = WallClock().wall()
    with turn():
        live.save(update_fields=["seconds", "ended"])
    _set_state(live, State.DEBRIEF)


def finish(live: LiveDrill) -> None:
    """Give the console and the room view back to the assignments."""
    _set_state(live, State.FINISHED)


def _set_state(live: LiveDrill, state: LiveDrill.State) -> None:
    live.state = state
    with turn():
        live.save(update_fields=["state"])
