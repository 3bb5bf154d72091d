"""The graph of steady load. Rates are per second, and durations are seconds.

A `Handler` is one kind of request at one `Server`. It takes `Step`s in order, and each step's call leads along one of
several `Edge`s to another handler, or to a failure. A `Source` starts the requests of a flow.
"""

from dataclasses import dataclass, field
from math import isclose
from typing import NamedTuple

from core.lib.kube.rates import RATE_MAX
from core.linux.kernel.capacity import queue_limit, time_for
from core.linux.kernel.interfaces import Cost, Route
from core.linux.kernel.load_state import Call, Flow, Load
from core.linux.kernel.task import Task

NOWHERE = Route()
"""The route of a call that ends before it connects."""


@dataclass(frozen=True, slots=True)
class PinnedCall(Call):
    """A call on a connection that is already open."""

    route: Route = NOWHERE


class Result(NamedTuple):
    """How a `share` of the requests ends."""

    share: float
    outcome: str
    status: int
    seconds: float


class Destination(NamedTuple):
    """Where a call leads. Unless it ends on the way with an `outcome`, the Pod of `route` gets `data` after `seconds`.

    If a proxy has passed it on, `status` is the proxy's response to a refusal.
    """

    route: Route
    seconds: float = 0.0
    outcome: str = ""
    status: int = 0
    data: str = ""


@dataclass(slots=True, eq=False)
class Server:
    """A container that serves requests. The fields are those of `Load`, and `wait` is the wait a second from now.

    worker_capacity   the requests a second that its workers can take
    has_quota         `cores` is its CPU limit, and not a share that other processes leave it
    """

    task: Task
    cores: float
    workers: int
    waiting: float
    before: Load
    wait: float
    refused: float
    random_wait: float
    handlers: list[Handler] = field(default_factory=list)
    arrivals: float = 0.0
    cpu: float = 0.0
    holding: float = 0.0
    capacity: float = 1.0
    worker_capacity: float | None = None
    has_quota: bool = False
    throttled: float = 0.0
    delayed: float = 1.0

    @property
    def is_cpu_bound(self) -> bool:
        """Whether its CPU sets its capacity, and not its workers."""
        return isclose(self.capacity * self.cpu, self.cores)

    @property
    def waiting_max(self) -> float:
        """How many requests can wait: those in its queue, and the one that has a worker but no quota."""
        is_throttled = self.has_quota and self.is_cpu_bound
        for_quota = max(1 - self.time_for(self.cpu) * self.capacity, 0.0) if is_throttled else 0.0
        return queue_limit(self.task, self.capacity) + for_quota

    def time_for(self, cpu: float) -> float:
        """Return how long it takes for `cpu` seconds of work while it has no other request."""
        return time_for(cpu, self.cores, has_quota=self.has_quota)

    @property
    def served(self) -> float:
        """The requests that it starts to work on in the next second."""
        return min(self.waiting + self.arrivals, self.capacity)

    def queue_after(self, arrivals: float) -> tuple[float, float]:
        """Return the length of the queue after a second of `arrivals`, and the share of them that it refuses."""
        excess = max(self.waiting + arrivals - self.capacity, 0.0)
        overflow = min(max(excess - self.waiting_max, 0.0), arrivals) if excess else 0.0
        return excess - overflow, overflow / arrivals if overflow else 0.0


class Edge(NamedTuple):
    """A `share` of a call's attempts. It has a handler unless its destination has an outcome."""

    share: float
    destination: Destination
    handler: Handler | None = None


@dataclass(slots=True, eq=False)
class Lookup:
    """A container looks a name up `rate` times a second. Each of its `attempts` sends `queries`.

    results     of all attempts; empty if every lookup succeeds at once
    """

    client: Task
    queries: int
    edges: list[Edge] = field(default_factory=list)
    rate: float = 0.0
    attempts: float = 1.0
    results: list[Result] = field(default_factory=list)

    @property
    def query_rate(self) -> float:
        """The queries a second."""
        return self.rate * self.attempts * self.queries


@dataclass(slots=True, eq=False)
class Step:
    """A call of a handler.

    pause      the delay after it, for the requests that go on
    reach      the share of the handler's requests that make it;  attempts  how often they try, on average
    results    of one attempt, by its route
    lookup     comes before each attempt;  resolved  the share of the attempts that get an address in time
    """

    call: Call
    edges: list[Edge]
    pause: float = 0.0
    reach: float = 1.0
    attempts: float = 1.0
    results: list[tuple[Route, Result]] = field(default_factory=list)
    lookup: Lookup | None = None
    resolved: float = 1.0


@dataclass(slots=True, eq=False)
class Handler:
    """What a container does for one kind of request. A source's handler has no server.

    failure     the status after a failed call, or 0 to respond as a proxy does
    calls       how many calls one request causes, without retries
    results     from when a worker takes the request;  holding  their mean time
    waits_for   how often that time includes each other server's wait
    """

    task: Task
    server: Server | None
    outcome: str
    status: int = 0
    failure: int = 0
    cpu: float = 0.0
    delay: float = 0.0
    steps: list[Step] = field(default_factory=list)
    calls: int = 0
    arrivals: float = 0.0
    served: float = 0.0
    results: list[Result] = field(default_factory=list)
    holding: float = 0.0
    waits_for: dict[Server, float] = field(default_factory=dict)


@dataclass(slots=True, eq=False)
class Source:
    """A flow, and the rate at which it starts rounds.

    Clients that keep their connections go at the pace of their own Pod. Their flow has a source for each Pod, with a
    `share` of the clients, and `siblings` lists all of these sources.
    """

    flow: Flow
    handler: Handler
    rate: float = 0.0
    share: float = 1.0
    siblings: list[Source] = field(default_factory=list)

    @property
    def clients(self) -> float:
        """The number of clients that wait for each response."""
        return self.flow.clients * self.share

    @property
    def rate_max(self) -> float:
        """The highest rate of these clients."""
        return (self.flow.rate_max or RATE_MAX) * self.share


@dataclass(slots=True, eq=False)
class Graph:
    """`handlers` lists each one after those that it calls. `servers` are by task id, and `api_costs` by request."""

    sources: list[Source] = field(default_factory=list)
    handlers: list[Handler] = field(default_factory=list)
    servers: dict[str, Server] = field(default_factory=dict)
    edges: int = 0
    lookups: list[Lookup] = field(default_factory=list)
    api_costs: dict[str, Cost] = field(default_factory=dict)
