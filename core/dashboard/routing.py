"""The WebSocket routes. Only the dashboard's own pages may open them."""

from channels.routing import URLRouter  # type: ignore[import-untyped]
from django.urls import path

from core.dashboard.feed.consumers import ClusterConsumer
from core.dashboard.languages import interpreted
from core.dashboard.origins import same_origin_only
from core.dashboard.terminal.consumer import TerminalConsumer

SOCKETS = [
    path("ws/clusters/<slug:name>/", ClusterConsumer.as_asgi(), name="feed"),
    path("ws/clusters/<slug:name>/terminal/", TerminalConsumer.as_asgi(), name="terminal"),
    path("shared/<slug:door>/ws/clusters/<slug:name>/", ClusterConsumer.as_asgi(), name="shared-feed"),
]

websocket_application = same_origin_only(interpreted(URLRouter(SOCKETS)))
