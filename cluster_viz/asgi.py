"""The ASGI entry point: which application a connection is for.

The Kubernetes API has a port of its own (TLS, bearer tokens, no cookies); everything else is the dashboard's: pages and the
control API through Django, static files, and the WebSocket that keeps the picture moving. Whatever server runs it
(`manage.py up`, `manage.py runserver`, `daphne cluster_viz.asgi:application`), its first connection makes the process hear
the others.
"""

import os
from collections.abc import Awaitable, Callable, MutableMapping
from typing import Any

import django
from django.conf import settings

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cluster_viz.settings")
django.setup(set_prefix=False)  # before everything that needs models

# ruff: noqa: E402
from core.hosting.bodies import BoundedPages
from core.hosting.forwarding import behind_proxy
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.servers import server_by_name
from core.simulator.jobs import launcher
from core.simulator.processes.request_totals import start_sharing
from core.simulator.processes.streams.client import open_stream
from core.simulator.processes.wakeups import start_listening
from core.web.common.static import StaticFiles
from core.web.dashboard.routing import websocket_application
from core.web.dashboard.socket_guard import guarded

Scope = MutableMapping[str, Any]
Receive = Callable[[], Awaitable[Any]]
Send = Callable[[Any], Awaitable[None]]

launcher.is_web_process = True
kubernetes = KubernetesApplication(server_by_name, WallClock().wall, streams=open_stream)
pages = BoundedPages()
dashboard = behind_proxy(StaticFiles(pages))  # type: ignore[arg-type]  # Django types a scope as a dict
sockets = behind_proxy(guarded(websocket_application))


async def application(scope: Scope, receive: Receive, send: Send) -> None:
    """Serves the dashboard and the Kubernetes API. The port of a request decides which one gets it."""
    start_listening()
    start_sharing()
    server = scope.get("server") or ("", 0)
    if server[1] == settings.API_PORT:
        await kubernetes(scope, receive, send)
    elif scope["type"] == "websocket":
        await sockets(scope, receive, send)
    else:
        await dashboard(dict(scope), receive, send)
