"""The WebSocket of one terminal tab. docs/reference/control-api.md lists its messages."""

import asyncio
from contextlib import suppress
from typing import Any

from django.conf import settings

from core.terminal.kubectl.client import user_of
from core.terminal.workstation.buckets import TokenBucket
from core.terminal.workstation.events import (
    CloseEditor,
    Event,
    Exited,
    HistoryChanged,
    ModeChanged,
    OpenEditor,
    Output,
    Page,
    RemoteModeChanged,
)
from core.terminal.workstation.terminal import Terminal
from core.web.common.access.visitor import Visitor
from core.web.dashboard.terminal.base import ShellConsumer
from core.web.dashboard.terminal.transfers import Transfers

WINDOW = 4  # messages of output that the page may be behind
BYTES_PER_SECOND, BYTES_BURST = 256 << 10, 2 << 20  # of output
MESSAGE_BYTES = 1024  # that a message counts for at least


class WorkstationConsumer(ShellConsumer):
    """`/ws/clusters/NAME/workstation/`"""

    transfers: Transfers | None = None

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Serve the socket, and drop an unfinished upload however the socket ends."""
        try:
            await super().__call__(scope, receive, send)
        finally:
            if self.transfers is not None:
                self.transfers.close()

    async def greet(self, terminal: Terminal) -> None:
        """Send who the learner is, which kubectl is in use, and what was typed before."""
        self.window, self.budget = asyncio.BoundedSemaphore(WINDOW), TokenBucket(BYTES_BURST)
        user, history = user_of(terminal.workstation.login).name, await terminal.history()
        home = terminal.workstation.home_id
        kit = terminal.workstation.downloads.kit
        self.transfers = Transfers(terminal, self.send_json, self.scope.get("visitor", Visitor()))
        await self.send_json(
            t="hello", user=user, builtin=not settings.KUBECTL, home=home, history=history, kit=kit and kit.name
        )

    async def handle_message(self, terminal: Terminal, message: dict[str, Any]) -> None:
        """Act on a message from the page."""
        if self.transfers is not None:
            await self.transfers.handle_message(message)
        match message:
            case {"t": "line", "text": str(text)}:
                await terminal.enter(text)
            case {"t": "keys", "text": str(text)}:
                await terminal.press(text)
            case {"t": "interrupt"}:
                await terminal.interrupt()
            case {"t": "suspend"}:
                await terminal.suspend()
            case {"t": "eof"}:
                await terminal.end_input()
            case {"t": "complete", "line": str(line)}:
                start, words = await terminal.complete(line)
                await self.send_json(t="words", line=line, start=start, words=words)
            case {"t": "save", "path": str(path), "text": str(text)}:
                name, overwrites = str(message.get("name", "")), bool(message.get("overwrites"))
                error = await terminal.save(path, text, name, overwrites=overwrites)
                await self.send_json(t="saved", path=path, error=error)
            case {"t": "closed", "status": int(status)}:
                terminal.close_editor(status & 0xFF)
            case {"t": "closed"}:
                terminal.close_editor()
            case {"t": "shown"}:
                with suppress(ValueError):
                    self.window.release()

    async def handle_event(self, terminal: Terminal, event: Event) -> None:
        """Pass an event on. Output waits until the page has shown what came before, so that Ctrl-C acts at once."""
        match event:
            case Output(text):
                await self.window.acquire()
                await self.send_json(t="out", text=text)
                await asyncio.sleep(self.budget.take(max(len(text), MESSAGE_BYTES), BYTES_PER_SECOND))
            case ModeChanged(mode, prompt):
                await self.send_json(t="mode", mode=mode, prompt=prompt)
            case RemoteModeChanged(mode):
                await self.send_json(t="remote", mode=mode)
            case HistoryChanged(commands):
                await self.send_json(t="history", history=commands)
            case OpenEditor():
                await self.send_json(t="edit", **event._asdict())
            case Page(name, options, text, is_complete, is_first):
                await self.send_json(
                    t="page", name=name, options=options, text=text, first=is_first, complete=is_complete
                )
                await asyncio.sleep(self.budget.take(len(text), BYTES_PER_SECOND))
            case CloseEditor(path):
                await self.send_json(t="unedit", path=path)
            case Exited(status):
                await self.send_json(t="exit", status=status)
