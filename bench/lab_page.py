"""The traffic of an open lab page: its files, the feed, the requests that follow a change, and its timers."""

import asyncio
import os
import re
import threading
import time
from dataclasses import dataclass, field
from html import unescape
from math import ceil, inf
from typing import Any
from urllib.parse import urlencode, urljoin

from websockets.asyncio.client import ClientConnection

from bench.connection import HttpError
from bench.page_files import FileCache, Imports
from bench.page_scripts import read_scripts
from bench.sockets import Sockets
from bench.student import EAGER, PROMPT, RARELY, STEP_SHARE
from bench.visitor import Browser

HTMX = {"HX-Request": "true"}
POLLED = re.compile(
    r'(?:data-notice="(\w+)"\s+)?hx-get="([^"]+)"\s+hx-trigger="(?=load|every)(load)?(?:, )?(?:every (\d+)s)?'
)
STEP_PAUSE = 0.9  # seconds, as in static/js/asking.js
DOCUMENT_PAUSE, DOCUMENT_PAUSE_MAX = 0.8, 3.0  # as in static/js/application/schedule.js
LEVEL = os.environ.get("LESSON_LEVEL")  # replaces that of the lab's steps
PART = os.environ.get("LESSON_PART")  # that each student has open, such as `node/worker-1`
PART_PAUSE, PART_AFTER_CHANGE = 2.0, 1.25  # as in static/js/parts/detail.js
ACTIONS = {"write", "fault"}  # journal kinds


def attribute(html: str, name: str) -> str:
    """Return the first value of an attribute, or an empty string."""
    found = re.search(rf'\s{name}="([^"]*)"', html)
    return unescape(found[1]) if found else ""


@dataclass(slots=True)
class Poll:
    """A request that repeats after `period` seconds, or after only `pause` seconds if the feed has had news for it."""

    path: str
    period: float
    pause: float = 0.0
    has_news: bool = False
    part: str = ""  # its name in a notice
    ended: float = field(default_factory=time.monotonic)
    seconds: list[float] = field(default_factory=list)

    @property
    def due(self) -> float:
        return self.ended + (self.pause if self.has_news else max(self.pause, self.period))


def polls_of(html: str) -> list[Poll]:
    """Return the requests that htmx sends by itself."""
    return [
        Poll(unescape(path), float(period or inf), has_news=bool(on_load), part=part)
        for part, path, on_load, period in POLLED.findall(html)
    ]


