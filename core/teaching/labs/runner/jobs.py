"""Runs set-ups, checks and proofs in children of `server.py`. Each function blocks the calling thread."""

import os
import threading
from collections.abc import Callable
from typing import Any, NamedTuple, TypeVar

from core.lib.language import noted
from core.simulator.processes.fork_client import ForkClient, NoProgress, NoResult
from core.teaching.labs.runner import server

T = TypeVar("T")

AT_ONCE = min(os.cpu_count() or 1, 4)  # set-ups, and as many checks
TIMEOUT = 120.0  # wall seconds without progress; the start of the server on a busy machine counts

NO_RESULT = noted("the simulation ended without a result; see the server log")
NO_PROGRESS = NoProgress.MESSAGE


class Note(NamedTuple):
    """A problem that a check has found, or a part of its transcript."""

    text: str
    is_problem: bool = True


forks = ForkClient(server.__name__)
set_up_slots = threading.BoundedSemaphore(AT_ONCE)


class JobFailed(Exception):
    """The exercise has an error, or its process has crashed. The message is for the author, and may name the cause."""


class JobDied(JobFailed):
    """The process ended without a result, as it does at its limit on CPU time or memory."""


class JobStalled(JobFailed):
    """The process got no CPU time. That says nothing about the job, which can be repeated."""


def call(function: Callable[..., T], *arguments: Any) -> T:
    """Return the result of a module-level function, which runs in a child. Raises JobFailed."""
    try:
        (result,) = forks.results((function, *arguments), TIMEOUT)
    except NoProgress:
        raise JobStalled(NO_PROGRESS) from None
    except NoResult:
        raise JobDied(NO_RESULT) from None
    if isinstance(result, Exception):
        raise JobFailed(str(result))
    found: T = result
    return found
