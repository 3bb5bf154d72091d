"""Applies the periods of a CPU limit (`core.linux.kernel.throttling`) to the servers of steady load."""

from collections.abc import Iterable

from core.linux.kernel.load.model import Server, Source
from core.linux.kernel.throttling import PERIOD_SECONDS, idle_share, on_idle_server, share_at_random

DIGITS = 3  # of a share; smaller changes would only cause more solutions
INDEPENDENT_FROM = 2 * PERIOD_SECONDS  # between a client's requests; faster clients take turns


def throttled_at_random(server: Server) -> float:
    """Return the share of throttled periods if all of a server's requests arrive at random."""
    if not _can_be_throttled(server):
        return 0.0
    return round(share_at_random(min(server.arrivals, server.capacity), server.cpu, server.cores), DIGITS)


def shorten_random_wait(server: Server, wait: float) -> float:
    """Return what remains of the random wait for a slow CPU: under a quota, requests wait only in throttled periods."""
    server.throttled, server.delayed = throttled_at_random(server), 1.0
    if not (wait and server.is_cpu_bound and _can_be_throttled(server)):
        return wait
    server.delayed = server.throttled
    return wait * min(server.throttled / min(server.arrivals / server.capacity, 1.0), 1.0)


def add_waiting_clients(server: Server, wait: float, sources: Iterable[Source]) -> float:
    """Add the throttling by clients that wait for each response. Return the random wait with them."""
    if not _can_be_throttled(server):
        return wait
    clients = sum(each.clients for each in sources if server in each.handler.waits_for and _is_independent(each))
    if clients > 1 and clients * server.cpu > server.cores * PERIOD_SECONDS:
        share = server.throttled = throttled_at_random(server)
        until_refill = share * (1 - share) * PERIOD_SECONDS / 2  # at full utilization, the queue has this wait
        if until_refill > wait:
            server.delayed, wait = share, until_refill
    periods = sum(each.served * on_idle_server(each.cpu, server.cores)[1] for each in server.handlers)
    server.throttled = min(max(server.throttled, periods * PERIOD_SECONDS), 1.0)
    return wait


def throttled_time(server: Server) -> float:
    """Return the share of the time for which a server is throttled."""
    own = sum(each.served * (server.time_for(each.cpu) - each.cpu) for each in server.handlers)
    most = server.throttled * idle_share(server.cores)
    return round(min(own + server.served * server.random_wait, most), DIGITS + 1)


def _can_be_throttled(server: Server) -> bool:
    return server.has_quota and not 0 < server.workers <= server.cores


def _is_independent(source: Source) -> bool:
    flow = source.flow
    return max(flow.pause, flow.clients / flow.rate_max if flow.rate_max else 0.0) >= INDEPENDENT_FROM
