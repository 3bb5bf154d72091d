"""Opens the drill's own debrief on the page of each team."""

from itertools import accumulate
from typing import Any

from core.models import LabRun, LiveDrill
from core.teaching.classes.live_drills.board import Row, read_board
from core.teaching.classes.live_drills.teams import student_teams
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.session import DrillSession


def open_team_debriefs(live: LiveDrill, drill: DrillLab, chain: dict[str, Any]) -> None:
    """Open each debrief, with as much of the room's chain as its job has stored."""
    for session in _sessions(live, drill).values():
        session.open_debrief()
    store_comparisons(live, drill, chain)


def store_comparisons(live: LiveDrill, drill: DrillLab, chain: dict[str, Any]) -> None:
    """Give the open debriefs the room's chain and the board's counts, so that no team runs the outage again."""
    waiting = {cluster_id: each for cluster_id, each in _sessions(live, drill).items() if each.is_comparing}
    if not waiting or not chain:
        return
    board = read_board(live)
    untouched = _failed_so_far(board.doing_nothing) if board.doing_nothing else []
    for row in board.rows:
        if session := waiting.get(row.team.cluster_id or 0):
            session.store_comparison(chain | {"own": _failed_so_far(row), "untouched": untouched})


def _sessions(live: LiveDrill, drill: DrillLab) -> dict[int, DrillSession]:
    """Return the runs of the students' teams, by the ID of the cluster."""
    runs = LabRun.objects.filter(cluster__team__in=student_teams(live)).select_related("cluster")
    return {run.cluster_id: DrillSession(run, drill.lab) for run in runs}


def _failed_so_far(row: Row) -> list[int]:
    """A bucket of the board is as long as a step of the debrief's chart."""
    return [round(total) for total in accumulate(row.buckets.failed, initial=0.0)]
