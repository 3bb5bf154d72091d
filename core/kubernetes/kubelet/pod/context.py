"""The input of one pass of a Pod sync: the Pod, its sandbox and containers in the runtime, and the time."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from enum import StrEnum

from core.kubernetes.runtime.built.registry import EMPTY_REGISTRY, Registry
from core.kubernetes.runtime.descriptions.configmaps import nothing_found
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Container, RecordedEvent, Sandbox, State, StoredImage
from core.kubernetes.runtime.systemd.records import DEFAULT_SETTINGS, Settings
from core.kubernetes.runtime.volumes import Content
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import grace_period, is_sidecar, runtime_uid
from core.lib.kube.wellknown import NODE_RESOLV_CONF

Find = Callable[[str, str], Obj | None]
"""(resource, name) → the object in the Pod's namespace, or in none if that is where its kind lives."""


class Kind(StrEnum):
    """The role of a container in its Pod: init, sidecar, main or ephemeral."""

    INIT = "initContainers"
    SIDECAR = "initContainers, restartPolicy Always"
    MAIN = "containers"
    EPHEMERAL = "ephemeralContainers"  # for debugging; affects neither the Pod's phase nor its readiness


@dataclass(frozen=True, slots=True)
class ContainerInfo:
    """A container's spec, with the runtime's records of its latest instance (`record`) and the previous one."""

    spec: Obj
    kind: Kind
    record: Container | None = None
    previous: Container | None = None

    @property
    def name(self) -> str:
        """The container's name in the Pod's spec."""
        name: str = self.spec["name"]
        return name

    @property
    def path(self) -> str:
        """The container's field path for Events, such as `spec.containers{web}`."""
        return f"spec.{self.kind.partition(',')[0]}{{{self.name}}}"

    def state(self, now: float) -> State | None:
        """Return the runtime state of the container's latest instance, or None if it was never created."""
        return None if self.record is None else self.record.state(now)

    def runs(self, now: float) -> bool:
        """Return whether the container has been created and has not exited."""
        return self.state(now) in (State.CREATED, State.RUNNING)


@dataclass(slots=True)  # read-only, but not frozen: each sync builds several, which would take five times as long
class SyncContext:
    """A read-only snapshot of a Pod and its state on the node, from which the kubelet plans its next actions.

    containers        init containers and sidecars, then main containers, then ephemeral containers
    images            the node's images, by full name
    recorded_events   the Events that were already recorded for the Pod, by deduplication key
    find              looks up an API object that the Pod refers to
    content           returns a volume's files by its key, or None if they are unknown
    tokens            the ServiceAccount tokens for projected volumes, by `volume/path`
    has_room          returns whether the cluster can store that many more bytes of files
    find_shared       reads the namespace that holds the cluster's image descriptions
    """

    pod: Obj
    now: float
    node: str
    sandbox: Sandbox | None
    containers: tuple[ContainerInfo, ...]
    images: Mapping[str, StoredImage]
    recorded_events: Mapping[str, RecordedEvent]
    find: Find
    services: Callable[[], Iterable[Obj]]
    content: Callable[[str], Content | None]
    tokens: Mapping[str, str]
    has_room: Callable[[int], bool] = lambda size: True
    settings: Settings = DEFAULT_SETTINGS
    registry: Registry = EMPTY_REGISTRY
    find_shared: Find = nothing_found
    resolv_conf: str = NODE_RESOLV_CONF
    address_error: Callable[[], str] = lambda: ""  # why the node has no IP address for a new sandbox

    @property
    def uid(self) -> str:
        """The UID under which the runtime knows the Pod. For a mirror Pod, it is that of the static Pod."""
        return runtime_uid(self.pod)

    @property
    def key(self) -> str:
        """The Pod's `namespace/name`."""
        return str(key_of(self.pod))

    @property
    def grace(self) -> float:
        """The Pod's `terminationGracePeriodSeconds`."""
        return float(grace_period(self.pod["spec"]))

    @property
    def applied(self) -> dict[str, Obj] | None:
        """The resources that are in effect, by container, while a resize is in progress."""
        return None if self.sandbox is None else self.sandbox.applied

    def of(self, *kinds: Kind) -> list[ContainerInfo]:
        """Return the Pod's containers of the given kinds, in the order of the spec."""
        return [info for info in self.containers if info.kind in kinds]

    def container(self, name: str) -> ContainerInfo:
        """Return the Pod's container with this name."""
        return next(info for info in self.containers if info.name == name)

    def has_event(self, topic: str, at: float) -> bool:
        """Return whether an Event with the deduplication key `topic` was recorded for the time `at` or later."""
        return topic in self.recorded_events and self.recorded_events[topic].at >= at

    def is_current(self, container: Container) -> bool:
        """Return whether a container instance belongs to the Pod's current sandbox."""
        return self.sandbox is not None and container.sandbox_id == self.sandbox.id


def sync_context(
    pod: Obj,
    disk: Disk,
    now: float,
    find: Find,
    services: Callable[[], Iterable[Obj]],
    early_events: Mapping[str, RecordedEvent] | None = None,
    content: Callable[[str], Content | None] = lambda volume: None,
    tokens: Mapping[str, str] | None = None,
    has_room: Callable[[int], bool] = lambda size: True,
    find_shared: Find = nothing_found,
    address_error: Callable[[], str] = lambda: "",
) -> SyncContext:
    """Build a Pod's `SyncContext` from the node's disk. `early_events` has the Events recorded before it had a sandbox."""
    uid, key, spec = runtime_uid(pod), str(key_of(pod)), pod["spec"]
    sandbox: Sandbox | None = None
    for each in disk.sandboxes.of_pod(key):
        if each.pod_uid == uid:
            sandbox = each
    attempts: dict[str, list[Container]] = {}
    for record in disk.containers.of_pod(key):
        if record.pod_uid == uid:
            attempts.setdefault(record.name, []).append(record)
    infos = [
        _info(each, Kind.SIDECAR if is_sidecar(each) else Kind.INIT, attempts)
        for each in spec.get("initContainers") or ()
    ]
    infos += [_info(each, Kind.MAIN, attempts) for each in spec["containers"]]
    infos += [_info(each, Kind.EPHEMERAL, attempts) for each in spec.get("ephemeralContainers") or ()]
    return SyncContext(
        pod=pod,
        now=now,
        node=disk.node,
        sandbox=sandbox,
        containers=tuple(infos),
        images=disk.images.records,
        recorded_events=sandbox.said if sandbox is not None else early_events or {},
        find=find,
        services=services,
        content=content,
        tokens=tokens or {},
        has_room=has_room,
        settings=disk.settings,
        registry=disk.registry,
        find_shared=find_shared,
        resolv_conf=disk.resolv_conf or "",
        address_error=address_error,
    )


def restart_policy(sync: SyncContext, info: ContainerInfo) -> str:
    """Return a container's effective restart policy: Always, OnFailure or Never."""
    if "restartPolicy" in info.spec:
        return str(info.spec["restartPolicy"])
    of_pod: str = sync.pod["spec"].get("restartPolicy", "Always")
    if info.kind is Kind.INIT and of_pod == "Always":
        return "OnFailure"
    return "Never" if info.kind is Kind.EPHEMERAL else of_pod


def _info(container: Obj, kind: Kind, attempts: dict[str, list[Container]]) -> ContainerInfo:
    records = attempts.get(container["name"])
    if not records:
        return ContainerInfo(container, kind)
    return ContainerInfo(container, kind, records[-1], records[-2] if len(records) > 1 else None)
