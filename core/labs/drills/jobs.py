"""Runs set-ups, checks and proofs in children of `server.py`. Each function blocks the calling thread."""

import os
import threading
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, TypeVar

from core.engine.clock import WallClock
from core.engine.lifecycle.checkpoint import Checkpoint
from core.labs.drills import proofs, setup, verdict
from core.labs.drills.drill_lab import DrillLab
from core.labs.drills.script import Script
from core.labs.runner import server
from core.language import noted
from core.processes.fork_client import ForkClient, NoProgress, NoResult

T = TypeVar("T")

AT_ONCE = min(os.cpu_count() or 1, 4)  # set-ups, and as many checks
TIMEOUT = 120.0  # wall seconds without progress; the start of the server on a busy machine counts
PROOF_TIMEOUT = 600.0
LEAD = 120.0  # virtual seconds before the current minute at which a cluster starts; a set-up takes about that long

NO_RESULT = noted("the simulation ended without a result; see the server log")
NO_PROGRESS = noted("the server is too busy for the simulation; try again in a moment")

forks = ForkClient(server.__name__)
set_up_slots = threading.BoundedSemaphore(AT_ONCE)


class JobFailed(Exception):
    """The drill has an error, or its process has crashed. The message is for the author, and may name the cause."""


def set_up(drill: DrillLab) -> setup.BrokenCluster:
    """Return the cluster with which a drill opens. Raises JobFailed."""
    start = WallClock().wall() // 60 * 60 - LEAD  # on a full minute, as in the proofs: CronJobs keep their phase
    with set_up_slots:
        return call(setup.set_up, drill.lab.beginning, drill.scripts.setup, drill.card.seed, start)


def play(state: Checkpoint, script: Script) -> Checkpoint:
    """Return the state of a cluster after a script, without its history. Raises JobFailed."""
    with set_up_slots:
        return call(setup.play, state, script)


def judge(state: Checkpoint, expectations: verdict.Expectations) -> verdict.Verdict:
    """Return the verdict on a cluster. Raises JobFailed."""
    return call(verdict.judge, state, expectations)


def prove(folder: Path, seed: int) -> Iterator[proofs.Note]:
    """Yield the problems of one variant of a drill, and the transcript of its proofs."""
    try:
        yield from forks.results((proofs.prove, folder.resolve(), seed), PROOF_TIMEOUT)
    except NoResult:
        yield proofs.Note("the proofs crashed, or took too much processor time")


def call(function: Callable[..., T], *arguments: Any) -> T:
    """Return the result of a module-level function, which runs in a child. Raises JobFailed."""
    try:
        (result,) = forks.results((function, *arguments), TIMEOUT)
    except NoProgress:
        raise JobFailed(NO_PROGRESS) from None
    except NoResult:
        raise JobFailed(NO_RESULT) from None
    if isinstance(result, Exception):
        raise JobFailed(str(result))
    found: T = result
    return found
