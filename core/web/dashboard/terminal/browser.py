"""Has the page of a terminal tab fetch a URL or save a file: the implementation of
`core.terminal.kubectl.downloads.Browser`."""

import asyncio
from base64 import b64decode, b64encode
from collections.abc import Awaitable, Callable
from contextlib import suppress
from itertools import count
from typing import Any

from django.db.models import Q

from core.lib.language import marked, tr
from core.models import Cluster, Exam
from core.simulator.engine.clock import WallClock
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.downloads import Download
from core.terminal.kubectl.threads import compute, in_thread
from core.terminal.workstation.buckets import TokenBucket
from core.web.common.access.visitor import Visitor

Send = Callable[..., Awaitable[None]]

FETCH_BYTES, FETCH_SECONDS = 2 << 20, 30.0
FETCHES_PER_SECOND, FETCHES_BURST = 1, 30  # so that a loop does not flood another site
SAVED_PER_SECOND, SAVED_BURST = 1 << 20, 8 << 20  # bytes; a file counts for at least one second

IN_EXAM = marked("cannot read {url}: the workstation has no internet access during an exam")
FAILED = marked("your browser could not fetch {url}; check your internet connection, or drop the file on the terminal")
TOO_LARGE = marked("cannot read {url}: your browser fetches files of up to {size} MiB for the terminal")


class PageBrowser:
    """`send` takes the fields of a message."""

    def __init__(self, send: Send, cluster: Cluster, visitor: Visitor) -> None:
        self._send, self._cluster, self._visitor = send, cluster, visitor
        self._numbers = count(1)
        self._waiting: dict[int, asyncio.Future[dict[str, Any]]] = {}
        self._fetches, self._saved = TokenBucket(FETCHES_BURST), TokenBucket(SAVED_BURST)
        self._saving = asyncio.Lock()

    async def fetch(self, url: str) -> Download:
        """Return the response. Raises Refused."""
        if await in_thread(self._is_in_exam):
            raise Refused(tr(IN_EXAM, url=url))
        await asyncio.sleep(self._fetches.take(1, FETCHES_PER_SECOND))
        match await self._request(url):
            case {"status": int(status), "data": str(data)} if 200 <= status < 600:
                with suppress(ValueError):
                    return Download(status, b64decode(data))
            case {"error": "size"}:
                raise Refused(tr(TOO_LARGE, url=url, size=FETCH_BYTES >> 20))
        raise Refused(tr(FAILED, url=url))

    async def save(self, pack: Callable[[], tuple[str, bytes]]) -> None:
        """Pack one file at a time, and send it. Raises what `pack` raises."""
        async with self._saving:
            await asyncio.sleep(self._saved.take(SAVED_PER_SECOND, SAVED_PER_SECOND))
            name, content = await compute(pack)
            self._saved.take(len(content), SAVED_PER_SECOND)
            await self._send(t="file", name=name, data=b64encode(content).decode())

    def receive(self, number: int, response: dict[str, Any]) -> None:
        """Pass on the page's response to a fetch. One that no command waits for is dropped."""
        if (waiter := self._waiting.get(number)) is not None and not waiter.done():
            waiter.set_result(response)

    async def _request(self, url: str) -> dict[str, Any]:
        number = next(self._numbers)
        self._waiting[number] = asyncio.get_running_loop().create_future()
        try:
            async with asyncio.timeout(FETCH_SECONDS):
                await self._send(t="fetch", id=number, url=url, limit=FETCH_BYTES)
                return await self._waiting[number]
        except TimeoutError:
            return {}
        finally:
            del self._waiting[number]

    def _is_in_exam(self) -> bool:
        """A student's other clusters count too, because the student can copy from them."""
        own = Q(tasks__run__cluster=self._cluster)
        if self._visitor.enrollment is not None:
            own |= Q(student__enrollment=self._visitor.enrollment)
        return Exam.objects.filter(own, ended=None, deadline__gt=WallClock().wall()).exists()
