"""Sends steady load along kept connections (`core.linux.kernel.pools`), and opens a new one for each that closes."""

import random
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from dataclasses import asdict, replace
from math import ceil
from typing import NamedTuple

from core.linux.kernel import pools
from core.linux.kernel.clock import SECOND, microseconds
from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import ANSWERED, REFUSED, TIMED_OUT, Exchange
from core.linux.kernel.load import records
from core.linux.kernel.load.destinations import Destinations
from core.linux.kernel.load.model import Destination, Graph, PinnedCall
from core.linux.kernel.load_state import Call, Flow, KeptConnections, Pool
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

DRAWS_MAX = 64  # new connections that choose at random; any more are divided by the endpoints' shares
BATCH = 0.1  # the share of a Pod's connections that close together, so that a large pool needs few solutions
TRIES_MAX = 8  # to open a connection, in one solution

Find = Callable[[Task, Call], Destinations]


class Part(NamedTuple):
    """A `share` of a pool's requests. Each also takes `seconds`, its part of the time to connect."""

    call: Call
    share: float = 1.0
    seconds: float = 0.0


class Choice(NamedTuple):
    """Where a `share` of the new connections leads."""

    destination: Destination
    share: float
    kept: KeptConnections

    @property
    def is_open(self) -> bool:
        """Whether a server accepts the connection."""
        return self.destination.outcome in ("", ANSWERED) and bool(self.kept.server or self.kept.builtin)


