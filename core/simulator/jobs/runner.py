"""Runs a cluster inline in virtual time: the runner of predictions, undo tests, exercises and resilience reports.

The caller chooses the database, which is usually the in-memory one of a job.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import count
from math import ceil, inf
from typing import Self

from core.journal.events import RequestCount
from core.journal.traffic import counts_between
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster, JournalEntry, Prediction
from core.simulator.engine.clock import ManualClock, WallClock
from core.simulator.engine.injection import chaos, node_drain
from core.simulator.engine.injection.dispatch import DRAIN, NODE, STOP
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import act

HEARTBEAT = 10  # seconds between two heartbeats of a node

_numbers = count(1)


class Runner:
    """Drives all components of one cluster. If `is_watched`, they journal the details that an open dashboard shows."""

    driver_class: type[Driver] = Driver

    def __init__(self, cluster: Cluster, now: float, *, is_watched: bool = False) -> None:
        Cluster.objects.filter(pk=cluster.pk).update(watched_until=inf if is_watched else 0)
        self.cluster = cluster
        self.clock = ManualClock(now, WallClock().wall)
        self.host = Host(cluster.pk, self.clock, "runner")
        self.driver = self.driver_class(self.host)
        self.run(0)

    @classmethod
    def restore(cls, state: Checkpoint, name: str = "", *, is_watched: bool = False) -> Self:
        """Continue from a checkpoint, in a new cluster."""
        return cls(checkpoint.put(state, name or copy_name()), state.time, is_watched=is_watched)

    def now(self) -> float:
        """Return the virtual time."""
        return self.clock.time

    def run(self, seconds: float) -> None:
        """Let virtual time pass."""
        self.run_until(self.now() + seconds)

    def run_until(self, until: float, budget: float | None = None) -> bool:
        """Run up to a virtual time, and return whether it was reached within `budget` wall seconds."""
        return not self.driver.drive(until=until, budget=budget).busy

    def steps(self, offsets: Iterable[float], step_budget: float | None = None) -> Iterator[float]:
        """Run to each offset from now, and yield it. A step that exceeds `step_budget` wall seconds ends the run."""
        start = self.now()
        for offset in offsets:
            if not self.run_until(start + offset, step_budget):
                return
            yield offset

    def align_with_heartbeats(self) -> None:
        """Run for 10 to 20 seconds, so that the time to detect a lost node does not depend on when the copy was made."""
        elapsed = self.now() - self.cluster.started
        self.run(HEARTBEAT * (ceil(elapsed / HEARTBEAT) + 1) - elapsed)

    def act(self, verb: str, *ends: str) -> str:
        """Apply a fault verb. Raises NothingToDo or UnknownTarget."""
        if verb == DRAIN and STOP in ends:
            return node_drain.stop_drain(self.host.server, ends[0].removeprefix(NODE))
        if verb == DRAIN:
            return node_drain.drain(self.host.server, ends[0].removeprefix(NODE))
        return act(self.cluster, verb, *ends, now=self.clock.now).message

    def start_experiment(self, text: str) -> None:
        """Start a chaos experiment."""
        chaos.start(self.cluster, text, now=self.clock.now)

    def execute(self, request: Request) -> Obj:
        """Send a request as an administrator. Raises ApiError."""
        (response,) = self.host.transport.execute([replace(request, user=ADMIN)])
        if isinstance(response, ApiError):
            raise response
        return response

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        """Return the stored objects of a resource, whether or not the API is available."""
        self.host.server.cache.catch_up()
        return self.host.server.cache.all(resource, namespace)

    def count_every(self, seconds: float) -> None:
        """Journal the request counts at this interval. A longer one is cheaper, and `counts` lags by as much."""
        self.host.requests.speed = lambda: 3 * seconds

    def counts(self, since: float, until: float) -> list[RequestCount]:
        """Return the journaled request counts of the virtual seconds from `since` to `until`, including both."""
        return counts_between(self.cluster.pk, since, until)

    def save(self) -> None:
        """Write the state of the nodes to the database."""
        self.host.transport.execute((), self.host.save)

    def state(self) -> Checkpoint:
        """Return the current state, without its history."""
        self.save()
        return state_of(self.cluster, self.now())


def copy_name() -> str:
    """Return a cluster name that this process has not used yet."""
    return f"copy-{next(_numbers)}"


def state_of(cluster: Cluster, now: float | None = None) -> Checkpoint:
    """Return a checkpoint without earlier revisions and without the journal."""
    return checkpoint.take(cluster, without=frozenset({JournalEntry, Prediction}), past=0, now=now)
