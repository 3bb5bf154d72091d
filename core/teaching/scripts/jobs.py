"""Runs the set-ups, checks and proofs of exercises as jobs. Each function blocks the calling thread."""

import logging
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from typing import Any

from django.utils.module_loading import import_string

from core.simulator.jobs import client
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobCanceled, JobStalled
from core.simulator.jobs.protocol import JobFailed as JobFailed
from core.teaching.kinds import paths_of

logger = logging.getLogger(__name__)


_client: ContextVar[JobClient | None] = ContextVar("job_client", default=None)


@contextmanager
def using(job_client: JobClient) -> Iterator[None]:
    """Give the jobs in this block the kind and the requester of `job_client`. Others are set-ups."""
    token = _client.set(job_client)
    try:
        yield
    finally:
        _client.reset(token)


def call[T](function: Callable[..., T], *arguments: Any) -> T:
    """Return the result of a module-level function, which runs as a job. Raises JobFailed."""
    return call_deferred(function, lambda: arguments)


def call_deferred[T](function: Callable[..., T], get_arguments: Callable[[], tuple[Any, ...]]) -> T:
    """Like `call`, but get the arguments after the wait in the queue."""
    job_client = _client.get() or JobClient("set-up")
    result: T
    (result,) = job_client.results(lambda: (function, *get_arguments()))
    if isinstance(result, Exception):
        raise JobFailed(str(result))
    return result


def with_retry[T](evaluate: Callable[[], T]) -> T:
    """Call a function that grades work, and call it once more if one of its jobs fails. Raises JobFailed.

    A stalled job is not repeated here: the server is too busy, so the caller leaves the work queued.
    """
    try:
        return evaluate()
    except JobStalled, JobCanceled:
        raise
    except JobFailed as error:
        logger.warning("Repeating a job that failed: %s", error)
    return evaluate()


def prepare() -> None:
    """Have the job server ready, so that the next set-up or check does not wait for its start."""
    client.prepare("set-up")


@cache
def warm_up() -> None:
    """In the job server: run the warm-up of each kind of exercise."""
    for path in paths_of("warm_up").values():
        import_string(path)()


def run_job(function: Callable[..., Any], *arguments: Any) -> Iterator[Any]:
    """In a job: yield the function's results, or the error that says why the exercise cannot be run."""
    from core.teaching.expressions.compiling import BadExpression
    from core.teaching.scripts.virtual_cluster import ScriptFailed

    try:
        result = function(*arguments)
        yield from result if isinstance(result, Iterator) else [result]
    except (ScriptFailed, BadExpression) as error:
        yield error
