"""Reads the batches of one cluster, one after the other, with as few queries as what happened allows."""

import threading
from collections.abc import Callable, Mapping
from math import inf
from time import monotonic
from typing import Any

from django.db.models import Exists, QuerySet

from core.analysis.readmodel.hidden_components import etcd_shown, hidden_in
from core.journal.events import DERIVED, JOURNALED, Committed, Decided, Dropped
from core.journal.tail import POLL
from core.kubernetes.apiserver.server import ApiServer
from core.models import ChaosExperiment, Cluster, State
from core.models.prepared import prepared
from core.simulator.engine.lifecycle.status import Status
from core.web.dashboard.feed.batches import FULL, Batch, Detail, Position
from core.web.dashboard.feed.clock import clock_of
from core.web.dashboard.feed.gap_tracker import GapTracker
from core.web.dashboard.feed.gaps import feed_view, gaps_part
from core.web.dashboard.feed.nodes import NodeReader
from core.web.dashboard.feed.reading import read_batch, status_at, status_of
from core.web.dashboard.feed.scribe import mark_watched
from core.web.dashboard.feed.store import drawn

ROUTINE = {kind.kind for kind in JOURNALED if kind.fine} | {kind.kind for kind in DERIVED} | {Decided.kind}
"""The journal events that report nothing about etcd's members, except that their logs grew."""


class FeedReader:
    """The position and the status that the open dashboards of one cluster have. Its methods query the database."""

    def __init__(self, server: ApiServer, wall: Callable[[], float] = monotonic) -> None:
        self.server = server
        self._wall = wall
        self._lock = threading.Lock()
        self._at: Position | None = None
        self._status: Status = {}
        self._topology, self._polled_at = -1, -inf
        self._quiet_state: object = None  # when the whole status was last read
        self._nodes = NodeReader(server)
        self._gaps = GapTracker(server.cache)
        self._hidden: Mapping[str, str] = {}  # when the whole status was last read

    def catch_up(self, since: Position) -> Batch:
        """Return everything after `since` and the whole status, for a new socket. The next `read` leaves no gap."""
        with self._lock:
            cluster = Cluster.read(self.server.cluster_id)
            self._at = self._at or Position(cluster.revision, cluster.journal_seq)
        past = read_batch(self.server, since, cluster)
        mark_watched(cluster)
        status = status_of(cluster) | self._nodes.known
        view = feed_view(cluster, past["now"], status, self.server.cache, hidden_in(cluster.pk), is_past=False)
        status["gaps"] = gaps_part(view)
        with self._lock:  # this socket's gaps can differ from the last and the next that `read` finds
            if status["gaps"] != self._status.get("gaps"):
                self._status.pop("gaps", None)
        return past | {"status": status, "status_at": list(status_at(cluster))}

    def is_poll_due(self, slowdown: float) -> bool:
        """Return whether it is time to look for changes that no commit announces. This makes no query."""
        return self._wall() - self._polled_at >= POLL * slowdown

    def restart(self) -> None:
        """Continue from the present, after the position has become too old."""
        with self._lock:
            self._at = None

    def read(self, slowdown: float = 1, detail: Detail = FULL) -> Batch | None:
        """Return what is new since the last call, or None. Raises what `read_batch` raises.

        Changes that no commit announces are read `slowdown` times less often.
        """
        with self._lock:
            cluster = Cluster.read(self.server.cluster_id)
            since = self._at or Position(cluster.revision, cluster.journal_seq)
            made = read_batch(self.server, since, cluster, detail)
            status = self._status | self._read_status(cluster, since, made, slowdown) | self._nodes.read(slowdown)
            status["gaps"] = self._gaps.read(cluster, made["now"], status, self._hidden, self._wall())
            if changed := {part: value for part, value in status.items() if value != self._status.get(part)}:
                made["status"], made["status_at"] = changed, list(status_at(cluster))
            self._at, self._status = Position(*made["at"]), status
        has_news = made.keys() & {"failed_calls", "typed_call", "counts", "status", "traffic"}
        return made if made["objects"] or made["journal"] or has_news else None

    def _read_status(self, cluster: Cluster, since: Position, made: Batch, slowdown: float) -> Status:
        """Read the parts of the status that may have changed.

        The topology counts most changes. A poll finds the others: retries of failed control loops, guesses
        in a blind drill, and the components that a lab hides.
        """
        topology = cluster.topology  # `status_of` reads the row again
        if topology != self._topology or self.is_poll_due(slowdown):
            state = quiet_state(cluster)
            is_known = state and state == self._quiet_state and is_stable(self._status) and not self._status["failures"]
            self._hidden = self._hidden if is_known else hidden_in(cluster.pk)
            status = {"clock": clock_of(cluster)} if is_known else status_of(cluster, self._hidden)
            self._topology, self._polled_at, self._quiet_state = topology, self._wall(), state
            return status
        if is_stable(self._status) and explains_etcd(made, since):
            return {"clock": clock_of(cluster)}
        return {"clock": clock_of(cluster), "etcd": drawn(etcd_shown(cluster))}


def quiet_state(cluster: Cluster) -> object:
    """Return a value that changes with a stable status, or None while a control loop fails or an experiment runs."""
    hidden = _hidden_if_quiet(cluster.pk)
    return (cluster.topology, status_at(cluster), cluster.etcd, hidden) if hidden else None


@prepared
def _hidden_if_quiet(cluster_id: int) -> QuerySet[Cluster, Any]:
    running = ChaosExperiment.objects.filter(cluster_id=cluster_id, ended=None)
    return Cluster.objects.filter(~Exists(running), pk=cluster_id, failures=None).values_list("run__fog")


def is_stable(status: Status) -> bool:
    """Return whether etcd can change only by a write or with a journal event. If not, its timers may be running."""
    etcd = status["etcd"]
    if status["faults"] or etcd["leader"] is None or etcd["in_flight"] or "fog" in etcd:
        return False
    if any("fog" in component for component in status["components"]) or status["programme"]:
        return False  # a fault may be hidden
    return all(one["state"] == State.RUNNING and one["role"] in ("leader", "follower") for one in etcd["members"])


def explains_etcd(made: Batch, since: Position) -> bool:
    """Return whether the batch's journal holds all that happened in a stable etcd. The page extends the logs from it."""
    kinds = {event["k"] for event in made["journal"]}
    if not kinds <= ROUTINE or (made["at"][0] > since.revision and Committed.kind not in kinds):
        return False
    dropped = (event["of"] for event in made["journal"] if event["k"] == Dropped.kind)
    return Dropped.kind not in kinds or Committed.kind not in dropped
