"""Opens connections: finds the listener that a route leads to, and starts a thread for it."""

from dataclasses import replace

from core.lib.kube.failed_calls import Cause
from core.lib.kube.stops import DETAIL_MAX, Stop
from core.linux.kernel import capacity, previews, processes, streams
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import ICMP, TCP, Certificate, Forward, Route, failed_connection, outcome_of
from core.linux.kernel.limits import CONNECTION_BURST_UNITS, CONNECTIONS_MAX
from core.linux.kernel.load_state import EXAMPLE, PROFILE, Trace
from core.linux.kernel.state import SOCKET, Connection, Listener, OpenFile, Process
from core.linux.kernel.system_servers import UNQUEUED_HANDLERS
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import ANY_ADDRESS, LOOPBACK, Pod, Task
from core.linux.kernel.tls import BUILTIN_KEY, presented

CONNECTION_FD = 3
"""The descriptor on which a thread has its connection. It shares 0, 1 and 2 with the server."""
BUILTIN_HANDLER = "builtin:"
"""A listener whose handler starts with this passes its connections to the built-in server of the name that follows."""

TOO_MANY_CONNECTIONS = f"a container can serve {CONNECTIONS_MAX} connections in the simulator"


class ConnectError(SystemCallError):
    """A connection was not established. `route` has the error, and what caused it."""

    def __init__(self, route: Route) -> None:
        assert route.error is not None
        super().__init__(route.error, route.notice)
        self.route = route


def namespace_of(kernel: KernelTables, pod: Pod) -> list[Pod]:
    """Return the Pods that share the network namespace of `pod`."""
    if not pod.host_network:
        return [pod]
    return [each for each in kernel.pods.values() if each.host_network and each.node == pod.node]


def find_listener(
    kernel: KernelTables, pod: Pod, protocol: str, address: str, port: int
) -> tuple[Task, Listener] | None:
    """Return the socket that gets a connection to `address` and `port`."""
    on_any_port = None
    for each in namespace_of(kernel, pod):
        for task, listener in each.listeners():
            if listener.protocol == protocol and listener.accepts(port) and listener.address in (ANY_ADDRESS, address):
                if listener.port == port:
                    return task, listener
                on_any_port = on_any_port or (task, listener)
    return on_any_port


def local_route(pod: Pod, address: str, port: int, source: str = "") -> Route | None:
    """Return the route to an address of the Pod itself, or None for any other address."""
    if address == ANY_ADDRESS:
        address = "127.0.0.1"
    if address.startswith(LOOPBACK) or (address == pod.address and (source or not pod.host_network)):
        return Route(pod=pod.id, address=address, port=port, source=source or address)
    return None


def direct_route(
    kernel: KernelTables, pod: Pod, protocol: str, address: str, port: int, source: str = ""
) -> Route | None:
    """Like `local_route`, but return None where a node's rules decide: its localhost also has node ports and host ports."""
    route = local_route(pod, address, port, source)
    if route is None or source or protocol == ICMP or not (pod.host_network and address.startswith(LOOPBACK)):
        return route
    return route if find_listener(kernel, pod, protocol, address, port) else None


