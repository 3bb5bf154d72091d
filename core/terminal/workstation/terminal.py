"""One shell on a learner's workstation, as the page's WebSocket and the tests use it."""

import asyncio
import errno
import os
from collections.abc import AsyncIterator, Callable
from contextlib import suppress
from typing import Self, TypeVar

from core.lib.language import marked, tr
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import FileSystem
from core.linux.programs.shell.completion import LINE_MAX, last_word
from core.models import Cluster
from core.terminal.kubectl.cli.completion import Completion
from core.terminal.workstation import completion, editor, history
from core.terminal.workstation.events import Event, Exited
from core.terminal.workstation.image import HOME
from core.terminal.workstation.runner import Stopped
from core.terminal.workstation.tty import Tty
from core.terminal.workstation.viewer import Viewer
from core.terminal.workstation.workstation import Workstation

T = TypeVar("T")
KILLED = 137
REMOTE_SECONDS = 15.0  # that a node or a container gets to save a file or to complete a line
CLOSED = marked("the shell has ended")


class Terminal:
    """Create it with `open`, read its `events`, and `close` it. Input is dropped after the workstation has stopped."""

    def __init__(self, workstation: Workstation, tty: Tty) -> None:
        self.workstation, self._tty = workstation, tty
        self._closing: asyncio.Task[None] | None = None

    @classmethod
    async def open(cls, cluster: Cluster, login: str, home_id: int) -> Self:
        """Start a shell. Raises TooManyTerminals or Stopped."""
        return cls(*await Workstation.attach(cluster, login, home_id))

    def edit_in_panels(self) -> None:
        """Have `kubectl edit` send `OpenPanel`, because the client cannot edit a file."""
        self._tty.has_editor = False

    async def events(self) -> AsyncIterator[Event]:
        """Yield what happens, until the shell ends. Programs wait while you do not read."""
        try:
            while True:
                for event in await self.workstation.runner.call(self._tty.poll, observes=True):
                    yield event
                    if isinstance(event, Exited):
                        return
        except Stopped:
            yield Exited(KILLED)

    async def enter(self, text: str) -> None:
        """Type one or more lines."""
        self.workstation.client_starts.add(1)
        await self._with_current_files(lambda: self._tty.enter(text))

    async def press(self, keys: str) -> None:
        """Type keys in raw mode."""
        await self._call(lambda: self._tty.press(keys))

    async def interrupt(self) -> None:
        """Press Ctrl-C."""
        await self._call(self._tty.interrupt)

    async def suspend(self) -> None:
        """Press Ctrl-Z."""
        await self._call(self._tty.suspend)

    async def end_input(self) -> None:
        """Press Ctrl-D."""
        await self._call(self._tty.end_input)

    async def history(self) -> list[str]:
        """Return the learner's commands, oldest first."""
        return await self._call(lambda: history.read(self._tty.files)) or []

    async def complete(self, line: str) -> Completion:
        """Return the words that can end `line`."""
        found = await self._complete_remotely(line[-LINE_MAX:])
        kubeconfigs: list[str] = []
        if found is None:
            found = await self._with_current_files(lambda: completion.in_shell(self._tty, line))
            kubeconfigs = await self._call(lambda: completion.kubeconfig_texts(self._tty)) or []
        if isinstance(found, str):
            return await completion.in_cluster(self.workstation.cluster, self.workstation.login, found, kubeconfigs)
        return Completion(len(last_word(line)[1]), found or [])

    async def save(self, path: str, text: str, name: str = "", *, overwrites: bool = False) -> str:
        """Store the text of the editor's file, under another `name` if given. Return why that failed, or nothing."""

        def write() -> str:
            files, data = self._tty.files, from_text(text)
            try:
                # Truncating first would lose the old content if the new one does not fit.
                real, _ = files.open_for_writing(from_text(path), truncate=False, exclusive=False, mode=0o666)
                files.truncate(real, files.write_at(real, 0, data))
            except SystemCallError as error:
                return to_text(error.notice) or str(error)
            return ""

        viewer = self._viewer
        if viewer is not None and viewer.path == path and (name or viewer.process.node or not path.startswith(HOME)):
            try:
                async with asyncio.timeout(REMOTE_SECONDS):
                    await editor.save(viewer, text, name, overwrites=overwrites)
            except OSError as failure:
                return failure.strerror or os.strerror(errno.ETIMEDOUT)
            return self.workstation.save_error
        # An editor outlives a lost connection, and can then still save a file of the workstation.
        error = None if name or ":/" in path else await self._with_current_files(write)
        return tr(CLOSED) if error is None else error or self.workstation.save_error

    async def with_files(self, function: Callable[[FileSystem], T]) -> T:
        """Call a function with the files as the shell sees them. Raises what it raises, or Stopped."""
        if (result := await self._with_current_files(lambda: [function(self._tty.files)])) is None:
            raise Stopped
        return result[0]

    def close_editor(self, status: int = 0) -> None:
        """Let the command of the editor or the pager end. The status `jobs.STOPPED` suspends an editor."""
        if (viewer := self._viewer) is not None and not viewer.closed.done():
            viewer.closed.set_result(status)

    async def close(self) -> None:
        """End the shell and its jobs. Every caller waits until they have ended."""
        if self._closing is None:
            self._closing = asyncio.create_task(self.workstation.detach(self._tty))
        await asyncio.shield(self._closing)

    @property
    def _viewer(self) -> Viewer | None:
        attachment = self.workstation.attachments.get(self._tty)
        return attachment.viewer if attachment else None

    async def _complete_remotely(self, line: str) -> list[str] | str | None:
        """Return None if the terminal has no session on a node or in a container."""
        if (attachment := self.workstation.attachments.get(self._tty)) is None:
            return None
        waiter = attachment.completions[line] = asyncio.get_running_loop().create_future()
        try:
            async with asyncio.timeout(REMOTE_SECONDS):
                return await waiter if await self._call(lambda: self._tty.request_completion(line)) else None
        except TimeoutError:
            return []
        finally:
            attachment.completions.pop(line, None)

    async def _with_current_files(self, function: Callable[[], T]) -> T | None:
        def run() -> T:
            self.workstation.reload_home()
            return function()

        return await self._call(run)

    async def _call(self, function: Callable[[], T]) -> T | None:
        with suppress(Stopped):
            return await self.workstation.runner.call(function)
        return None
