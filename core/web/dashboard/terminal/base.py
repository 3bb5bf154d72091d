"""What the WebSockets of shells share: finding the learner, and opening and closing the terminal."""

import asyncio
from contextlib import AsyncExitStack, suppress
from importlib import import_module
from typing import Any

import orjson
from channels.generic.websocket import AsyncWebsocketConsumer  # type: ignore[import-untyped]
from django.conf import settings

from core.lib.instance.usage import SharedCounts
from core.lib.language import language, speaking
from core.models import Cluster
from core.terminal.workstation.events import Event
from core.terminal.workstation.home import home_of_student, home_of_user
from core.terminal.workstation.runner import Stopped
from core.terminal.workstation.task_files import attach_home, home_in
from core.terminal.workstation.terminal import Terminal
from core.terminal.workstation.workstation import TooManyTerminals
from core.web.common.access.student_sessions import enrollments_of
from core.web.common.access.visitor import Visitor
from core.web.dashboard.feed.broadcast import in_thread
from core.web.dashboard.feed.consumers import UNKNOWN_CLUSTER
from core.web.dashboard.terminal.relay import DISCONNECT, Message, Relay, claim_or_relay

OPEN_MAX = 500  # terminals of a host: two for each student of the largest class, and some
GUARANTEED = 2  # terminals that a cluster gets even past that limit: one for a watch, and one for commands
TOO_MANY = 4429  # close code
HEARTBEAT_SECONDS = 5.0

_open = SharedCounts("terminals")  # by cluster name


class SessionConsumer(AsyncWebsocketConsumer):  # type: ignore[misc]
    """A socket that exchanges JSON objects with one session. The session and its `tasks` end with the socket."""

    tasks: tuple[asyncio.Task[None], ...] = ()

    async def start_session(self) -> None:
        """Start the session, or close the socket."""
        raise NotImplementedError

    async def end_session(self) -> None:
        """Wait until the canceled tasks have ended."""
        await asyncio.gather(*self.tasks, return_exceptions=True)

    async def receive_json(self, message: dict[str, Any]) -> None:
        """Act on a message from the client."""
        raise NotImplementedError

    async def connect(self) -> None:
        """Start a session, if the host has room for another one."""
        await self.accept()
        if "relayed" not in self.scope:  # otherwise, the process that has the socket counts it
            name = self.scope["url_route"]["kwargs"]["name"]
            if _open.total() >= OPEN_MAX and _open[name] >= GUARANTEED:
                await self.close(TOO_MANY)
                return
            self.resources.enter_context(_open.counting(name))
        await self.start_session()

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Serve the socket, and end the session however the socket ends."""
        async with AsyncExitStack() as self.resources:
            try:
                await super().__call__(scope, receive, send)
            finally:
                for task in self.tasks:
                    task.cancel()
                await self.end_session()

    async def receive(self, text_data: str | None = None, bytes_data: Any = None) -> None:
        """Ignore anything but a JSON object."""
        with suppress(orjson.JSONDecodeError):
            if isinstance(message := orjson.loads(text_data or "null"), dict):
                await self.receive_json(message)

    async def send_json(self, **message: Any) -> None:
        """Send one message."""
        await self.send(text_data=orjson.dumps(message).decode())


class ShellConsumer(SessionConsumer):
    """One shell. It ends with the socket.

    If another process owns the workstation, a second consumer runs the shell there, and this one relays its messages.
    """

    terminal: Terminal | None = None
    relay: Relay | None = None

    async def greet(self, terminal: Terminal) -> None:
        """Send the first message."""
        raise NotImplementedError

    async def handle_message(self, terminal: Terminal, message: dict[str, Any]) -> None:
        """Act on a message from the page."""
        raise NotImplementedError

    async def handle_event(self, terminal: Terminal, event: Event) -> None:
        """Pass an event on to the page."""
        raise NotImplementedError

    async def start_session(self) -> None:
        """Start a shell, if the cluster exists and the learner may have another one."""
        visitor = self.scope.get("visitor", Visitor())
        try:
            cluster, home = self.scope.get("relayed") or await self._find_workstation(visitor)
            if self.relay is not None:
                forwarding = asyncio.create_task(self._forward_output(self.relay))
                self.tasks = forwarding, asyncio.create_task(self._check_permission())
                return
            self.terminal = await Terminal.open(cluster, visitor.name, home)
        except Cluster.DoesNotExist, Stopped:
            await self.close(UNKNOWN_CLUSTER)
        except TooManyTerminals:
            await self.close(TOO_MANY)
        else:
            await self.greet(self.terminal)
            self.tasks = (
                asyncio.create_task(self._send_events(self.terminal)),
                asyncio.create_task(self._check_permission()),
            )

    async def end_session(self) -> None:
        """End the shell."""
        if self.terminal is not None:
            await self.terminal.close()
        elif self.relay is not None:
            await super().end_session()  # only one task can read the relay

    async def websocket_receive(self, message: Message) -> None:
        """Handle a message from the page, or pass it to the workstation's owner."""
        if self.relay is None:
            await super().websocket_receive(message)
        else:
            await self.relay.send(message)

    async def receive_json(self, message: dict[str, Any]) -> None:
        """Ignore messages until the shell runs."""
        if self.terminal is not None:
            await self.handle_message(self.terminal, message)

    async def _find_workstation(self, visitor: Visitor) -> tuple[Cluster, int]:
        """Return the cluster and the home directory's ID. Set `relay` if another process owns their workstation."""
        name = self.scope["url_route"]["kwargs"]["name"]
        cluster = await in_thread(lambda: Cluster.objects.get(name=name))
        own_home = await in_thread(lambda: _home_of(visitor, self.scope.get("cookies", {})))
        home = await in_thread(lambda: home_in(cluster, own_home))
        await in_thread(lambda: attach_home(cluster, home))
        scope = {"type": "websocket", "visitor": visitor, "relayed": (cluster, home)}
        request = {"consumer": type(self), "scope": scope, "language": language()}
        self.relay = await claim_or_relay(f"{home}-{cluster.pk}", request, _serve_relayed, self.resources)
        return cluster, home

    async def _forward_output(self, relay: Relay) -> None:
        while (message := await relay.receive())["type"] == "websocket.send":
            await self.base_send(message)
        await self.close(None if message == DISCONNECT else message.get("code"))

    async def _send_events(self, terminal: Terminal) -> None:
        async for event in terminal.events():
            await self.handle_event(terminal, event)
        await self.close()

    async def _check_permission(self) -> None:
        """The guard checks the permission when a message passes, but a background job can run without any."""
        is_allowed = self.scope.get("is_still_allowed")
        while is_allowed:
            await asyncio.sleep(HEARTBEAT_SECONDS)
            if self.relay is not None and not await is_allowed():
                await self.relay.send(DISCONNECT)
                return
            if self.terminal is not None and self.terminal.workstation.has_tasks and not await is_allowed():
                await self.terminal.close()
                return


async def _serve_relayed(relay: Relay, request: Message) -> None:
    with speaking(request["language"]):
        await request["consumer"]()(request["scope"], relay.receive, relay.send)


def _home_of(visitor: Visitor, cookies: dict[str, str]) -> int:
    if visitor.enrollment is None:
        return home_of_user(visitor.user)
    session = import_module(settings.SESSION_ENGINE).SessionStore(cookies.get(settings.SESSION_COOKIE_NAME))
    return home_of_student(visitor.enrollment, enrollments_of(session))
