"""Calls for listening and connecting. Addresses are IPv4; resolving names is the work of a program's library."""

import random
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, NamedTuple

from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.stops import Stop
from core.lib.kube.typed_requests import is_client
from core.linux.kernel import sockets, streams, traces
from core.linux.kernel.calls.replay import UPDATED
from core.linux.kernel.calls.typed import TypedCalls
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import TCP, Certificate, Route, outcome_of
from core.linux.kernel.limits import CONNECT_UNITS, HOST_CALL_UNITS
from core.linux.kernel.load_state import PREVIEW, PROFILE
from core.linux.kernel.previews import PreviewRandom
from core.linux.kernel.processes import CHILD, SIGNALS
from core.linux.kernel.state import ANY_PORT, SOCKET, Connection, Listener, OpenFile
from core.linux.kernel.task import ANY_ADDRESS, LOOPBACK

SYN_RETRIES = (1, 3, 7, 15, 31, 63, 127)  # seconds after the first SYN; the last is when Linux gives up
FIRST_PORT, PORTS = 32768, 28232  # net.ipv4.ip_local_port_range
LISTENERS_MAX = 128
LOCALHOST = "127.0.0.1"
NODE_DAEMON = "node"  # the built-in server for the ports of the kubelet and kube-proxy
PROFILE_TRIES = 16
LONG_WAIT = 30 * SECOND  # for a connection; a policy's drops are reported before such a wait ends


class SocketInfo(NamedTuple):
    """A socket, with addresses as `address:port`. A listening one has no `remote`. `tls` is the client's server name."""

    protocol: str
    local: str
    remote: str
    tls: str | None
    pid: int