def establish(kernel: KernelTables, task: Task, key: str, route: Route, *, lazy: bool = False) -> None:
    """Connect the socket `key` to the end of `route`. Raises ConnectError."""
    client = task.state.open_files[key].connection
    assert client is not None
    client.service, client.builtin = route.service or client.service, route.builtin
    client.via, client.policy, client.port, client.path = route.via, route.policy, route.port, ""
    client.reason = None
    client.delay += route.delay
    pod = kernel.pods.get(route.pod)
    client.pod = route.pod_name if pod is None else "" if pod is task.pod and not client.service else pod.name
    if route.error is not None:
        raise ConnectError(route)
    if route.is_duplicated:
        task.state.open_files[key].buffer = "echo reply"
    if route.builtin or client.protocol == ICMP:
        return
    found = find_listener(kernel, pod, client.protocol, route.address, route.port) if pod is not None else None
    if found is None or found[0].state.refusal:
        raise ConnectError(unaccepted(kernel, task.pod, route, client.protocol))
    server, listener = found
    if listener.handler.startswith(BUILTIN_HANDLER):
        if client.accepted_by is not None:  # two proxies could pass a request back and forth forever
            raise ConnectError(route.stopped(Errno.ECONNREFUSED, Stop.LOOP))
        pass_to_builtin(kernel, client, route)
        return
    is_queued = client.mode != PROFILE and not lazy and listener.handler not in UNQUEUED_HANDLERS
    if is_queued and capacity.refuses(server, kernel.now, client.local):
        # Linux resets the connection with net.ipv4.tcp_abort_on_overflow.
        raise ConnectError(route.stopped(Errno.ECONNRESET, Stop.BACKLOG_FULL))
    if sum(each.is_thread for each in server.state.processes) >= CONNECTIONS_MAX:
        limited = route._replace(notice=TOO_MANY_CONNECTIONS)
        raise ConnectError(limited.stopped(Errno.ECONNREFUSED, Stop.NOT_SIMULATED, TOO_MANY_CONNECTIONS))
    opens = kernel.now + route.handshake
    remote = f"{route.source}:{client.local.rpartition(':')[2]}"
    accepted = Connection(client.protocol, f"{route.address}:{route.port}", remote, opens, False, client.weight)
    accepted.tls = client.tls
    accepted.is_kept = client.is_kept and listener.keepalive_requests != 1
    server_key = server.add_file(OpenFile(SOCKET, readable=True, writable=True, connection=accepted))
    streams.join(task, key, server, server_key)
    thread = _start_thread(kernel, server, listener, server_key, client.weight, lazy=lazy and server.pod is task.pod)
    thread.mode, thread.trace = client.mode, _trace_for(task, client, f"{server.id[:12]}:{server_key}", opens)
    accepted.owner = thread.pid
    if route.handshake and thread.wake is not None:
        kernel.schedule(server, thread, opens)


def unaccepted(kernel: KernelTables, client: Pod, route: Route, protocol: str) -> Route:
    """Return a route at whose end no process accepts connections, with the reason and the sockets that do listen."""
    pod = kernel.pods.get(route.pod)
    if pod is not None and (found := find_listener(kernel, pod, protocol, route.address, route.port)):
        return route.stopped(Errno(found[0].state.refusal or Errno.ECONNREFUSED), Stop.NOT_ACCEPTING)
    listeners = [listener for each in (namespace_of(kernel, pod) if pod else ()) for _, listener in each.listeners()]
    on_port = [each for each in listeners if each.accepts(route.port)]
    if route.address.startswith(LOOPBACK):
        stop = Stop.CLOSED_FORWARDED_PORT if client is kernel.outside.pod else Stop.CLOSED_LOCALHOST
    elif any(each.protocol == protocol and each.address.startswith(LOOPBACK) for each in on_port):
        stop = Stop.LOOPBACK_ONLY
    elif any(each.port == route.port and each.protocol != protocol for each in on_port):
        stop = Stop.OTHER_PROTOCOL
    else:
        stop = Stop.CLOSED_PORT
    sockets = ", ".join(dict.fromkeys(map(_socket_text, listeners)))
    return route.stopped(Errno.ECONNREFUSED, stop, sockets[:DETAIL_MAX])


def _socket_text(listener: Listener) -> str:
    """Return a socket in the form `80`, `127.0.0.1:80` or `53/UDP`."""
    text = listener.local.removeprefix(f"{ANY_ADDRESS}:")
    return text if listener.protocol == TCP else f"{text}/{listener.protocol.upper()}"


def count_failure(kernel: KernelTables, task: Task, client: Connection, error: ConnectError, calls: int) -> None:
    """Report a connection that could not be established, unless the rates of steady load include it."""
    if client.mode in (PROFILE, EXAMPLE) and client.protocol == TCP:
        return
    if call := failed_connection(task.pod.name, error.route, outcome_of(error.errno), is_exec=client.is_exec):
        call = call._replace(protocol=client.protocol, node=task.pod.node, request=client.typed)
        previews.report(kernel, client, call, calls)


def pass_to_builtin(kernel: KernelTables, client: Connection, route: Route) -> bool:
    """Connect a client to a built-in server, if the listener at the end of a route names one. Return whether it does."""
    pod = kernel.pods.get(route.pod)
    found = find_listener(kernel, pod, client.protocol, route.address, route.port) if pod is not None else None
    if found is None or not found[1].handler.startswith(BUILTIN_HANDLER):
        return False
    task, listener = found
    client.builtin = listener.handler.removeprefix(BUILTIN_HANDLER)
    client.accepted_by = [task.id, listener.pid, listener.tls, route.source]
    return True


