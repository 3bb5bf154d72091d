"""Computes how the DNS lookup before a call ends, given the queues of the name servers."""

from collections.abc import Iterator
from functools import lru_cache

from core.linux.kernel.interfaces import ANSWERED, CLOSED, REFUSED, TIMED_OUT, UNREACHABLE
from core.linux.kernel.load.model import Edge, Lookup, Result
from core.linux.kernel.load_state import Call
from core.linux.kernel.traces import DNS_PORT

DNS_TIMEOUT = 2.5  # musl's seconds for each attempt
NEGLIGIBLE = 0.005  # seconds that a lookup does not add to its call


@lru_cache(maxsize=1024)
def query_of(name_server: str, question: str) -> Call:
    """Return the DNS query that comes before a call."""
    return Call(name_server, DNS_PORT, question, timeout=DNS_TIMEOUT, connect_timeout=DNS_TIMEOUT)


def evaluate_lookup(lookup: Lookup) -> None:
    """Set a lookup's results. The resolver asks twice if it gets no response."""
    lookup.attempts, lookup.results = 1.0, []
    if all(map(_is_immediate, lookup.edges)):
        return
    first = [_as_seen_by_caller(each) for edge in lookup.edges for each in responses_along(edge)]
    lookup.results = [each for each in first if each.outcome != TIMED_OUT]
    if lost := sum(each.share for each in first if each.outcome == TIMED_OUT):
        waited = sum(each.share * each.seconds for each in first if each.outcome == TIMED_OUT) / lost
        lookup.attempts += lost
        lookup.results += [each._replace(share=lost * each.share, seconds=waited + each.seconds) for each in first]


def _is_immediate(edge: Edge) -> bool:
    _, destination, handler = edge
    wait = handler.server.wait + handler.server.random_wait if handler and handler.server else 0.0
    return destination.outcome in ("", ANSWERED) and destination.seconds + wait < NEGLIGIBLE


def responses_along(edge: Edge) -> Iterator[Result]:
    """Yield how the queries to one name server end."""
    share, destination, handler = edge
    if handler is None or (server := handler.server) is None:
        yield Result(share, destination.outcome or ANSWERED, 0, destination.seconds)
        return
    seconds = destination.seconds + server.wait + server.random_wait
    lost = 1.0 if seconds > DNS_TIMEOUT else server.refused
    if lost:
        yield Result(share * lost, TIMED_OUT, 0, DNS_TIMEOUT)
    if lost < 1:
        yield Result(share * (1 - lost), ANSWERED, 0, seconds)


def _as_seen_by_caller(response: Result) -> Result:
    """An injected DNS error ends as `CLOSED`."""
    if response.outcome in (CLOSED, REFUSED):
        return response._replace(outcome=UNREACHABLE)
    return response if response.outcome == ANSWERED else response._replace(outcome=TIMED_OUT)
