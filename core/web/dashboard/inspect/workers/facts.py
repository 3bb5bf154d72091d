"""Who drives the cluster: `core.simulator.processes.worker_status` knows it, as far as it can be known from this process."""

from dataclasses import dataclass

from core.models import Cluster
from core.models.limits import ALONE
from core.simulator.engine.clock import WallClock
from core.simulator.processes.worker_status import (
    Assignment,
    Broker,
    ask_redis,
    assignments,
    is_running,
    supervised_processes,
)


@dataclass(frozen=True, slots=True)
class Driver:
    """A cluster and the process that drives it.

    `is_running` is None if there is no such process, or it is on another machine. `since` and `driven` are wall seconds
    ago, or None if they were not recorded.
    """

    post: Assignment
    is_own: bool
    is_running: bool | None
    since: float | None
    driven: float | None

    @property
    def is_gone(self) -> bool:
        """Whether its process has ended and no other has taken over yet."""
        return self.is_running is False


@dataclass(frozen=True, slots=True)
class Crew:
    """
    broker      what Redis reports about itself and its queues; None when it does not answer
    swept       wall seconds since the last sweep, if one was seen
    pids        process → its number, of those that run on this machine
    watched     those of them that the supervisor starts again
    slice       wall seconds that the cluster is driven before others get their turn
    """

    drivers: tuple[Driver, ...]
    broker: Broker | None
    swept: float | None
    pids: dict[str, int]
    watched: frozenset[str]
    is_paused: bool = False
    slice: float = ALONE.slice


def read(cluster: Cluster) -> Crew:
    """Return the state of the processes, with the worker of `cluster` first."""
    wall, broker, watched = WallClock().wall(), ask_redis(cluster.pk), supervised_processes()
    found = drivers(cluster, wall)
    pid = next((one.post.pid for one in found if one.is_own and one.is_running), None)
    known = {"worker": pid} if pid else {}
    redis = {"redis": broker.pid} if broker and "redis" in watched else {}
    swept = wall - broker.swept if broker and broker.swept else None
    return Crew(found, broker, swept, redis | watched | known, frozenset(watched), cluster.paused, cluster.limits.slice)


def drivers(cluster: Cluster, wall: float) -> tuple[Driver, ...]:
    """At the wall clock's time `wall`."""
    return tuple(driver(post, wall, cluster.name) for post in assignments(cluster, wall))


def driver(post: Assignment, wall: float, own: str) -> Driver:
    """`own`: the name of the cluster that is looked at."""
    return Driver(
        post=post,
        is_own=post.cluster == own,
        is_running=None if post.pid is None else is_running(post.host, post.pid, "worker"),
        since=wall - post.since if post.since else None,
        driven=wall - post.driven if post.driven else None,
    )
