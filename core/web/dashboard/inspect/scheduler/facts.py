"""Who waits for a node, and how the last decisions were made."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from core.analysis.readmodel.cluster_view import ClusterView, Past
from core.analysis.readmodel.pod_states import queue_of
from core.journal.events import BackedOff, Decided
from core.kubernetes.scheduler.queue import SubQueue
from core.lib.kube.objects import Obj, key_of
from core.web.dashboard.inspect.failing import Failure, failures_of
from core.web.dashboard.inspect.replicas import ALONE, Replicas, replicas
from core.web.dashboard.inspect.silence import Unavailability, active_instance, unavailability_of
from core.web.dashboard.inspect.watching import Watcher, watcher

SCHEDULER = "scheduler"
DECISIONS_SHOWN = 6
WAITING_SHOWN = 20
RESTS = 100  # times that a pod went into back-off, in which is looked for those that wait


@dataclass(frozen=True, slots=True)
class Waiting:
    """A pod in one of the scheduler's queues. `left`: seconds until it is tried again, while it is in back-off."""

    pod: str
    queue: str
    left: float = 0.0


@dataclass(frozen=True, slots=True)
class Scheduler:
    """`waiting` are the pods without a node, `depths` how many of them are in which queue, and `queues` where the first
    are; `tried` is the last decision about the first one, if there was any."""

    state: str
    silence: Unavailability | None = None
    failures: tuple[Failure, ...] = ()
    waiting: tuple[str, ...] = ()
    depths: Mapping[str, int] = field(default_factory=dict)
    queues: tuple[Waiting, ...] = ()
    tried: Decided | None = None
    decisions: tuple[Past[Decided], ...] = ()
    replicas: Replicas = ALONE
    watcher: Watcher | None = None


def read(view: ClusterView) -> Scheduler:
    """Of two, what the leader decided."""
    pods = [pod for pod in view.objects.all("pods") if not pod["spec"].get("nodeName")]
    waiting, schedulers = tuple(str(key_of(pod)) for pod in pods), replicas(view, SCHEDULER)
    tried = view.journal(Decided, most=1, pod=waiting[0]) if waiting else ()
    found = queues(view, pods)
    return Scheduler(
        state=active_instance(view, view.part(SCHEDULER)).state,
        silence=unavailability_of(view, SCHEDULER),
        failures=failures_of(view, SCHEDULER),
        waiting=waiting,
        depths=Counter(one.queue for one in found),
        queues=found[:WAITING_SHOWN],
        tried=tried[0].event if tried else None,
        decisions=tuple(view.journal(Decided, most=DECISIONS_SHOWN)),
        replicas=schedulers,
        watcher=watcher(view, schedulers.leader or SCHEDULER),
    )


def queues(view: ClusterView, pods: Sequence[Obj]) -> tuple[Waiting, ...]:
    """Where these pods wait. Back-off is journaled only while a dashboard is open."""
    rests = {past.event.pod: past.event.until - view.now for past in reversed(view.journal(BackedOff, most=RESTS))}
    left = {key: rests.get(key, 0.0) for key in (str(key_of(pod)) for pod in pods)}
    return tuple(
        Waiting(key, SubQueue.BACKOFF if left[key] > 0 else queue_of(pod), max(left[key], 0.0))
        for key, pod in zip(left, pods, strict=True)
    )
