"""What is written on a node's disk: sandboxes, containers, images, and what the kernel and the daemons keep. Values only.

A record says when its work is due to be done (`ready_at`, `started_at`, `exits_at`, `done_at`), in virtual seconds since the
Unix epoch. So what state a thing is in is a question of the record and the clock, and a process that dies and comes back
finds everything where it was. To change a record, put another in its place (`Disk`).

Each class is a row of one table: the engine writes it as JSON, field by field, and `from_row` makes the value of it again.
"""

from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, ClassVar, Self, get_args

from core.kubernetes.runtime.seccomp import blocked_calls
from core.kubernetes.runtime.systemd.records import Journal, Settings, UnitStates
from core.kubernetes.runtime.volume_mounts import VolumeMount
from core.linux.kernel.inodes import Inode
from core.linux.kernel.state import TaskState

Row = dict[str, Any]
TERMINATION_LOG = "/dev/termination-log"


@dataclass(frozen=True, slots=True)
class User:
    """The user of a container's processes.

    groups   all that it is in, including `gid`, in order;  lacks  the default capabilities that were dropped
    """

    uid: int = 0
    gid: int = 0
    groups: tuple[int, ...] = (0,)
    lacks: tuple[str, ...] = ()


ROOT = User()


@dataclass(frozen=True, slots=True)
class Security:
    """A container's privileges and profiles, as they were when it was created.

    added     the capabilities beyond the default ones;  sysctls  those of its Pod
    seccomp   empty for none, `RuntimeDefault`, or a profile in JSON
    apparmor  the profile's name, or empty for the runtime's default;  unreadable, unwritable  what it denies
    notices   say which of the settings the simulator does not enforce
    """

    added: tuple[str, ...] = ()
    is_privileged: bool = False
    no_new_privileges: bool = False
    sysctls: dict[str, str] = field(default_factory=dict)
    seccomp: str = ""
    apparmor: str = ""
    unreadable: tuple[str, ...] = ()
    unwritable: tuple[str, ...] = ()
    notices: tuple[str, ...] = ()

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """Return the value that was stored as `row`. Raises ValueError if an imported file has an invalid profile."""
        blocked_calls(row["seccomp"])
        return cls(**{name: _value(value) for name, value in row.items()})


DEFAULT_SECURITY = Security()


@dataclass(frozen=True, slots=True)
class Pull:
    """The latest pull of a container's image.

    image      as the pod names it;  done_at  when the registry has answered to the end, or has refused
    failures   how often it was refused in a row, for `reason` and `message`; 0: it is there at `done_at`
    """

    image: str
    started_at: float
    done_at: float
    failures: int = 0
    reason: str = ""
    message: str = ""


@dataclass(frozen=True, slots=True)
class RecordedEvent:
    """The time of the last recorded event, and how many of its kind were recorded in a row."""

    at: float
    times: int = 1


@dataclass(frozen=True, slots=True)
class Eviction:
    """Why the kubelet ends a pod. `is_disruption`: for the good of others, not because it broke a limit of its own."""

    message: str
    is_disruption: bool = False
    grace: int = 0  # the most seconds that a soft threshold gives the Pod to stop


@dataclass(frozen=True, slots=True)
class Sandbox:
    """A pod's namespaces, held open by the pause container (CRI PodSandbox).

    pod       `namespace/name`;  attempt  counts the pod's sandboxes;  boot  the node's boot it was made under
    ready_at  when its network is there;  stopped_at  None: nobody stopped it
    pulls     what the kubelet notes on it: by container, how its image is got
    said      by topic, what was told and is not to be told again; the topics of a container begin with its name
    evicted   why the pod has to go, if the kubelet decided so
    is_removed  as for a container
    allocated   the resources that the kubelet has admitted, by container; None in records of earlier releases
    applied     those that are in effect while the resize of `resize_generation` is in progress, and otherwise None
    """

    id: str
    pod: str
    pod_uid: str
    attempt: int
    ip: str
    boot: int
    created_at: float
    ready_at: float
    stopped_at: float | None = None
    pulls: dict[str, Pull] = field(default_factory=dict)
    said: dict[str, RecordedEvent] = field(default_factory=dict)
    evicted: Eviction | None = None
    is_removed: bool = False
    allocated: dict[str, Row] | None = None
    applied: dict[str, Row] | None = None
    resize_generation: int = 0

    @property
    def key(self) -> str:
        """Under which the disk keeps it."""
        return self.id

    def is_ready(self, now: float) -> bool:
        """Whether containers can be made in it."""
        return self.stopped_at is None and self.ready_at <= now

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """The value that was written as `row`."""
        pulls = {name: Pull(**pull) for name, pull in row["pulls"].items()}
        events = {topic: RecordedEvent(**event) for topic, event in row["said"].items()}
        evicted = Eviction(**row["evicted"]) if row.get("evicted") else None
        return cls(**{**row, "pulls": pulls, "said": events, "evicted": evicted})


