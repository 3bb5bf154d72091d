"""Delays a terminal's input during a pause or another exam. Closing the socket would lose the shell and unsaved files."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, MutableMapping
from contextlib import suppress
from time import monotonic
from typing import Any

Message = MutableMapping[str, Any]

RECHECK_SECONDS = 1.0
MESSAGES_MAX, SIZE_MAX = 2000, 8 << 20  # of the input that waits
TOO_BIG = 1009  # close code


class PausedInput:
    """Wraps the `receive` function of a socket."""

    def __init__(self, receive: Callable[[], Awaitable[Message]], is_paused: Callable[[], Awaitable[bool]]) -> None:
        self._receive = receive
        self._is_paused = is_paused
        self._waiting: deque[Message] = deque()
        self._was_paused = False
        self._next_check = 0.0

    async def receive(self) -> Message:
        """Return the next message when the terminal is not paused, and a disconnect at once."""
        if not self._waiting:
            self._waiting.append(await self._receive())
        while self._waiting[-1]["type"] == "websocket.receive":
            if not await self._must_wait():
                return self._waiting.popleft()
            if self._is_full():
                return {"type": "websocket.disconnect", "code": TOO_BIG}
            with suppress(TimeoutError):
                async with asyncio.timeout(RECHECK_SECONDS):
                    self._waiting.append(await self._receive())
        return self._waiting.pop()

    async def _must_wait(self) -> bool:
        if monotonic() >= self._next_check:
            self._was_paused = await self._is_paused()
            self._next_check = monotonic() + RECHECK_SECONDS
        return self._was_paused

    def _is_full(self) -> bool:
        size = sum(len(each.get("text") or each.get("bytes") or "") for each in self._waiting)
        return size > SIZE_MAX or len(self._waiting) > MESSAGES_MAX
