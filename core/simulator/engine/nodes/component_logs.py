"""The lines that a component's work adds to the log of its container, in the `kubeadm` layout.

They are rendered from the journal and the revisions only when a client reads the log. The level of
detail is about that of `--v=2`.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import cached_property
from math import inf
from typing import Any

import orjson
from django.db.models import QuerySet

from core.journal.events import ComponentChanged, Decided, EtcdChanged, LeaseLost, RoleChanged, VoteCast
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry, newest
from core.kubernetes.controllers import REGISTRY as CONTROLLERS
from core.kubernetes.etcd.member_store import members_of, read_rows
from core.kubernetes.etcd.metadata import Metadata
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.records import Container
from core.lib.kube.controlplane import (
    APISERVER,
    CONTROLLER_MANAGER,
    ETCD,
    KUBE_PROXY,
    SCHEDULER,
    STATIC_PODS,
    is_control_plane,
    kind_of,
    target_on,
)
from core.lib.kube.events import about
from core.lib.kube.holders import leader_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import LEASES, REGISTRY
from core.lib.kube.times import is_timestamp, parse_timestamp
from core.linux.kernel.encoding import from_text
from core.linux.programs.control_plane.formats import ERROR, INFO, WARNING, klog, structured, zap
from core.models import Cluster, Revision, State
from core.models.store import store

LINES_MAX = 400  # from each source
KINDS = {name: kind for kind, name in STATIC_PODS.items()} | {KUBE_PROXY: KUBE_PROXY}
CONTROLLER_USERS = sorted({loop.user.name for loop in CONTROLLERS.values()})

Line = tuple[float, str]


@dataclass
class History:
    """What the journal and the revisions say about `target` from `since` to `until`, in virtual seconds."""

    cluster: Cluster
    target: str
    started: float
    since: float
    until: float

    def events(self, *kinds: type[JournalEvent], **fields: Any) -> list[Entry[Any]]:
        """Return the newest journal entries of these kinds, oldest first."""
        found = newest(self.cluster.pk, kinds, LINES_MAX, since=self.since, before=self.until, **fields)
        return found[::-1]

    def writes(self, resource: str, **filters: object) -> list[tuple[float, Obj]]:
        """Return the newest versions that were written of a resource, with their times, oldest first."""
        prefix = REGISTRY[resource].storage_key("", "").rstrip("/")
        rows = self._revisions().filter(key__gt=f"{prefix}/", key__lt=f"{prefix}0", time__gte=self.since, **filters)
        writes = [(time, orjson.loads(value or "")) for time, value in rows.values_list("time", "value")[:LINES_MAX]]
        return writes[::-1]

    @cached_property
    def elected(self) -> float:
        """When this process acquired its Lease; infinite if it never did. A process that loses the Lease exits."""
        kind = kind_of(self.target)
        key = REGISTRY[LEASES].storage_key("kube-system", STATIC_PODS[kind])
        value = self._revisions().filter(key=key).values_list("value", flat=True).first()
        lease = orjson.loads(value) if value else None
        stamp = (lease or {}).get("spec", {}).get("acquireTime") or ""
        if leader_of(kind, lease) != self.target or not is_timestamp(stamp):
            return inf
        return at if (at := parse_timestamp(stamp)) >= self.started - 0.001 else inf

    def is_serving(self, time: float) -> bool:
        """Return whether the component ran at a time. The journal may no longer have its start."""
        earlier = [each.event.state for each in self._turns if each.time < time]
        if any(each.time == time for each in self._turns):
            return True
        return earlier[-1] == State.RUNNING if earlier else self._was_running_before

    @cached_property
    def _turns(self) -> list[Entry[ComponentChanged]]:
        return newest(self.cluster.pk, [ComponentChanged], LINES_MAX, before=self.until, target=self.target)[::-1]

    @property
    def _was_running_before(self) -> bool:
        return not self._turns or self._turns[0].event.state != State.RUNNING

    def _revisions(self) -> QuerySet[Revision]:
        rows = Revision.objects.filter(cluster=self.cluster, revision__isnull=False, value__isnull=False)
        return (rows if self.until == inf else rows.filter(time__lte=self.until)).order_by("-revision")


def component_lines(cluster_id: int, node: str, container: Container, since: float) -> list[Line]:
    """Return the lines of a container from the time `since` on, as byte strings. Other containers have none."""
    if not container.config.host_network or container.started_at is None:
        return []
    kind = KINDS.get(container_image(container.config).program)
    if kind is None or not (kind == KUBE_PROXY or is_control_plane(node)):
        return []
    if not (cluster := store.cluster(cluster_id)).is_kubeadm:
        return []
    started, until = container.started_at, inf if container.exits_at is None else container.exits_at
    history = History(cluster, target_on(kind, node), started, max(since, started), until)
    lines = (line for line in RENDERERS[kind](history) if line[0] >= history.since and history.is_serving(line[0]))
    return sorted(((time, f"{text}\n") for time, text in lines), key=lambda line: line[0])


def _klog(time: float, source: str, message: str, level: str = INFO) -> Line:
    return time, from_text(klog(time, level, source, message))


def _election(history: History) -> Iterator[Line]:
    lease = f"kube-system/{STATIC_PODS[kind_of(history.target)]}"
    if history.elected < inf:
        yield _klog(history.elected, "leaderelection.go:271", f"successfully acquired lease {lease}")
    for _, time, _ in history.events(LeaseLost, target=history.target):
        yield _klog(time, "leaderelection.go:297", f"failed to renew lease {lease}: context deadline exceeded")
        yield _klog(time, "server.go:318", structured("Leaderelection lost"), ERROR)


def _scheduler(history: History) -> Iterator[Line]:
    yield from _election(history)
    for _, time, event in history.events(Decided) if history.elected < inf else ():
        if time >= history.elected and event.winner:
            message = structured("Successfully bound pod to node", pod=event.pod, node=event.winner)
            yield _klog(time, "schedule_one.go:346", message)
        elif time >= history.elected:
            message = structured("Unable to schedule pod; no fit; waiting", pod=event.pod, err=event.message)
            yield _klog(time, "schedule_one.go:1077", message)


def _controller_manager(history: History) -> Iterator[Line]:
    yield from _election(history)
    for time, event in history.writes("events", actor__in=CONTROLLER_USERS) if history.elected < inf else ():
        if time >= history.elected:
            subject = about(event)
            name = "/".join(filter(None, (subject.get("namespace"), subject.get("name"))))
            fields = {key: event.get(key, "") for key in ("type", "reason", "message")}
            pairs = structured("Event occurred", object=name, kind=subject.get("kind", ""), **fields)
            yield _klog(time, "event.go:389", pairs)


def _apiserver(history: History) -> Iterator[Line]:
    for time, service in history.writes("services", version=1):
        if (address := service["spec"].get("clusterIP", "None")) not in ("", "None"):
            message = structured("allocated clusterIPs", service=str(key_of(service)))
            yield _klog(time, "alloc.go:328", f'{message} clusterIPs={{"IPv4":"{address}"}}')


def _kube_proxy(history: History) -> Iterator[Line]:
    for time, service in history.writes("services"):
        ports = len(service["spec"].get("ports") or ())
        message = structured("Service updated ports", service=str(key_of(service)), portCount=ports)
        yield _klog(time, "servicechangetracker.go:106", message)


def _etcd(history: History) -> Iterator[Line]:
    cluster, metadata = history.cluster, Metadata.parse(history.cluster.etcd)
    ids = {each.name: metadata.identity(each).id for each in members_of(read_rows(cluster.pk), cluster.seed)}
    own = ids.get(history.target, history.target)
    for _, time, event in history.events(RoleChanged, VoteCast, member=history.target):
        for message in _raft_messages(event, own, lambda name: ids.get(name, name)):
            yield time, zap(time, INFO, "raft/raft.go", message)
    for _, time, event in history.events(ComponentChanged):
        if event.target in ids and event.target != history.target and time > history.started:
            is_up, peer = event.state == State.RUNNING, {"peer-id": ids[event.target]}
            message = "peer became active" if is_up else "peer became inactive (message send to peer failed)"
            yield time, zap(time, INFO if is_up else WARNING, "rafthttp/peer_status.go:53", message, peer)
    for _, time, _ in history.events(EtcdChanged, operation="alarm"):
        yield time, zap(time, WARNING, "apply/uber_applier.go:103", "alarm raised", {"alarm": "NOSPACE"})


def _raft_messages(event: RoleChanged | VoteCast, own: str, id_of: Callable[[str], str]) -> Iterator[str]:
    if isinstance(event, VoteCast):
        kind, candidate = "MsgPreVote" if event.pre else "MsgVote", id_of(event.candidate)
        verdict = f"cast {kind} for" if event.granted else f"rejected {kind} from"
        yield f"{own} {verdict} {candidate} at term {event.term}"
        return
    yield f"{own} became {event.role} at term {event.term}"
    if event.leader:
        yield f"raft.node: {own} elected leader {id_of(event.leader)} at term {event.term}"


RENDERERS: dict[str, Callable[[History], Iterator[Line]]] = {
    ETCD: _etcd,
    APISERVER: _apiserver,
    CONTROLLER_MANAGER: _controller_manager,
    SCHEDULER: _scheduler,
    KUBE_PROXY: _kube_proxy,
}
