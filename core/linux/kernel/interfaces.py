"""What the kernel needs from its surroundings: the container runtime and the cluster's network."""

import random
from collections.abc import Callable, Hashable, Sequence
from typing import NamedTuple, Protocol

from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.stops import Stop
from core.linux.kernel.errors import Errno
from core.linux.kernel.state import Connection, Json, Process
from core.linux.kernel.task import Pod, Task

TCP, UDP, ICMP = "tcp", "udp", "icmp"
ANSWERED, REFUSED, TIMED_OUT, UNREACHABLE, CLOSED = "answered", "refused", "timeout", "unreachable", "closed"
"""The outcomes of a request."""
NO_INTERNET = "the simulated cluster has no internet access"


def outcome_of(errno: int) -> str:
    """Return the outcome of a request that could not connect."""
    if errno == Errno.ECONNRESET:
        return CLOSED
    return REFUSED if errno == Errno.ECONNREFUSED else TIMED_OUT if errno == Errno.ETIMEDOUT else UNREACHABLE


class Supervisor(Protocol):
    """The container runtime, which hears what happens to tasks. The kernel's clock gives the time."""

    def exited(self, task: Task, code: int, reason: str) -> None:
        """The container's process has ended. `reason` is `OOMKilled` or empty."""

    def reported(self, task: Task) -> None:
        """The task has a new report or notice for the kubelet."""

    def usage_changed(self, task: Task) -> None:
        """The task may use another amount of CPU, memory, disk or pids than before."""

    def available_millis(self, task: Task) -> float:
        """Return the millicores that the task's limit and its neighbors allow it."""

    def store_log(self, task: Task, number: int, lines: list[list[Json]] | None) -> None:
        """Store a chunk of the log, or delete it if `lines` is None."""


class Wait(NamedTuple):
    """The result of a host call that is to be made again after this many virtual seconds."""

    seconds: float


Host = Callable[[Task, Process, str, dict[str, Json]], Json | Wait]
"""Serves a host call, given its name and arguments. Raises HostCallError."""


class Route(NamedTuple):
    """Where a connection leads: to a port of a Pod, to one of the cluster's own servers, or to an `error`.

    pod       the id of the Pod's sandbox;  address, port  as the server sees them;  source  the client's address there
    service   the Service that was addressed, as `namespace/name`;  delay  of the round trip, in microseconds
    notice    a message of the simulator that explains the error
    pod_name  the Pod as `namespace/name`, also if its node is down
    is_proxy  the server `builtin` passes requests on to Pods
    handshake   the microseconds that connecting takes because of injected faults
    via       the Ingress or Gateway that chose it, as `Kind/namespace/name`
    policy    the NetworkPolicies that drop the connection, as `namespace/name`, separated by commas
    is_duplicated   an injected fault makes the reply to a ping arrive twice
    stop      the `Stop` that causes the `error`; without an error, the one that can make the `handshake` time out
    """

    error: Errno | None = None
    pod: str = ""
    builtin: str = ""
    address: str = ""
    port: int = 0
    source: str = ""
    service: str = ""
    delay: int = 0
    notice: str = ""
    pod_name: str = ""
    is_proxy: bool = False
    handshake: int = 0
    via: str = ""
    policy: str = ""
    is_duplicated: bool = False
    stop: str = ""
    stop_detail: str = ""

    def stopped(self, error: Errno, stop: Stop, detail: str = "") -> Route:
        """Return the route with an error, and with what causes it."""
        return self._replace(error=error, stop=stop, stop_detail=detail)


def failed_connection(client: str, route: Route, outcome: str, *, is_exec: bool = False) -> FailedCall | None:
    """Return the failed call if a user typed it, if a Pod made it, or if a Service, a Pod or a policy stopped it."""
    has_object = (route.service or route.pod_name or route.policy) and (route.port or route.via)
    is_stopped = has_object and outcome in (REFUSED, TIMED_OUT)
    is_of_pod = client and route.stop and route.stop != Stop.BACKLOG_FULL  # an overload has its own figures
    if not (is_stopped or is_of_pod or is_exec):
        return None
    cause = Cause.REFUSED if outcome in (REFUSED, CLOSED) else Cause.DROPPED
    call = FailedCall(client, cause, route.service, route.pod_name, route.port, route.policy, is_exec=is_exec)
    source, address = route.source if route.policy else "", "" if route.pod_name else route.address
    return call._replace(via=route.via, source=source, address=address, stop=route.stop, stop_detail=route.stop_detail)


class Transit(NamedTuple):
    """What injected faults do to the data that a client sends.

    lag       the microseconds until it arrives and its response can return; None if it never arrives
    response  if not empty, the client receives this instead, and the server receives nothing
    faults    the `stop_detail` of `Stop.IMPAIRMENT`
    """

    lag: int | None
    response: str = ""
    faults: str = ""


class Reply(NamedTuple):
    """A built-in server's response to all input so far. `close` ends the connection.

    If a Gateway responds because a backend is invalid, `backend` is the failed route under which steady load counts.
    """

    data: str
    close: bool = True
    backend: Route | None = None


class Forward(NamedTuple):
    """A built-in proxy passes the connection on, starting with `data`. If that fails, the client gets `fallback`.

    The proxy removes the headers `removed`, named in lower case, from the response, and adds the header lines `added`.
    The response to a subrequest goes to the proxy, which then gets the request again with `Connection.subresponse`.
    """

    route: Route
    data: str
    fallback: str
    removed: Sequence[str] = ()
    added: Sequence[str] = ()
    is_subrequest: bool = False


