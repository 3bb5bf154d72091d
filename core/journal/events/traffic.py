"""The journal event that counts the requests to Services and between Pods."""

from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from core.journal.happening import Happening, each


class Outcome(StrEnum):
    """How a request ended. `ERROR` is an HTTP status of 400 or more, and `CLOSED` a connection without a response."""

    SUCCESS = "success"
    ERROR = "error"
    REFUSED = "refused"
    TIMEOUT = "timeout"
    UNREACHABLE = "unreachable"
    CLOSED = "closed"


class RequestCount(NamedTuple):
    """Requests to a Service that ended in the same second and way. `millis` is their mean latency."""

    second: int
    service: str
    outcome: str
    millis: float
    requests: int


class PathCount(NamedTuple):
    """Requests that took the same path and ended in the same way. A name is empty if there was no such object."""

    client: str
    service: str
    pod: str
    outcome: str
    requests: int


class EdgeCount(NamedTuple):
    """Requests from one group of Pods to another, each as `Kind/namespace/name`. `source` is empty for outside clients.

    via      the Ingress or Gateway in between;  millis  the mean latency;  retries  how many repeated an earlier request
    policy   the NetworkPolicies that dropped some, as `namespace/name`, separated by commas
    """

    source: str
    via: str
    target: str
    requests: int
    failed: int
    millis: float
    retries: int = 0
    policy: str = ""


@dataclass(frozen=True, slots=True)
class RequestsCounted(Happening):
    """Requests ended between the virtual times `start` and `end`. Each row of `counts` holds a virtual second, a
    Service, an outcome (`success`, `error` for an HTTP status of 400 or more, `refused`, `timeout`, `unreachable` or
    `closed`), a mean latency in milliseconds, and the number of requests. The latencies within a row differ by less
    than a factor of two, or are all under 1 ms. `paths` has up to 40 rows of client Pod, Service, server Pod, outcome
    and number, and includes requests that went directly to a Pod. `edges` has up to 400 rows for the traffic map:
    caller, Ingress or Gateway, and target, each as `Kind/namespace/name`, then requests, failures, mean latency,
    retries, and the NetworkPolicies that dropped requests. The event log does not show these entries."""

    kind = "traffic"
    start: float
    end: float
    counts: tuple[RequestCount, ...] = each(RequestCount._make)
    paths: tuple[PathCount, ...] = each(PathCount._make)
    edges: tuple[EdgeCount, ...] = each(EdgeCount._make)
