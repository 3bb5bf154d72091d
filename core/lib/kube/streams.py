"""Streams into containers: what a client can open, and what it receives."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple, Protocol

STDIN, STDOUT, STDERR = 0, 1, 2
CONTROL = 3
"""Carries messages for the page's terminal. Each is a line of JSON: one of these kinds, and a value."""
READING, TYPED, FORWARDED = "reading", "typed", "forwarded"
"""The command waits for input; its terminal has got this line; a program waits for the `Channel` with this key."""
WAITING, COMPLETED = "waiting", "completed"
"""The terminal's mode and the shell that waits, if any; a line and the words that can end it."""
REQUEST, ENTER, COMPLETE = b"\0", b"\n", b"\t"
"""Between keys, the page's terminal can send REQUEST, a JSON string, and then what to do with that text."""
WINDOW = 128 << 10  # bytes that may wait at each stage of a stream, in each direction
CLUSTER_STREAMS_MAX, INSTANCE_STREAMS_MAX = 64, 400
BUSY_STREAMS_MAX = 4  # of a cluster, while half of the streams of its web process are in use
PREVIEW_BYTES_MAX = 256 << 10  # of a response with its headers
NO_HOST = "pod {name} does not have a host assigned"


@dataclass(frozen=True, slots=True)
class Attach:
    """The standard streams of a container's own process. An empty `container` means the Pod's only one."""

    namespace: str
    pod: str
    container: str = ""
    stdin: bool = False
    tty: bool = False
    from_page: bool = False  # the client understands CONTROL


@dataclass(frozen=True, slots=True)
class Exec:
    """A new process in a container. With `tty`, standard error arrives on STDOUT."""

    namespace: str
    pod: str
    container: str
    command: tuple[str, ...]
    stdin: bool = False
    tty: bool = False
    from_page: bool = False  # the client understands CONTROL


@dataclass(frozen=True, slots=True)
class PortForward:
    """A connection to a port on a Pod's loopback interface, through its kubelet.

    Without a `port`, the stream carries no data and lasts as long as the connection to the kubelet does.
    """

    namespace: str
    pod: str
    uid: str
    node: str
    port: int | None = None
    request: str = ""  # the encoded `TypedRequest` of the connection's client, if it is known
    ports: tuple[tuple[int, int], ...] = ()  # the local port and the Pod's port of each listener, if they are known


@dataclass(frozen=True, slots=True)
class Dial:
    """A connection from the API server to an address in the cluster's network."""

    address: str
    port: int
    tls: bool = False


NO_FAILURE = "none"


@dataclass(frozen=True, slots=True)
class ExternalDial:
    """A TCP connection from outside the cluster to a node port, a host port, a load balancer or an Ingress.

    It does not need the API server. `tls` is the server name of a TLS connection. The stream's first output is on
    STDERR: a `DialResult` as a JSON array. The address 127.0.0.1 stands for whichever of them has the port.
    """

    address: str
    port: int
    tls: str | None = None
    failure: str = ""  # if set, nothing connects: the client reports this `Cause`, or `NO_FAILURE`, for `address`
    stop: str = ""  # the `Stop` of that failure
    detail: str = ""  # its `stop_detail`, or else the ports that the workstation forwards
    protocol: str = "tcp"  # of the failed call
    request: str = ""  # the client's encoded `TypedRequest`
    seed: int | None = None  # chooses the endpoint, and is the same for all requests on a kept connection


@dataclass(frozen=True, slots=True)
class Preview:
    """An HTTP request from outside the cluster that nothing counts or logs. It does not need the API server.

    `address` is as in `ExternalDial`, or a Service's `namespace/name`. `seed` makes its random choices.
    The output is a `PreviewResult` as a JSON array on STDERR, and then the response on STDOUT.
    To give up waiting, close the input.
    """

    address: str
    port: int
    tls: str | None
    message: str
    seed: int


class PreviewResult(NamedTuple):
    """`pod` and `service` are the `namespace/name` of what got the request.

    failures  the fields of its `FailedCall`, and of each call between Pods whose error status has caused the one before
    """

    errno: int = 0
    pod: str = ""
    service: str = ""
    seconds: float = 0.0
    has_certificate: bool = False
    failures: Sequence[list[Any]] = ()
    is_late: bool = False  # the client has given up


@dataclass(frozen=True, slots=True)
class Login:
    """An SSH session on a node, as root. It needs neither the API server nor the kubelet.

    `line` is a command for the shell. Without one, the shell reads its standard input. `origin` is the node
    that the client runs on, if any. With `is_copy`, the server for scp runs in place of the shell.
    The node records the session's edits under the name `user`.
    """

    node: str
    line: str = ""
    stdin: bool = False
    tty: bool = False
    origin: str = ""
    is_copy: bool = False
    user: str = ""


@dataclass(frozen=True, slots=True)
class Channel:
    """A connection to a program in a session that wants the session's client to run it."""

    key: str


class DialResult(NamedTuple):
    """`errno` is Linux's number of the error, or 0. `certificate` has the fields of the server's certificate."""

    errno: int = 0
    notice: str = ""
    certificate: list[Any] | None = None


Target = Attach | Exec | PortForward | Dial | ExternalDial | Preview | Login | Channel


class Output(NamedTuple):
    """Data on STDOUT or STDERR. A connection uses only STDOUT."""

    channel: int
    data: bytes


class End(NamedTuple):
    """The last item of a stream: a command's exit code, or the `error` that broke the stream."""

    code: int | None = None
    error: str = ""


class Connection(Protocol):
    """The client's end of a stream."""

    async def write(self, data: bytes) -> None:
        """Send input, and wait while the container does not read it. It is dropped after the end."""

    def close_input(self) -> None:
        """Send the end of file."""

    async def read(self) -> Output | End:
        """Wait for the next output. After the last, return the End each time."""

    def close(self) -> None:
        """Disconnect. Call this also after the End."""


Open = Callable[[Target], Awaitable[Connection]]
"""Opens a stream in one cluster. Raises ApiError."""
Opener = Callable[[int, Target], Awaitable[Connection]]
"""Opens a stream in the cluster with the given id. Raises ApiError."""


def connect_options(target: Exec | Attach) -> dict[str, object]:
    """Return the options that kubectl sends for a command, as admission sees them."""
    streams = {"stdin": target.stdin, "stdout": True, "stderr": not target.tty, "tty": target.tty}
    command = list(target.command) if isinstance(target, Exec) else []
    return {**streams, "container": target.container, "command": command}
