"""What a process does, and for those that live on a node, what its disk has of them."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView, Part, Past
from core.journal.events import RuntimeCalled
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Portals, Rules
from core.models import State
from core.web.dashboard.inspect.failing import Failure, failures_of
from core.web.dashboard.inspect.silence import Unavailability, unavailability_of
from core.web.dashboard.inspect.watching import Watcher, watcher

CALLS_SHOWN = 12


@dataclass(frozen=True, slots=True)
class Process:
    """A container as `crictl ps -a` lists it. `pod` is namespace/name."""

    name: str
    id: str
    pod: str
    state: str


@dataclass(frozen=True, slots=True)
class Store:
    """What a container runtime keeps on its node's disk."""

    images: tuple[str, ...]
    sandboxes: int
    containers: tuple[Process, ...]


@dataclass(frozen=True, slots=True)
class Component:
    """
    silence    why nobody hears it, if so
    calls      what was asked of the runtime while somebody looked; None for those that do not deal with it
    store      of a container runtime only
    rules      of kube-proxy only: the node's iptables, as iptables-save prints them
    portals    of a kube-proxy in userspace mode: each port it listens on, and the endpoints behind it
    watcher    what it watches; None for a container runtime, and for what does not run
    """

    part: Part
    silence: Unavailability | None = None
    failures: tuple[Failure, ...] = ()
    calls: tuple[Past[RuntimeCalled], ...] | None = None
    store: Store | None = None
    rules: tuple[str, ...] = ()
    portals: tuple[tuple[str, str], ...] = ()
    watcher: Watcher | None = None


def read(view: ClusterView, target: str) -> Component:
    """`target` as a fault names it: kubelet/worker-1. Raises NothingThere."""
    part = view.part(target)
    is_runtime, is_proxy, asks = part.kind == "runtime", part.kind == "kube-proxy", part.kind in ("runtime", "kubelet")
    return Component(
        part,
        unavailability_of(view, target),
        failures_of(view, part.kind, part.node) if not is_runtime else (),
        tuple(view.journal(RuntimeCalled, most=CALLS_SHOWN, node=part.node)) if asks else None,
        store(view.disk(part.node), view.now) if is_runtime else None,
        rules(view.disk(part.node), view.boot(part.node)) if is_proxy else (),
        portals(view.disk(part.node)) if is_proxy and part.state != State.STOPPED else (),
        watcher(view, target),
    )


def store(disk: Disk, now: float) -> Store:
    """Everything a node's runtime has."""
    containers = sorted(disk.containers, key=lambda record: (record.name, record.pod, record.attempt))
    return Store(
        tuple(sorted(image.name for image in disk.images)),
        len(disk.sandboxes),
        tuple(Process(record.name, record.id[:12], record.pod, record.state(now)) for record in containers),
    )


def rules(disk: Disk, boot: int) -> tuple[str, ...]:
    """Return the lines of the node's iptables that its kube-proxy has written since this boot."""
    table = disk.note(Rules)
    return tuple(table.text.splitlines()) if table and table.boot == boot else ()


def portals(disk: Disk) -> tuple[tuple[str, str], ...]:
    """What a kube-proxy in userspace mode has in its memory."""
    memory = disk.note(Portals)
    return tuple((port, ", ".join(found)) for port, found in memory.endpoints.items()) if memory else ()