@dataclass(frozen=True, slots=True)
class Config:
    """A container as it is asked for (CRI ContainerConfig), and what else decides about its process.

    image        as the pod names it;  command, args  expanded;  env  the variables of the Pod's spec
    stdin        its standard input is kept open;  hosts, resolv_conf  the text of those files in /etc
    completes    an end is expected of it;  message_path, message_from_log  where its last words are looked for

    These may change while it runs: `cpu_request` and `cpu_limit` in millicores, `memory_limit` in bytes (None: no limit);
    `settings`, the `cluster-viz.dev/` annotations.
    """

    image: str
    command: tuple[str, ...] = ()
    args: tuple[str, ...] = ()
    env: dict[str, str] = field(default_factory=dict)
    hostname: str = ""
    cwd: str = ""
    read_only: bool = False
    user: User | None = ROOT
    stdin: bool = False
    completes: bool = False
    message_path: str = TERMINATION_LOG
    message_from_log: bool = False
    cpu_request: int = 0
    cpu_limit: int | None = None
    memory_limit: int | None = None
    settings: dict[str, float] = field(default_factory=dict)
    ports: tuple[int, ...] = ()
    tty: bool = False
    host_network: bool = False
    shares_pids: bool = False
    services: str = ""
    stdin_once: bool = False
    pid_target: str = ""
    volume_mounts: tuple[VolumeMount, ...] = ()
    hosts: str = "127.0.0.1\tlocalhost\n"
    resolv_conf: str = ""
    image_description: str = ""  # of a teacher's own image, as it was when the container was created
    oom_score_adj: int | None = None  # None in records of earlier releases
    any_port_except: tuple[int, ...] | None = None  # its stand-in accepts all ports but these; None: only `ports`
    is_batch: bool = False  # it is an init container or a Job's, so it is no server
    security: Security | None = None  # None: DEFAULT_SECURITY
    image_manifest: str = ""  # of a built image, as the node had it when the container was created
    stand_in: str = ""  # its settings, as `core.lib.kube.stand_ins.to_text` writes them
    assumed: bool = False  # the node has its image only because the cluster assumes that it exists

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """The value that was written as `row`."""
        words = {name: tuple(row.get(name, ())) for name in ("command", "args", "ports")}
        mounts = tuple(map(VolumeMount.from_row, row["volume_mounts"]))
        user = row["user"] and User(**{name: _value(value) for name, value in row["user"].items()})
        if security := row.get("security"):
            row = row | {"security": Security.from_row(security)}
        excepted = _value(row.get("any_port_except"))
        return cls(**{**row, **words, "volume_mounts": mounts, "user": user, "any_port_except": excepted})


@dataclass(frozen=True, slots=True)
class CpuTime:
    """What a control group had counted at the moment `at` (cgroup v2, `cpu.stat`).

    used       seconds of a processor;  waited  seconds for which its processes stood still
    periods    of 100 ms in which it had a quota;  throttled  those in which the quota was spent
    rate       the millicores that its processes have declared since;  work  the task's `cpu_total` at that moment
    throttled_share, waited_share   how fast steady load has raised those counters since, if `rate` is within the limit
    earlier    the start, the end and the millicores of each earlier rate in the metrics window, after the limit
    """

    at: float
    used: float = 0.0
    periods: float = 0.0
    throttled: float = 0.0
    waited: float = 0.0
    rate: float = 0.0
    work: int = 0
    throttled_share: float = 0.0
    waited_share: float = 0.0
    earlier: tuple[tuple[float, float, float], ...] = ()

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """Return the value that was stored as `row`."""
        return cls(**{**row, "earlier": tuple(map(tuple, row.get("earlier", ())))})


def _value(value: Any) -> Any:
    return tuple(value) if isinstance(value, list) else value


class State(StrEnum):
    """A container's state, as CRI names it without its prefix CONTAINER_."""

    CREATED = "created"
    RUNNING = "running"
    EXITED = "exited"


