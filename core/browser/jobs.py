"""Runs one job at a time, each in a new worker that the page starts.

The message `job` carries a request to the page, and each reply back. `job-end` has the page end the worker, or reports
that it has died. The owner of the running job may be in an outer wait, so any caller that waits can end that job.
"""

import pickle
from collections import deque
from collections.abc import Callable
from contextlib import closing
from contextvars import copy_context
from itertools import count
from typing import Any

from django.utils.module_loading import import_string

from core.browser.loop import block, host, loop, stack
from core.lib.language import noted
from core.simulator.jobs.execution import execute
from core.simulator.jobs.kinds import KINDS
from core.simulator.jobs.protocol import JobCanceled, JobDied, JobStalled, Reply, Request

SLOWDOWN = 6  # wall seconds for each CPU second of a kind's limit; WebAssembly and the visitor's device are slower
NO_RESULT = noted("the simulation ended without a result; try again")
REPLACED = noted("this tab runs one simulation at a time, and you started another one; try again")

_ids = count(1)
_running: dict[int, Job] = {}  # at most one


class Job:
    """Takes the place of a connection to the job server, and follows the same protocol."""

    def __init__(self, is_wanted: Callable[[], bool]) -> None:
        self._id, self._is_wanted, self._context = next(_ids), is_wanted, copy_context()
        self._replies: deque[tuple[Reply, object]] = deque()
        self._deadline: float | None = None  # until it starts

    def send(self, message: object) -> None:
        """Take the request, and later the arguments."""
        if isinstance(message, Request):
            self._kind = KINDS[message.kind]
            self._replies.append((Reply.POSITION, 0 if message.is_dry_run else len(_running)))
            return
        _running[self._id] = self
        self._deadline = loop.time() + SLOWDOWN * self._kind.cpu_max
        host.post({"kind": "job", "id": self._id}, pickle.dumps((self._kind.function, pickle.dumps(message))))

    def poll(self, seconds: float) -> bool:
        """Wait for a reply or for the worker. Return True, because `recv` always has at least a position."""
        block(lambda: self._replies or not _running, seconds)
        for job in list(_running.values()):
            job._supervise(blocks_pages=self._deadline is None and not self._replies and stack.exclusive_blocks > 0)
        return True

    def recv(self) -> tuple[Reply, object]:
        """Return the next reply. The innermost wait ends first, so a waiting job is always the next one."""
        position = len(_running) if self._deadline is None else 0
        return self._replies.popleft() if self._replies else (Reply.POSITION, position)

    def add_reply(self, reply: Reply, value: object) -> None:
        """Keep a reply, and free the worker after the last one."""
        self._replies.append((reply, value))
        if reply is not Reply.RESULT:
            self.close()

    def close(self) -> None:
        """End the job's worker, if it has one."""
        if _running.pop(self._id, None):
            host.post({"kind": "job-end", "id": self._id}, b"")

    def _supervise(self, *, blocks_pages: bool) -> None:
        try:
            if not self._context.run(self._is_wanted):
                raise JobCanceled(NO_RESULT)
            if self._deadline and loop.time() > self._deadline:
                raise JobDied(NO_RESULT)
            if blocks_pages and self._kind.is_long:
                raise JobStalled(REPLACED)
        except Exception as error:  # the owner raises it
            self.add_reply(Reply.ERROR, error)


def connect(is_wanted: Callable[[], bool] = lambda: True) -> closing[Job]:
    """Return a connection for one job."""
    return closing(Job(is_wanted))


def deliver(head: dict[str, Any], body: bytes) -> None:
    """Take a message from the page. A message about a job that has ended is dropped."""
    if job := _running.get(head["id"]):
        has_died = head["kind"] == "job-end" or not body
        job.add_reply(*((Reply.ERROR, JobDied(NO_RESULT)) if has_died else pickle.loads(body)))


def run(data: bytes, send: Callable[[bytes], Any]) -> None:
    """Run a job in this process, and send its replies."""
    function, arguments = pickle.loads(data)
    execute(import_string(function), arguments, lambda *reply: send(pickle.dumps(reply)))