def is_accepting(kernel: KernelTables, route: Route) -> bool:
    """Return whether a process listens at the end of a TCP route."""
    pod = kernel.pods.get(route.pod)
    found = find_listener(kernel, pod, TCP, route.address, route.port) if pod is not None else None
    return found is not None and not found[0].state.refusal


def _trace_for(task: Task, client: Connection, name: str, started: int) -> Trace:
    caller = task.processes.get(client.owner)
    if caller is None or caller.trace is None or not caller.is_thread:
        return Trace(started, name)
    return Trace(started, caller.trace.root, caller.trace.depth + 1)


def _start_thread(
    kernel: KernelTables, task: Task, listener: Listener, key: str, weight: int, *, lazy: bool
) -> Process:
    owner = task.processes[listener.pid]
    fds = {fd: each for fd, each in owner.fds.items() if int(fd) < CONNECTION_FD} | {str(CONNECTION_FD): key}
    thread = Process(processes.hidden_pid(task), owner.pid, 0, listener.handler, owner.argv, kernel.now, owner.env)
    thread.cwd, thread.uid, thread.gid, thread.umask, thread.fds = owner.cwd, owner.uid, owner.gid, owner.umask, fds
    thread.root = owner.root
    thread.hidden, thread.is_thread, thread.lazy, thread.weight = True, True, lazy, weight
    processes.open_session(kernel, task, thread, CONNECTION_BURST_UNITS, CONNECTION_BURST_UNITS)
    processes.add(task, thread)
    kernel.schedule(task, thread, None if owner.stopped else kernel.now)
    return thread


def handshake(kernel: KernelTables, task: Task, file: OpenFile) -> Certificate | None:
    """Return the server's certificate. If the client needs one and gets none, its connection ends as a failure."""
    certificate = certificate_of(kernel, file)
    if certificate is None and file.connection is not None and file.connection.tls is not None:
        file.eof = True
        file.connection.stop, file.connection.stop_detail = Stop.PLAIN_PORT, ""
        streams.count_rejection(kernel, task, file.connection, Cause.NO_TLS)
    return certificate


def certificate_of(kernel: KernelTables, file: OpenFile) -> Certificate | None:
    """Return the certificate of the server at the other end of a socket, or None if it does not speak TLS."""
    if file.connection is not None and file.connection.builtin:
        return kernel.network.certificate(file.connection)
    if (peer := streams.peer_of(kernel, file)) is None or peer[2].connection is None:
        return None
    address, _, port = peer[2].connection.local.rpartition(":")
    found = find_listener(kernel, peer[0].pod, TCP, address, int(port))
    if found is None or not found[1].tls:
        return None
    task, listener = found
    chain = presented(task.processes[listener.pid].state, int(port), peer[2].connection.tls or "")
    builtin = task.processes[listener.pid].state.get(BUILTIN_KEY)
    shared = kernel.network.certificate(replace(peer[2].connection, builtin=builtin)) if builtin and chain else None
    return Certificate(shared.issuers if shared else (), is_self_signed=True, chain=chain)


def serve_builtin(kernel: KernelTables, task: Task, key: str) -> None:
    """Let one of the cluster's own servers respond to what a socket has sent."""
    file = task.state.open_files.get(key)
    if file is None or (connection := file.connection) is None or not connection.builtin:
        return
    origin = None if task is kernel.outside else task.pod
    reply = kernel.network.respond(origin, connection, previews.generator_for(task, connection))
    if reply is None:
        return
    if isinstance(reply, Forward) and reply.is_subrequest:
        connection.suspended = [connection.builtin, connection.sent]
    connection.sent = ""
    if isinstance(reply, Forward):
        request, tls, connection.tls = connection.request, connection.tls, None
        if reply.removed or reply.added:
            connection.header_changes = [list(reply.removed), list(reply.added)]
        try:
            establish(kernel, task, key, reply.route)
            streams.send(kernel, task, key, reply.data)
        except SystemCallError as error:
            if isinstance(error, ConnectError):
                count_failure(kernel, task, connection, error, connection.weight)
            file.eof = True
            connection.arrives = max(connection.arrives, kernel.now + reply.route.handshake)
            streams.deliver(kernel, task, key, reply.fallback)
        connection.request, connection.tls = request, tls
    else:
        file.eof = reply.close
        streams.deliver(kernel, task, key, reply.data)
