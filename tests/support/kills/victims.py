"""Kills an instance's processes by kind, whatever roles its workers have and however many there are."""

import os
import signal
from collections.abc import Callable

from core.simulator.processes import listing
from tests.support.machine import PROCESSES, Machine, eventually

WEB, WORKER, REDIS, BEAT = "web", "worker", "redis", "beat"


def kind_of(command: str) -> str | None:
    """Return None for a child that has exited, or that is still a copy of the supervisor."""
    if "processes.supervisor" in command:
        return None
    for kind in (WEB, BEAT):
        if PROCESSES[kind] in command:
            return kind
    if "--role" in command:
        return WORKER
    return REDIS if PROCESSES[REDIS] in command else None


def pids_of(machine: Machine, kind: str) -> list[int]:
    assert machine.process is not None
    if "processes.supervisor" not in listing.command_of(machine.process.pid):
        return []  # `up` is still forking
    children = listing.children_of(machine.process.pid)
    return [pid for pid in sorted(children, key=children.__getitem__) if kind_of(children[pid]) == kind]


def kill(machine: Machine, kind: str, index: int = 0, wait: Callable[[], None] = lambda: None) -> None:
    """Send SIGKILL to one process of a kind when `wait` returns, and wait until it has exited. `index` wraps around."""
    pids = eventually(lambda: pids_of(machine, kind))
    _kill([pids[index % len(pids)]], wait)


def kill_all(machine: Machine, kind: str, wait: Callable[[], None]) -> None:
    """Like `kill`, for all processes of a kind."""
    _kill(eventually(lambda: pids_of(machine, kind)), wait)


def _kill(pids: list[int], wait: Callable[[], None]) -> None:
    wait()
    for pid in pids:
        os.kill(pid, signal.SIGKILL)
    eventually(lambda: not any(map(listing.command_of, pids)), every=0.005)


def kill_supervisor(machine: Machine) -> None:
    """All its children get SIGKILL too."""
    assert machine.process is not None
    machine.process.kill()
    machine.process.wait(60)
