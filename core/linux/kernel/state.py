"""The stored state of a container's processes. Every value is JSON, and times are virtual microseconds.

As in containerd, a *task* is the running form of a container. These classes are a storage format: give a new field a
default, and do not rename one.
"""

from dataclasses import dataclass, field
from typing import Any, Self

from core.linux.kernel.inodes import Inode, tree_from_row
from core.linux.kernel.load_state import CONNECT_TIMEOUT, NO_TIMEOUT, Flow, Load, Pool, Trace
from core.linux.kernel.throttling import PERIOD

Row = dict[str, Any]
Json = Any

FILE, DEVICE, PIPE, SOCKET, LOG = "file", "device", "pipe", "socket", "log"
"""The kinds of open files."""
CATCH, IGNORE, DEFAULT = "catch", "ignore", "default"
"""What a process does with a signal."""
OUTSIDE = ""
"""Stands for a task in the address of a stream's peer, if the peer is a client outside the cluster."""


@dataclass(slots=True, eq=False)
class Process:
    """A process, or a thread that serves one connection.

    program    its name in the registry;  env  None while it equals the container's environment
    fds        descriptor → key of the open file
    state      what the program keeps;  results  of its system calls since it last committed (`calls/replay.py`)
    wake       when it runs next;  waits  the events that wake it earlier;  deadline  of the call in which it blocks
    status     its exit status, while its parent has not waited for it;  signaled  a signal ended it
    allowance  units that it may spend before it checks its session's budget;  computing  it waits for that budget
    lazy       no other process can tell when it runs, so it needs no timer
    weight     how many equal runs this one stands for;  mode, trace  of its requests (`load_state.py`)
    title      what `ps` shows instead of the arguments
    hidden     a thread or a process of the kubelet, which `ps` does not list
    in_background   Ctrl-Z or `bg` has taken it out of the keyboard's reach (`jobs.py`)
    root       the mount point that `chroot` has made its root directory, if any
    has_called   it is a typed command, and has tried a lookup or a connection
    """

    pid: int
    parent: int
    session: int
    program: str
    argv: list[str]
    started: int
    env: dict[str, str] | None = None
    cwd: str = "/"
    uid: int = 0
    gid: int = 0
    umask: int = 0o022
    fds: dict[str, str] = field(default_factory=dict)
    state: dict[str, Json] = field(default_factory=dict)
    results: list[list[Json]] = field(default_factory=list)
    wake: int | None = None
    waits: list[str] = field(default_factory=list)
    deadline: int | None = None
    handlers: dict[str, str] = field(default_factory=dict)
    pending: list[int] = field(default_factory=list)
    status: int | None = None
    signaled: bool = False
    allowance: int = 0
    computing: bool = False
    stopped: bool = False
    lazy: bool = False
    weight: int = 1
    hidden: bool = False
    is_thread: bool = False
    title: str = ""
    cpu_millis: float = 0.0
    memory_mib: float = 0.0
    root: str = ""
    mode: str = ""
    trace: Trace | None = None
    in_background: bool = False
    has_called: bool = False

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """Return the value that was stored as `row`. Earlier releases stored `is_prepaid`."""
        if (trace := row.get("trace")) is None and "is_prepaid" not in row:
            return cls(**row)
        values = {name: value for name, value in row.items() if name != "is_prepaid"}
        return cls(**{**values, "trace": Trace(**trace) if trace else None})


@dataclass(slots=True, eq=False)
class Session:
    """The processes that descend from one command, and their budget.

    busy_until   until when the work that they have done is paid for;  delay  short delays that are not waited for yet
    """

    leader: int
    busy_until: int
    burst: int
    delay: int = 0


