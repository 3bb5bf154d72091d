"""`ClusterView`: a read-only view of one cluster at one point in time, and the only input of panels.

`ClusterView.of(cluster)` reads the present and `ClusterView.at(cluster, time)` reads the past, so code that uses only a
view works for both. Data that was not recorded for the past raises `NotKept` and is never filled in from the present.

All fields are plain values or callables, so a test can build its own view (`tests/support/web/dashboard/scene.py`).
"""

from collections import UserDict
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, cached_property, partial
from math import inf
from typing import Any, Protocol, TypeVar, cast

from core.analysis.readmodel.failure_series import SERIES_ENTRIES_MAX, SERIES_SECONDS, FailureSeries, series_by_client
from core.analysis.readmodel.fault_records import FaultRecords
from core.analysis.readmodel.hidden_components import as_shown, hidden_in, is_visible
from core.analysis.readmodel.history import NO_HISTORY, History, Version, path_of
from core.analysis.readmodel.history import Objects as Objects
from core.analysis.readmodel.last_writes import StoredWrite, last_writes
from core.analysis.readmodel.newest_counts import NewestCounts
from core.analysis.readmodel.pod_secrets import SecretValues
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.readmodel.secret_filter import SecretFilter
from core.journal.actors import is_person
from core.journal.events import FailuresCounted, Intervened, NodeStarved, RequestsCounted, UsageSampled
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry, newest
from core.journal.recovery import HISTORY, Recoveries, without_failures
from core.journal.terms import term
from core.journal.traffic import LATE_MAX, WINDOW, RecentTraffic, counted_between, recent_in, window_of
from core.journal.usage import usage_between
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.kubernetes.apiserver.store.watch import Watch
from core.kubernetes.apiserver.store.watchcache import Event
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.machine import counts_of
from core.kubernetes.runtime.volumes import Volumes, volumes_of
from core.lib.apimachinery.clienttime import to_client_time
from core.lib.kube import unreadable
from core.lib.kube.controlplane import DISABLED_LOOPS, SCHEDULER, kind_of
from core.lib.kube.events import about, happened_at
from core.lib.kube.grouping import group_by
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import Key, Obj, controller_of
from core.lib.kube.quantities import counts
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.resources import CRDS, Resource
from core.lib.kube.times import parse_timestamp
from core.lib.kube.unreadable import ControlFlow
from core.lib.language import marked, tr
from core.models import PARTITION, Cluster, ProxyMode, Revision, RoleState, State
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history.past import Then, cluster_then, position_at, revision_at, status_then
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.lifecycle.status import MANUAL_ROLES, Status, cluster_status
from core.simulator.engine.nodes.disks import (
    load_boot,
    load_container_rows,
    load_disk,
    load_listeners,
    load_proxy_notes,
)
from core.simulator.engine.nodes.image_store import ImageStore
from core.simulator.engine.nodes.volume_contents import volumes_beside

NO_PAST_PACKETS = marked("you can send packets only in the live view, because past iptables rules are not recorded")


class NothingThere(ControlFlow, LookupError):
    """The requested subject does not exist. The message is shown to the user."""


class NotKept(NothingThere):
    """The requested data was not recorded for this point in time."""


class NoSuchObject(NothingThere):
    """No object has this key now."""

    def __init__(self, resource: Resource, key: Key) -> None:
        super().__init__(
            tr(
                "{resource} {key} was not found; if it was deleted, the event log shows what happened",
                resource=resource.kind,
                key=key,
            )
        )
        self.resource, self.key = resource, key


def resource_named(name: str, registry: Registry = BUILT_IN) -> Resource:
    """Return the resource with this name. Raises NothingThere."""
    row = registry.find(name)
    if row is None:
        raise NothingThere(tr("unknown resource type {name!r}", name=name))
    return row


EventT = TypeVar("EventT", bound=JournalEvent)


@dataclass(frozen=True, slots=True)
class Past[EventT: JournalEvent]:
    """A journal event with its sequence number and its age in seconds."""

    seq: int
    age: float
    event: EventT


class Journal(Protocol):
    """A query on the cluster's journal."""

    def __call__(self, *kinds: type[EventT], most: int, **fields: Any) -> list[Past[EventT]]:
        """Return up to `most` events of these kinds whose fields have these values, newest first."""


