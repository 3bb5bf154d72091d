"""Moves a live drill from one state to the next. No other module changes `LiveDrill.state`.

Each action first stores the desired state, and then changes the clusters to match. `sync` does only the second part,
so it completes an action that a crash has interrupted. A repeated action changes nothing.
"""

import secrets
from collections.abc import Collection

from core.lib.language import marked, tr
from core.models import Course, Exam, LiveDrill
from core.models.changes import announce_change
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import pinning
from core.teaching.classes.class_settings import courses
from core.teaching.classes.live_drills import clocks, teams
from core.teaching.classes.live_drills.board import store_series
from core.teaching.classes.live_drills.challenge.scenario import end_time
from core.teaching.classes.live_drills.challenge.starting import create_challenge_clusters
from core.teaching.classes.live_drills.debrief import navigation
from core.teaching.classes.live_drills.debrief.results import store_results
from core.teaching.classes.live_drills.deletion import delete_clusters, delete_locked
from core.teaching.classes.live_drills.locking import locked
from core.teaching.classes.live_drills.lookup import clusters_of, current_live_drill
from core.teaching.classes.live_drills.starting import create_clusters
from core.teaching.classes.name_masking.former_names import erase_names
from core.teaching.classes.watching import projection
from core.teaching.drills.starting import DRAWN_MAX
from core.web.common.errors import BadRequest

State = LiveDrill.State

UNATTENDED_SECONDS = 2 * 3600  # of wall-clock time for which it runs without a pause

CLASS_HAS_ENDED = marked("this class has ended; choose another class")
UNFINISHED = marked("this class already has a live drill; finish or cancel it on the class’s console first")
EXAM_IS_RUNNING = marked("students of this class are taking an exam; wait until it has ended, or choose another class")
WRONG_STATE = marked("your action was not applied, because the live drill has changed; check the page and try again")


def prepare(
    course: Course, exercise: str, team_size: int, seed: int | None = None, kind: str = LiveDrill.Kind.DRILL
) -> LiveDrill:
    """Create a live drill that students can join. A repeated request gets the same one. Raises BadRequest."""
    edition = pinning.current_edition(kind, exercise)
    with courses.locked(course) as row:
        if row.closed is not None:
            raise BadRequest(tr(CLASS_HAS_ENDED))
        if live := current_live_drill(course):
            is_repeated = (live.kind, live.exercise, live.team_size) == (kind, exercise, team_size)
            if live.is_over or not is_repeated:
                raise BadRequest(tr(UNFINISHED))
            return live
        if _has_running_exam(course):  # the live console would replace the exam's
            raise BadRequest(tr(EXAM_IS_RUNNING))
        projection.stop(course)  # the room needs the join code
        projection.stop_projecting_cluster(course)
        announce_change(course)
        return course.live_drills.create(
            kind=kind,
            exercise=exercise,
            edition=edition,
            team_size=team_size,
            seed=1 + secrets.randbelow(DRAWN_MAX) if seed is None else seed,
            created=WallClock().wall(),
        )


def cancel(live: LiveDrill) -> None:
    """Delete a live drill that has not started. Raises BadRequest."""
    with locked(live):
        _require(live, [State.WAITING])
        delete_locked(live)


def start(live: LiveDrill) -> None:
    """Create the clusters, and run their clocks. Raises BadRequest, and then the live drill is waiting again.

    A challenge starts paused, so that the students can read their roles.
    """
    with locked(live):
        if not live.awaits_clock:
            _require(live, [State.WAITING, State.STARTING, State.RUNNING])
        if live.state == State.WAITING:
            with courses.locked(live.course):
                teams.prepare_for_start(live)
                _save(live, state=State.STARTING)
        _sync(live)


def pause(live: LiveDrill) -> None:
    """Stop the clocks of all teams at one cluster time. Raises BadRequest."""
    with locked(live):
        _require(live, [State.RUNNING, State.PAUSED])
        _save(live, state=State.PAUSED)
        _sync(live)


