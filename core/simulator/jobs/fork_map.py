"""Calls a function in parallel children of this process, with the limits of a job for each call.

The process must use an in-memory database, so that each child gets its own copy.
"""

import gc
import os
import signal
from collections import deque
from collections.abc import Callable, Generator, Sequence
from contextlib import suppress
from multiprocessing.connection import Connection, Pipe, wait
from typing import Any

from core.simulator.jobs import child
from core.simulator.jobs.kinds import CPU_MAX
from core.simulator.jobs.protocol import Reply


def fork_map[T, R](function: Callable[[T], R], items: Sequence[T], workers: int) -> Generator[R | None]:
    """Yield the results in order, with None for a child that has died. Closing the generator kills the children.

    Each item gets its own fork. Where forking is unsafe, new processes take one item after another instead. They
    start with an empty database, and the function and the items must be picklable.
    """
    waiting = deque(enumerate(items))
    running: dict[Connection, tuple[int, int]] = {}
    results: dict[int, R | None] = {}

    def submit(reused: tuple[Connection, int] | None = None) -> None:
        index, item = waiting.popleft()
        pipe, pid = reused or _start(lambda: function(item))
        running[pipe] = index, pid
        with suppress(ConnectionError):
            pipe.send(() if child.is_fork_safe() else (function, item))

    try:
        for wanted in range(len(items)):
            while wanted not in results:
                while waiting and len(running) < workers:
                    submit()
                ready = wait(list(running))
                pipe = next(each for each in running if each in ready)
                reply, value = Reply.ERROR, None
                with suppress(EOFError, OSError):
                    reply, value = pipe.recv()
                if reply in (Reply.RESULT, Reply.ERROR):
                    index, pid = running.pop(pipe)
                    results[index] = value if reply is Reply.RESULT else None
                    if waiting and reply is Reply.RESULT and not child.is_fork_safe():
                        submit((pipe, pid))
                    else:
                        _end(pipe, pid)
            yield results.pop(wanted)
    finally:
        for pipe, (_, pid) in running.items():
            _end(pipe, pid)


def _start(function: Callable[[], Any]) -> tuple[Connection, int]:
    def serve() -> None:
        ours.close()
        gc.disable()
        child.serve(theirs, function, CPU_MAX)

    ours, theirs = Pipe()
    with theirs:
        if child.is_fork_safe():
            return ours, child.fork(serve)
        return ours, child.spawn(child.__name__, [theirs.fileno()], "operator.call", CPU_MAX)


def _end(pipe: Connection, pid: int) -> None:
    os.kill(pid, signal.SIGKILL)
    os.waitpid(pid, 0)
    pipe.close()
