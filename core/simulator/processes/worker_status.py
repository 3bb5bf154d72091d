"""The status of the worker processes and of Redis, for the Workers panel.

`RoleState` rows record which process drives each cluster, and when the cluster is due next. Redis reports its
version and its queue lengths. `listing` checks that a local PID still belongs to the recorded process: PIDs are reused,
and the panel invites the user to kill them.
"""

import os
import re
from dataclasses import dataclass

from django.conf import settings
from django.utils.module_loading import import_string

from core.models import Cluster, RoleState
from core.simulator.processes.listing import children_of, command_of, host_name

SUPERVISOR = "core.simulator.processes.supervisor"
COMMAND_PATTERNS = {
    # process → a pattern in its command line
    "web": "--role web",
    "worker": "--role worker",
    "beat": "--role beat",
    "redis": "(redis|valkey)-server",
}
ASSIGNMENTS_MAX = 40
ASK_SECONDS = 1.0  # a page is not held up longer by a Redis that does not answer; no second try


@dataclass(frozen=True, slots=True)
class Assignment:
    """One cluster, and the process that drives it.

    Times are wall seconds since the Unix epoch, except `due`, which is in wall seconds from now.
    `driven` and `due` are as noted for the sweep, at most once a second; `due` is None when only an event wakes it,
    infinite while the clock stands. `pid` is None when no process drives it, or when it is stepped by hand.
    """

    cluster: str
    host: str
    pid: int | None
    epoch: int
    since: float
    driven: float
    due: float | None

    @property
    def worker(self) -> str:
        """The process, as the panel names it."""
        return f"worker@{self.host}:{self.pid}"


@dataclass(frozen=True, slots=True)
class Broker:
    """What Redis says of itself and of its queues: the number of clusters that wait in each."""

    pid: int
    version: str
    uptime: int  # seconds
    queues: dict[str, int]
    home: str  # the queue of the cluster's worker; empty if it has none
    is_woken: bool  # whether the cluster waits in a queue
    swept: float | None  # wall seconds of the last sweep that beat asked for


def assignments(cluster: Cluster, wall: float) -> list[Assignment]:
    """Return the assignment of `cluster`, and then those of up to ASSIGNMENTS_MAX other clusters."""
    states = RoleState.objects.select_related("cluster").order_by("cluster__name")
    stored = states.filter(cluster=cluster).first()
    own = assignment_of(stored, wall) if stored else Assignment(cluster.name, "", None, 0, 0, 0, None)
    return [own, *(assignment_of(state, wall) for state in states.exclude(cluster=cluster)[:ASSIGNMENTS_MAX])]


def assignment_of(state: RoleState, wall: float) -> Assignment:
    """Build an assignment from the cluster's row, at the wall time `wall`."""
    host, pid = owner_of(state.owner)
    due = None if state.due_at is None else state.cluster.wall_delay(state.due_at, wall)
    return Assignment(state.cluster.name, host, pid, state.epoch, state.claimed_at, state.driven_at, due)


def owner_of(text: str) -> tuple[str, int | None]:
    """Host and pid in an owner as `core.simulator.processes.role_states.owner` writes it; no pid for one who steps by
    hand."""
    host, _, rest = text.partition(":")
    pid = rest.partition(":")[0]
    return (host, int(pid)) if rest.count(":") == 1 and pid.isascii() and pid.isdigit() else (host, None)


def ask_redis(cluster_id: int) -> Broker | None:
    """Return the state of Redis and of the cluster's queues, or None if Redis does not respond."""
    return import_string(settings.WAKEUPS["status"])(cluster_id) if settings.WAKEUPS["status"] else None


def supervised_processes() -> dict[str, int]:
    """Return the children of this process's supervisor as name → pid; empty if it has no supervisor."""
    parent = os.getppid()
    if SUPERVISOR not in command_of(parent):
        return {}
    commands = children_of(parent)
    return {
        name: pid
        for name, words in COMMAND_PATTERNS.items()
        for pid, command in commands.items()
        if re.search(words, command)
    }


def is_running(host: str, pid: int, role: str) -> bool | None:
    """Whether the process is still what it was said to be; None when it is on another machine."""
    if host != host_name():
        return None
    return bool(re.search(COMMAND_PATTERNS[role], command_of(pid)))
