"""Finds the parts of open lab and demo pages that are out of date, for all pages of an event loop together.

It compares their rows after an announced change, and every `COMPARE_SECONDS` for changes that were not announced.
A new socket has nothing to compare with, so it gets a notice for each part. That covers a reconnection.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from math import inf
from time import monotonic
from typing import Any

import orjson
from django.http import Http404
from django.utils import translation

from core.lib.language import language, speaking
from core.models import Cluster
from core.models.changes import listening
from core.simulator.engine.clock import WallClock
from core.teaching.classes.student_work.notices.versions import PageKey, read_versions
from core.teaching.labs.views import step_digest
from core.web.common import trouble
from core.web.dashboard.feed.broadcast import in_thread
from core.web.dashboard.notice_consumer import NoticeConsumer

logger = logging.getLogger(__name__)

# All in wall seconds.
ROUND_SECONDS = 0.25
COMPARE_SECONDS = 5.0
TEAM_COMPARE_SECONDS = 1.0  # a teammate's hint or check is not announced
STORAGE_SECONDS = 10.0
BUSY_STEP_SECONDS, QUIET_STEP_SECONDS = 0.75, 1.75  # for a step that any change can affect; a round adds to them
SPACING = 0.02  # between the notices of two pages, so that a class does not send its requests at once
BACKOFF, PAUSE_MAX = 2, 8.0  # the pause after a round is this many times as long as the round

_threads = ThreadPoolExecutor(3, thread_name_prefix="notices")  # one for each task of a watcher


@dataclass(eq=False)
class Page:
    """An open lab page, and what was last read for it."""

    socket: NoticeConsumer
    key: PageKey
    language: str
    versions: dict[str, Any] = field(default_factory=dict)
    is_due: bool = True
    judged_at: float = -inf

    def invalidate(self) -> None:
        """Have the next round compare the page's rows."""
        self.is_due = True

    def notify(self, *parts: str) -> None:
        """Tell the page to request these parts."""
        if self.socket.subscriber:
            self.socket.subscriber.put(orjson.dumps({"t": "notice", "parts": parts}).decode())

    @property
    def judging_interval(self) -> float:
        """How often to judge the step, because neither its rows nor the feed show every change of it."""
        socket, run = self.socket, self.versions.get("step", {})
        if socket.step_digest is None or not socket.broadcast or not socket.subscriber or socket.subscriber.is_hidden:
            return inf
        if socket.is_step_volatile:
            return BUSY_STEP_SECONDS if socket.broadcast.changed_at > self.judged_at else QUIET_STEP_SECONDS
        is_editable = not run.get("edition")  # an author can change the lab's files
        return COMPARE_SECONDS if is_editable or run.get("has_teacher_faults") else inf

    def read_digest(self) -> str | None:
        """Judge the step as a request of the page would. Return None if that fails."""
        try:
            with speaking(self.language), translation.override(self.language):
                return step_digest(Cluster.read(self.key.cluster_id), self.socket.visitor)
        except Cluster.DoesNotExist, Http404:
            return None
        except Exception:  # the other pages are not affected
            logger.exception("could not judge the step of cluster %s", self.key.cluster_id)
            return None


class Watcher:
    """Its tasks are separate, so that no notice waits for the write lock or for a slow step."""

    def __init__(self) -> None:
        self.pages: set[Page] = set()
        self._compared_at = self._teams_compared_at = monotonic()
        rounds = (self.compare, ROUND_SECONDS), (self.judge, ROUND_SECONDS), (self.check_storage, STORAGE_SECONDS)
        self.tasks = [asyncio.create_task(_repeat(*each)) for each in rounds]

    async def compare(self) -> None:
        """Notify the pages whose rows have changed."""
        if is_periodic := monotonic() - self._compared_at >= COMPARE_SECONDS:
            self._compared_at = monotonic()
        if are_teams_due := monotonic() - self._teams_compared_at >= TEAM_COMPARE_SECONDS:
            self._teams_compared_at = monotonic()
        due = [page for page in self.pages if page.is_due or is_periodic or (are_teams_due and page.key.member_id)]
        if not due:
            return
        for page in due:
            page.is_due = False
        versions = await in_thread(partial(read_versions, {page.key for page in due}, WallClock().wall()), _threads)
        changed = {}
        for page in due:
            before, page.versions = page.versions, versions[page.key]
            if parts := [part for part, version in page.versions.items() if version != before.get(part)]:
                changed[page] = parts
        _notify_in_turn(changed)

    async def judge(self) -> None:
        """Notify the pages that show another result than their step has now."""
        for page in tuple(self.pages):
            if page in self.pages and monotonic() - page.judged_at > page.judging_interval:
                page.judged_at = monotonic()
                digest = await in_thread(page.read_digest, _threads)
                if digest != page.socket.step_digest:
                    page.socket.step_digest = None  # until the page has loaded the step
                    page.notify("step")

    async def check_storage(self) -> None:
        """Notify all pages if the database refuses writes. A page that shows the banner polls it."""
        if await in_thread(trouble.why_not, _threads):
            _notify_in_turn({page: ["trouble"] for page in self.pages})


def _notify_in_turn(changed: dict[Page, list[str]]) -> None:
    for place, (page, parts) in enumerate(changed.items()):
        asyncio.get_running_loop().call_later(place * SPACING, page.notify, *parts)


async def _repeat(run_round: Callable[[], Awaitable[None]], seconds: float) -> None:
    backoff = 0.0
    while True:
        await asyncio.sleep(max(seconds, backoff))
        began = monotonic()
        try:
            await run_round()
        except Exception:  # this task serves every lab page
            logger.exception("could not check the open lab pages for changes")
        backoff = min(PAUSE_MAX, BACKOFF * (monotonic() - began))


_watchers: dict[asyncio.AbstractEventLoop, Watcher] = {}


@contextmanager
def watching(socket: NoticeConsumer, cluster_id: int) -> Iterator[None]:
    """Send notices to a socket. The watcher ends with its last page."""
    loop, visitor = asyncio.get_running_loop(), socket.visitor
    work, member = visitor.work, visitor.member
    if loop not in _watchers:
        _watchers[loop] = Watcher()
    page = Page(socket, PageKey(cluster_id, work.pk if work else None, member.pk if member else None), language())
    _watchers[loop].pages.add(page)
    classes = [f"class/{visitor.enrollment.course_id}"] if visitor.enrollment else []
    try:
        with listening([f"demo/{cluster_id}", *classes], page.invalidate):
            yield
    finally:
        _watchers[loop].pages.remove(page)
        if not _watchers[loop].pages:
            for task in _watchers.pop(loop).tasks:
                task.cancel()