@dataclass(frozen=True, slots=True)
class Container:
    """A container in a sandbox, and how its process goes.

    attempt      counts the container's restarts;  image, image_id  in full, as they were found
    started_at   None: nobody has started it;  exits_at  None: it stays up;  code, reason, message  how it ends
    requests     only earlier releases set it;  cpu_time  as of the latest change; None: nothing changed since its start

    task         its processes, files and log, which the kernel changes in place; None before it starts
    is_removed   `crictl rm` has deleted it. The record stays, because the kubelet counts restarts by it

    What its kubelet notes on it:
    backoff      seconds from its end to the next attempt
    grace        seconds it was given to end; None: it was not told to
    deadline     when that period ends;  kills_at  when it gets SIGKILL, once the runtime was asked to stop it
    replaced     another definition takes its place, whatever the restart policy says
    reported     its end is in the pod's status
    """

    id: str
    sandbox_id: str
    pod: str
    pod_uid: str
    name: str
    attempt: int
    image: str
    image_id: str
    boot: int
    created_at: float
    config: Config
    started_at: float | None = None
    exits_at: float | None = None
    code: int | None = None
    reason: str = ""
    message: str = ""
    requests: float = 0.0
    cpu_time: CpuTime | None = None
    backoff: float = 0.0
    grace: float | None = None
    replaced: bool = False
    reported: bool = False
    task: TaskState | None = None
    deadline: float | None = None
    kills_at: float | None = None
    is_removed: bool = False

    @property
    def key(self) -> str:
        """Under which the disk keeps it."""
        return self.id

    def state(self, now: float) -> State:
        """What `crictl ps` would say."""
        if self.exits_at is not None and self.exits_at <= now:
            return State.EXITED
        if self.started_at is None or self.started_at > now:
            return State.CREATED
        return State.RUNNING

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """The value that was written as `row`."""
        time, task = row.get("cpu_time"), row.get("task")
        parts = {
            "cpu_time": CpuTime.from_row(time) if time else None,
            "task": TaskState.from_row(task) if task else None,
        }
        return cls(**{**row, **parts, "config": Config.from_row(row["config"])})


@dataclass(frozen=True, slots=True)
class LogChunk:
    """Earlier lines of a container's log (`core.linux.kernel.log`)."""

    key: str
    lines: list[list[Any]]

    @property
    def container_id(self) -> str:
        """The container whose log it is."""
        return self.key.partition("/")[0]

    @staticmethod
    def key_of(container_id: str, number: int | str) -> str:
        """Return the key of a container's chunk."""
        return f"{container_id}/{number}"


@dataclass(frozen=True, slots=True)
class StoredLayer:
    """A layer of an image on the node: its digest, compressed size in bytes, and when it is there."""

    digest: str
    size: int
    done_at: float


@dataclass(frozen=True, slots=True)
class StoredImage:
    """An image in the node's store, or on its way there until `done_at`. `name` in full, `size` in bytes."""

    name: str
    id: str
    size: int
    started_at: float
    done_at: float
    layers: tuple[StoredLayer, ...]
    manifest: str = ""  # of a built image
    is_assumed: bool = False  # no registry has it, and the cluster assumed that it exists

    @property
    def key(self) -> str:
        """Under which the disk keeps it."""
        return self.name

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """The value that was written as `row`."""
        return cls(**{**row, "layers": tuple(StoredLayer(**layer) for layer in row["layers"])})


@dataclass(frozen=True, slots=True)
class Rules:
    """The kernel's iptables, as kube-proxy wrote them last: a reboot (`boot`) forgets them.

    text    as `iptables-restore` takes it;  rules, services  how many it has, and for how many Services
    """

    text: str
    rules: int
    services: int
    boot: int
    synced: float
    key: ClassVar[str] = "iptables"


@dataclass(frozen=True, slots=True)
class KubeletStart:
    """The newest start of the simulated kubelet: its number, and when it was."""

    starts: int
    at: float
    key: ClassVar[str] = "kubelet"


@dataclass(frozen=True, slots=True)
class Drained:
    """Whether the node was cordoned and empty when its kubelet was last stopped, and last changed its version.

    What was not observed counts as drained.
    """

    at_stop: bool = True
    at_upgrade: bool = True
    key: ClassVar[str] = "drained"


@dataclass(frozen=True, slots=True)
class LastAddress:
    """The Pod IP address that the node allocated last, as in the file `last_reserved_ip` of `host-local`."""

    ip: str
    key: ClassVar[str] = "last-address"


@dataclass(frozen=True, slots=True)
class Pressures:
    """When the kubelet saw last that the node is short of something, by the condition that says so."""

    seen: dict[str, float]
    since: dict[str, float] = field(default_factory=dict)  # when each soft threshold was first met, by signal
    key: ClassVar[str] = "pressures"


@dataclass(frozen=True, slots=True)
class Starvation:
    """Since when each resource has been exhausted, and the `stage` to which one `resource` has brought the kubelet."""

    since: dict[str, float]
    resource: str = ""
    stage: str = ""
    key: ClassVar[str] = "starvation"


