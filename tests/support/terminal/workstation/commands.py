"""Logs a command without a terminal."""

from core.simulator.engine.clock import WallClock
from core.terminal.workstation.command_log import store, with_log_entry
from core.terminal.workstation.pending_lines import Line


def record_command(cluster_id, text, *, is_continuation, home_id=0):
    store(with_log_entry(Line(home_id, cluster_id, is_continuation, WallClock().wall()), text))
