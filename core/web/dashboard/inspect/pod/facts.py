"""What the API knows of a pod: the last report of its kubelet; and who else has to do with it."""

from dataclasses import dataclass, replace
from functools import cache

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import path_of
from core.analysis.why.kubelets import sync_context_of
from core.kubernetes.kubelet.inspection import projected_paths
from core.kubernetes.kubelet.pod.actions import Wait
from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.plan import next_action
from core.kubernetes.runtime import records as disk
from core.kubernetes.runtime.logs import last_lines
from core.lib.kube.events import newest_about
from core.lib.kube.objects import Obj, condition
from core.lib.kube.pods import container_statuses, containers_of, is_mirror, node_of
from core.lib.kube.storage import by_claim
from core.web.dashboard.inspect.events import Event, events_of
from core.web.dashboard.inspect.kin import Owner, owners
from core.web.dashboard.inspect.pod.brief import Brief, brief
from core.web.dashboard.inspect.pod.life import NO_LIFE, VERSIONS, Life, life
from core.web.dashboard.inspect.pod.probes import probes
from core.web.dashboard.inspect.silence import Unavailability, unavailability_of, unreachable_nodes
from core.web.dashboard.inspect.widgets.strips import Strip

LINES_SHOWN = 4  # of the log of each container
STEPS = ("PodScheduled", "PodReadyToStartContainers", "Initialized", "ContainersReady", "Ready")
"""The conditions of a pod, in the order in which they come true."""


@dataclass(frozen=True, slots=True)
class Step:
    """A condition on the way to work. `message` indicates what it waits for; it last turned `age` seconds ago."""

    type: str
    is_done: bool
    message: str
    age: float | None


@dataclass(frozen=True, slots=True)
class End:
    """How a container's process ended, `age` seconds ago."""

    code: int
    reason: str
    age: float | None


@dataclass(frozen=True, slots=True)
class Container:
    """
    state      waiting, running or terminated, as its kubelet last reported it; `age` seconds for a running one
    reason     of that state, and `message` its details
    ended      its last end, if it had one
    is_made    whether its node has it, so that it can be opened
    log        its last lines;  files  what it was given: both only while its kubelet is heard
    """

    name: str
    image: str = ""
    state: str = "waiting"
    reason: str = ""
    message: str = ""
    age: float | None = None
    ended: End | None = None
    restarts: int = 0
    is_ready: bool = False
    is_made: bool = False
    log: tuple[str, ...] = ()
    files: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Next:
    """What its kubelet does next, and why. Without `what` it waits: for `seconds` more, or until something changes."""

    what: str
    why: str
    seconds: float | None = None


@dataclass(frozen=True, slots=True)
class Pod:
    """
    silence      why its kubelet is not heard, if so
    age          seconds since it was made
    owners       who wants it, the nearest first
    claims       what of it outlives it: `namespace/name` of its claims
    next         None when there is nothing to do, or nobody who would do it
    life         what happened to it, as far as it is kept
    probes       their last looks; none of the past, and while its kubelet is not heard
    """

    brief: Brief
    silence: Unavailability | None = None
    age: float | None = None
    steps: tuple[Step, ...] = ()
    containers: tuple[Container, ...] = ()
    owners: tuple[Owner, ...] = ()
    claims: tuple[str, ...] = ()
    events: tuple[Event, ...] = ()
    next: Next | None = None
    life: Life = NO_LIFE
    probes: tuple[Strip, ...] = ()
    is_mirror: bool = False


def read(view: ClusterView, namespace: str, name: str) -> Pod:
    """Raises NothingThere."""
    obj = view.find("pods", namespace, name)
    view = replace(view, disk=cache(view.disk))
    sync, events = sync_context_of(view, obj), newest_about(view.objects.all("events", namespace), "Pod", name)
    return Pod(
        brief=brief(obj, unreachable_nodes(view)),
        silence=unavailability_of(view, f"kubelet/{node_of(obj)}"),
        age=view.age(obj["metadata"].get("creationTimestamp")),
        steps=tuple(step(view, entry) for kind in STEPS if (entry := condition(obj, kind))),
        containers=containers(view, obj, sync),
        owners=owners(view, obj),
        claims=tuple(by_claim(obj)),
        events=events_of(view, "Pod", namespace, name),
        next=upcoming(view, obj),
        life=life(view.history.versions(path_of("pods", namespace, name), VERSIONS), events, view.age),
        probes=probes(sync),
        is_mirror=is_mirror(obj),
    )


def upcoming(view: ClusterView, obj: Obj) -> Next | None:
    """The kubelet's plan, made anew."""
    sync = sync_context_of(view, obj)
    action = next_action(sync) if sync is not None else None
    if isinstance(action, Wait):
        return Next("", action.why, None if action.until is None else action.until - view.now)
    return Next(action.what, action.why) if action else None


def step(view: ClusterView, entry: Obj) -> Step:
    """Of one condition."""
    message = entry.get("message") or entry.get("reason") or ""
    return Step(entry["type"], entry["status"] == "True", message, view.age(entry.get("lastTransitionTime")))


def containers(view: ClusterView, obj: Obj, sync: SyncContext | None = None) -> tuple[Container, ...]:
    """Init containers first, in the order in which they start."""
    by_name = container_statuses(obj)
    records = {info.name: info.record for info in sync.containers if info.record is not None} if sync else {}
    return tuple(
        container(view, obj["spec"].get("nodeName", ""), each, by_name.get(each["name"], {}), records.get(each["name"]))
        for each in containers_of(obj["spec"])
    )


def container(view: ClusterView, node: str, spec: Obj, report: Obj, record: disk.Container | None = None) -> Container:
    """One container of the spec, what its kubelet reported of it, which is nothing at first, and what its node has of it."""
    (state, detail), *_ = (report.get("state") or {"waiting": {}}).items()
    ended = (detail if state == "terminated" else None) or (report.get("lastState") or {}).get("terminated")
    return Container(
        name=spec["name"],
        image=spec.get("image", ""),
        state=state,
        reason=detail.get("reason", ""),
        message=detail.get("message", ""),
        age=view.age(detail.get("startedAt")) if state == "running" else None,
        ended=End(ended.get("exitCode", 0), ended.get("reason", "Error"), view.age(ended.get("finishedAt")))
        if ended
        else None,
        restarts=report.get("restartCount", 0),
        is_ready=bool(report.get("ready")),
        is_made="containerID" in report,
        log=last_lines(view.disk(node), record, view.now, LINES_SHOWN) if record else (),
        files=tuple(projected_paths(record, view.volumes(view.disk(node)))) if record else (),
    )
