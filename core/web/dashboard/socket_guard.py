"""The permission check for WebSockets: at the handshake, and again while the socket is open.

After a share link is revoked, a user logs out or a student leaves, messages pass for at most `RECHECK_SECONDS`.
If the announcement of that change arrives (`core.models.changes`), the next message is checked.
During a student's exam, the feeds of other work close. Its terminals only wait, so that they keep unsaved files.
A team's terminals wait while its live drill is paused, and close when it ends.
"""

import asyncio
import json
import time
from collections.abc import Awaitable, Callable, MutableMapping
from contextlib import suppress
from functools import partial
from importlib import import_module
from math import inf
from types import SimpleNamespace
from typing import Any, cast

from channels.sessions import CookieMiddleware  # type: ignore[import-untyped]
from django.conf import settings
from django.contrib.auth import get_user
from django.contrib.sessions.backends.base import SessionBase
from django.http import HttpRequest
from django.urls import ResolverMatch, reverse
from django.utils.module_loading import import_string

from core import background
from core.models import changes
from core.models.cluster_ownership import is_in_paused_live_drill
from core.models.exam_pause import is_in_locked_exam
from core.models.running_exams import RunningExam
from core.web.common.access.links import COOKIE, embedded_link_at, link_at
from core.web.common.access.projector import as_projected
from core.web.common.access.rights import Permission
from core.web.common.access.student_sessions import exams_of
from core.web.common.access.visitor import Visitor
from core.web.common.guards import exam_access
from core.web.common.guards.middleware import cluster_in, is_allowed, visitor_with
from core.web.common.guards.paused_input import PausedInput
from core.web.common.guards.staff_routes import needs_changes_allowed
from core.web.common.origins import same_origin_only
from core.web.common.policies import route_policy
from core.web.dashboard.feed.broadcast import in_thread
from core.web.dashboard.routing import SOCKETS

RECHECK_SECONDS = 5.0  # the next message after this time triggers a new permission check
WAIT_SECONDS = 1.0  # for which a message sleeps at a time during an exam
FORBIDDEN = 4403  # close code
CLOSE = {"type": "websocket.close", "code": FORBIDDEN}
LIVE_DRILL_ENDED = 4410  # close code
CLOSE_AFTER_LIVE_DRILL = {"type": "websocket.close", "code": LIVE_DRILL_ENDED}
SHUT = {"type": "websocket.send", "text": '{"t": "shut"}'}  # so the page does not try again

# Separate from the feed's threads, where a handshake would time out behind the snapshots of a whole class.
_threads = background.Pool(2, thread_name_prefix="socket-guard")

Disconnected = import_string(settings.SOCKET_CLOSED_ERROR)
Message = MutableMapping[str, Any]
Scope = MutableMapping[str, Any]
Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]
Application = Callable[[Scope, Receive, Send], Awaitable[None]]


def guarded(application: Application) -> Any:
    """Wrap a WebSocket application in the permission check."""

    async def guard(scope: Scope, receive: Receive, send: Send) -> None:
        visitor = await in_thread(lambda: admitted(scope), _threads)
        exam = await in_thread(lambda: _access(scope)[1], _threads) if visitor is None else None
        if exam and not route_policy(_route_of(scope)).is_terminal:
            await same_origin_only(partial(_explain_and_close, _shut_during(exam), CLOSE))(scope, receive, send)
            return
        if visitor is None:
            await receive()  # "websocket.connect": ASGI allows no reply before it
            await send(CLOSE)
            return
        if await in_thread(partial(_is_after_live_drill, scope, visitor), _threads):
            await same_origin_only(partial(_explain_and_close, SHUT, CLOSE_AFTER_LIVE_DRILL))(scope, receive, send)
            return
        socket = GuardedSocket(scope, await _pausable(scope, visitor, receive), send)
        guarded_scope = {**scope, "visitor": visitor, "is_still_allowed": socket.is_still_allowed}
        guarded_scope["is_read_only"] = socket.is_read_only = await in_thread(
            partial(_is_read_only, scope, visitor), _threads
        )
        guarded_scope["current_visitor"] = lambda: socket.rechecked_visitor or visitor
        with changes.listening(_subjects(scope, visitor), socket.expire_check):
            await application(guarded_scope, socket.receive, socket.send)

    return CookieMiddleware(guard)


def _is_read_only(scope: Scope, visitor: Visitor) -> bool:
    return Permission.WORK not in visitor.rights(cluster_in(_route_of(scope)))


def _subjects(scope: Scope, visitor: Visitor) -> list[str]:
    session = changes.session_subject(scope["cookies"].get(settings.SESSION_COOKIE_NAME, ""))
    rows = visitor.user, visitor.enrollment, visitor.link, visitor.member and visitor.member.live_drill.course
    return [session, *(changes.subject_of(row) for row in rows if row)]


def _is_after_live_drill(scope: Scope, visitor: Visitor) -> bool:
    """Return whether the socket is a terminal in a cluster whose results are final."""
    found = _route_of(scope)
    if not route_policy(found).is_terminal:
        return False
    holder = visitor.member or visitor.reviewed(cluster_in(found))
    return holder is not None and holder.live_drill is not None and holder.live_drill.is_over


async def _explain_and_close(reason: Message, close: Message, scope: Scope, receive: Receive, send: Send) -> None:
    """Accept a socket only to send why it closes. A page cannot read the reason for a refused handshake."""
    await receive()
    with suppress(Disconnected):
        for message in ({"type": "websocket.accept"}, reason, close):
            await send(message)


