"""Finds the WebSocket routes that a browser can open."""

from core.models import Cluster
from core.web.dashboard.routing import SOCKETS
from core.web.dashboard.socket_guard import admitted


def open_sockets(browser):
    cookies = {name: each.value for name, each in browser.cookies.items()}
    routes = [route for route in SOCKETS if "door" not in route.pattern.converters]
    paths = [str(route.pattern).replace("<slug:name>", Cluster.objects.get().name) for route in routes]
    return [path for path in paths if admitted({"path": path, "cookies": cookies})]
