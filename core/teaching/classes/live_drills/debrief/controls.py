"""The debrief's part of the instructor's console."""

from typing import Any

from core.models import LiveDrill, Vote
from core.teaching.classes.live_drills.debrief import chain
from core.teaching.classes.live_drills.debrief.steps import POLL_KINDS, Kind, current_step, drill_of, steps_of
from core.teaching.classes.room.own_polls import active_poll


def controls_context(live: LiveDrill) -> dict[str, Any]:
    """Return what `classroom/live/debrief/controls.html` needs besides `course`, `live` and `can_act`."""
    drill = drill_of(live)
    steps = steps_of(live, drill)
    step = current_step(live, steps)
    index = steps.index(step)
    stored = chain.request_chain(live, drill) if drill and step.kind != Kind.BOARD else chain.NO_LINKS
    active = active_poll(live.course)
    votes = Vote.objects.filter(poll=live.poll_id or 0)  # another instructor may have just deleted the poll
    controls = {
        "steps": steps,
        "step": step,
        "number": index + 1,
        "previous": steps[index - 1] if index else None,
        "next": steps[index + 1] if step != steps[-1] else None,
        "percent": None if chain.is_complete(stored) else stored.get("percent", 0),
        "votes": votes.count() if live.poll_id and step.kind in POLL_KINDS else None,
        "is_covered": active is not None and active.pk != live.poll_id,
    }
    return {"debrief": controls}
