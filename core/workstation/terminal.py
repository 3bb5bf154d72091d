"""One shell on a learner's workstation, as the page's WebSocket and the tests use it."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import suppress
from typing import Self, TypeVar

from core.kernel.encoding import from_text, to_text
from core.kernel.errors import SystemCallError
from core.kubectl.cli.completion import Completion
from core.language import marked, tr
from core.models import Cluster
from core.workstation import completion, history
from core.workstation.events import Event, Exited
from core.workstation.runner import Stopped
from core.workstation.tty import Tty
from core.workstation.workstation import Workstation

T = TypeVar("T")
KILLED = 137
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
        found = await self._with_current_files(lambda: completion.in_shell(self._tty, line))
        if isinstance(found, str):
            return await completion.in_cluster(self.workstation.cluster, self.workstation.login, found)
        return found or Completion(0, [])

    async def save(self, path: str, text: str) -> str:
        """Store the editor's text. Return why that failed, or nothing."""

        def write() -> str:
            files, data = self._tty.files, from_text(text)
            try:
                # Truncating first would lose the old content if the new one does not fit.
                real, _ = files.open_for_writing(from_text(path), truncate=False, exclusive=False, mode=0o666)
                files.truncate(real, files.write_at(real, 0, data))
            except SystemCallError as error:
                return to_text(error.notice) or str(error)
            return self.workstation.save_home()

        attachment = self.workstation.attachments.get(self._tty)
        if attachment is not None and (save_on_node := attachment.remote_files.get(path)) is not None:
            try:
                await save_on_node(text)
            except OSError as failure:
                return failure.strerror or ""
            return ""
        error = await self._with_current_files(write)
        return tr(CLOSED) if error is None else error

    def close_editor(self) -> None:
        """Let the editor's command end."""
        if (attachment := self.workstation.attachments.get(self._tty)) is not None:
            attachment.editor_closed.set()

    async def close(self) -> None:
        """End the shell and its jobs. Every caller waits until they have ended."""
        if self._closing is None:
            self._closing = asyncio.create_task(self.workstation.detach(self._tty))
        await asyncio.shield(self._closing)

    async def _with_current_files(self, function: Callable[[], T]) -> T | None:
        def run() -> T:
            self.workstation.reload_home()
            return function()

        return await self._call(run)

    async def _call(self, function: Callable[[], T]) -> T | None:
        with suppress(Stopped):
            return await self.workstation.runner.call(function)
        return None
