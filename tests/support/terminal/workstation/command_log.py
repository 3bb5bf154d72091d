"""Writes a line to a cluster's command log, without a terminal."""

from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.terminal.workstation.command_log import store, with_log_entry
from core.terminal.workstation.log_masking import mask_of
from core.terminal.workstation.pending_lines import Line


def record_command(cluster_id, line, *, is_continuation, home_id=0):
    entry = with_log_entry(Line(home_id, cluster_id, is_continuation, WallClock().wall()), line)
    with turn():
        store([entry], {cluster_id: mask_of(cluster_id)})