@dataclass(slots=True, eq=False)
class Connection:
    """A socket's addresses, and what is counted about its request.

    local, remote   `address:port`;  tls  the server name of a TLS connection, or None
    service         the Service that the client addressed, as `namespace/name`;  pod  the Pod that got the connection
    builtin         the name of the cluster's own server at the other end (`Network.respond`), and `sent`, its input so far
    delay           time that the peer has spent on the response;  spent  how much of it the client has waited for
    head            the first bytes of the response;  answered  when they arrived
    arrives         the time from which the received data can be read, if an injected fault delays it
    lag             the time that injected faults have added to a client's handshake and data
    header_changes  `Forward.removed` and `Forward.added`, until the response starts
    via, policy, port   those of its `Route`;  path, is_exec, stop, stop_detail  those of a `FailedCall`
    typed           the `request` of a `FailedCall`
    owner           the pid whose trace it belongs to, or 0;  began  the client's own time when it connected
    mode            that of the client;  attempt  the number of the retry
    request         what it sent before the response, if it has an owner;  timeout, connect_timeout  the client's, in seconds
    spans           of the server's thread, once one end has closed
    accepted_by     [task id, pid, whether the port has TLS, client address] if a process has passed it to `builtin`
    access_log      what precedes and follows the status in that process's log, until the response starts
    suspended       `builtin` and `sent` during a subrequest;  subresponse  the start of the response to it
    reason          the fields of the `ServerReason` that the server last gave to this client
    is_kept         the client keeps it for more requests (`pools.py`); at the server's end, the server allows that too
    """

    protocol: str
    local: str
    remote: str
    opened: int
    is_client: bool
    weight: int = 1
    tls: str | None = None
    service: str = ""
    pod: str = ""
    builtin: str = ""
    sent: str = ""
    delay: int = 0
    spent: int = 0
    head: str = ""
    answered: int | None = None
    timed_out: bool = False
    arrives: int = 0
    header_changes: list[list[str]] | None = None
    via: str = ""
    policy: str = ""
    owner: int = 0
    began: int = 0
    mode: str = ""
    attempt: int = 0
    request: str = ""
    timeout: float = NO_TIMEOUT
    connect_timeout: float = CONNECT_TIMEOUT
    spans: list[list[Json]] = field(default_factory=list)
    accepted_by: list[Json] | None = None
    access_log: list[str] | None = None
    suspended: list[str] | None = None
    subresponse: str = ""
    port: int = 0
    path: str = ""
    typed: str = ""
    is_exec: bool = False
    reason: list[str] | None = None
    stop: str = ""
    stop_detail: str = ""
    lag: int = 0
    is_kept: bool = False


@dataclass(slots=True, eq=False)
class OpenFile:
    """An open file description, which several descriptors can share.

    path     of a file, the name of a device, or `1` or `2` for a stream of the log
    buffer   what a pipe or socket has received;  eof  no more will arrive;  reset  the peer is gone
    peer     the other end: a task's id and a key of its open files;  lock  its kind and the file that it is on
    root     that of the process that opened it
    """

    kind: str
    path: str = ""
    readable: bool = False
    writable: bool = False
    append: bool = False
    offset: int = 0
    references: int = 0
    buffer: str = ""
    eof: bool = False
    reset: bool = False
    tty: bool = False
    peer: list[str] | None = None
    connection: Connection | None = None
    lock: str = ""
    root: str = ""

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """Return the value that was stored as `row`."""
        connection = row.get("connection")
        return cls(**{**row, "connection": Connection(**connection) if connection else None})


ANY_PORT = 0
"""The port of a stand-in whose real ports are unknown."""


@dataclass(slots=True, eq=False)
class Listener:
    """A listening socket of the process `pid`. Each connection starts a thread with the program `handler`."""

    protocol: str
    address: str
    port: int
    pid: int
    handler: str
    tls: bool = False
    excepted: list[int] = field(default_factory=list)  # the ports that one on ANY_PORT leaves to other containers
    keepalive_requests: int = 0  # after which the server closes a connection, or 0

    def accepts(self, port: int) -> bool:
        """Return whether it gets a connection to a port, unless another socket has exactly that port."""
        return self.port == port or (self.port == ANY_PORT and port not in self.excepted)

    @property
    def local(self) -> str:
        """`address:port`, with `*` for ANY_PORT."""
        return f"{self.address}:{self.port or '*'}"


