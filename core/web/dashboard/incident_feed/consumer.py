"""The feed's WebSocket, with incident reports for a client that asks for them."""

from typing import Any

from core.web.common.access.rights import Permission
from core.web.common.access.visitor import Visitor
from core.web.dashboard.feed.broadcast import Broadcast
from core.web.dashboard.feed.consumers import HERE, ClusterConsumer
from core.web.dashboard.incident_feed.reporter import ROUTINE, URGENT, Reporter, Viewer

_reporters: dict[Broadcast, Reporter] = {}


class ReportingConsumer(ClusterConsumer):
    """`/ws/clusters/NAME/?since=REVISION.SEQ&reports=1`"""

    viewer: Viewer | None = None

    async def connect(self) -> None:
        """Join the broadcast's reporter, or start it."""
        await super().connect()
        if self.broadcast and self.subscriber and b"reports=1" in self.scope["query_string"].split(b"&"):
            if self.broadcast not in _reporters:
                _reporters[self.broadcast] = Reporter(self.broadcast)
            self.viewer = Viewer(self.subscriber, self._rights)
            _reporters[self.broadcast].viewers.add(self.viewer)
            _reporters[self.broadcast].invalidate(URGENT)

    async def receive(self, text_data: Any = None, bytes_data: Any = None) -> None:
        """A page that returns to the foreground needs a new report."""
        await super().receive(text_data, bytes_data)
        if self.broadcast and self.viewer and text_data == HERE:
            _reporters[self.broadcast].invalidate(URGENT)

    def on_step(self, *, has_changed: bool) -> None:
        """The page has loaded a lab's step, which can hide or reveal causes, and expect the incident that is shown."""
        if self.broadcast and self.viewer:
            self.viewer.reports_steps = True
            reporter, shown = _reporters[self.broadcast], self.viewer.last_message
            if has_changed and '"headline":' in shown:
                reporter.invalidate(URGENT)
            elif reporter.hides_causes or '"problems":' in shown or '"notices":' in shown:
                reporter.invalidate(ROUTINE)

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Stop the reporter after its last viewer. Channels does not call `disconnect` after an error."""
        try:
            await super().__call__(scope, receive, send)
        finally:
            if self.broadcast and self.viewer:
                _reporters[self.broadcast].viewers.discard(self.viewer)
                if not _reporters[self.broadcast].viewers:
                    _reporters.pop(self.broadcast).task.cancel()

    def _rights(self) -> frozenset[Permission]:
        visitor: Visitor = self.scope["current_visitor"]()
        return visitor.rights(self.scope["url_route"]["kwargs"]["name"])