VERSIONS_MAX = 60
GAP_SECONDS = 660  # for which an Event marks an unreadable object; a relist renews it every 10 minutes
HIDDEN = marked("hidden")


@dataclass(frozen=True, slots=True)
class Part:
    """A process or machine, by its fault target name. It has been in its state for `age` seconds.

    mode           the proxy mode, for a kube-proxy
    hidden_reason  why it is hidden; empty if it is visible
    disabled_loops  the control loops that its flags turn off
    """

    target: str
    kind: str
    node: str
    state: str
    age: float
    mode: str = ProxyMode.IPTABLES
    hidden_reason: str = ""
    disabled_loops: tuple[str, ...] = ()

    @property
    def word(self) -> str:
        """Its translated state, or "hidden"."""
        return tr(HIDDEN) if self.hidden_reason else term(self.state)

    @property
    def runs(self) -> bool:
        """Whether it is running: neither stopped nor paused."""
        return self.state == State.RUNNING


Written = tuple[str, str, str, float, str | None]


@dataclass(frozen=True, slots=True)
class WatchState:
    """The state of the cluster's watches.

    changes       all changes after the revision `start`, oldest first
    clients       the client watches that are open in this process
    seen          the last revision that the worker recorded as processed
    revision_at   the newest revision at a cluster time
    written       resource, key, actor, time and value of the write at a revision; None if it is no longer stored
    """

    changes: Sequence[Event] = ()
    start: int = 0
    clients: Sequence[Watch] = ()
    seen: int = 0
    revision_at: Callable[[float], int] = int
    written: Callable[[int], Written | None] = lambda revision: None


