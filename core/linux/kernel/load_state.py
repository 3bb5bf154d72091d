"""The stored state of requests and steady load. Like `state.py`, it is a storage format.

Times are virtual microseconds, and durations are seconds.
"""

from dataclasses import dataclass, field
from typing import Any, Self

from core.linux.kernel.clock import SECOND

CONNECT_TIMEOUT, NO_TIMEOUT = 127.0, 3600.0

ORDINARY, EXACT, EXAMPLE, PROFILE, PREVIEW = "", "exact", "example", "profile", "preview"
"""The modes of a process. Its children, its connections and the threads that serve them have the same mode.

EXACT     it waits for the shortest response, because it has several requests open
EXAMPLE   its requests are part of a steady load: they wait in the queues, but add no work and are not counted
PROFILE   its request only shows what a server does with it, so it skips queues and injected faults
PREVIEW   its request is a load of the Browser pane: it meets queues and faults, but is neither counted nor logged
"""
UNCOUNTED = (EXAMPLE, PROFILE, PREVIEW)
UNLOGGED = (PROFILE, PREVIEW)


@dataclass(frozen=True, slots=True)
class Call:
    """A request that can be repeated. Without `data` it only connects, and without an `address` it always fails.

    name_server, question   of the DNS query that comes before it, if any
    connections, pool       how many connections the client keeps for it, and their key in `TaskState.pools`
    is_multiplexed          it uses HTTP/2, where a failed request leaves its connection open
    """

    address: str
    port: int
    data: str = ""
    tls: str | None = None
    timeout: float = NO_TIMEOUT
    connect_timeout: float = CONNECT_TIMEOUT
    retries: int = 0
    backoff: float = 0.0
    is_optional: bool = False
    name_server: str = ""
    question: str = ""
    connections: int = 0
    pool: str = ""
    is_multiplexed: bool = False


@dataclass(slots=True)
class KeptConnections:
    """`count` connections with the same route. The fields from `pod` to `is_proxy` are those of `Route`.

    server, node      the task and pid that accepted them, and its node;  requests_max  its `keepalive_requests`
    handshake         how long it took to open one
    expires           when the client gives up, if their packets are being dropped
    closing, closed   how many of them steady load closes in a second, and the sum that is not yet taken from `count`
    """

    count: int
    pod: str = ""
    builtin: str = ""
    address: str = ""
    port: int = 0
    source: str = ""
    service: str = ""
    delay: int = 0
    pod_name: str = ""
    is_proxy: bool = False
    server: str = ""
    node: str = ""
    requests_max: int = 0
    handshake: float = 0.0
    expires: int = 0
    closing: float = 0.0
    closed: float = 0.0


@dataclass(slots=True)
class Pool:
    """The connections that a process keeps to one host and port (`pools.py`).

    at, opened       when steady load last updated it, and how many connections that has opened
    requests_max     that of the newest connection
    is_short_lived   its connections last less than a second, so steady load spreads over the endpoints
    """

    kept: list[KeptConnections] = field(default_factory=list)
    at: int = 0
    opened: int = 0
    requests_max: int = 0
    is_short_lived: bool = False

    @property
    def size(self) -> int:
        """The number of connections."""
        return sum(each.count for each in self.kept)

    @classmethod
    def from_row(cls, row: dict[str, Any]) -> Self:
        """Return the value that was stored as `row`."""
        return cls(**{**row, "kept": [KeptConnections(**each) for each in row["kept"]]})


@dataclass(slots=True)
class Flow:
    """Steady load: `calls` are repeated at the rates of `stages`, or by `clients` that each `pause` between two rounds.

    rate_max      of all clients together, or 0
    total, until  it ends after so many rounds or at that time, unless they are 0;  ended  when its last response arrives
    results       if it can end, [rounds, their seconds] by "outcome status latency-class"
    is_sampled    its process sends some of the requests itself
    """

    calls: list[Call]
    since: int = 0
    stages: list[list[float]] = field(default_factory=list)
    clients: float = 0.0
    pause: float = 0.0
    rate_max: float = 0.0
    total: int = 0
    until: int = 0
    ended: int = 0
    results: dict[str, list[float]] = field(default_factory=dict)
    is_sampled: bool = False

    @property
    def sent(self) -> float:
        """The rounds in `results`."""
        return sum(rounds for rounds, _ in self.results.values())

    @classmethod
    def from_row(cls, row: dict[str, Any]) -> Self:
        """Return the value that was stored as `row`."""
        return cls(**{**row, "calls": [Call(**each) for each in row["calls"]]})


@dataclass(frozen=True, slots=True)
class Load:
    """What steady load does to a server from the time `at`.

    arrivals, capacity   the requests a second that it gets, and that it can serve;  refused  the share that it refuses
    waiting, growth      the requests in its queue, and how many more there are a second later
    random_wait          the mean extra wait because requests arrive at random;  delayed  the share that has such a wait
    cpu, holding         the CPU time of a request, and how long it holds a worker
    busy_workers         of `workers`, which is 0 if they are not limited
    cpu_millis           that it asks its control group for;  available_millis  that its limit and its neighbors leave it
    memory_mib           that its open requests hold
    throttled, throttled_time   the shares of the periods and of the time in which its CPU limit throttles it
    """

    at: int = 0
    arrivals: float = 0.0
    capacity: float = 1.0
    refused: float = 0.0
    waiting: float = 0.0
    growth: float = 0.0
    random_wait: float = 0.0
    cpu: float = 0.0
    holding: float = 0.0
    busy_workers: float = 0.0
    workers: int = 0
    cpu_millis: float = 0.0
    available_millis: float = 0.0
    memory_mib: float = 0.0
    delayed: float = 1.0
    throttled: float = 0.0
    throttled_time: float = 0.0

    @property
    def demand_millis(self) -> float:
        """The millicores that it would take to serve all arrivals."""
        return self.arrivals * self.cpu * 1000

    def waiting_at(self, now: int) -> float:
        """Return the number of requests in the queue."""
        return self.waiting + self.growth * min(max((now - self.at) / SECOND, 0.0), 1.0)

    def wait_at(self, now: int) -> float:
        """Return how long those requests take, which is how long a new one waits."""
        return self.waiting_at(now) / self.capacity


@dataclass(slots=True, eq=False)
class Trace:
    """What a thread has done for its request, or a shell in one iteration of a loop (`traces.py`).

    spans   as in `Exchange`;  calls  the fields of each `Call`, whether it failed, and the microseconds that it took
    root    names the first request of a chain of calls;  depth  the number of servers before this one
    attempt the number of the retry that its next connection is
    lookup  the name server and the question of the last DNS query;  is_random  the request has drawn a random number
    """

    started: int
    root: str = ""
    depth: int = 0
    attempt: int = 0
    spans: list[list[Any]] = field(default_factory=list)
    calls: list[list[Any]] = field(default_factory=list)
    lookup: list[str] = field(default_factory=list)
    is_queued: bool = False
    has_worker: bool = False
    is_random: bool = False
