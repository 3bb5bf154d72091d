"""The journal events that count the requests to Services and between Pods, and keep examples of them."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from itertools import zip_longest
from typing import Any, NamedTuple, Self

from core.journal.events.base import JournalEvent, each
from core.lib.kube.failed_calls import FailedCall

FIRST_ERROR = 400  # HTTP status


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


class PageCount(NamedTuple):
    """Requests from outside for one URL path that ended in the same way. `status` is 0 without a response."""

    service: str
    page: str
    outcome: str
    status: int
    requests: int


class EdgeCount(NamedTuple):
    """Requests from one group of Pods to another, each as `Kind/namespace/name`. `source` is empty for outside clients.

    via      the Ingress or Gateway in between;  millis  the mean latency;  retries  how many repeated an earlier request
    policy   the NetworkPolicies that dropped some, as `namespace/name`, separated by commas
    refused  how many of the failed requests were refusals, which `millis` leaves out
    """

    source: str
    via: str
    target: str
    requests: int
    failed: int
    millis: float
    retries: int = 0
    policy: str = ""
    refused: int = 0


@dataclass(frozen=True, slots=True)
class RequestsCounted(JournalEvent):
    """Requests ended between the virtual times `start` and `end`. Each row of `counts` holds a virtual second, a
    Service, an outcome (`success`, `error` for an HTTP status of 400 or more, `refused`, `timeout`, `unreachable` or
    `closed`), a mean latency in milliseconds, and the number of requests. The latencies within a row differ by less
    than a factor of two, or are all under 1 ms. `paths` has up to 40 rows of client Pod, Service, server Pod, outcome
    and number, and includes requests that went directly to a Pod. `edges` has up to 400 rows for the traffic map:
    caller, Ingress or Gateway, and target, each as `Kind/namespace/name`, then requests, failures, mean latency,
    retries, the NetworkPolicies that dropped requests, and the refusals, which that mean leaves out. While steady load
    from outside fails at a Service, `pages` has up to 40 rows of Service, URL path, outcome, HTTP status and number.
    The event log does not show these entries."""

    kind = "traffic"
    start: float
    end: float
    counts: tuple[RequestCount, ...] = each(RequestCount._make)
    paths: tuple[PathCount, ...] = each(PathCount._make)
    edges: tuple[EdgeCount, ...] = each(lambda row: EdgeCount(*row))
    pages: tuple[PageCount, ...] = each(PageCount._make)

    def to_wire(self) -> dict[str, Any]:
        """Leave out `pages` if it is empty, as it is in most entries."""
        return {name: value for name, value in JournalEvent.to_wire(self).items() if value or name != "pages"}


@dataclass(frozen=True, slots=True)
class FailuresCounted(JournalEvent):
    """Calls failed between the virtual times `start` and `end`. `failures` has up to 60 rows, and 12 for one client: client
    Pod, cause, target, server Pod, port, NetworkPolicies, user, verb, namespace, number, and whether a user's command made
    the calls. Each row continues with details: Ingress or Gateway, source and destination address, HTTP status, path,
    groups, protocol, node, and the server's reason: its kind, the file, setting or call that it is about, a detail, the
    place of the setting, and the container. Last come what else stopped the call (`Stop`), and its detail. The target is a
    name for `no-such-name`, `no-internet`, `dns-error`, `dns-timeout`, `bad-certificate`, `wrong-password`, `no-such-user`
    and `no-such-database`, an API resource for `forbidden`, a Service for `refused`, `dropped`, `no-tls`, `no-response`,
    `rejected` and `http-error`, and a host and path for `no-rule`, a proxy's 404. `no-disruption` is a refused eviction,
    and `unauthorized` the API's 401. If a client waits over 30 seconds to connect, each packet that a policy drops counts.
    Under steady load, lookups, logins, API calls and a server's errors are only sampled, and those that it passes on are
    left out. A target or a reason can come from a Secret, so these entries stay on the server."""

    kind = "traffic.failures"
    server_only = True
    start: float
    end: float
    failures: tuple[FailedCall, ...] = each(lambda row: FailedCall(*row))

    @classmethod
    def from_wire(cls, data: Mapping[str, Any]) -> Self:
        """A stored event can have short rows, which `failure_details` may continue."""
        rows = zip_longest(data.get("failures", ()), data.get("failure_details", ()), fillvalue=())
        return cls(data["start"], data["end"], tuple(FailedCall(*row, *details) for row, details in rows))


@dataclass(frozen=True, slots=True)
class CallTyped(JournalEvent):
    """A call that a user typed has ended. `failures` has its row and details, as in `traffic.failures`, unless it
    succeeded. One more column, which is empty there, has what a copy needs to repeat the call, as a JSON object: the name,
    port, method, path, Host header and TLS settings, but no credentials, query string or body. Of several calls within a
    second, the journal may keep only the last. These entries stay on the server."""

    kind = "traffic.typed"
    server_only = True
    failures: tuple[FailedCall, ...] = each(lambda row: FailedCall(*row))


class Example(StrEnum):
    """The reason why a request was kept as a sample trace. The typical and the slowest request have succeeded."""

    TYPICAL = "typical"
    SLOWEST = "slowest"
    FAILED = "failed"


class Span(NamedTuple):
    """A part of a request, in microseconds from the start of the request. Only a call has the fields from `target` on.

    depth     the number of calls that contain it
    target    the name of the Service or Pod, if there was one;  request  the method and path, or the address
    outcome   `answered`, `unresolved` after a failed DNS lookup, or the `Outcome` of a call without a response
    attempt   0, or the number of the retry
    """

    depth: int
    kind: str
    start: int
    duration: int
    target: str = ""
    pod: str = ""
    outcome: str = ""
    status: int = 0
    attempt: int = 0
    request: str = ""

    @property
    def has_failed(self) -> bool:
        """Whether this span is a call that got no response, or an HTTP error."""
        return self.outcome not in ("", "answered") or self.status >= FIRST_ERROR


@dataclass(frozen=True, slots=True)
class RequestSampled(JournalEvent):
    """A request to a Service was kept as an `example`: `typical`, `slowest` or `failed`. `ended` is in virtual
    milliseconds. The first row of `spans` is the whole request. Each has a depth, a kind (`queue`, `cpu`, `throttled`,
    `delay` or `call`), a start and a duration in microseconds, and for a call its target, Pod, outcome, HTTP status,
    retry number, and method and path. Only panels read these entries."""

    kind = "traffic.example"
    server_only = True
    service: str
    example: str
    ended: int
    client: str
    spans: tuple[Span, ...] = each(Span._make)
