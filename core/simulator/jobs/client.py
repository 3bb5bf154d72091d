"""Submits jobs to the server. Only the calling thread blocks."""

import logging
from collections.abc import Callable, Generator, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from math import inf
from multiprocessing.connection import Connection
from time import monotonic
from typing import Any

from django.conf import settings
from django.utils.module_loading import import_string

from core.simulator.jobs import positions
from core.simulator.jobs.protocol import (
    LOCAL,
    NO_PROGRESS,
    NO_RESULT,
    TIMEOUT,
    JobCanceled,
    JobDied,
    JobFailed,
    JobStalled,
    Reply,
    Request,
    Requester,
)

logger = logging.getLogger(__name__)

POLL_INTERVAL = 0.5  # wall seconds between two calls of `is_wanted`
KEEP_ALIVE = 10.0  # wall seconds for which `prepare` does not repeat its request
ATTEMPTS = 5

_prepared: dict[str, float] = {}  # by kind


@dataclass(slots=True)
class JobClient:
    """Runs jobs of one kind for one person. They all queue as if they had arrived when this client was created.

    A job is canceled when `is_wanted` returns False, or when you close its generator. `on_position` is called with
    each new position in the queue, from 1, and with 0 when the job starts.
    """

    kind: str
    requester: Requester = LOCAL
    is_wanted: Callable[[], bool] = lambda: True
    on_position: Callable[[int], object] = lambda _: None
    since: float = field(default_factory=monotonic)

    def results(self, get_arguments: Callable[[], tuple[Any, ...]]) -> Generator[Any]:
        """Wait for a slot, call `get_arguments`, and yield the job's results. Raises JobFailed."""
        for _ in range(ATTEMPTS):
            position = None
            try:
                with import_string(settings.JOB_SERVICE)(self.is_wanted) as connection:
                    connection.send(Request(self.kind, self.requester, self.since))
                    for reply, value in self._replies(connection):
                        if reply is Reply.RESULT:
                            yield value
                            continue
                        if value or position:  # with each heartbeat, because a published position expires
                            positions.publish(value)
                        if value != position:
                            position = value
                            self.on_position(position)
                            if position == 0:
                                connection.send(get_arguments())
                return
            except (OSError, EOFError) as error:
                if position == 0:
                    raise JobDied(NO_RESULT) from error
                problem = repr(error)  # the job has not started, so the next server can have it
            finally:
                if position:
                    positions.publish(0)
        logger.warning("Cannot reach the job server: %s", problem)
        raise JobStalled(NO_PROGRESS)

    def file(self, get_arguments: Callable[[], tuple[Any, ...]], on_progress: Callable[[int], object]) -> bytes:
        """Run a job that sends its progress as numbers, and then a file or an error. Raises JobFailed."""
        content = b""
        for result in self.results(get_arguments):
            if isinstance(result, JobFailed):
                raise result
            if isinstance(result, int):
                on_progress(result)
            else:
                content = result
        return content

    def _replies(self, connection: Connection) -> Iterator[tuple[Reply, Any]]:
        """Yield positions and results. A slow job is waited for as long as it sends heartbeats."""
        deadline = monotonic() + TIMEOUT
        while self.is_wanted():
            if connection.poll(POLL_INTERVAL):
                reply, value = connection.recv()
                if reply is Reply.DONE:
                    return
                if reply is Reply.ERROR:
                    raise value
                yield reply, value
                deadline = monotonic() + TIMEOUT
            elif monotonic() > deadline:
                raise JobStalled(NO_PROGRESS)
        raise JobCanceled(NO_RESULT)


def check_admission(kind: str, requester: Requester, timeout: float = POLL_INTERVAL) -> None:
    """Raise JobRefused if the server would refuse such a job now. A server that is still starting refuses nothing."""
    with suppress(OSError, EOFError), import_string(settings.JOB_SERVICE)() as connection:
        connection.send(Request(kind, requester, is_dry_run=True))
        if timeout and connection.poll(timeout) and (error := connection.recv()[1]):
            raise error


def prepare(kind: str) -> None:
    """Start the server or keep it running, and have it warm up for a kind of job. This does not wait."""
    if monotonic() - _prepared.get(kind, -inf) > KEEP_ALIVE:
        _prepared[kind] = monotonic()
        check_admission(kind, LOCAL, timeout=0)
