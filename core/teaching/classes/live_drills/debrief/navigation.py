"""Moves a debrief from step to step. Each move is one transaction, and repeating it changes nothing."""

from core.lib.language import tr
from core.models import LiveDrill, OwnPoll
from core.models.changes import announce_change
from core.teaching.classes.class_settings import courses
from core.teaching.classes.live_drills.debrief import diagnosis
from core.teaching.classes.live_drills.debrief.chain import stored_chain
from core.teaching.classes.live_drills.debrief.steps import POLL_KINDS, Kind, Step, current_step, drill_of, steps_of
from core.teaching.classes.live_drills.debrief.team_debriefs import open_team_debriefs
from core.teaching.classes.room import own_polls
from core.teaching.classes.watching import projection
from core.teaching.drills.drill_lab import DrillLab
from core.web.common.errors import BadRequest


def go_to(live: LiveDrill, key: str, shown_key: str) -> None:
    """Show the step `key` in the room view. `shown_key` is the step that the console showed. Raises BadRequest."""
    drill = drill_of(live)
    steps = steps_of(live, drill)
    target = next((step for step in steps if step.key == key), None)
    if target is None:
        raise BadRequest(tr("The debrief has no such step."))
    with courses.locked(live.course):
        live.refresh_from_db()
        if live.state != LiveDrill.State.DEBRIEF:
            raise BadRequest(tr("The live drill is not in its debrief."))
        if current_step(live, steps).key not in (shown_key, key):
            raise BadRequest(tr("The debrief has moved to another step in the meantime."))
        _show(live, drill, target)
        announce_change(live.course)


def _show(live: LiveDrill, drill: DrillLab | None, step: Step) -> None:
    if drill and step.kind in POLL_KINDS:
        diagnosis.show_poll(live, drill, step.kind)
    elif active := own_polls.active_poll(live.course):
        own_polls.set_phase(active, OwnPoll.Phase.CLOSED)
    projection.stop(live.course)  # a student's terminal would cover the step
    live.debrief["step"] = step.key
    if step.kind == Kind.END:
        live.debrief["is_solution_shown"] = True
    live.save(update_fields=["debrief", "poll"])
    if drill and step.kind == Kind.END:
        open_team_debriefs(live, drill, stored_chain(live))


def close(live: LiveDrill) -> None:
    """Clear the room view, and open the teams' own debriefs. Do nothing unless the live drill is in its debrief."""
    drill = drill_of(live)
    with courses.locked(live.course):
        live.refresh_from_db()
        if live.state != LiveDrill.State.DEBRIEF:
            return
        diagnosis.remove_poll(live)
        projection.stop(live.course)
        live.debrief["is_solution_shown"] = True
        live.save(update_fields=["debrief", "poll"])
        if drill:
            open_team_debriefs(live, drill, stored_chain(live))
