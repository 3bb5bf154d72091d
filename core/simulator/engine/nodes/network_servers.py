"""The servers that run in no container: DNS, the ingress controller, Gateways, the API server and the daemons of a node."""

import base64
import random
from collections.abc import Callable, Mapping
from functools import cached_property, partial
from typing import Any

from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.errors import ApiError
from core.lib.kube.ingresses import CONTROLLER_ADDRESS
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.requests import Request
from core.lib.kube.stops import Stop
from core.lib.kubeadm.pki import CERTIFICATE_BLOCK
from core.linux.kernel.clock import SECOND
from core.linux.kernel.encoding import from_bytes
from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import Certificate, Forward, Reply, Route
from core.linux.kernel.sockets import BUILTIN_HANDLER
from core.linux.kernel.state import Connection
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task
from core.linux.network import dns, gateway, ingress
from core.linux.network.addresses import is_loopback
from core.linux.network.gateway_filters import host_of, response_changes
from core.linux.network.ingress_rules import session_key
from core.linux.network.objects import Objects, nodes_by_address
from core.linux.network.servers import API, API_BALANCER, DNS, GATEWAY, INGRESS, KIT_HOSTS, UPSTREAM_DNS
from core.linux.programs import dns_messages
from core.linux.programs.http import HEAD_MAX, HttpError, Response, check_size, parse_request
from core.models import Cluster
from core.simulator.engine.nodes.api_costs import ApiCosts
from core.simulator.engine.nodes.ingress_server import Client, IngressServer, access_log
from core.simulator.engine.nodes.kit_server import KitServer
from core.simulator.engine.nodes.topology import DAEMONS, KUBELET_HEALTH_PORT

BODY_MAX = 1 << 20  # at a Gateway
QUESTION_MAX = 512
TRIES, CONNECT_TIMEOUT = 3, 5_000_000  # proxy-next-upstream-tries, and proxy-connect-timeout in microseconds
HTTPS = 443
ONLY_PODS = "a simulated proxy forwards requests only to Pods"
PROBE = "\r\nUser-Agent: kube-probe/"
API_NAMES = ("kubernetes", "kubernetes.default", "kubernetes.default.svc", f"kubernetes.default.svc.{dns.DOMAIN}")
PLAIN_HTTP = "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n"
TEXT = (("Content-Type", "text/plain; charset=utf-8"),)


class ApiForPods:
    """The API server as Pods call it. `check` raises if this process may no longer write.

    has_written   a Pod has changed something that the informers have not seen yet
    kernel        holds the connections of the Pods whose requests wait for a webhook
    kubectl_commands  that run in containers, by task and pid (`core.terminal.kubectl.in_pod`)
    """

    def __init__(
        self, server: ApiServer, check: Callable[[], None], cluster: Callable[[], Cluster], wall: Callable[[], float]
    ) -> None:
        self.server, self.check, self.cluster, self.wall = server, check, cluster, wall
        self.has_written = False
        self.kubectl_commands: dict[tuple[str, int], Any] = {}
        self.kernel: KernelTables | None = None

    def call(self, data: str, now: float) -> Reply | None:
        """Respond to the request in `data`, or return None while it is incomplete."""
        return self._call(data, now)

    @cached_property
    def _call(self) -> Callable[[str, float], Reply | None]:
        from core.simulator.engine.nodes.pod_api import PodApi

        return PodApi(self.server, self.write, self.cluster, self.wall, self._serve_again).call

    @cached_property
    def call_kubelet(self) -> Callable[[str, str, float], Reply | None]:
        """Like `call`, for the kubelet of the node that the first argument names."""
        from core.simulator.engine.nodes.kubelet_api import KubeletApi

        return KubeletApi(self.server, self.write, self.cluster, self.wall, self._serve_again).call_node

    @cached_property
    def costs(self) -> ApiCosts:
        """The estimates for steady load. They have their own rate limit, so they use up nothing of the Pods'."""
        from core.simulator.engine.nodes.pod_api import PodApi

        api = PodApi(self.server, self._dry_run, self.cluster, self.wall, lambda data: False)
        return ApiCosts(api.call, self.server.counts)

    def _dry_run(self, request: Request) -> Obj | ApiError:
        request.set_dry_run()
        return self.write(request)

    def write(self, request: Request) -> Obj | ApiError:
        """Execute a request that changes something."""
        self.has_written = True
        return self.server.execute([request], lambda transaction: self.check())[0]

    def _serve_again(self, data: str) -> bool:
        """Have the kernel pass the request in `data` to the API server again. Return whether a client still waits for it."""
        assert self.kernel is not None
        waiting = {
            (task.id, key): task
            for task in self.kernel.tasks.values()
            for key, file in task.state.open_files.items()
            if file.connection is not None and file.connection.sent == data
        }
        self.kernel.requests.update(waiting)
        return bool(waiting)