@dataclass(frozen=True, slots=True)
class Taken:
    """What processes and files outside of any pod take of the node: bytes of `memory`, of the `disk`, and `pids`."""

    amounts: dict[str, int]
    key: ClassVar[str] = "taken"


@dataclass(frozen=True, slots=True)
class RemovedCpuTime:
    """The CPU seconds of removed containers, which still count for the node, and by UID for the Pods that are left."""

    node: float = 0.0
    pods: dict[str, float] = field(default_factory=dict)
    key: ClassVar[str] = "removed-cpu-time"


@dataclass(frozen=True, slots=True)
class RemovedLogs:
    """By the ID of a recently removed container, the last lines of its log, and how many lines it wrote in all."""

    lines: dict[str, list[list[Any]]] = field(default_factory=dict)
    totals: dict[str, int] = field(default_factory=dict)
    key: ClassVar[str] = "removed-logs"


@dataclass(frozen=True, slots=True)
class Sysctls:
    """The kernel parameters that processes have set since a boot: by the ID of a sandbox, or `node` for its own."""

    boot: int
    values: dict[str, dict[str, str]]
    key: ClassVar[str] = "sysctls"


@dataclass(frozen=True, slots=True)
class Portals:
    """What a kube-proxy in its historical userspace mode has in memory, and loses with its process.

    endpoints   by port that it listens on (as text): the addresses behind it, as `ip:port`
    sticky      those ports whose clients stay with the endpoint they had
    """

    endpoints: dict[str, list[str]]
    sticky: list[str]
    key: ClassVar[str] = "kube-proxy"


@dataclass(frozen=True, slots=True)
class Balancing:
    """What a node remembers of the connections that it has sent to endpoints, until it reboots.

    recent   for session affinity: chain of an endpoint → client address → time of its last connection
    turns    by port of a kube-proxy in userspace mode, how many connections it has passed on
    """

    recent: dict[str, dict[str, float]]
    turns: dict[str, int]
    boot: int
    key: ClassVar[str] = "balancing"


@dataclass(frozen=True, slots=True)
class NodeProcesses:
    """The processes that run on the node itself, from the first login until the node stops."""

    address: str
    boot: int
    task: TaskState
    key: ClassVar[str] = "processes"


@dataclass(frozen=True, slots=True)
class Server:
    """A container that runs a control plane component. `is_started`: the component's row was started for this container."""

    container: str
    is_serving: bool
    is_started: bool
    settings: dict[str, Any]


@dataclass(frozen=True, slots=True)
class Servers:
    """The latest `Server` of each kind on a control plane node, and the kinds whose manifests a fault has `moved` away."""

    by_kind: dict[str, Server]
    moved: list[str]
    key: ClassVar[str] = "control-plane"


@dataclass(frozen=True, slots=True)
class FileEdit:
    """A process has created, changed or removed a file. Without `has_content`, the file was too large to keep."""

    path: str
    actor: str
    pid: int
    time: float
    before: Inode | None
    after: Inode | None
    has_content: bool = True

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """Return the value that was stored as `row`."""
        return cls(**{**row, **{name: row[name] and Inode(**row[name]) for name in ("before", "after")}})


@dataclass(frozen=True, slots=True)
class Edits:
    """The newest edits of a node's configuration, the user of each SSH session, and who last stopped each unit."""

    files: list[FileEdit] = field(default_factory=list)
    logins: dict[str, str] = field(default_factory=dict)
    stops: dict[str, str] = field(default_factory=dict)
    key: ClassVar[str] = "edits"

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """Return the value that was stored as `row`."""
        return cls(**{**row, "files": list(map(FileEdit.from_row, row["files"]))})


Note = (
    Servers
    | Edits
    | NodeProcesses
    | Balancing
    | Rules
    | KubeletStart
    | Drained
    | LastAddress
    | Pressures
    | RemovedCpuTime
    | RemovedLogs
    | Starvation
    | Sysctls
    | Taken
    | Portals
    | Journal
    | Settings
    | UnitStates
)
"""What is kept beside pods and images. Each kind is there once."""


def note_from_row(key: str, row: Row) -> Note:
    """The value that was written as `row` under `key`."""
    if key == Servers.key:
        return Servers({kind: Server(**server) for kind, server in row["by_kind"].items()}, row["moved"])
    if key == NodeProcesses.key:
        return NodeProcesses(**{**row, "task": TaskState.from_row(row["task"])})
    for nested in (Edits, Journal, Settings, UnitStates):
        if key == nested.key:
            return nested.from_row(row)
    note: Note = {kind.key: kind for kind in get_args(Note)}[key](**row)
    return note
