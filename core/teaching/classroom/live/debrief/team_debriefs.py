"""Opens the drill's own debrief on the page of each team."""

from core.models import LabRun, LiveDrill
from core.models.live_drills import DOING_NOTHING
from core.teaching.classroom.live.debrief import chain
from core.teaching.labs.drills.drill_lab import DrillLab
from core.teaching.labs.drills.session import DrillSession


def open_team_debriefs(live: LiveDrill, drill: DrillLab) -> None:
    """Open each debrief with the room's chain, so that no team runs the outage again."""
    stored = chain.stored_chain(live)
    runs = LabRun.objects.filter(cluster__team__live_drill=live).exclude(cluster__team__number=DOING_NOTHING)
    for run in runs.select_related("cluster"):
        session = DrillSession(run, drill.lab)
        session.open_debrief()
        if chain.is_complete(stored):
            session.store_comparison(stored)
