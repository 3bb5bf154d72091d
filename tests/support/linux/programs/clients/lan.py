"""A node with a name server, a web server and a client, without a cluster."""

from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import NO_INTERNET, Route
from core.linux.network import pod_files
from core.linux.network.addresses import CLUSTER_DNS
from core.linux.network.objects import ListedObjects
from core.linux.network.servers import DNS
from core.linux.programs import http
from core.simulator.engine.nodes.network_servers import BuiltinServers
from tests.support.builders import make_pod, make_service
from tests.support.linux.kernel.node import FlatNetwork, Node

WEB, SILENT = "10.244.1.2", "10.96.0.7"
BUSYBOX, ALPINE, TOOLS, GNU = "busybox:1.36", "alpine:3.20", "nicolaka/netshoot", "python:3.12"
SERVICES = [make_service("web").at(WEB).port(80, "http").obj(), make_service("silent").at(SILENT).port(80).obj()]
RESPONSES = {
    "/": http.Response(200, [("Content-Type", "text/plain")], "hello\n"),
    "/moved": http.Response(302, [("Location", "/")]),
    "/loop": http.Response(302, [("Location", "/loop")]),
    "/busy": http.Response(503, body="busy\n"),
}


def serve(system):
    system.listen(80, "respond")
    system.listen(443, "respond", tls=True)
    system.sleep(None)


def respond(system):
    if (request := http.read_request(system, 3)) is None or request.path == "/close":
        return
    system.print(request.line)
    if request.path == "/hang":
        system.sleep(None)
    for _ in system.loop() if request.path == "/endless" else ():
        system.write("HTTP/1.1 200 OK\r\n\r\n" + "x" * 60_000, 3)
    echo = http.Response(body=request.encode())
    response = echo if request.path == "/echo" else RESPONSES.get(request.path, http.Response(404, body="gone\n"))
    system.write("nonsense\r\n\r\n" if request.path == "/nonsense" else response.encode(request.method), 3)


class NamedNetwork(FlatNetwork):
    has_dns = True

    def route(self, origin, protocol, address, port, draw):
        if address == CLUSTER_DNS and self.has_dns:
            return Route(builtin=DNS.name)
        if not address.startswith("10."):
            return Route(Errno.ENETUNREACH, notice=NO_INTERNET)
        return super().route(origin, protocol, address, port, draw)

    def respond(self, origin, connection, draw):
        objects = ListedObjects(lambda resource: SERVICES if resource == "services" else ())
        return BuiltinServers(objects, None, None).respond(connection, draw)


class Lan:
    def __init__(self, image=BUSYBOX):
        self.node = Node({"pause": serve, "respond": respond})
        self.network = self.node.kernel.network = NamedNetwork(self.node.kernel)
        self.server = self.node.start("registry.k8s.io/pause:3.10")
        self.client = self.add(image)

    def add(self, image=BUSYBOX, script="sleep infinity"):
        pod = make_pod("client").obj()
        files = {"resolv_conf": pod_files.resolv_conf(pod), "hosts": pod_files.hosts_file(pod, "10.244.1.3")}
        return self.node.start(image, "sh", "-c", script, **files)

    def sh(self, script, **options):
        """The result, and the whole seconds that it took."""
        before = self.node.now
        result = self.client.sh(script, **options)
        return *result, round(self.node.now - before)
