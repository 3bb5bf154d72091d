"""Lends the page's editor or pager to one program of a terminal at a time."""

import asyncio
import errno
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from typing import Any, NamedTuple, Protocol

from core.lib.language import marked, tr
from core.terminal.kubectl.process import Process
from core.terminal.workstation.events import CloseEditor
from core.terminal.workstation.runner import Stopped

IN_USE = marked("this works only in the foreground, and while no other editor or pager is open in this tab")


class TerminalProcess(Process, Protocol):
    """What an editor and a pager need of `core.terminal.workstation.process.Program`."""

    name: str
    node: str
    attachment: Any
    is_background: bool

    async def perform(self, operation: str, /, *arguments: Any) -> Any:
        """Run an operation in the simulated process."""

    async def report(self, event: Any, /) -> None:
        """Send an event to the page."""


class Viewer(NamedTuple):
    """`closed` gets the exit status when the learner closes the editor or the pager."""

    process: TerminalProcess
    path: str
    closed: asyncio.Future[int]


@asynccontextmanager
async def viewing(process: TerminalProcess, path: str) -> AsyncIterator[asyncio.Future[int]]:
    """Provide `Viewer.closed`. If the program ends before that, tell the page. Raises OSError."""
    attachment = process.attachment
    if attachment.viewer is not None or process.is_background:
        raise OSError(errno.EBUSY, tr(IN_USE))
    closed = asyncio.get_running_loop().create_future()
    attachment.viewer = Viewer(process, path, closed)
    try:
        yield closed
    finally:
        attachment.viewer = None
        if closed.cancelled() or not closed.done():
            with suppress(Stopped):
                await process.report(CloseEditor(path))
