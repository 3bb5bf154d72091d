"""Estimates the queries that one lookup sends, and the CPU time that CoreDNS spends on them."""

from collections.abc import Callable, Sequence

from core.linux.kernel.interfaces import Cost
from core.linux.programs.coredns.zones import Server, matching_zone, server_for
from core.linux.programs.dns_messages import QUESTIONS_MAX, decode_question

CACHED, LOCAL, FORWARDED = 30e-6, 50e-6, 150e-6  # seconds of CPU time for a query
QUERIES_PER_NAME = 2  # a resolver asks for A and AAAA records


def lookup_cost(servers: Sequence[Server], question: str, exists: Callable[[str], bool]) -> Cost:
    """`question` has the whole search list, of which a resolver tries each name until one exists."""
    seconds = []
    for line in question.split("\n", QUESTIONS_MAX)[:-1] or [question]:
        _, name = decode_question(line)
        server = server_for(servers, name) or {}
        is_listed = name in (server.get("hosts") or {}).get("addresses", ())
        is_found = is_listed or exists(name)
        seconds.append(_query_seconds(server, name, is_listed=is_listed, is_found=is_found))
        if is_found:
            break
    return Cost(cpu=sum(seconds) / len(seconds), requests=QUERIES_PER_NAME * len(seconds))


def _query_seconds(server: Server, name: str, *, is_listed: bool, is_found: bool) -> float:
    """Steady load repeats its names, so a cache that covers a name always has it."""
    cache = server.get("cache") or {}
    uncached = cache.get("success" if is_found else "denial", ())
    if matching_zone(name, cache.get("zones", ())) is not None and matching_zone(name, uncached) is None:
        return CACHED
    is_in_cluster = matching_zone(name, (server.get("kubernetes") or {}).get("zones", ())) is not None
    return LOCAL if is_listed or is_in_cluster else FORWARDED
