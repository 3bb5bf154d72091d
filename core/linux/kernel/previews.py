"""Keeps a request in the mode PREVIEW from changing what later requests do.

A container's counters seed its random choices, such as the endpoint of its next connection. A preview makes its own
choices, and leaves those counters as they were.
"""

import random
from collections.abc import Iterator
from contextlib import contextmanager

from core.lib.kube.failed_calls import FailedCall
from core.linux.kernel.load_state import PREVIEW
from core.linux.kernel.state import Connection
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

COUNTS_PER_FILE = 1024  # so that two steps of a process never use the same numbers


class PreviewRandom(random.Random):
    """The generator of a preview's route. The network remembers neither a turn nor a session affinity for it."""


@contextmanager
def own_counters(task: Task) -> Iterator[None]:
    """Run a step of a process with counters that no other request has."""
    state = task.state
    kept = state.connections, state.draws
    state.connections = -state.last_key * COUNTS_PER_FILE
    try:
        yield
    finally:
        state.connections, state.draws = kept


def generator_for(task: Task, client: Connection) -> random.Random:
    """Return a generator for the choices that the network makes for a client's data."""
    return PreviewRandom(f"{client.local} {client.opened}") if client.mode == PREVIEW else task.random()


def report(kernel: KernelTables, client: Connection, call: FailedCall, calls: float) -> None:
    """Count a failed call. That of a preview goes only to its sender."""
    if client.mode == PREVIEW:
        kernel.network.preview_failed(client, call)
    else:
        kernel.network.count_failure(call, calls)
