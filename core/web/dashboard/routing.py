"""The WebSocket routes. Only the dashboard's own pages may open them."""

import asyncio
from collections.abc import MutableMapping
from dataclasses import replace
from typing import Any

from channels.routing import URLRouter  # type: ignore[import-untyped]
from django.utils.module_loading import import_string

from core.web.common.languages import Application, interpreted
from core.web.common.origins import same_origin_only
from core.web.common.policies import (
    LOOK,
    WORK,
    route,
)
from core.web.dashboard.incident_feed.consumer import ReportingConsumer
from core.web.dashboard.notice_consumer import NoticeConsumer

TERMINAL_MESSAGE_MAX = 4 * 1024 * 1024  # bytes; a message can carry a manifest or a file


def with_message_limit(size: int, consumer: Application) -> Any:
    """The consumer, with its own limit for incoming messages (`core.simulator.processes.daphne_server.MESSAGE_LIMIT`)."""

    async def application(scope: MutableMapping[str, Any], receive: Any, send: Any) -> None:
        async def send_with_limit(message: dict[str, Any]) -> None:
            await send(message | {"max_message_size": size} if message["type"] == "websocket.accept" else message)

        await consumer(scope, receive, send_with_limit)

    return application


def lazy_consumer(dotted_path: str) -> Any:
    """Import the consumer class on first use, in a thread. The terminals would delay the start of every instance."""

    async def application(scope: MutableMapping[str, Any], receive: Any, send: Any) -> None:
        consumer = await asyncio.to_thread(import_string, dotted_path)
        await consumer.as_asgi()(scope, receive, send)

    return application


terminal = with_message_limit(
    TERMINAL_MESSAGE_MAX, lazy_consumer("core.web.dashboard.terminal.consumer.TerminalConsumer")
)
workstation = with_message_limit(
    TERMINAL_MESSAGE_MAX, lazy_consumer("core.web.dashboard.terminal.workstation.WorkstationConsumer")
)
shell = lazy_consumer("core.web.dashboard.terminal.container_shell.ContainerShellConsumer")
TERMINAL = replace(WORK, is_terminal=True)

SOCKETS = [
    route("ws/clusters/<slug:name>/", NoticeConsumer.as_asgi(), "feed", LOOK),
    route("ws/clusters/<slug:name>/terminal/", terminal, "terminal", TERMINAL),
    route("ws/clusters/<slug:name>/workstation/", workstation, "workstation", TERMINAL),
    route("ws/clusters/<slug:name>/shell/<namespace>/<pod>/<container>/", shell, "shell", TERMINAL),
    route("shared/<slug:door>/ws/clusters/<slug:name>/", ReportingConsumer.as_asgi(), "shared-feed", LOOK),
    route(
        "embed/<slug:door>/<slug:key>/<slug:lang>/ws/clusters/<slug:name>/",
        ReportingConsumer.as_asgi(),
        "embed-feed",
        LOOK,
    ),
]

websocket_application = same_origin_only(interpreted(URLRouter(SOCKETS)))