class Certificate(NamedTuple):
    """What a TLS client can check. It trusts the server if its CA file holds one of the `issuers`, which are PEM text.

    A server in a Pod has no `issuers`, but a `chain` in PEM if it has loaded one.
    """

    issuers: Sequence[str] = ()
    names: Sequence[str] = ()
    is_self_signed: bool = False
    is_public: bool = False  # every client trusts its issuer
    chain: str = ""
    has_expired: bool = False


class Exchange(NamedTuple):
    """A finished connection. `status` is that of an HTTP response, or 0. It stands for `weight` equal ones.

    `via` and `policy` are those of its `Route`. `attempt` is the number of the retry. `spans` are the server's side, each
    as [kind, start, duration, detail] in microseconds (`traces.py`). An example of steady load has the weight 0.
    The last of several connections ends `period` seconds after `time`, within the same second.
    `page` is the requested path, and is set only for steady load from outside the cluster.
    """

    time: float
    client: str
    pod: str
    service: str
    outcome: str
    status: int
    seconds: float
    weight: int
    via: str = ""
    policy: str = ""
    spans: Sequence[list[Json]] = ()
    attempt: int = 0
    period: float = 0.0
    page: str = ""


class Cost(NamedTuple):
    """One call to CoreDNS or the API server is so many `requests`, which each take `cpu` seconds and end with `status`."""

    status: int = 0
    cpu: float = 0.0
    requests: int = 1


class Network(Protocol):
    """The network between Pods."""

    def route(self, origin: Pod, protocol: str, address: str, port: int, draw: random.Random) -> Route:
        """Decide where a new connection from `origin` leads. Connections within a Pod do not come here."""

    def is_linked(self, node: str, other: str) -> bool:
        """Return whether the packets of an open connection get from one node to the other."""

    def transit(
        self, client: Pod, server: Pod | None, connection: Connection, data: str, chance: Callable[[], random.Random]
    ) -> Transit | None:
        """Return what happens to the data that a client sends, or None if no injected fault affects it."""

    def response_lag(self, client: Pod, server: Pod, connection: Connection, size: int) -> int | None:
        """Return the microseconds that injected faults add to a server's data, or None if they drop it."""

    def probe_route(self, pod: Pod, route: Route, chance: Callable[[], random.Random]) -> Route:
        """Return the route of a probe, with the injected faults of its Pod applied."""

    def respond(self, origin: Pod | None, connection: Connection, draw: random.Random) -> Reply | Forward | None:
        """Act as the server `connection.builtin`, which has received `connection.sent`. None waits for more."""

    def certificate(self, connection: Connection) -> Certificate | None:
        """Return the certificate of the server `connection.builtin`, or None if it does not speak TLS on that port."""

    def count(self, exchange: Exchange) -> None:
        """Record a finished connection to a Service or to another Pod."""

    def count_failure(self, call: FailedCall, calls: float, seconds: float = 0.0) -> None:
        """Record calls that have failed in the last `seconds`."""

    def preview_failed(self, client: Connection, call: FailedCall) -> None:
        """Pass the failure of a preview to its sender, without counting it."""

    def version(self) -> tuple[Hashable, int]:
        """Return a value that changes when the routes of steady load may, and one that changes when names may."""

    def dns_cost(self, server: Process | None, question: str) -> Cost:
        """Estimate a lookup of steady load. `server` is the process of CoreDNS that gets it, if any."""

    def api_cost(self, data: str) -> Cost:
        """Estimate an API request of steady load."""

    def api_servers(self) -> list[Task]:
        """Return the containers that serve the API."""

    def count_api(self, data: str, status: int, requests: float) -> None:
        """Add requests of steady load to the API server's metrics."""


class NoNetwork:
    """For a kernel that only runs what stays inside a Pod, such as that of a process which reads a log."""

    def route(self, origin: Pod, protocol: str, address: str, port: int, draw: random.Random) -> Route:
        """Nothing is reachable."""
        return Route(Errno.ENETUNREACH, stop=Stop.NO_INTERNET)

    def is_linked(self, node: str, other: str) -> bool:
        """Only a node itself is."""
        return node == other

    def transit(
        self, client: Pod, server: Pod | None, connection: Connection, data: str, chance: Callable[[], random.Random]
    ) -> Transit | None:
        """There are no faults."""
        return None

    def response_lag(self, client: Pod, server: Pod, connection: Connection, size: int) -> int | None:
        """Return the microseconds that injected faults add to a server's data, or None if they drop it."""
        return 0

    def probe_route(self, pod: Pod, route: Route, chance: Callable[[], random.Random]) -> Route:
        """Return the route of a probe, with the injected faults of its Pod applied."""
        return route

    def respond(self, origin: Pod | None, connection: Connection, draw: random.Random) -> Reply | Forward | None:
        """There are no built-in servers."""
        return Reply("")

    def certificate(self, connection: Connection) -> Certificate | None:
        """There are no built-in servers."""
        return None

    def count(self, exchange: Exchange) -> None:
        """Nothing is recorded."""

    def count_failure(self, call: FailedCall, calls: float, seconds: float = 0.0) -> None:
        """Nothing is recorded."""

    def preview_failed(self, client: Connection, call: FailedCall) -> None:
        """Do nothing, because no preview can arrive."""

    def version(self) -> tuple[Hashable, int]:
        """Nothing changes."""
        return 0, 0

    def dns_cost(self, server: Process | None, question: str) -> Cost:
        """Lookups are free."""
        return Cost()

    def api_cost(self, data: str) -> Cost:
        """There is no API server."""
        return Cost()

    def api_servers(self) -> list[Task]:
        """There are none."""
        return []

    def count_api(self, data: str, status: int, requests: float) -> None:
        """Nothing is recorded."""