async def _pausable(scope: Scope, visitor: Visitor, receive: Receive) -> Receive:
    """Only the terminals of an exam or a team pay for the checks."""
    found, work = _route_of(scope), visitor.work
    if not route_policy(found).is_terminal:
        return receive
    if visitor.member is not None:
        is_paused = partial(is_in_paused_live_drill, cluster_in(found))
    elif work is not None and await in_thread(work.exams.exists, _threads):
        is_paused = partial(is_in_locked_exam, cluster_in(found))
    else:
        return receive
    return PausedInput(receive, lambda: in_thread(is_paused, _threads)).receive


def _route_of(scope: Scope) -> ResolverMatch | None:
    return next((found for route in SOCKETS if (found := route.resolve(scope["path"].removeprefix("/")))), None)


class GuardedSocket:
    """An open WebSocket. Messages in both directions pass through it."""

    def __init__(self, scope: Scope, receive: Receive, send: Send) -> None:
        self.scope = scope
        self.ends = PausedInput(receive, self._must_wait).receive, send
        self.checked_at = time.monotonic()
        self.rechecked_visitor: Visitor | None = None
        self.is_read_only = True
        self.is_shut = False
        self.is_waiting = False

    async def receive(self) -> Message:
        """Return the browser's next message, or a disconnect if the visitor has lost the permission."""
        message = await self.ends[0]()
        if message["type"] == "websocket.receive" and not await self._may_pass():
            return {"type": "websocket.disconnect", "code": FORBIDDEN}
        return message

    async def send(self, message: Message) -> None:
        """Send the message, unless the visitor has lost the permission."""
        if await self._may_pass():
            with suppress(Disconnected):  # daphne raises it while a socket closes, and reports the disconnect afterward
                await self.ends[1](message)

    def expire_check(self) -> None:
        """Check the permission again before the next message."""
        self.checked_at = -inf

    async def is_still_allowed(self) -> bool:
        """Repeat the permission check if it is due, and close the socket if it fails."""
        now = time.monotonic()
        if not self.is_shut and now - self.checked_at > RECHECK_SECONDS:
            self.checked_at = now
            visitor, exam, has_ended = await in_thread(self._recheck, _threads)
            self.rechecked_visitor = visitor
            self.is_waiting = exam is not None and route_policy(_route_of(self.scope)).is_terminal
            if visitor is None and not self.is_waiting:
                self.is_shut = True
                await self.ends[1](_shut_during(exam) if exam else SHUT)
                await self.ends[1](CLOSE)
            elif has_ended:
                self.is_shut = True
                await self.ends[1](CLOSE_AFTER_LIVE_DRILL)
        return not self.is_shut

    def _recheck(self) -> tuple[Visitor | None, RunningExam | None, bool]:
        """A socket that gets the unfiltered feed closes when its visitor can no longer change the cluster."""
        visitor, exam = _access(self.scope)
        is_demoted = visitor is not None and not self.is_read_only and _is_read_only(self.scope, visitor)
        has_ended = visitor is not None and _is_after_live_drill(self.scope, visitor)
        return (None if is_demoted else visitor), exam, has_ended

    async def _must_wait(self) -> bool:
        return await self.is_still_allowed() and self.is_waiting

    async def _may_pass(self) -> bool:
        while await self._must_wait():
            await asyncio.sleep(WAIT_SECONDS)
        return not self.is_shut


def _shut_during(exam: RunningExam) -> Message:
    return {"type": "websocket.send", "text": json.dumps({"t": "shut", "exam": reverse("exam", args=[exam.pk])})}


def admitted(scope: Scope) -> Visitor | None:
    """Return the socket's visitor as of now, or None if that visitor may not use the socket."""
    return _access(scope)[0]


def _access(scope: Scope) -> tuple[Visitor | None, RunningExam | None]:
    """Return the visitor if the socket is allowed, and the exam if that is why it is not."""
    found = _route_of(scope)
    visitor = visitor_at(found, scope["cookies"]) if found is not None else None
    if found is None or visitor is None or needs_changes_allowed(visitor, found, "GET"):
        return None, None
    visitor = as_projected(visitor, scope.get("query_string", b"").decode("latin-1"))
    if not is_allowed(visitor, found):
        return None, visitor.exam_closing_work
    is_admitted = exam_access.admit(_session_of(scope["cookies"]), visitor, found)
    return (visitor if is_admitted else None), None


def visitor_at(found: ResolverMatch, cookies: MutableMapping[str, str]) -> Visitor | None:
    """Return the visitor that the cookies identify, or None if the route's share link is invalid."""
    session = _session_of(cookies)
    if link_id := found.kwargs.get("door"):
        key = found.kwargs.get("key")
        link = embedded_link_at(link_id, key) if key else link_at(link_id, cookies.get(COOKIE, ""))
        return Visitor(link=link, exams=exams_of(session)) if link else None
    return visitor_with(session, get_user(cast("HttpRequest", SimpleNamespace(session=session))), cluster_in(found))


def _session_of(cookies: MutableMapping[str, str]) -> SessionBase:
    store: type[SessionBase] = import_module(settings.SESSION_ENGINE).SessionStore
    return store(cookies.get(settings.SESSION_COOKIE_NAME))
