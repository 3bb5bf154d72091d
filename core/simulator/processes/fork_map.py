"""Calls a function in forks of this process, each of which is like a child of a `fork_server`.

The process must use an in-memory database, so that each child gets its own copy.
"""

import gc
import os
import signal
from collections import deque
from collections.abc import Callable, Generator, Sequence
from contextlib import suppress
from multiprocessing.connection import Connection, Pipe, wait
from typing import TypeVar

from django.db import connection

from core.simulator.processes.fork_server import WORKING, serve_request

T = TypeVar("T")
R = TypeVar("R")


def can_fork() -> bool:
    """Return whether a child would have its own database."""
    return bool(connection.settings_dict["NAME"] == ":memory:")


def fork_map(function: Callable[[T], R], items: Sequence[T], workers: int) -> Generator[R | None, None, None]:
    """Yield the results in order, with None for a child that has died. Closing the generator kills the children."""
    waiting = deque(enumerate(items))
    running: dict[Connection, tuple[int, int]] = {}
    results: dict[int, R | None] = {}
    try:
        for wanted in range(len(items)):
            while wanted not in results:
                while waiting and len(running) < workers:
                    index, item = waiting.popleft()
                    child, pid = _fork(function, item)
                    running[child] = index, pid
                ready = wait(list(running))
                child = next(each for each in running if each in ready)
                result = None
                with suppress(EOFError, OSError):
                    result = child.recv()
                if result is not WORKING:
                    index, pid = running.pop(child)
                    results[index] = result
                    _end(child, pid)
            yield results.pop(wanted)
    finally:
        for child, (_, pid) in running.items():
            _end(child, pid)


def _fork(function: Callable[[T], R], item: T) -> tuple[Connection, int]:
    ours, theirs = Pipe()
    ours.send(())
    if (pid := os.fork()) == 0:
        ours.close()
        gc.disable()
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent handles Ctrl+C
        serve_request(theirs, lambda: [function(item)])
    theirs.close()
    return ours, pid


def _end(child: Connection, pid: int) -> None:
    with suppress(ProcessLookupError, ChildProcessError):  # in a fork server's child, the kernel reaps it
        os.kill(pid, signal.SIGKILL)
        os.waitpid(pid, 0)
    child.close()