class NetworkCalls(TypedCalls):
    """A connection is a descriptor that you read, write and close. TLS is a mark on it, and encrypts nothing."""

    @property
    def address(self) -> str:
        """The Pod's IP address."""
        return self.task.pod.address

    def listen(
        self,
        port: int,
        handler: str,
        *,
        address: str = ANY_ADDRESS,
        protocol: str = TCP,
        tls: bool = False,
        keepalive_requests: int = 0,
    ) -> None:
        """Accept connections. Each starts a thread that runs the program `handler`, with the connection on descriptor 3.

        The thread reads this process's state as `server`, and ends with it. Raises EADDRINUSE or EADDRNOTAVAIL.
        The server closes a kept connection after `keepalive_requests`, unless that is 0.
        """

        def bind() -> None:
            pod, state = self.task.pod, self.task.state
            if not 0 < port < 65536 or len(state.listeners) >= LISTENERS_MAX:
                raise SystemCallError(Errno.EINVAL)
            if address not in (ANY_ADDRESS, pod.address) and not address.startswith(LOOPBACK):
                raise SystemCallError(Errno.EADDRNOTAVAIL)
            if not self.has_capability("CAP_NET_BIND_SERVICE") and port < self.task.spec.unprivileged_port_start():
                raise SystemCallError(Errno.EACCES)
            for _, other in (found for each in sockets.namespace_of(self.kernel, pod) for found in each.listeners()):
                overlaps = address == other.address or ANY_ADDRESS in (address, other.address)
                if (other.protocol, other.port) == (protocol, port) and overlaps:
                    raise SystemCallError(Errno.EADDRINUSE)
            self.kernel.note_change(self.task)
            state.listeners.append(Listener(protocol, address, port, self.pid, handler, tls, [], keepalive_requests))

        self.once(bind, "listen")

    def listen_on_any_port(self, handler: str, excepted: Sequence[int]) -> None:
        """Accept TCP connections to every port that no other socket has, but for `excepted`."""

        def bind() -> None:
            self.kernel.note_change(self.task)
            self.task.state.listeners.append(Listener(TCP, ANY_ADDRESS, ANY_PORT, self.pid, handler, True, [*excepted]))

        self.once(bind, "listen")

    def stop_listening(self, port: int | None = None) -> None:
        """Refuse new connections on one port, or on all. A thread does this for its server."""

        def close() -> None:
            state, owner = self.task.state, self.process.parent if self.process.is_thread else self.pid
            self.kernel.note_change(self.task)
            state.listeners = [each for each in state.listeners if each.pid != owner or port not in (None, each.port)]

        self.once(close, "stop listening")

    def drain(self, timeout: float | None = None) -> bool:
        """Wait until this server's threads have ended. Return False after the timeout."""

        def wait() -> bool:
            if not any(each.is_thread and each.parent == self.pid for each in self.task.state.processes):
                return True
            if not self._has_passed(deadline := self._deadline(timeout)):
                self._block(CHILD, wake=deadline)
            return False

        return self.once(wait, "drain")

    def wait_for_update(
        self,
        has_changed: Callable[[], bool],
        fd: int | None = None,
        timeout: float | None = None,
        *,
        keepalive: float = 0,
    ) -> bool:
        """Wait until `has_changed` holds after an `update`, for a caught signal, the timeout, or input on `fd`.

        Return whether there is input. If the peer vanished without closing, raise ETIMEDOUT after `keepalive` seconds.
        """

        def wait() -> bool:
            file = None if fd is None else self._file(fd)
            if file is not None and streams.is_readable(self.kernel, file):
                return True
            if self.process.pending or has_changed():
                return False
            is_lost = bool(keepalive) and file is not None and streams.peer_of(self.kernel, file) is None
            if is_lost and (self.process.deadline or 0) > self.kernel.now + keepalive * SECOND:
                self.process.deadline = None
            if not self._has_passed(deadline := self._deadline(keepalive if is_lost else timeout)):
                wake = streams.first_of(deadline, streams.arrival(self.kernel, file) if file else None)
                self._block(UPDATED, SIGNALS, *([] if fd is None else [self._key(fd)]), wake=wake)
            if is_lost:
                raise SystemCallError(Errno.ETIMEDOUT)
            return False

        return self.once(wait, "poll")

    def connect(
        self,
        address: str,
        port: int,
        *,
        protocol: str = TCP,
        timeout: float | None = None,
        tls: str | None = None,
        source: str = "",
    ) -> int:
        """Return a connected descriptor. Raises ECONNREFUSED, ECONNRESET, ETIMEDOUT, EHOSTUNREACH or ENETUNREACH.

        A dropped TCP connection is tried again as Linux does. For UDP and ICMP, ETIMEDOUT comes at once, and the caller
        waits. `source` is the address that the Pod's own server sees, for a probe from the node.
        """
        begun = self.once(lambda: self._begin_connection(address, port, source, protocol), "socket")
        return self.once(
            lambda: self._attempt(begun, address, port, protocol, timeout, tls, source=source)[0], "connect"
        )

    def _attempt(
        self,
        begun: Sequence[int],
        address: str,
        port: int,
        protocol: str,
        timeout: float | None,
        tls: str | None,
        *,
        source: str = "",
        route: Route | None = None,
        is_kept: bool = False,
    ) -> tuple[int, Route]:
        """Connect, or block until the next attempt. `route` is that of a kept connection."""
        opened, seed = begun
        limit = min(timeout or SYN_RETRIES[-1], SYN_RETRIES[-1]) if protocol == TCP else 0
        attempts = [0, *(at for at in SYN_RETRIES if at < limit), *[limit] * bool(limit)]
        local = f"{source or self.address}:{FIRST_PORT + seed % PORTS}"
        connection = Connection(protocol, local, f"{address}:{port}", opened, True, self.process.weight, tls)
        connection.is_kept = is_kept
        connection.is_exec = self.task.is_exec(self.process)
        self.process.has_called |= connection.is_exec
        connection.typed = self.typed_request(address, port, protocol) if connection.is_exec else ""
        self._trace_connection(connection, limit)
        fd = self._free_fd()
        key = self.task.add_file(OpenFile(SOCKET, readable=True, writable=True, connection=connection))
        route = route or self._first_route(protocol, address, port, source, seed)
        times = [opened + round(each * SECOND) for each in attempts]
        is_stopped = route.error is not None
        if (connects := opened + route.handshake) > self.kernel.now:
            route = route._replace(error=Errno.ETIMEDOUT)
            times = [min(connects, times[-1]) if protocol == TCP else connects]
        elif route.handshake:
            connection.lag = route.handshake
            route = route._replace(handshake=0)
        try:
            sockets.establish(self.kernel, self.task, key, route, lazy=self.process.lazy)
        except sockets.ConnectError as error:
            del self.task.state.open_files[key]
            later = [at for at in times if at > self.kernel.now and connection.mode != PROFILE]
            if error.errno == Errno.ETIMEDOUT and later:
                is_misdirected = route.policy or (route.service and route.stop == Stop.NO_SERVICE_RULE)
                if is_misdirected and later[-1] - opened > LONG_WAIT:
                    sockets.count_failure(self.kernel, self.task, connection, error, connection.weight)
                elif connection.is_exec and is_stopped and opened == self.kernel.now:  # the user may press Ctrl-C
                    sockets.count_failure(self.kernel, self.task, connection, error, 0)
                self._block(wake=later[0])
            if error.errno == Errno.ECONNREFUSED and opened == self.kernel.now and self._is_about_to_run(route.pod):
                self._block(wake=opened + 1)
            self._add_delay(connection.delay)
            if route.service or route.pod_name or route.policy or not self._is_probe():
                sockets.count_failure(self.kernel, self.task, connection, error, connection.weight)
            streams.count(self.kernel, self.task, connection, outcome_of(error.errno))
            raise
        return self._install(key, fd), route

    def _is_probe(self) -> bool:
        """Return whether this process runs a probe or a hook for the kubelet, which reports its failures."""
        return self.process.lazy or (self.process.session < 0 and not self.process.is_thread)

    def _first_route(self, protocol: str, address: str, port: int, source: str, seed: int) -> Route:
        route = sockets.local_route(self.task.pod, address, port, source)
        if route is not None and self._is_daemon(protocol, port):
            return route._replace(pod="", builtin=NODE_DAEMON)
        route = sockets.direct_route(self.kernel, self.task.pod, protocol, address, port, source)
        if route is not None and source:
            return self.kernel.network.probe_route(self.task.pod, route, lambda: self._probe_generator(seed))
        return route or self._route(protocol, address, port, seed)

    def _probe_generator(self, seed: int) -> random.Random:
        self.task.state.draws += 1  # so that the prober does not skip its next checks
        return random.Random(f"{self.task.id}:{seed}")

    def handshake(self, fd: int) -> Certificate | None:
        """Return the certificate of a new connection's server, or None if the server does not speak TLS."""

        def read() -> list[Any] | None:
            found = sockets.handshake(self.kernel, self.task, self._file(fd))
            return None if found is None else list(found)

        fields = self.once(read, "handshake")
        return None if fields is None else Certificate(*fields)

    def report_failure(self, cause: Cause, host: str, verb: str = "", *, stop: str = "", detail: str = "") -> None:
        """Count a failure that only the client sees."""
        self.process.has_called |= self.is_typed
        if self._next >= len(self.process.results) and self.process.mode != PREVIEW:
            call = FailedCall(self.task.pod.name, cause, host, verb=verb, is_exec=self.task.is_exec(self.process))
            call = call._replace(node=self.task.pod.node, stop=stop, stop_detail=detail, request=self.typed_request())
            self.kernel.network.count_failure(call, self.process.weight)

    def report_unexplained(self, address: str) -> None:
        """Report a typed call whose failure has no explanation, so that the user is not offered an earlier one."""
        if self.is_typed and self._next >= len(self.process.results):
            call = FailedCall(self.task.pod.name, Cause.NONE, "", is_exec=True, address=address)
            self.kernel.network.count_failure(call, 0)

    def report_unsent(self, command: str) -> None:
        """Report that a command has failed without making a call. For a client, that failure has no explanation."""
        if is_client(command):
            self.report_unexplained(LOCALHOST)

    def connect_time(self, fd: int) -> float:
        """Return the seconds since this process began to open a connection."""

        def read() -> float:
            found = self._file(fd).connection
            return (self.kernel.now - found.opened) / SECOND if found is not None else 0.0

        return self.once(read, "connect time")

    def has_input(self, fd: int) -> bool:
        """Return whether a socket has unread data."""
        return self.once(lambda: bool(self._file(fd).buffer), "has input")

    def shut_down(self, fd: int) -> None:
        """Send the end of file on a connection, and keep reading from it."""
        self.once(lambda: streams.shut_down(self.kernel, self.task, self._file(fd)), "shut down")

    def socket(self, fd: int) -> SocketInfo:
        """Return the addresses of a connection."""

        def read() -> list[Any]:
            if (found := self._file(fd).connection) is None:
                raise SystemCallError(Errno.EINVAL)
            return [found.protocol, found.local, found.remote, found.tls, self.pid]

        return SocketInfo(*self.once(read, "getsockname"))

    def sockets(self) -> list[SocketInfo]:
        """Return the listening and connected sockets of the Pod. The pid is 0 for another container's, or a connection."""

        def read() -> list[list[Any]]:
            self.task.state.draws += 1
            rows: list[list[Any]] = []
            for task in (
                each for pod in sockets.namespace_of(self.kernel, self.task.pod) for each in pod.tasks.values()
            ):
                for one in task.state.listeners:
                    rows.append([one.protocol, one.local, "", None, one.pid * (task is self.task)])
                connections = filter(None, (file.connection for file in task.state.open_files.values()))
                rows += [[each.protocol, each.local, each.remote, each.tls, 0] for each in connections]
            return rows

        return [SocketInfo(*row) for row in self.once(read, "sockets")]

    def set_attempt(self, attempt: int) -> None:
        """Mark this thread's next connections as the retry with this number."""

        def mark() -> None:
            if self.process.trace is not None:
                self.process.trace.attempt = attempt

        self.once(mark, "attempt")

    def _route(self, protocol: str, address: str, port: int, seed: int) -> Route:
        """A profile shows what a server does when its calls succeed, so its connections look for a route that works."""
        self.work(CONNECT_UNITS)
        draw = PreviewRandom(seed) if self.process.mode == PREVIEW else random.Random(seed)
        route = partial(self.kernel.network.route, self.task.pod, protocol, address, port, draw)
        if self.process.mode != PROFILE:
            return route()
        tries = (route() for _ in range(PROFILE_TRIES))
        return (next((each for each in tries if each.error is None), None) or route())._replace(handshake=0)

    def _trace_connection(self, connection: Connection, timeout: float) -> None:
        connection.mode, connection.connect_timeout = self.process.mode, round(timeout, 3)
        if (owner := traces.owner_of(self.task, self.process)) is not None and owner.trace is not None:
            connection.owner, connection.began = owner.pid, connection.opened + self._session.delay
            connection.attempt = owner.trace.attempt

    def _is_daemon(self, protocol: str, port: int) -> bool:
        """Return whether this process is on a node, and one of the node's daemons has the port."""
        if self.spec.root is None or self.kernel.host is None or not self.task.pod.host_network:
            return False
        self.work(HOST_CALL_UNITS)
        self.task.state.draws += 1
        listeners: Any = self.kernel.host(self.task, self.process, "machine/listeners", {})
        return any(is_daemon and kind == protocol and at.endswith(f":{port}") for kind, at, *_, is_daemon in listeners)

    def _is_about_to_run(self, pod_id: str) -> bool:
        """Return whether another Pod has a process that is due, such as a loop that starts `nc -l` again."""
        pod = self.kernel.pods.get(pod_id)
        tasks = pod.tasks.values() if pod is not None and pod is not self.task.pod else ()
        return any(each.wake == self.kernel.now and not each.lazy for task in tasks for each in task.state.processes)

    def _begin_connection(self, address: str, port: int, source: str, protocol: str = TCP) -> list[int]:
        """Return the time, and the seed that chooses the source port and the endpoint."""
        if sockets.direct_route(self.kernel, self.task.pod, protocol, address, port, source) is not None:
            return [self.kernel.now, self.kernel.now // 1000]
        self.task.state.connections += 1
        return [self.kernel.now, random.Random(f"{self.task.id}:{self.task.state.connections}").getrandbits(48)]