class KeptLoad:
    """The pools of one graph."""

    def __init__(self, kernel: KernelTables) -> None:
        self.kernel = kernel
        self._choices: dict[tuple[str, str], list[Choice]] = {}
        self._pools: dict[tuple[str, str], Pool] = {}

    def parts(self, task: Task, call: Call, find: Find, flow: Flow | None = None) -> list[Part]:
        """Divide a call's requests by their connections. `flow` makes the call, unless a server does."""
        key = task.id, call.pool
        if key not in self._pools:
            self._choices[key] = self._choices_of(find(task, replace(_unpooled(call), data="")))
            self._update(task, call, flow)
        pool, choices = self._pools[key], self._choices[key]
        opening = call.connections / flow.total if flow is not None and flow.total else 0.0
        if pool.is_short_lived and (usable := [each for each in choices if each.is_open]):
            total = sum(each.share for each in usable)
            return [_part(call, each.kept, each.share / total, opening) for each in usable]
        parts = [_part(call, each, each.count / call.connections, opening) for each in pool.kept]
        if (missing := call.connections - pool.size) > 0:
            parts.append(Part(_unpooled(call), missing / call.connections))
        return parts

    def set_closing_rates(self, graph: Graph) -> int | None:
        """Store how fast the solved load closes connections. Return when to solve again because of that."""
        if not self._pools:
            return None
        rates: dict[tuple[str, str], dict[str, float]] = defaultdict(lambda: defaultdict(float))
        for key, pod, rate in self._closing_rates(graph):
            rates[key][pod] += rate
        times = [time for key in self._pools for time in self._schedule(key, rates[key])]
        return min(times, default=None)

    def _closing_rates(self, graph: Graph) -> Iterator[tuple[tuple[str, str], str, float]]:
        for handler in graph.handlers:
            for step in (each for each in handler.steps if each.call.connections):
                key = handler.task.id, step.call.pool
                entries = [*(each.kept for each in self._choices[key]), *self._pools[key].kept]
                by_pod = {each.pod: each for each in entries if each.server}
                attempts = handler.served * step.reach * step.attempts
                for route, result in step.results:
                    if route.error is None and (kept := by_pod.get(route.pod)) is not None:
                        closed = pools.closed_by_request(kept, step.call, is_answered=result.outcome == ANSWERED)
                        yield key, route.pod, attempts * result.share * closed

    def _schedule(self, key: tuple[str, str], rates: dict[str, float]) -> Iterator[int]:
        pool, now = self._pools[key], self.kernel.now
        was_short_lived = pool.is_short_lived
        pool.is_short_lived = 0 < pool.size <= sum(rates.values())
        if pool.is_short_lived != was_short_lived:
            yield now + SECOND
        pods = {each.pod for each in pool.kept} | {each.kept.pod for each in self._choices[key]}
        for kept in pool.kept:
            kept.closing = 0.0 if kept.expires else rates.get(kept.pod, 0.0)
            if kept.expires:
                yield max(kept.expires, now + SECOND // 10)
            elif kept.closing and len(pods) > 1 and not pool.is_short_lived:
                yield now + max(ceil((_batch(kept) - kept.closed) / kept.closing * SECOND), SECOND)

    def _update(self, task: Task, call: Call, flow: Flow | None) -> None:
        pool = self._pools[task.id, call.pool] = pools.pool_of(self.kernel, task, call)
        for kept in pool.kept:
            kept.closed += kept.closing * max(self.kernel.now - pool.at, 0) / SECOND
            if kept.closed + 1e-6 >= _batch(kept):
                pools.close_due(kept)
        pool.kept = [each for each in pool.kept if each.count]
        pool.at = self.kernel.now
        choices = self._choices[task.id, call.pool]
        if any(each.is_open and each.kept.requests_max != 1 for each in choices):
            self._fill(task, call, flow)
        elif any(each.is_open for each in choices):
            pool.requests_max = 1

    def _choices_of(self, found: Destinations) -> list[Choice]:
        """Join the ways to one endpoint, which differ in their retransmissions."""
        groups: dict[Destination, list[tuple[float, float]]] = defaultdict(list)
        for each, share in found.items():
            groups[each._replace(route=each.route._replace(handshake=0), seconds=0.0)].append((share, each.seconds))
        choices = []
        for destination, ways in groups.items():
            total = sum(share for share, _ in ways)
            kept = pools.kept_on(self.kernel, destination.route, 0)
            seconds = sum(share * seconds for share, seconds in ways) / total
            kept.handshake = max(seconds - destination.route.delay / SECOND, 0.0)
            choices.append(Choice(destination, total, kept))
        return choices

    def _fill(self, task: Task, call: Call, flow: Flow | None) -> None:
        """A refused connection fails one request, and the client tries again at once."""
        pool, choices = self._pools[task.id, call.pool], self._choices[task.id, call.pool]
        for tries_left in reversed(range(TRIES_MAX)):
            if (missing := call.connections - pool.size) <= 0:
                return
            draw = random.Random(f"{task.id} {call.pool} {pool.opened}")
            pool.opened += missing
            for choice, count in _drawn(draw, [each for each in choices if tries_left or each.is_open], missing):
                if choice.is_open:
                    pools.add(pool, replace(choice.kept, count=count))
                elif choice.destination.outcome == TIMED_OUT:
                    pool.kept.append(self._connecting(call, choice.destination, count))
                else:
                    self._count_failures(task, flow, choice.destination, count)

    def _connecting(self, call: Call, destination: Destination, count: int) -> KeptConnections:
        kept = pools.kept_on(self.kernel, destination.route._replace(error=Errno.ETIMEDOUT, builtin=""), count)
        kept.expires = self.kernel.now + microseconds(min(call.timeout, call.connect_timeout))
        return kept

    def _count_failures(self, task: Task, flow: Flow | None, destination: Destination, count: int) -> None:
        route, outcome = destination.route, destination.outcome or REFUSED
        if route.service or route.pod_name:
            names = task.pod.name, route.pod_name, route.service
            self.kernel.network.count(Exchange(self.kernel.now / SECOND, *names, outcome, 0, 0.0, count))
        if flow is not None:
            records.add_failures(flow, outcome, count, self.kernel.now)


def _unpooled(call: Call) -> Call:
    return replace(call, connections=0, pool="")


def _part(call: Call, kept: KeptConnections, share: float, opening: float) -> Part:
    """`opening` is the share of the requests that are the first of their client."""
    fields = {**asdict(call), "address": call.address or kept.address, "name_server": "", "question": ""}
    reopening = pools.closed_by_request(kept, call, is_answered=True)
    return Part(PinnedCall(**fields, route=pools.route_of(kept)), share, kept.handshake * max(opening, reopening))


def _batch(kept: KeptConnections) -> int:
    return ceil(kept.count * BATCH)


def _drawn(draw: random.Random, choices: list[Choice], count: int) -> list[tuple[Choice, int]]:
    shares = [each.share for each in choices]
    divided = max(count - DRAWS_MAX, 0) / sum(shares)
    counts = Counter({index: int(divided * share) for index, share in enumerate(shares)})
    counts.update(draw.choices(range(len(choices)), shares, k=count - counts.total()))
    return [(choices[index], drawn) for index, drawn in counts.items() if drawn]