class BuiltinServers:
    """`enter(source, address, port, draw)` routes a server's own connection, and `call_api` responds for the API server.

    late_proxy    has the endpoints that the ingress controller knows
    is_accepting  returns whether a process listens at the end of a route
    tasks         the kernel's containers, among which an installed ingress controller runs
    """

    def __init__(
        self,
        objects: Objects,
        enter: Callable[..., Route],
        call_api: Callable[[str], Reply | None],
    ) -> None:
        self.objects = objects
        self.enter = enter
        self.call_api = call_api
        self.call_kubelet: Callable[[str, str], Reply | None] = lambda node, data: Reply("")
        self.api_certificate_error = ""
        self.node_authority = ""  # the CA in the files of a kubeadm node
        self.proxy = self.late_proxy = ingress.Proxy(objects)
        self.is_accepting: Callable[[Route], bool] = lambda route: True
        self.tasks: Mapping[str, Task] = {}
        self.kit = KitServer(objects)
        self.gateways = gateway.GatewayProxy(objects)

    def respond(self, connection: Connection, draw: random.Random) -> Reply | Forward | None:
        """Respond to all that a connection has sent, or return None to wait for more."""
        if connection.builtin in (DNS.name, UPSTREAM_DNS.name):
            return self._resolve(connection)
        if connection.accepted_by and PROBE in connection.sent and not self._controller(connection)[0].flags:
            return Reply(Response(200, TEXT, "ok").encode())  # a vendor's image has health checks of its own
        if connection.builtin == INGRESS.name:
            return self._forward(connection, draw)
        if connection.builtin == GATEWAY:
            return self._forward_by_route(connection, draw)
        if connection.tls is None and self.certificate(connection) is not None:
            return Reply(PLAIN_HTTP)
        if connection.builtin == KIT_HOSTS.name:
            return self.kit.respond(connection.sent)
        if connection.builtin == API.name:
            return self.call_api(connection.sent)
        if _port(connection) == DAEMONS["kubelet"]:
            return self.call_kubelet(self._node_name(connection), connection.sent)
        if _port(connection) == KUBELET_HEALTH_PORT and connection.sent.startswith("GET /healthz "):
            return Reply(Response(200, TEXT, "ok").encode())
        if connection.sent.startswith(("GET /healthz ", "GET /livez ")):
            return Reply(Response(200, (("Content-Type", "application/json"),), '{"healthy":true}').encode())
        return Reply(Response(404, TEXT, "404 page not found\n").encode())

    def certificate(self, connection: Connection) -> Certificate | None:
        """Return the server's certificate, or None if it does not speak TLS on that port."""
        if connection.builtin == API.name:
            authority = (self.objects.get("configmaps", "default", "kube-root-ca.crt") or {}).get("data") or {}
            service = self.objects.get("services", "default", "kubernetes")
            cluster_ips = [service["spec"]["clusterIP"]] if service else []
            addresses = [API.peer.address, API_BALANCER.peer.address, *cluster_ips]
            has_expired = "has expired" in self.api_certificate_error
            is_trusted = has_expired or not self.api_certificate_error
            issuers = [authority.get("ca.crt", ""), self.node_authority] if is_trusted else [""]
            return Certificate(issuers, [*API_NAMES, *addresses], has_expired=has_expired)
        if connection.builtin == INGRESS.name and ingress_client(connection).expects_tls:
            return self._ingress_certificate(self._controller(connection)[0], connection.tls or "")
        if connection.builtin == GATEWAY:
            return self._gateway_certificate(connection)
        if connection.builtin == KIT_HOSTS.name and _port(connection) == HTTPS:
            return Certificate(names=[connection.tls or ""], is_public=True)
        return Certificate([""]) if _port(connection) == DAEMONS["kubelet"] else None

    def _node_name(self, connection: Connection) -> str:
        address = connection.local.rpartition(":")[0] if is_loopback(_address(connection)) else _address(connection)
        return next((key_of(each).name for each in self.objects.find("nodes", nodes_by_address, address)), "")

    def _ingress_certificate(self, proxy: ingress.Proxy, host: str) -> Certificate:
        """Without a Secret, ingress-nginx shows a certificate that nobody can trust."""
        found = proxy.tls_of(host.lower())
        secret = self.objects.get("secrets", found[0], found[1].get("secretName", "")) if found else None
        return _certificate_in(secret or proxy.named_by("default-ssl-certificate", "secrets"), host)

    def _gateway_certificate(self, connection: Connection) -> Certificate | None:
        host = connection.tls or ""
        found, port = self._gateway(connection, host.lower())
        listeners = self.gateways.listeners(found, port) if found else []
        if found is None or not listeners or listeners[0]["protocol"] != "HTTPS":
            return None
        return _certificate_in(self.gateways.secret(found, listeners, host.lower()), host)

    def _gateway(self, connection: Connection, host: str) -> tuple[Obj | None, int]:
        """Return the Gateway that a connection reaches, and the port of its listener."""
        if connection.accepted_by is None:
            return gateway.gateway_at(self.objects, _address(connection)), _port(connection)
        is_tls = ingress_client(connection).expects_tls
        return gateway.listener_behind_pod(self.objects, _port(connection), host, is_tls=is_tls)

    def _resolve(self, connection: Connection) -> Reply | None:
        if not connection.sent.endswith("\n") and len(connection.sent) < QUESTION_MAX:
            return None
        answer = dns.answer if connection.builtin == DNS.name else dns.answer_upstream
        lines = connection.sent.split("\n", dns_messages.QUESTIONS_MAX)[:-1]
        questions = (dns_messages.decode_question(line[:QUESTION_MAX]) for line in lines)
        malformed = dns_messages.Response(dns_messages.FORMERR)
        responses = (
            answer(self.objects, type, name, self.kit.has_host) if name else malformed for type, name in questions
        )
        return Reply("".join(each.encode() for each in responses))

    def _forward(self, connection: Connection, draw: random.Random) -> Reply | Forward | None:
        client = ingress_client(connection)
        proxy, task = self._controller(connection)
        if connection.accepted_by is not None and task is None:
            return Reply("")
        source, node = (task.pod.address, task.pod.node) if task else (CONTROLLER_ADDRESS, "")
        connect = partial(self._connect, self.late_proxy, partial(self.enter, source, start=node), draw)
        reply = IngressServer(proxy, client, connect, draw).respond(connection.sent, connection.subresponse)
        if task is not None and reply is not None:
            connection.access_log = access_log(client, connection.sent, connection.opened / SECOND, reply)
        return reply

    def _controller(self, connection: Connection) -> tuple[ingress.Proxy, Task | None]:
        """Return the ingress controller of a connection, and its container if it runs in one."""
        task_id, pid, *_ = connection.accepted_by or ("", 0)
        task = self.tasks.get(task_id)
        listeners = task.state.listeners if task is not None else ()
        if task is None or not any(each.pid == pid and each.handler.startswith(BUILTIN_HANDLER) for each in listeners):
            return self.proxy, None
        return self.proxy.with_flags(task.processes[pid].state.get("flags", {})), task

    def _forward_by_route(self, connection: Connection, draw: random.Random) -> Reply | Forward | None:
        try:
            check_size(connection.sent, BODY_MAX)
            request = parse_request(connection.sent)
        except HttpError as error:
            return Reply(gateway.page(error.status).encode())
        if request is None:
            return None
        found, port = self._gateway(connection, host_of(request))
        task = self._controller(connection)[1]
        if found is None or (connection.accepted_by and task is None):
            return Reply(gateway.page(404).encode(request.method) if task else "")
        client, is_tls = ingress_client(connection).address, connection.tls is not None
        choice = self.gateways.choose(found, port, request, client, draw, is_tls=is_tls)
        via = f"Gateway/{key_of(found)}"
        if isinstance(choice, gateway.InvalidBackend):
            refused = Route(service=choice.service, via=via).stopped(
                Errno.ECONNREFUSED, Stop.NO_BACKEND, choice.service
            )
            return Reply(choice.encode(request.method), backend=refused)
        if isinstance(choice, Response):
            return Reply(choice.encode(request.method))
        backend = choice.backend._replace(via=via)
        source, node = (task.pod.address, task.pod.node) if task else (_address(connection), "")
        route, status = self._connect(self.proxy, partial(self.enter, source, start=node), draw, backend)
        fallback = gateway.page(status).encode(request.method)
        return Forward(route, choice.request.encode(), fallback, *response_changes(choice.response_modifiers))

    def _connect(
        self,
        proxy: ingress.Proxy,
        enter: Callable[[str, int, random.Random], Route],
        draw: random.Random,
        backend: ingress.Backend,
        session: str = "",
    ) -> tuple[Route, int]:
        """Return a proxy's route to an endpoint of a backend, and the status to respond with if it fails."""
        endpoints = proxy.endpoints(backend)
        route, status, waited = Route().stopped(Errno.ECONNREFUSED, Stop.NO_BACKEND, backend.service), 503, 0
        for _ in range(min(len(endpoints), TRIES)):
            bound = [each for each in endpoints if session_key(each[0]) == session] if session else ()
            address, port = draw.choice(bound or endpoints)
            endpoints.remove((address, port))
            route = enter(address, port, draw)
            status = 504 if route.error == Errno.ETIMEDOUT else 502
            waited += CONNECT_TIMEOUT * (status == 504)
            if route.error is None and self.is_accepting(route):
                break
        if route.builtin:
            route = Route().stopped(Errno.ECONNREFUSED, Stop.NOT_SIMULATED, ONLY_PODS)
        route = route._replace(service=backend.service, handshake=route.handshake + waited, notice="", via=backend.via)
        return route, status


def _certificate_in(secret: Obj | None, host: str) -> Certificate:
    data = (secret or {}).get("data") or {}
    if "tls.crt" not in data:
        return Certificate([""], is_self_signed=True)
    issuers = [from_bytes(base64.b64decode(data[key]))[:HEAD_MAX] for key in ("tls.crt", "ca.crt") if key in data]
    chain = issuers[0] if CERTIFICATE_BLOCK.search(issuers[0]) else ""
    return Certificate(issuers, [host], is_self_signed="ca.crt" not in data, chain=chain)


def ingress_client(connection: Connection) -> Client:
    """Return what a proxy knows about the client of a connection."""
    direct = _port(connection) == HTTPS, connection.local.rpartition(":")[0]
    expects_tls, address = connection.accepted_by[2:] if connection.accepted_by else direct
    return Client(address, connection.tls is not None, expects_tls)


def _address(connection: Connection) -> str:
    return connection.remote.rpartition(":")[0]


def _port(connection: Connection) -> int:
    return int(connection.remote.rpartition(":")[2])
