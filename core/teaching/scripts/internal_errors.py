"""Keeps an error of the simulator from counting as a wrong answer.

A bug in a simulated program, a controller or the API server is logged, and the simulation continues. A goal cannot tell
that from a learner's mistake, because a pipeline or a request hides the exit status. So a check watches the log.

If the guard has left out an unreadable object, even a pass is in doubt. The guard logs only once, so it also counts.
"""

import logging
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import wraps
from logging.handlers import BufferingHandler
from typing import Any, ParamSpec, TypeVar

from core.lib.kube import unreadable
from core.simulator.jobs.protocol import JobFailed

P = ParamSpec("P")
T = TypeVar("T")


def fails_on_internal_error(is_pass: Callable[[Any], bool]) -> Callable[[Callable[P, T]], Callable[P, T]]:
    """Make a check raise JobFailed if the simulator logs an error while it runs, unless its result is a pass.

    If the check meets an unreadable object, it raises JobFailed with any result.
    """

    def decorate(check: Callable[P, T]) -> Callable[P, T]:
        @wraps(check)
        def watched(*args: P.args, **kwargs: P.kwargs) -> T:
            logger, handler = logging.getLogger("core"), BufferingHandler(sys.maxsize)
            handler.setLevel(logging.ERROR)
            logger.addHandler(handler)
            count = unreadable.guard.count  # of all threads, because the commands of a goal have their own
            try:
                result = check(*args, **kwargs)
            finally:
                logger.removeHandler(handler)
            if unreadable.guard.count != count:
                raise JobFailed(f"internal error of the simulator: {unreadable.MARK}: {unreadable.guard.last}")
            if not handler.buffer or is_pass(result):
                return result
            raise JobFailed(f"internal error of the simulator: {handler.buffer[0].getMessage().splitlines()[0]}")

        return watched

    return decorate


@contextmanager
def needing_every_object(skipped: Iterable[str] = ()) -> Iterator[None]:
    """Raise JobFailed if the block meets an unreadable object. Use it to judge a step outside a job of its own.

    `skipped` has the names of the objects that the cluster's components cannot read. Each counts as met.
    """
    with unreadable.collecting() as met:
        for name in skipped:
            unreadable.note(name)
        yield
    if met:
        raise JobFailed(f"internal error of the simulator: {unreadable.MARK}: {next(iter(met))}")
