"""The messages and errors of the job service.

Each job has its own connection, and closing it cancels the job. The client sends a `Request`, which the server
acknowledges with a position or an error. Position 0 comes from the job's process, which has inherited the connection.
Only then does the client send the arguments, so a waiting job takes no memory in the server.
"""

from collections.abc import Callable
from contextvars import ContextVar
from enum import Enum, auto
from typing import NamedTuple

from core.lib.kube.unreadable import ControlFlow
from core.lib.language import noted

TIMEOUT = 120.0  # wall seconds without a message; the start of the server on a busy machine counts
HEARTBEAT = 2.0  # wall seconds between two messages about a job that waits or works

NO_RESULT = noted("the simulation ended without a result; see the server log")
NO_PROGRESS = noted("the server is too busy for the simulation; try again in a moment")

send_result: ContextVar[Callable[[object], None]] = ContextVar("send_result")
"""In a job: sends a result from a callback, which cannot yield it."""


class Requester(NamedTuple):
    """The person who requested a job. If `is_limited`, the job counts against their share."""

    key: str
    is_limited: bool


LOCAL = Requester("local", is_limited=False)


class Request(NamedTuple):
    """Asks for a slot. `since` is the monotonic time at which the wait began. A dry run only checks the admission."""

    kind: str
    requester: Requester = LOCAL
    since: float = 0.0
    is_dry_run: bool = False


class Reply(Enum):
    """The type of a message to the client, which is a pair of a type and a value."""

    POSITION = auto()
    RESULT = auto()
    ERROR = auto()
    DONE = auto()


class JobFailed(ControlFlow):
    """A job has no result. The message says why; for an exercise, it may reveal the solution."""


class JobDied(JobFailed):
    """The job has crashed, or has exceeded its limit on CPU time or memory."""


class JobStalled(JobFailed):
    """The job got no process or no CPU time. That says nothing about the job, which can be repeated."""


class JobRefused(JobFailed):
    """The job may not start, for example because the queue is full. The message says what to do."""


class JobCanceled(JobFailed):
    """The caller no longer needs the result."""
