"""Schedules a host's periodic work: relists, progress reports, retention of history, and checkpoints."""

from functools import partial

from core.models.cluster import REPORT_EVERY
from core.models.store import store
from core.simulator.engine.clock import ManualClock, WallClock
from core.simulator.engine.history import checkpoints, retention
from core.simulator.engine.loop.component_host import ComponentHost

RELIST_EVERY = 600.0  # virtual seconds


def schedule_resync(host: ComponentHost) -> None:
    """Start the timers that relist all informers, and that make an idle worker report its progress."""
    host.agenda.every(RELIST_EVERY, host.relist)
    if not isinstance(host.clock, ManualClock):
        host.agenda.every(REPORT_EVERY, lambda: None)


def schedule_history(host: ComponentHost) -> None:
    """Start the timers that repair the built-in objects, delete old history and Events, and take checkpoints."""
    agenda = host.agenda
    agenda.at(agenda.now, lambda: retention.repair_bootstrap(host.server))
    agenda.every(retention.EVERY, partial(_start_retention, host))
    retention.schedule_expiry(agenda, lambda: retention.expire_events(host.cluster, host.server, host.now()))
    if isinstance(host.clock, WallClock):  # users cannot rewind steps, tests or predictions
        host.control_plane.on_change = checkpoints.after_changes(agenda, host.cluster_id)
        checkpoints.follow(agenda, host.server.cache, host.now, checkpoints.stagger(host.cluster_id))


def _start_retention(host: ComponentHost) -> None:
    """Delete old history after the current time slice, or at once with a manual clock, whose slices can cover hours."""
    if isinstance(host.clock, ManualClock):
        with store.outside_slice():
            _run_retention(host)
    else:
        store.after_slice(partial(_run_retention, host))


def _run_retention(host: ComponentHost) -> None:
    retention.run_retention(host.cluster, host.server, host.now())
