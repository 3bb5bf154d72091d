"""Temporary copies of the baseline."""

import gc
from collections.abc import Iterator
from contextlib import contextmanager

from core.simulator.engine.lifecycle import checkpoint, servers
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.runner import Runner

COUNTED_EVERY = 5.0  # virtual seconds; an incident needs counts from the last ten


def restored(state: Checkpoint, *, is_watched: bool = False) -> Runner:
    """Return a copy at the moment at which every fault starts."""
    runner = Runner.restore(state, is_watched=is_watched)
    runner.count_every(1.0 if is_watched else COUNTED_EVERY)
    runner.align_with_heartbeats()
    return runner


@contextmanager
def temporary_copy(state: Checkpoint) -> Iterator[Runner]:
    """Like `restored`, but free the copy afterward. A report makes dozens, and garbage collection may be off."""
    runner = restored(state)
    try:
        yield runner
    finally:
        servers.forget(runner.cluster.pk)
        checkpoint.empty(runner.cluster)
        if not gc.isenabled():
            gc.collect()
