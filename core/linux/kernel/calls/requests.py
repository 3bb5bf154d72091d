"""Calls for a client that opens several connections at a time, or keeps them (`core.linux.kernel.pools`)."""

from collections.abc import Sequence
from functools import partial

from core.linux.kernel import pools
from core.linux.kernel.calls.network import NetworkCalls
from core.linux.kernel.calls.replay import Blocked
from core.linux.kernel.interfaces import TCP, Route
from core.linux.kernel.load_state import UNCOUNTED, Call, KeptConnections


class RequestCalls(NetworkCalls):
    """A request is identified by what `begin_request` returns. Examples of steady load do not change a pool."""

    has_pools = True

    def begin_request(self, call: Call) -> list[int]:
        """Return the time, and the seed that chooses the connection."""
        return self.once(lambda: self._begin_connection(call.address, call.port, ""), "socket")

    def kept_address(self, call: Call, request: Sequence[int]) -> str:
        """Return the server's address if the request has an open connection, and otherwise nothing."""
        return self.once(lambda: kept.address if (kept := self._kept(call, request)) else "", "kept address")

    def connect_request(self, call: Call, request: Sequence[int]) -> int:
        """Like `connect`, but use the call's pool if it has one."""

        def attempt() -> int:
            kept = self._kept(call, request)
            route = pools.route_of(kept) if kept is not None else None
            fd, route = self._attempt(
                request,
                call.address,
                call.port,
                TCP,
                call.timeout,
                call.tls,
                route=route,
                is_kept=bool(call.connections),
            )
            if kept is None and self._changes_pool(call):
                self._keep(call, route)
            return fd

        return self.once(attempt, "connect")

    def connect_kept(self, call: Call, request: Sequence[int]) -> int:
        """Like `connect_request`, for a client with one connection that gives each request on it the same seed."""
        return self.connect_request(call, request)

    def is_still_open(self, call: Call) -> bool:
        """Return whether the server has left the connection from `connect_kept` open."""
        return bool(self.kept_address(call, (0, 0)))

    def close_pool(self, call: Call) -> None:
        """Close the connections that a call keeps."""

        def close() -> None:
            self.task.state.pools.pop(call.pool, None)

        self.once(close, "close pool")

    def is_kept(self, fd: int) -> bool:
        """Return whether a connection stays open for more requests. That never changes, so no result is recorded."""
        file = self.task.state.open_files.get(self.process.fds.get(str(fd), ""))
        return file is not None and file.connection is not None and file.connection.is_kept

    def try_request(self, call: Call, request: Sequence[int]) -> tuple[int, int]:
        """Connect without blocking. Return the descriptor and 0, or else 0 and the time at which to try again."""

        def attempt() -> list[int]:
            before = self.process.wake
            try:
                return [self.connect_request(call, request), 0]
            except Blocked:
                wake, self.process.wake = self.process.wake, before
                return [0, wake or self.kernel.now]

        fd, wake = self.once(attempt, "connect")
        return fd, wake

    def end_request(self, call: Call, fd: int, *, is_answered: bool) -> None:
        """Close the descriptor. Its connection stays in the pool, unless the client or the server closes that too."""
        if call.connections:
            self.once(partial(self._count_request, call, fd, is_answered), "end request")
        self.close(fd)

    def requests_per_connection(self, call: Call) -> int:
        """Return after how many requests the server of the pool's newest connection closes it, or 0 if it never does."""
        return self.once(lambda: pools.pool_of(self.kernel, self.task, call).requests_max, "requests per connection")

    def _changes_pool(self, call: Call) -> bool:
        return bool(call.connections) and self.process.mode not in UNCOUNTED

    def _kept(self, call: Call, request: Sequence[int]) -> KeptConnections | None:
        if not call.connections:
            return None
        return pools.in_slot(pools.pool_of(self.kernel, self.task, call), request[1] % call.connections)

    def _keep(self, call: Call, route: Route) -> None:
        pools.add(pools.pool_of(self.kernel, self.task, call), pools.kept_on(self.kernel, route, 1))

    def _count_request(self, call: Call, fd: int, is_answered: bool) -> None:
        connection = self._file(fd).connection
        if connection is None or not self._changes_pool(call):
            return
        for kept in pools.pool_of(self.kernel, self.task, call).kept:
            if kept.pod_name == connection.pod:
                kept.closed += pools.closed_by_request(kept, call, is_answered=is_answered)
                pools.close_due(kept)
                return