class LabPage:
    """A browser with an empty cache. Call `join` and `load`, and then `keep_polling` in a thread of its own."""

    def __init__(self, url: str, source: str | None, sockets: Sockets, imports: Imports) -> None:
        self.browser, self.sockets = Browser(url, source), sockets
        self.files = FileCache(url, source, imports)
        self.errors: list[Exception] = []
        self.rollouts_seen: dict[int, float] = {}  # the Deployment's revision → when the feed first had its ReplicaSet
        self.rollouts_ready: dict[int, float] = {}
        self.replicas = inf  # of a complete rollout
        self.requests = 0  # that the page has sent by itself, so without files, page loads and forms
        self.polls: list[Poll] = []
        self._feed: ClientConnection | None = None
        self._triggers: set[str] = set()
        self._acted = -inf
        self._wake = threading.Event()
        self._is_closed = False

    def join(self, code: str, name: str) -> None:
        """Load the form and submit it. This includes any wait for a place."""
        form = self.browser.look(f"/join/{code}").text
        self.files.load_page(form)
        for poll in polls_of(form):
            self._send(poll)
        self.path = self.browser.press("/join/", code=code, name=name, notice="shown")

    def load(self) -> None:
        """Load the page and its files, follow the feed, and send the requests that the page starts with."""
        self.html = self.browser.look(self.path).text
        self.files.load_page(self.html)
        self._script = next(path for path in self.files.in_page if path.endswith("/stage-page.js"))
        self.scripts = read_scripts(self.browser.url, self._script.rpartition("/")[0])
        self.step = Poll(f"{self.path}step", self.scripts.step_fallback, has_news=True, part="step")
        self.report = Poll(self.path.removesuffix("lab/") + "outlook.json", inf, has_news=True)
        timeline = Poll(attribute(self.html, "data-timeline"), inf, has_news=True)
        self.document = Poll("", inf)  # it has a path while the Application view is shown
        self.part = Poll(self._part_path(""), PART_PAUSE if PART else inf, has_news=bool(PART))
        self._present(self.html)
        self.polls = []
        self._add([*polls_of(self.html), timeline, self.report, self.step, self.document, self.part])
        snapshot = self.browser.look(attribute(self.html, "data-snapshot") + "?compact").json()
        feed = f"{attribute(self.html, 'data-socket')}?since={'.'.join(map(str, snapshot['at']))}"
        feed += "".join(f"&{option}=1" for option in self.scripts.feed_options)
        self.sockets.open(self.browser.url, feed, self.browser.cookie_header, self._on_batch)
        for poll in [poll for poll in self.polls if poll.has_news]:
            self._poll(poll)

    def next_step(self) -> None:
        """Select *Next*."""
        headers = HTMX | {"X-CSRFToken": self.browser.cookies["csrftoken"]}
        self.browser.post(f"{self.browser.url}{self.path}do/on", headers=headers, timeout=120).raise_for_status()
        self.step.has_news = True

    def keep_polling(self) -> None:
        """Send each request when it is due, until `close`."""
        while not self._is_closed:
            poll = min(self.polls, key=lambda poll: poll.due)
            if self._wake.wait(poll.due - time.monotonic()):
                self._wake.clear()
                continue
            try:
                self._poll(poll)
            except (HttpError, OSError) as error:
                self.errors.append(error)

    def close(self) -> None:
        """Stop polling."""
        self._is_closed = True
        self._wake.set()

    def _add(self, polls: list[Poll]) -> None:
        """With notices, a timer skips its requests until the part has reached its maximum age."""
        for poll in polls:
            if poll.part and "notices" in self.scripts.feed_options and poll.period < inf:
                age = self.scripts.max_ages.get(poll.part)
                poll.period = ceil(age / poll.period) * poll.period if age else inf
        self.polls += polls

    def see_prompt(self) -> None:
        """Request the step after a command, if the step reads the terminal."""
        if self._triggers & {"*", "terminal"}:
            self.step.has_news = True
            self._wake.set()

    def _report_step(self) -> None:
        if self._feed:
            kind = "volatile" if "*" in self._triggers else "tracked"
            message = f"step {kind} {self.browser.polled_headers['Step-Digest']}"
            asyncio.run_coroutine_threadsafe(self._feed.send(message), self.sockets.loop)

    def _poll(self, poll: Poll) -> None:
        text = self._send(poll)
        took = poll.seconds[-1]
        if poll is self.step:
            is_eager = poll.ended - took < self._acted + EAGER
            poll.pause = STEP_PAUSE if is_eager else min(RARELY, max(STEP_PAUSE, (took - PROMPT) / STEP_SHARE))
            if text:
                self._triggers = set(attribute(text, "data-triggers").split())
                self._present(text)
            self._report_step()
        elif poll is self.part:
            version = attribute(text, "data-version")  # an unchanged node sends none
            poll.period = PART_PAUSE * (PART_AFTER_CHANGE if version else 1)
            if version:
                poll.path = self._part_path(version)
        elif poll is self.document:
            poll.pause = min(DOCUMENT_PAUSE_MAX, poll.pause + DOCUMENT_PAUSE)
            poll.has_news |= '"is_changing":true' in text
        elif poll.period == inf and (timers := polls_of(text)):  # its response replaces it
            self.polls = [each for each in self.polls if each is not poll]
            self._add(timers)

    def _part_path(self, version: str) -> str:
        return f"{self.path.removesuffix('lab/')}part?{urlencode({'name': PART, 'version': version})}"

    def _present(self, html: str) -> None:
        """Show the view and the focus of the step in `html`."""
        if not self.scripts.has_application_view:
            return
        step = html[html.find("<article data-standing") :]
        level = LEVEL or attribute(step, "data-level")
        path = ""
        if level in ("application", "objects", "traffic") or (not level and self.document.path):
            self.files.load([urljoin(self._script, "application/view.js")])
            focus = attribute(step, "data-focus") or attribute(step, "data-highlight")
            path = f"{self.path.removesuffix('lab/')}application.json?{urlencode({'focus': focus.split()}, doseq=True)}"
        if path != self.document.path:
            self.document.path, self.document.has_news = path, bool(path)

    def _send(self, poll: Poll) -> str:
        began, poll.has_news = time.monotonic(), False
        self.requests += 1
        try:
            return self.browser.poll(poll.path, **HTMX).decode()
        finally:
            poll.ended = time.monotonic()
            poll.seconds.append(poll.ended - began)

    async def _on_batch(self, socket: ClientConnection, batch: dict[str, Any]) -> None:
        if batch.get("t") in ("reset", "gone", "shut"):
            self.errors.append(ConnectionError(f"the feed ended with {batch['t']!r}"))
        if batch.get("t") == "notice":
            self._feed = socket
            for poll in self.polls:
                poll.has_news |= poll.part in batch["parts"]
            self._wake.set()
        if "at" not in batch:
            return
        now, due = time.monotonic(), [poll.due for poll in self.polls]
        changed = {event["k"] for event in batch.get("journal", ())}
        for resource, _, obj, *_ in batch.get("objects", ()):
            changed.add(resource)
            if resource == "replicasets.apps" and obj:
                self.rollouts_seen.setdefault(int(obj["revision"]), now)
                if obj["ready"] >= self.replicas:
                    self.rollouts_ready.setdefault(int(obj["revision"]), now)
        if has_action := bool(changed & ACTIONS):
            self._acted = now
            self.document.pause = 0
        self.step.has_news |= has_action or bool(self._triggers & (changed if self._feed else {"*", *changed}))
        is_on_node = "runtime" in changed or any(each.get("loop") == "pod-workers" for each in batch.get("journal", ()))
        self.document.has_news |= bool(self.document.path and (has_action or is_on_node or batch.get("counts")))
        if due != [poll.due for poll in self.polls]:
            self._wake.set()
