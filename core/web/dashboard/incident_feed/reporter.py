"""Sends the incident report to the sockets of a broadcast. Viewers with the same rights share one report.

A report is computed after a change, and repeatedly while something fails or is starting. A healthy cluster that does
not change causes none, and neither does a page in the background.
"""

import asyncio
import logging
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from math import inf
from time import monotonic
from typing import TYPE_CHECKING, Any

import orjson
from django.utils import translation

from core import background
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.journal.events import ClockSet, Continued, Written
from core.lib.language import language
from core.models import Cluster
from core.web.common.access.rights import Permission
from core.web.dashboard.feed.batches import Batch
from core.web.dashboard.feed.broadcast import Broadcast, Subscriber, in_thread
from core.web.dashboard.feed.timeline import MARKED

if TYPE_CHECKING:
    from core.web.dashboard.incident_feed.times import IncidentTimes

logger = logging.getLogger(__name__)

URGENT, TRAFFIC, ROUTINE = 0.4, 1.0, 3.0  # wall seconds between two reports
BACKOFF, PAUSE_MAX = 8, 6.0  # unless a report is urgent, the pause is this many times as long as the last one took
URGENT_EVENTS = {each.kind for each in (*MARKED, ClockSet, Continued, Written)}
URGENT_STATUS = {"components", "faults", "is_drill", "programme"}
UNKNOWN = '{"t":"report","report":null}'

_threads = background.Pool(2, thread_name_prefix="reports")  # so that no batch waits for a report


@dataclass(eq=False)
class Viewer:
    """A socket that has asked for reports. `rights` returns its current permissions, and can query the database."""

    subscriber: Subscriber
    rights: Callable[[], frozenset[Permission]]
    last_message: str = ""
    reports_steps: bool = False  # its page sends a message when the lab's step may have changed


def pause_after(batch: Batch) -> float:
    """Return how old the report may become after this batch, in wall seconds."""
    kinds = {event["k"] for event in batch["journal"]}
    if kinds & URGENT_EVENTS or URGENT_STATUS.intersection(batch.get("status", ())):
        return URGENT
    if batch.keys() & {"troubled", "typed_call"}:
        return TRAFFIC
    return ROUTINE if batch.keys() & {"counts", "failed_calls"} else inf


class Reporter:
    """The task that reports on one cluster in the current language."""

    def __init__(self, broadcast: Broadcast) -> None:
        self.viewers: set[Viewer] = set()
        self._cluster_id = broadcast.server.cluster_id
        self._times: IncidentTimes | None = None
        self._pause = inf
        self._is_drill = False
        self.hides_causes = False  # the last report has no notices, even if the cluster has some
        self._changed = asyncio.Event()
        self.task = asyncio.create_task(self._keep_reporting())
        broadcast.on_batch = self._on_batch

    def _on_batch(self, batch: Batch) -> None:
        if (pause := pause_after(batch)) < inf:
            with suppress(RuntimeError):  # the loop has ended
                self.task.get_loop().call_soon_threadsafe(self.invalidate, pause)

    def invalidate(self, pause: float) -> None:
        """Ask for a new report, `pause` seconds after the last one. In a drill, only actions can change it."""
        if pause < self._pause and (pause == URGENT or not self._is_drill):
            self._pause = pause
            self._changed.set()

    async def _keep_reporting(self) -> None:
        ended, backoff = -inf, 0.0
        while True:
            self._changed.clear()
            pause = URGENT if self._pause == URGENT else max(self._pause, backoff)
            wait = ended + pause - monotonic() if pause < inf else None
            if wait is None or wait > 0:
                with suppress(TimeoutError):
                    async with asyncio.timeout(wait):
                        await self._changed.wait()
                continue
            began = monotonic()
            await self._report()
            ended = monotonic()
            backoff = min(PAUSE_MAX, BACKOFF * (ended - began))

    async def _report(self) -> None:
        self._pause = inf
        viewers = [viewer for viewer in self.viewers if not viewer.subscriber.is_hidden]
        if not viewers:
            return
        try:
            messages, pause = await in_thread(partial(self._read, viewers), _threads)
        except Cluster.DoesNotExist:
            return
        except Exception:
            logger.exception("could not report the incidents of cluster %s", self._cluster_id)
            messages, pause = [UNKNOWN] * len(viewers), PAUSE_MAX
        self._pause = min(self._pause, pause)
        for viewer, message in zip(viewers, messages, strict=True):
            if message != viewer.last_message:
                viewer.last_message = message
                viewer.subscriber.put(message)

    def _read(self, viewers: list[Viewer]) -> tuple[list[str], float]:
        """Return the message for each viewer, and the wall seconds after which time alone makes it stale."""
        from core.analysis.readmodel.secret_filter import SecretFilter
        from core.web.dashboard.incident_feed.times import IncidentTimes
        from core.web.dashboard.inspect.panel_access import as_seen  # on first use, like the panels
        from core.web.dashboard.outlook import report_of
        from core.web.dashboard.withholding import hides_answers

        view = ClusterView.of(Cluster.read(self._cluster_id))
        self._is_drill = EXPLANATIONS in view.hidden
        self.hides_causes = hides_answers(view)
        rights = [viewer.rights() & {Permission.WORK} for viewer in viewers]
        times = self._times = self._times or IncidentTimes()
        with translation.override(language()):  # for templates and numbers; a socket has no middleware that does this
            reports = {
                each: report_of(as_seen(view, each), may_work=bool(each), track=times.track) for each in set(rights)
            }
        messages = {each: orjson.dumps({"t": "report", "report": report}).decode() for each, report in reports.items()}
        if frozenset() in messages:
            messages[frozenset()] = SecretFilter(self._cluster_id).aliases.in_text(messages[frozenset()])
        hears_steps = all(viewer.reports_steps for viewer in viewers)
        return [messages[each] for each in rights], _lifetime(view, reports[rights[0]], hears_steps=hears_steps)


def _lifetime(view: ClusterView, report: dict[str, Any], *, hears_steps: bool) -> float:
    if "problems" not in report:
        return inf
    if view.cluster.paused and (hears_steps or not hasattr(view.cluster, "run")):
        return inf
    if view.cluster.stands:  # no batch reports that a lab's step has stopped hiding the causes
        return ROUTINE
    until_timer: float = (report.get("due", inf) - view.now) / view.cluster.speed
    return max(TRAFFIC, min(ROUTINE, until_timer))
