"""What a node stores about its systemd units: their state, the settings that they started with, and their journal."""

from dataclasses import dataclass, field
from typing import Any, ClassVar, Self

from core.lib.kube.definitions import VERSION
from core.lib.kube.wellknown import API_SERVER_ADDRESS, API_SERVER_PORT
from core.lib.kubeadm import paths
from core.lib.kubeadm.config import DNS_ADDRESS, DNS_DOMAIN

KUBELET, CONTAINERD = UNITS = ("kubelet", "containerd")
ACTIVE, ACTIVATING, INACTIVE, FAILED = "active", "activating", "inactive", "failed"
WANTS = "/etc/systemd/system/multi-user.target.wants"
SOCKET = "/run/containerd/containerd.sock"
MANAGED_ENDPOINT = f"{API_SERVER_ADDRESS}:{API_SERVER_PORT}"


def socket_of(endpoint: str) -> str:
    """Return the path of a Unix socket. /var/run is a link to /run."""
    path = endpoint.removeprefix("unix://")
    return path.removeprefix("/var") if path.startswith("/var/run/") else path


@dataclass(frozen=True, slots=True)
class Settings:
    """What the kubelet and containerd read from their files when they last started.

    max_pods    None: the machine's default
    api_error   why the kubelet's requests to the API server fail, given its kubeconfig; empty if they do not
    labels      for the Node, if the kubelet has to register it
    socket      on which containerd listens;  has_cri  whether it serves the CRI there
    reserved    for the system and the kubelet, in millicores and bytes;  limits_pods  whether Pods cannot use it
    eviction_hard, eviction_soft   a quantity or a percentage, by signal; None: the defaults
    runtimes    the `runtime_type` of each handler in containerd's file but `runc`, which always exists
    image_gc    the low and the high threshold, in percent;  notices  about settings that are not simulated
    """

    static_pod_path: str = paths.MANIFESTS
    max_pods: int | None = None
    cluster_dns: tuple[str, ...] = (DNS_ADDRESS,)
    cluster_domain: str = DNS_DOMAIN
    version: str = VERSION
    server: str = f"https://{MANAGED_ENDPOINT}"
    api_error: str = ""
    labels: tuple[str, ...] = ()
    runtime_endpoint: str = paths.CRI_SOCKET
    socket: str = SOCKET
    has_cri: bool = True
    cni_directory: str = "/etc/cni/net.d"
    resolv_conf: str = "/etc/resolv.conf"
    reserved: dict[str, int] = field(default_factory=dict)
    limits_pods: bool = True
    eviction_hard: dict[str, str] | None = None
    eviction_soft: dict[str, str] = field(default_factory=dict)
    eviction_soft_grace: dict[str, float] = field(default_factory=dict)
    eviction_pod_grace: int = 0
    pressure_transition: float = 300.0
    image_gc: tuple[int, int] = (80, 85)
    notices: tuple[str, ...] = ()
    unsafe_sysctls: tuple[str, ...] = ()
    seccomp_default: bool = False
    runtimes: dict[str, str] = field(default_factory=dict)
    size: tuple[int, int] | None = None  # the cores and bytes of memory that a node pool gave the machine
    joins_at: float = 0.0  # the end of its start-up time
    key: ClassVar[str] = "settings"

    @property
    def is_connected(self) -> bool:
        """Whether containerd, while it runs, serves the CRI where the kubelet expects it."""
        return self.has_cri and socket_of(self.runtime_endpoint) == socket_of(self.socket)

    @classmethod
    def from_row(cls, row: dict[str, Any]) -> Self:
        """Return the value that was stored as `row`."""
        return cls(**_with_tuples(row))


DEFAULT_SETTINGS = Settings()


@dataclass(frozen=True, slots=True)
class Entry:
    """Lines of a unit's journal. With `every`, they repeat at that interval up to `until`, or while it is None.

    topic   names the problem that a repeating entry reports
    """

    unit: str
    at: float
    lines: tuple[str, ...]
    topic: str = ""
    every: float = 0.0
    until: float | None = None

    @property
    def is_open(self) -> bool:
        """Whether it still repeats."""
        return self.every > 0 and self.until is None


@dataclass(frozen=True, slots=True)
class Journal:
    """The newest entries of a node's journal, oldest first."""

    entries: tuple[Entry, ...] = ()
    key: ClassVar[str] = "journal"

    @classmethod
    def from_row(cls, row: dict[str, Any]) -> Self:
        """Return the value that was stored as `row`."""
        return cls(tuple(Entry(**each | {"lines": tuple(each["lines"])}) for each in row["entries"]))


@dataclass(frozen=True, slots=True)
class Definition:
    """A unit's file and drop-ins, as systemd last loaded them.

    paths    the unit file, then the drop-ins;  digest  of their text
    load     `loaded`, `not-found`, `masked` or `bad-setting`
    restart_after   seconds until a unit that failed starts again; None: it does not
    """

    load: str
    paths: tuple[str, ...] = ()
    digest: str = ""
    description: str = ""
    exec_start: str = ""
    environment: tuple[str, ...] = ()
    environment_files: tuple[str, ...] = ()
    restart_after: float | None = None


@dataclass(frozen=True, slots=True)
class UnitState:
    """One unit. `active` has been its state since `since`. `activating` means that it fails and restarts in a loop.

    starts    the start of its `Component` row that this state belongs to
    command   with which it was last started;  code  the exit status if that failed
    """

    definition: Definition
    active: str
    since: float
    starts: int
    command: tuple[str, ...] = ()
    code: int = 0


@dataclass(frozen=True, slots=True)
class UnitStates:
    """The units of a node, by name, since the machine's start number `boot`."""

    boot: int
    units: dict[str, UnitState]
    key: ClassVar[str] = "units"

    @classmethod
    def from_row(cls, row: dict[str, Any]) -> Self:
        """Return the value that was stored as `row`."""
        units = {
            name: UnitState(**{**_with_tuples(unit), "definition": Definition(**_with_tuples(unit["definition"]))})
            for name, unit in ((name, row["units"][name]) for name in UNITS)
        }
        return cls(row["boot"], units)


def _with_tuples(row: dict[str, Any]) -> dict[str, Any]:
    return {name: tuple(value) if isinstance(value, list) else value for name, value in row.items()}