@dataclass(frozen=True)
class ClusterView:
    """A cluster's status, objects and journal at the cluster time `now`.

    It also gives access to node disks, watches, fault records, volume contents, object history, and the request counts
    and resource usage since a given time (`traffic`, `usage`). A view of the past has no disks and no watches.
    `hidden` is what an exercise hides. `is_shared` means that the reader may not change the cluster.
    The view of such a visitor reads the view `unfiltered` through a `secret_filter`.
    """

    cluster: Cluster
    now: float
    status: Status
    objects: Objects
    journal: Journal
    disk: Callable[[str], Disk]
    watching: Callable[[], WatchState] = WatchState
    trials: Callable[[], FaultRecords] = FaultRecords
    volumes: Callable[[Disk], Volumes] = volumes_of
    history: History = NO_HISTORY
    is_past: bool = False
    clock_offset: int = 0
    traffic: Callable[[float], Sequence[RequestsCounted]] = lambda since: ()
    hidden: Mapping[str, str] = field(default_factory=dict)
    usage: Callable[[float, str], Sequence[Entry[UsageSampled]]] = lambda since, node: ()
    container_rows: Callable[[str], Mapping[str, str]] = lambda node: {}  # much cheaper than the whole disk
    boot: Callable[[str], int] = lambda node: 1  # how often a node has booted; its older records describe nothing live
    listener_rows: Callable[[], Mapping[str, str | None]] = dict
    is_shared: bool = False
    failed_at: Callable[[], float] = lambda: inf  # no call has failed since
    pushed_tags: Callable[[], Mapping[str, str]] = dict
    pushed_manifest: Callable[[str], str] = str
    secret_filter: SecretFilter | None = None
    unfiltered: ClusterView | None = None
    read_proxy_notes: Callable[[Sequence[str]], Mapping[str, Disk]] | None = None
    read_last_writes: Callable[[], Mapping[str, StoredWrite]] = dict
    keeps_ended_outages: bool = False  # in `recent_traffic`, for a measurement

    @property
    def shows_commands(self) -> bool:
        """Whether an explanation may quote a container's command, which can hold a password or an exercise's fault."""
        return not (self.is_shared or self.hidden)

    @classmethod
    def at(cls, cluster: Cluster, time: float) -> ClusterView:
        """Return the view at a past cluster time. Raises core.simulator.engine.history.past.Forgotten."""
        return cls.then(cluster, position_at(cluster, time))

    @classmethod
    def then(cls, cluster: Cluster, then: Then) -> ClusterView:
        """Return the view at an exact journal position, which can lie between two events with the same time."""
        server = server_of(cluster.pk)
        server.cache.catch_up()
        row, hidden = cluster_then(cluster, then), hidden_in(cluster.pk)
        return cls(
            row,
            then.time,
            as_shown(status_then(cluster, then), hidden),
            RetainedObjects(server.cache, then.revision),
            journal_of(row, then.time, hidden, until=then.seq),
            no_disk,
            history=History.of(row, server, then.time),
            is_past=True,
            traffic=partial(counted_between, cluster.pk, until=then.time),
            usage=lambda since, node: usage_between(cluster.pk, since, then.time, node),
            clock_offset=WallClock().offset(cluster),
            hidden=hidden,
            read_last_writes=partial(last_writes, cluster.pk, server.cache, then.revision),
        )

    @classmethod
    def of(cls, cluster: Cluster, now: float | None = None) -> ClusterView:
        """Return the current view, with hidden components shown as running."""
        return cls._now(cluster, hidden_in(cluster.pk), now=now)

    @classmethod
    def bare(cls, cluster: Cluster, now: float | None = None) -> ClusterView:
        """Return the current view with the true state of hidden components. Use it for checks, never for display."""
        return cls._now(cluster, {}, now=now)

    @classmethod
    def for_judging(cls, cluster: Cluster, now: float | None = None) -> ClusterView:
        """Return the same view as `bare`, but read its status on first use. Most lab steps never use it."""
        cluster.reread()
        return cls._now(cluster, {}, cast("Status", _LazyStatus(cluster)), now)

    @classmethod
    def _now(
        cls, cluster: Cluster, hidden: Mapping[str, str], status: Status | None = None, now: float | None = None
    ) -> ClusterView:
        server = server_of(cluster.pk)
        server.cache.catch_up()
        now = WallClock().now(cluster) if now is None else now
        counts = NewestCounts(cluster.pk, now)
        return cls(
            cluster,
            now,
            as_shown(cluster_status(cluster, nodes=False), hidden) if status is None else status,
            server.cache,
            journal_of(cluster, now, hidden),
            partial(load_disk, cluster.pk),
            partial(_watching, cluster, server),
            partial(FaultRecords.of, cluster, now),
            partial(volumes_beside, cluster.pk),
            History.of(cluster, server, now),
            traffic=counts.since,
            failed_at=counts.failed_at,
            pushed_tags=ImageStore(cluster.pk).pushed_tags,
            pushed_manifest=ImageStore(cluster.pk).manifest,
            usage=lambda since, node: usage_between(cluster.pk, since, now, node),
            listener_rows=lambda: dict(load_listeners(cluster.pk)),
            boot=partial(load_boot, cluster.pk),
            container_rows=partial(load_container_rows, cluster.pk),
            read_proxy_notes=partial(load_proxy_notes, cluster.pk),
            clock_offset=WallClock().offset(cluster),
            hidden=hidden,
            read_last_writes=partial(last_writes, cluster.pk, server.cache, server.cache.revision),
        )

    @cached_property
    def derived(self) -> dict[type, Any]:
        """What the packages above this one have computed from the view, by its type. A copy of the view starts empty."""
        return {}

    def proxy_notes(self, nodes: Sequence[str]) -> Mapping[str, Disk]:
        """Return these nodes' disks with at least what kube-proxy wrote, which is much cheaper than the whole disks."""
        return self.read_proxy_notes(nodes) if self.read_proxy_notes else {node: self.disk(node) for node in nodes}

    @cached_property
    def last_writes(self) -> Mapping[str, StoredWrite]:
        """The last stored write of each API user. An exercise that hides anything has none."""
        return {} if self.hidden else self.read_last_writes()

    @cached_property
    def registry(self) -> Registry:
        """The built-in and custom resources of the cluster."""
        return Registry(self.objects.all(CRDS))

    @cached_property
    def secrets(self) -> SecretValues:
        """Masks what Pods have taken from Secrets."""
        return SecretValues((self.unfiltered or self).versions, is_filtered=bool(self.secret_filter))

    @cached_property
    def parts(self) -> Mapping[str, Part]:
        """Every process and machine, by its target."""
        return {
            row["name"]: Part(
                row["name"],
                row["kind"],
                row["node"],
                row["state"],
                self.now - row["since"],
                row.get("mode", ProxyMode.IPTABLES),
                row.get("fog", ""),
                tuple(row.get(DISABLED_LOOPS, ())),
            )
            for row in self.status["components"]
        }

    @cached_property
    def manual_roles(self) -> tuple[ManualRole, ...]:
        """The control loops whose job a user has taken over."""
        return tuple(map(ManualRole, self.status.get(MANUAL_ROLES, ())))

    @cached_property
    def recent_traffic(self) -> RecentTraffic:
        """The requests of the last seconds, without an outage that has ended."""
        return recent_in(without_failures(self._recent_entries, self.recoveries.edges))

    @cached_property
    def recoveries(self) -> Recoveries:
        """The outages that have just ended. A drill has none, so that its figures agree with its verdict."""

        def last_change() -> float:
            writes = [write.time for write in self.last_writes.values() if is_person(write.actor)]
            faults = [self.now - past.age for past in self.journal(Intervened, most=1)]
            return max([*writes, *faults], default=-inf)

        window = () if self.keeps_ended_outages or EXPLANATIONS in self.hidden else self._recent_entries
        return Recoveries(window, lambda: self._counted_since(self.now - HISTORY), last_change)

    @cached_property
    def _recent_entries(self) -> Sequence[RequestsCounted]:
        for since in (self.now - WINDOW - 2, self.now - LATE_MAX):  # the counts usually lag by less than two seconds
            entries = self._counted_since(since)
            if entries and entries[-1].end - WINDOW >= since:
                break
        return window_of(entries)

    def _counted_since(self, since: float) -> list[RequestsCounted]:
        """In the past, an entry that ends later would add future failures."""
        return [entry for entry in self.traffic(since) if not self.is_past or entry.end <= self.now]

    @cached_property
    def controlled(self) -> Mapping[str, list[Obj]]:
        """The Pods, ReplicaSets and Jobs, by the UID of their controller."""
        found = (obj for resource in ("pods", "replicasets.apps", "jobs.batch") for obj in self.objects.all(resource))
        return group_by(found, lambda obj: (controller_of(obj) or {}).get("uid", ""))

    @cached_property
    def probe_failures(self) -> Mapping[str, list[Obj]]:
        """The Events that report a failed probe, by the UID of their Pod."""
        events = (each for each in self.objects.all("events") if each.get("reason") == "Unhealthy")
        return group_by(events, lambda each: each.get("involvedObject", {}).get("uid", ""))

    @cached_property
    def simulator_gaps(self) -> Mapping[str, str]:
        """The names of the objects whose current version a component has recently failed to read, by UID."""
        objects, gaps = (self.unfiltered or self).objects, {}
        for event in [each for each in objects.all("events") if each.get("reason") == unreadable.REASON]:
            subject = about(event)
            row = self.registry.find_by_kind(subject.get("apiVersion", ""), subject.get("kind", ""))
            obj = row and objects.get(row.name, subject.get("namespace", ""), subject.get("name", ""))
            if not obj or self.now - happened_at(event) >= GAP_SECONDS:
                continue
            if all(obj["metadata"][name] == subject.get(name) for name in ("uid", "resourceVersion")):
                gaps[subject["uid"]] = unreadable.name_of(obj)
        return gaps

    @cached_property
    def newest_usage(self) -> Callable[[str], UsageSampled | None]:
        """Returns the newest usage sample of a node."""
        journal = self.journal
        return cache(lambda node: next((past.event for past in journal(UsageSampled, most=1, node=node)), None))

    def capacity(self, node: str) -> Mapping[str, int]:
        """Return the capacity that a Node reports, or else the usual one, in millicores and bytes."""
        reported = counts((self.objects.get("nodes", "", node) or {}).get("status", {}).get("capacity"))
        return {resource: reported.get(resource) or usual for resource, usual in counts_of(node).items()}

    @cached_property
    def starved(self) -> Mapping[str, Past[NodeStarved]]:
        """The newest report of each starved node, if the kubelet that made it still runs."""
        if not self.status.get("options", {}).get("starvation"):
            return {}
        reports = {past.event.node: past for past in reversed(self.journal(NodeStarved, most=len(self.parts)))}
        down = {part.node for part in self.parts.values() if part.kind in ("node", "kubelet") and not part.runs}
        ages = {part.node: part.age for part in self.parts.values() if part.kind == "node" and part.node not in down}
        return {node: past for node, past in reports.items() if past.event.stage and past.age <= ages.get(node, -1)}

    @cached_property
    def newest_failures(self) -> list[Past[FailuresCounted]]:
        """The newest count of failed calls, if there is one."""
        return self.journal(FailuresCounted, most=1)

    @cached_property
    def failure_series(self) -> Mapping[str, Sequence[FailureSeries]]:
        """The failed calls of the last minutes, by client Pod. An exercise that hides anything has none."""
        if self.hidden or self.now - self.failed_at() >= SERIES_SECONDS:
            return {}
        if not any(past.age < SERIES_SECONDS for past in self.newest_failures):
            return {}
        entries = self.journal(FailuresCounted, most=SERIES_ENTRIES_MAX)
        return series_by_client([(past.age, past.event) for past in entries], self.now)

    @cached_property
    def cuts(self) -> Mapping[frozenset[str], float]:
        """The two ends of each partitioned link, and the age of the partition in seconds."""
        return {
            frozenset((row["target"], row["peer"])): self.now - row["since"]
            for row in self.status["faults"]
            if row["kind"] == PARTITION
        }

    def is_taken_over(self, target: str) -> bool:
        """Return whether a process is stopped because a user does its job."""
        return ManualRole.SCHEDULER in self.manual_roles and kind_of(target) == SCHEDULER

    def part(self, target: str) -> Part:
        """Return the process or machine with this target name. Raises NothingThere."""
        if target not in self.parts:
            raise NothingThere(tr("unknown component {target}", target=target))
        return self.parts[target]

    def find(self, resource: str, namespace: str, name: str) -> Obj:
        """Return one object. Raises NothingThere."""
        found = self.objects.get(resource, namespace, name)
        if found is None:
            raise NoSuchObject(resource_named(resource, self.registry), Key(namespace, name))
        return found

    def versions(self, resource: str, namespace: str, name: str) -> Sequence[Version]:
        """Return the recent versions of an object, newest first."""
        return self.history.versions(path_of(resource, namespace, name), VERSIONS_MAX)

    def served(self, obj: Obj) -> Obj:
        """Return a stored object with the timestamps that the API serves for it now. Use it for display only."""
        return to_client_time(obj, self.clock_offset)

    def age(self, stamp: str | None) -> float | None:
        """Return the seconds since an API timestamp, or None if there is no timestamp."""
        return self.now - parse_timestamp(stamp) if stamp else None