def resume(live: LiveDrill) -> None:
    """Run the clocks of all teams. Raises BadRequest."""
    with locked(live):
        _require(live, [State.RUNNING, State.PAUSED] if live.ended is None else [])
        _save(live, state=State.RUNNING, resumed=WallClock().wall())
        _sync(live)


def end(live: LiveDrill) -> None:
    """Stop the clocks for good, store the results, and begin the debrief. Raises BadRequest."""
    with locked(live):
        _require(live, [State.RUNNING, State.PAUSED, State.DEBRIEF])
        if live.ended is None:
            _save(live, state=State.PAUSED, ended=WallClock().wall())
        _sync(live)


def finish(live: LiveDrill) -> None:
    """Give the console and the room view back to the assignments. Raises BadRequest."""
    with locked(live):
        _require(live, [State.DEBRIEF, State.FINISHED])
        with courses.locked(live.course):  # one transaction, so that no step can open another poll in between
            navigation.close(live)
            _save(live, state=State.FINISHED)
            erase_names(live)


def pause_if_unattended(live: LiveDrill) -> bool:
    """Pause a live drill that has run for too long, so that its clusters can be suspended. Return whether it did."""
    with locked(live):
        running_seconds = WallClock().wall() - (live.resumed or live.created)
        is_unattended = live.state == State.RUNNING and running_seconds > UNATTENDED_SECONDS
        if is_unattended:
            _save(live, state=State.PAUSED)
            _sync(live)
        return is_unattended


def sync(live: LiveDrill) -> None:
    """Make the clusters match the stored state, and end the live drill if its class has ended. Raises BadRequest."""
    with locked(live):
        has_class_ended = Course.objects.filter(pk=live.course_id, closed__isnull=False).exists()
        if has_class_ended and live.state in (State.WAITING, State.STARTING):
            delete_locked(live)
            return
        if has_class_ended and live.is_in_progress and live.ended is None:
            _save(live, state=State.PAUSED, ended=WallClock().wall())
        _sync(live)


def _sync(live: LiveDrill) -> None:
    if live.state == State.STARTING:
        _complete_start(live)
    end = end_time(live)
    if live.state == State.RUNNING:
        clusters = list(clusters_of(live))
        clocks.run_together(clusters, end)
        if clocks.have_ended(clusters, end):
            _save(live, state=State.PAUSED, ended=WallClock().wall())
    if live.state == State.PAUSED:
        clocks.stop_together(list(clusters_of(live)), end)
    if live.state == State.PAUSED and live.ended is not None:
        _complete_end(live)


def _complete_start(live: LiveDrill) -> None:
    """The result of a set-up depends on the time, so the copies of an interrupted start cannot be kept."""
    delete_clusters(live)
    is_challenge = live.kind == LiveDrill.Kind.CHALLENGE
    create = create_challenge_clusters if is_challenge else create_clusters
    try:
        create(live)
    except Exception:  # otherwise `sync` would repeat the set-up forever
        delete_clusters(live)
        _save(live, state=State.WAITING, began=None)
        raise
    if is_challenge:
        _save(live, state=State.PAUSED)
    else:
        _save(live, state=State.RUNNING, resumed=WallClock().wall())


def _complete_end(live: LiveDrill) -> None:
    """The results count only the time that every cluster has reached."""
    assert live.began is not None, "the live drill has started"
    if live.seconds is None:
        slowest = min((WallClock().now(cluster) for cluster in clusters_of(live)), default=live.began)
        _save(live, seconds=slowest - live.began)
    store_series(live)
    store_results(live)
    projection.stop(live.course)  # a student's terminal would cover the final board
    _save(live, state=State.DEBRIEF)


def _require(live: LiveDrill, states: Collection[str]) -> None:
    if live.state not in states:
        raise BadRequest(tr(WRONG_STATE))


def _save(live: LiveDrill, **fields: object) -> None:
    for name, value in fields.items():
        setattr(live, name, value)
    with turn():
        live.save(update_fields=list(fields))
    announce_change(live.course)


def _has_running_exam(course: Course) -> bool:
    now = WallClock().wall()
    unended = Exam.objects.filter(student__classroom__course=course, ended=None)
    return any(exam.seconds_left(now) for exam in unended)