@dataclass(slots=True, eq=False)
class Log:
    """The end of a container's log. Earlier lines are stored apart in chunks, so that a save stays small.

    lines    [time, text with its newline];  total  how many lines were ever written
    chunks   [number, lines, bytes] of each stored chunk, oldest first
    """

    lines: list[list[Json]] = field(default_factory=list)
    total: int = 0
    chunks: list[list[int]] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Startup:
    """A server's start that costs `cpu` seconds. It last got `millis`, and `ended` is 0 until it has finished."""

    cpu: float
    millis: float
    ended: int = 0


@dataclass(slots=True, eq=False)
class TaskState:
    """Everything that the processes of one container have made.

    init         the pid of the container's own process; the task ends with it
    files        the writable layer;  stdin  the key of the container's standard input, if it is kept open
    reports      what the kubelet's processes have found, such as the results of probes
    cpu          microseconds of CPU time by second, for the metrics window;  cpu_total  since the start
    cpu_waited   microseconds for which the CPU limit has held up single requests;  cpu_throttled  in how many periods
    changes, connections, draws   count what makes a repeated command differ (`calls/pacing.py`)
    notices      the messages of the simulator that were reported as Events
    refusal      the error number with which every connection to its listeners fails, or 0
    successor    a program that replaces the container's own process when that exits, with its `status` as the state
    pid_target   the task whose PID namespace it has joined
    flows        the steady load that its processes send, by pid;  load  the steady load on its server
    pools        the connections that its processes keep, by `Call.pool`
    cpu_busy_until   when its CPU will have served the single requests that it has taken
    cpu_spent_until  the quota that they have spent (`throttling.Run`)
    start_order  its place among the running containers of its Pod
    stop_signal  the signal with which a command of `kubectl exec` has told its own process to stop, or 0
    """

    init: int = 0
    last_pid: int = 0
    last_key: int = 0
    processes: list[Process] = field(default_factory=list)
    sessions: dict[str, Session] = field(default_factory=dict)
    open_files: dict[str, OpenFile] = field(default_factory=dict)
    listeners: list[Listener] = field(default_factory=list)
    files: dict[str, Inode] = field(default_factory=dict)
    log: Log = field(default_factory=Log)
    stdin: str = ""
    reports: dict[str, Json] = field(default_factory=dict)
    cpu: list[list[int]] = field(default_factory=list)
    cpu_total: int = 0
    cpu_waited: int = 0
    changes: int = 0
    connections: int = 0
    draws: int = 0
    unmeasured: int = 0
    notices: list[str] = field(default_factory=list)
    refusal: int = 0
    successor: str = ""
    pid_target: str = ""
    flows: dict[str, list[Flow]] = field(default_factory=dict)
    load: Load | None = None
    cpu_busy_until: int = 0
    pools: dict[str, Pool] = field(default_factory=dict)
    cpu_spent_until: int = 0
    cpu_throttled: int = 0
    startup: Startup | None = None
    start_order: int = 0
    stop_signal: int = 0

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """Return the value that was stored as `row`. It shares the programs' state with `row`."""
        parts = {
            "processes": [Process.from_row(each) for each in row["processes"]],
            "sessions": {key: Session(**each) for key, each in row["sessions"].items()},
            "open_files": {key: OpenFile.from_row(each) for key, each in row["open_files"].items()},
            "listeners": [Listener(**each) for each in row["listeners"]],
            "files": tree_from_row(row["files"]),
            "log": Log(**row["log"]),
            "flows": {pid: [*map(Flow.from_row, flows)] for pid, flows in row.get("flows", {}).items()},
            "pools": {name: Pool.from_row(each) for name, each in row.get("pools", {}).items()},
            "load": Load(**row["load"]) if row.get("load") else None,
            "startup": Startup(**row["startup"]) if row.get("startup") else None,
            "cpu_throttled": row.get("cpu_throttled", round(row.get("cpu_waited", 0) / PERIOD)),
        }
        return cls(**row | parts)
