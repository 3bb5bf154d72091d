"""The client of `server.py`. It counts the CPU time of each job against the share of the person who requested it."""

import threading
from collections.abc import Callable, Generator
from math import ceil, inf
from time import monotonic
from typing import Any, NamedTuple, Self

from core.lib.language import noted
from core.simulator.processes.cpu_shares import CpuShares
from core.simulator.processes.fork_client import ForkClient, NoProgress, NoResult
from core.web.common.access.visitor import Visitor
from core.web.reports import server

BURST = 180.0  # CPU seconds; enough to run a report, change the application, and run it again
TIMEOUT = 120.0  # wall seconds without progress; the start of the server on a busy machine counts

SHARE_USED = noted("your reports have used your share of this server; try again in {seconds:d} s")
NO_RESULT = noted("the simulation ended without a result; try fewer workloads, or see the server log")

forks = ForkClient(server.__name__)
shares = CpuShares(inf, BURST)
_lock = threading.Lock()


class JobError(Exception):
    """A job cannot start or has failed. The message is `noted`."""


class Requester(NamedTuple):
    """The person who requested a job. As for pages, only a host has no limit."""

    key: str
    is_limited: bool

    @classmethod
    def of(cls, visitor: Visitor) -> Self:
        """Identify a visitor. A student is the same person in all assignments of a class."""
        if visitor.enrollment:
            return cls(f"student {visitor.enrollment.pk}", True)
        return cls(f"user {visitor.user.pk}" if visitor.user else "local", not visitor.is_host)

    def check_share(self) -> None:
        """Raise JobError while the share is used up."""
        if self.is_limited and (wait := shares.delay(self.key, monotonic())):
            raise JobError(SHARE_USED.format(seconds=ceil(wait)))

    def charge(self, cpu_seconds: float) -> None:
        """Count CPU time."""
        with _lock:
            shares.forget_idle(monotonic())
            shares.charge(self.key, cpu_seconds, monotonic())


def results(
    requester: Requester, request: tuple[Any, ...], is_wanted: Callable[[], bool] = lambda: True
) -> Generator[Any, None, None]:
    """Yield the results of a job in `work.py`. Raises JobError, also when `is_wanted` returns False."""
    charged_until = monotonic()
    try:
        for result, cpu_seconds in forks.results(request, TIMEOUT, is_wanted):
            requester.charge(cpu_seconds)
            charged_until = monotonic()
            yield result
    except NoProgress:
        raise JobError(NoProgress.MESSAGE) from None
    except NoResult:
        requester.charge(monotonic() - charged_until)  # the child cannot report its last step
        raise JobError(NO_RESULT) from None