class _LazyStatus(UserDict[str, Any]):
    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster

    @cached_property
    def data(self) -> Status:  # type: ignore[override]
        return cluster_status(self._cluster, nodes=False)


def _watching(cluster: Cluster, server: ApiServer) -> WatchState:
    seen = RoleState.objects.filter(cluster=cluster).values_list("seen_revision", flat=True)
    rows = Revision.objects.filter(cluster=cluster).values_list("resource", "key", "actor", "time", "value")
    return WatchState(
        *server.cache.remembered(),
        tuple(server.watches),
        seen.first() or 0,
        cache(partial(revision_at, cluster)),
        lambda revision: rows.filter(revision=revision).first(),
    )


def no_disk(node: str) -> Disk:
    """Stand in for the disks in a view that has none. Raises NotKept."""
    raise NotKept(
        tr(
            "past disk contents of {node} are not recorded: containers, logs and iptables rules are available "
            "only in the live view",
            node=node,
        )
    )


def journal_of(cluster: Cluster, now: float, hidden: Collection[str], until: int | None = None) -> Journal:
    """Return a reader of the journal up to the entry `until`, without the events that an exercise hides."""

    def read(*kinds: type[EventT], most: int, **fields: Any) -> list[Past[EventT]]:
        found = newest(cluster.pk, kinds, most, until=until, **fields)
        return [Past(entry.seq, now - entry.time, entry.event) for entry in found if is_visible(entry.event, hidden)]

    return read
