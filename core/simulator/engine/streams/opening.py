"""Finds what a stream leads to. The errors are those that the API server passes on from the kubelet and containerd."""

import hashlib
from collections.abc import Callable
from random import Random
from urllib.parse import urlencode

from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.kubelet.serving import PORT
from core.kubernetes.runtime.records import Container, State
from core.kubernetes.runtime.tasks import Tasks
from core.lib.apimachinery.logoptions import container_meant
from core.lib.kube.aliases import aliases_of
from core.lib.kube.errors import ApiError, BadRequest, TooManyRequests, not_found
from core.lib.kube.failed_calls import CONNECTIONS, Cause, FailedCall
from core.lib.kube.ingresses import CONTROLLER_ADDRESS
from core.lib.kube.pods import runtime_uid
from core.lib.kube.stops import Stop
from core.lib.kube.streams import (
    NO_FAILURE,
    NO_HOST,
    Attach,
    Channel,
    Dial,
    DialResult,
    Exec,
    ExternalDial,
    Login,
    PortForward,
    Preview,
    PreviewResult,
    Target,
)
from core.lib.kube.typed_requests import TypedRequest, is_client
from core.linux.kernel import outside, sockets
from core.linux.kernel.encoding import from_text
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import Route
from core.linux.kernel.task import Task
from core.linux.network.addresses import INTERNAL_RANGE, MINIKUBE_ADDRESS, is_within
from core.linux.network.published import INGRESS_PORTS, mapped_address, published_address
from core.linux.programs.kubelet.runc import exec_error
from core.simulator.engine.nodes.kubelets import Kubelets
from core.simulator.engine.nodes.network import ClusterNetwork
from core.simulator.engine.streams.kinds import (
    AttachStream,
    ExecStream,
    ExternalStream,
    FailedDial,
    SocketStream,
    Stream,
)
from core.simulator.engine.streams.logins import Logins
from core.simulator.engine.streams.page_sessions import PageAttachStream, PageExecStream
from core.simulator.engine.streams.previews import PreviewStream
from core.simulator.engine.streams.tunnels import Tunnels

LOCALHOST = "127.0.0.1"
NOTHING_MAPPED = "the course kit maps this simulated host port to port {port} of the cluster, where nothing listens"
CANNOT_POST = 'error sending request: Post "https://{address}/{path}": dial tcp {address}: {why}'
CANNOT_DIAL = "error dialing backend: dial tcp {address}: {why}"
NO_RUNTIME = (
    'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: '
    'dial unix /run/containerd/containerd.sock: connect: connection refused"'
)
NO_CONTAINER = 'container not found ("{name}")'
NO_SANDBOX = 'pod not found ("{name}_{namespace}")'
CANNOT_UPGRADE = "unable to upgrade connection: {why}"
CANNOT_EXEC = (
    "Internal error occurred: error executing command in container: failed to exec in container: "
    'failed to start exec "{id}": OCI runtime exec failed: exec failed: unable to start container process: {why}: unknown'
)
CANNOT_FORWARD = "error forwarding port {port} to pod {sandbox}, uid : {why}"
SANDBOX_GONE = 'failed to find sandbox "{sandbox}" in store: not found'
REFUSED = (
    'failed to execute portforward in network namespace "/var/run/netns/cni-{uid}": '
    'failed to connect to localhost:{port} inside namespace "{sandbox}", '
    "IPv4: dial tcp4 127.0.0.1:{port}: connect: connection refused "
    "IPv6 dial tcp6 [::1]:{port}: connect: connection refused "
)


