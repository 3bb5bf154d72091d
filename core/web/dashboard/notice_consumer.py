"""The feed's WebSocket, with notices for a lab page that asks for them."""

import re
from contextlib import ExitStack
from typing import Any

from core.web.common.access.rights import Permission
from core.web.common.access.visitor import Visitor
from core.web.common.hooks import lab_page_watcher
from core.web.dashboard.feed.broadcast import in_thread
from core.web.dashboard.incident_feed.consumer import ReportingConsumer

SHOWN_STEP = re.compile(r"step (volatile|tracked) ([0-9a-f]{0,64})")


class NoticeConsumer(ReportingConsumer):
    """`/ws/clusters/NAME/?since=REVISION.SEQ&notices=1`"""

    step_digest: str | None = None
    is_step_volatile = False

    @property
    def visitor(self) -> Visitor:
        """The visitor as of the last permission check."""
        visitor: Visitor = self.scope["current_visitor"]()
        return visitor

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Stop the notices however the socket ends."""
        with ExitStack() as self._cleanup:
            await super().__call__(scope, receive, send)

    async def connect(self) -> None:
        """Start the notices, if the visitor may open the lab page."""
        await super().connect()
        is_asked = b"notices=1" in self.scope["query_string"].split(b"&")
        if self.broadcast and is_asked and Permission.WORK in await in_thread(self._rights):
            watching = await in_thread(lab_page_watcher)  # the first call imports it
            self._cleanup.enter_context(watching(self, self.broadcast.server.cluster_id))

    async def receive(self, text_data: Any = None, bytes_data: Any = None) -> None:
        """A page reports the step that it shows, and whether any change can affect it."""
        await super().receive(text_data=text_data, bytes_data=bytes_data)
        if shown := SHOWN_STEP.fullmatch(text_data or ""):
            has_changed = self.step_digest not in (None, shown[2])
            self.is_step_volatile, self.step_digest = shown[1] == "volatile", shown[2]
            self.on_step(has_changed=has_changed)
