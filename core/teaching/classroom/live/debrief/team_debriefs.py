"""Opens the drill's own debrief on the page of each team."""

from itertools import accumulate

from core.models import LabRun, LiveDrill
from core.teaching.classroom.live.board import Row, read_board
from core.teaching.classroom.live.debrief import chain
from core.teaching.labs.drills.drill_lab import DrillLab
from core.teaching.labs.drills.session import DrillSession


def open_team_debriefs(live: LiveDrill, drill: DrillLab) -> None:
    """Open each debrief with the room's chain and the board's counts, so that no team runs the outage again."""
    board, stored = read_board(live), chain.stored_chain(live)
    untouched = _failed_so_far(board.doing_nothing) if board.doing_nothing else []
    for row in board.rows:
        for run in LabRun.objects.filter(cluster__team=row.team).select_related("cluster"):
            session = DrillSession(run, drill.lab)
            session.open_debrief()
            if chain.is_complete(stored):
                session.store_comparison(stored | {"own": _failed_so_far(row), "untouched": untouched})


def _failed_so_far(row: Row) -> list[int]:
    """A bucket of the board is as long as a step of the debrief's chart."""
    return [round(total) for total in accumulate((bucket.failed for bucket in row.buckets), initial=0.0)]