class Opener:
    """Opens streams on the nodes of `tasks`."""

    def __init__(
        self,
        tasks: Tasks,
        cache: WatchCache,
        kubelets: Kubelets,
        network: ClusterNetwork,
        now: Callable[[], float],
        tunnels: Tunnels,
    ) -> None:
        self.tasks = tasks
        self.cache = cache
        self.kubelets = kubelets
        self.network = network
        self.now = now
        self.tunnels = tunnels
        self.logins = Logins(tasks, network)

    def open(self, target: Target) -> Stream:
        """Raises ApiError."""
        if isinstance(target, Dial):
            return self._dial(target)
        if isinstance(target, ExternalDial):
            return self._dial_from_outside(target)
        if isinstance(target, Preview):
            return self._preview(target)
        if isinstance(target, Login):
            return self.logins.log_in(target, self.now())
        if isinstance(target, Channel):
            return self.logins.accept_channel(target)
        if isinstance(target, PortForward):
            return self._forward(target)
        container, task = self._find_container(target)
        if isinstance(target, Attach) and target.from_page:
            return self.logins.add(PageAttachStream(self.tasks.kernel, task, container.config, stdin=target.stdin))
        if isinstance(target, Attach):
            return AttachStream(self.tasks.kernel, task, container.config, stdin=target.stdin)
        argv = [from_text(word) for word in target.command]
        try:
            command = outside.Command(self.tasks.kernel, task, argv, stdin=target.stdin, tty=target.tty)
        except SystemCallError as error:
            if error.notice:
                raise TooManyRequests(f"cluster-viz: {error.notice}") from None
            if argv and is_client(argv[0]):  # so that the user is not offered an earlier call
                self.network.count_failure(
                    FailedCall(container.pod, Cause.NONE, "", is_exec=True, address=LOCALHOST), 0
                )
            exec_id = hashlib.sha256(f"{task.id}:{self.now()}".encode()).hexdigest()
            raise ApiError(CANNOT_EXEC.format(id=exec_id, why=exec_error("".join(target.command[:1]), error))) from None
        if target.from_page:
            return self.logins.add(PageExecStream(command, tty=target.tty))
        return ExecStream(command, tty=target.tty)

    def is_reachable(self, node: str) -> bool:
        """Return whether the API server reaches the node's kubelet, and the kubelet its runtime."""
        disk = self.tasks.disks.get(node)
        return disk is not None and disk.serving and not self.kubelets.obstacle(node)

    def _find_container(self, target: Attach | Exec) -> tuple[Container, Task]:
        pod = self.cache.get("pods", target.namespace, target.pod)
        if pod is None:
            raise not_found("pods", target.pod)
        name, node, now = container_meant(pod, target.container), pod["spec"].get("nodeName"), self.now()
        if not node:
            raise BadRequest(NO_HOST.format(name=target.pod))
        self._reach(node, CANNOT_POST, _path(target, name))
        for each in self.tasks.disks[node].containers.of_pod(f"{target.namespace}/{target.pod}"):
            is_running = (each.pod_uid, each.name, each.state(now)) == (runtime_uid(pod), name, State.RUNNING)
            if is_running and (task := self.tasks.running(each, now)) is not None:
                return each, task
        raise ApiError(CANNOT_UPGRADE.format(why=NO_CONTAINER.format(name=name)))

    def _reach(self, node: str, failure: str, path: str = "") -> None:
        if why := self.kubelets.obstacle(node):
            raise ApiError(failure.format(address=f"{internal_ip(node)}:{PORT}", path=path, why=why), reason="")
        if node not in self.tasks.disks or not self.tasks.disks[node].serving:
            raise ApiError(CANNOT_UPGRADE.format(why=NO_RUNTIME))

    def _forward(self, target: PortForward) -> Stream:
        try:
            self._reach(target.node, CANNOT_DIAL)
        except ApiError:
            self._count_forward(target, Stop.KUBELET_UNREACHABLE, target.node)
            raise
        sandboxes = self.tasks.disks[target.node].sandboxes.of_pod(f"{target.namespace}/{target.pod}")
        sandbox = next((each for each in sandboxes if each.pod_uid == target.uid and each.is_ready(self.now())), None)
        if target.port is None:
            if sandbox is None:
                why = NO_SANDBOX.format(name=target.pod, namespace=target.namespace)
                raise ApiError(CANNOT_UPGRADE.format(why=why))
            return self.tunnels.open(target)
        words = {"port": target.port, "uid": target.uid, "sandbox": target.uid if sandbox is None else sandbox.id}
        if sandbox is None:
            self._count_forward(target, Stop.FORWARDED_POD_GONE)
            raise ApiError(CANNOT_FORWARD.format(**words, why=SANDBOX_GONE.format(**words)))
        try:
            route = Route(None, sandbox.id, "", LOCALHOST, target.port, LOCALHOST, pod_name=sandbox.pod)
            socket = self._connect(route, typed=_forwarded_request(target))
        except SystemCallError:
            self.tunnels.count_connection(target, is_refused=True)
            raise ApiError(CANNOT_FORWARD.format(**words, why=REFUSED.format(**words))) from None
        self.tunnels.count_connection(target, is_refused=False)
        return SocketStream(target.node, socket)

    def _count_forward(self, target: PortForward, stop: Stop, detail: str = "") -> None:
        """Report a forwarded connection that did not reach its Pod."""
        if target.port is not None:
            call = FailedCall("", Cause.REFUSED, "", f"{target.namespace}/{target.pod}", target.port, is_exec=True)
            call = call._replace(stop=stop, stop_detail=detail, request=_forwarded_request(target))
            self.network.count_failure(call, 1)

    def _dial(self, target: Dial) -> Stream:
        route = self.network.route_from_api_server(target.address, target.port, self.tasks.kernel.outside.random())
        try:
            return SocketStream("", self._connect(route, target.address if target.tls else None))
        except SystemCallError as error:
            why = "i/o timeout" if error.errno == Errno.ETIMEDOUT else f"connect: {str(error).lower()}"
            raise ApiError(f"dial tcp {target.address}:{target.port}: {why}") from None

    def _dial_from_outside(self, target: ExternalDial) -> Stream:
        kernel = self.tasks.kernel
        objects, typed = self.network.objects, _dialed_request(target)
        if target.failure:
            self.network.count_failure(self._reported_call(target)._replace(request=typed), 1)
            return FailedDial(DialResult(Errno.ECONNREFUSED))
        unopened = FailedCall("", Cause.REFUSED, "", port=target.port, is_exec=True, address=LOCALHOST)
        unopened = unopened._replace(stop=Stop.NOT_FORWARDED, stop_detail=target.detail, request=typed)
        if target.address == LOCALHOST and (port := aliases_of(objects.get).ports.get(str(target.port))):
            target = ExternalDial(mapped_address(objects, port), port, target.tls, seed=target.seed)
            if not target.address:
                self.network.count_failure(unopened, 1)
                return FailedDial(DialResult(Errno.ECONNREFUSED, NOTHING_MAPPED.format(port=port)))
        if not (address := self._destination(target)):
            self.network.count_failure(unopened, 1)
            return FailedDial(DialResult(Errno.ECONNREFUSED))
        draw = kernel.outside.random() if target.seed is None else Random(target.seed)
        route = self.network.route_from_outside(address, target.port, draw)
        try:
            socket = self._connect(route, target.tls, typed, is_kept=target.seed is not None)
        except SystemCallError as error:
            return FailedDial(DialResult(error.errno, error.notice))
        certificate = sockets.handshake(kernel, kernel.outside, socket.file)
        return ExternalStream(socket, DialResult(certificate=None if certificate is None else list(certificate)))

    def _preview(self, target: Preview) -> Stream:
        if not (address := self._destination(target)):
            return FailedDial(PreviewResult(Errno.ECONNREFUSED))
        return PreviewStream(self.tasks.kernel, self.network, target, address)

    def _reported_call(self, target: ExternalDial) -> FailedCall:
        """Return a call that has ended on the workstation. No protocol leads from there to a Pod or a cluster IP."""
        if target.failure == NO_FAILURE:
            return FailedCall("", Cause.NONE, "", port=target.port, is_exec=True, address=target.address)
        call = FailedCall("", target.failure, target.address, is_exec=True, stop=target.stop, stop_detail=target.detail)
        if target.failure not in CONNECTIONS:
            return call
        call = call._replace(target="", address=target.address, port=target.port, protocol=target.protocol)
        if is_within(target.address, INTERNAL_RANGE):
            route = self.network.route_from_outside(target.address, target.port, self.tasks.kernel.outside.random())
            return call._replace(stop=route.stop, stop_detail=route.stop_detail) if route.stop else call
        return call

    def _destination(self, target: ExternalDial | Preview) -> str:
        """In minikube, one machine has the node ports and the ingress controller. Its address stands for both."""
        address = target.address
        if address == LOCALHOST:
            address = published_address(self.network.objects, target.port)
        if address != MINIKUBE_ADDRESS:
            return address
        nodes = self.network.running_nodes
        return internal_ip(nodes[0]) if nodes and target.port not in INGRESS_PORTS else CONTROLLER_ADDRESS

    def _connect(
        self, route: Route, tls: str | None = None, typed: str = "", *, is_kept: bool = False
    ) -> outside.Stream:
        kernel = self.tasks.kernel
        if (pod := kernel.pods.get(route.pod)) is not None:
            kernel.enter(pod, self.now())
        return outside.connect(kernel, route, tls=tls, is_exec=True, typed=typed, is_kept=is_kept)


def _forwarded_request(target: PortForward) -> str:
    """A kubectl on the user's own computer describes no request."""
    request = TypedRequest.decode(target.request) or TypedRequest(LOCALHOST)
    return request._replace(pod=f"{target.namespace}/{target.pod}", port=target.port or 0).encode()


def _dialed_request(target: ExternalDial) -> str:
    """A copy lacks the workstation's /etc/hosts, so keep the address. A failed lookup has none, and cannot be repeated."""
    request = TypedRequest.decode(target.request)
    if request is None:
        return ""
    if target.failure:
        return request.encode() if request.address else ""
    return request._replace(address=target.address).encode()


def _path(target: Attach | Exec, container: str) -> str:
    """Return the path at which the kubelet serves the stream."""
    words = [("command", word) for word in target.command] if isinstance(target, Exec) else []
    flags = {"error": not target.tty, "input": target.stdin, "output": True, "tty": target.tty}
    query = urlencode([*words, *((name, "1") for name, is_set in flags.items() if is_set)])
    return f"{type(target).__name__.lower()}/{target.namespace}/{target.pod}/{container}?{query}"
