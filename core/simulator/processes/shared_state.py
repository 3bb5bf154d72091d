"""Short-lived state that the processes share through Redis: counters, flags, sets, and claims on background jobs.

It only adds to what each process knows. While Redis is unavailable, every counter is 0 and every claim succeeds, so a
process behaves as if it were the only one.
"""

import threading
import time
from collections.abc import Callable, Mapping
from functools import cache
from math import ceil
from typing import Any, NamedTuple

from django.conf import settings
from django.utils.module_loading import import_string

from core.simulator import periodic

TIMEOUT = 1.0  # wall seconds, like the other times here
RETRY_AFTER = 2.0  # after a failure, so that requests do not each wait for the timeout
CLAIM_SECONDS = 6  # for which a claim outlives its process


class RankedMember(NamedTuple):
    """A member of the sorted set at `key`."""

    key: str
    rank: float
    value: bytes


class SharedState:
    """The state in one Redis server."""

    def __init__(self, url: str) -> None:
        client = settings.WAKEUPS["state"]  # empty if there is no Redis
        options = {"socket_timeout": TIMEOUT, "socket_connect_timeout": TIMEOUT, "retry": None}
        self._server = import_string(client).from_url(url, **options) if client else None
        self._retry_at = 0.0
        self._claims: set[str] = set()
        self._lock = threading.Lock()

    def increment(self, key: str, seconds: float) -> None:
        """Add one to a counter, which expires `seconds` after its first increment."""
        self._run(lambda commands: commands.set(key, 0, nx=True, ex=ceil(seconds)).incr(key))

    def flag(self, key: str, seconds: float, value: int | str = 1) -> None:
        """Set a key for the next `seconds`."""
        self._run(lambda commands: commands.set(key, value, ex=ceil(seconds)))

    def get(self, key: str) -> int:
        """Return a counter, or whether a flag is set or a job is claimed."""
        return int((self._run(lambda commands: commands.get(key)) or [None])[0] or 0)

    def text(self, key: str) -> str:
        """Return the text of a flag, or an empty string."""
        value: bytes | None = (self._run(lambda commands: commands.get(key)) or [None])[0]
        return (value or b"").decode()

    def add_counts(self, key: str, counts: Mapping[bytes, int], seconds: int, most: int) -> bool:
        """Add to a set of counters, and return whether that worked. The set expires `seconds` after its last change,
        and is emptied if it has more than `most` counters."""

        def add(commands: Any) -> None:
            for name, number in counts.items():
                commands.hincrby(key, name, number)
            commands.expire(key, seconds).hlen(key)

        results = self._run(add)
        if results and results[-1] > most:
            self.delete(key)
        return bool(results)

    def counts(self, key: str) -> dict[bytes, int]:
        """Return a set of counters."""
        found = (self._run(lambda commands: commands.hgetall(key)) or [{}])[0]
        return {name: int(number) for name, number in found.items()}

    def add_members(self, members: list[tuple[str, bytes]], seconds: int) -> bool:
        """Add each member to the set at its key, which then expires after `seconds`. Return whether that worked."""
        return bool(
            self._run(lambda commands: [commands.sadd(key, each).expire(key, seconds) for key, each in members])
        )

    def remove_members(self, members: list[tuple[str, bytes]]) -> None:
        """Remove each member from the set at its key."""
        self._run(lambda commands: [commands.srem(key, each) for key, each in members])

    def members(self, key: str) -> set[bytes]:
        """Return a set."""
        return set((self._run(lambda commands: commands.smembers(key)) or [()])[0])

    def put_ranked(self, members: list[RankedMember], seconds: int, most: int) -> None:
        """Replace the member at each rank. A set keeps its `most` highest ranks, and expires after `seconds`."""

        def put(commands: Any) -> None:
            for key, rank, value in members:
                commands.zremrangebyscore(key, rank, rank).zadd(key, {value: rank})
            for key in {member.key for member in members}:
                commands.zremrangebyrank(key, 0, -most - 1).expire(key, seconds)

        self._run(put)

    def ranked(self, key: str) -> list[bytes]:
        """Return a sorted set, lowest rank first."""
        return list((self._run(lambda commands: commands.zrange(key, 0, -1)) or [()])[0])

    def delete(self, key: str) -> None:
        """Delete a key before it expires."""
        self._run(lambda commands: commands.delete(key))

    def claim(self, key: str) -> bool:
        """Claim a job until `release` or the end of this process. Return False if a process already has it."""
        with self._lock:
            if self._run(lambda commands: commands.set(key, 1, nx=True, ex=CLAIM_SECONDS)) == [None]:
                return False
            self._claims.add(key)
            _claimants.add(self)
        periodic.start("claims")
        return True

    def release(self, key: str) -> None:
        """Give up a claim."""
        with self._lock:
            self._claims.discard(key)
            self._run(lambda commands: commands.delete(key))

    def renew(self) -> None:
        """Extend this process's claims."""
        with self._lock:
            if not self._claims:
                _claimants.discard(self)
                return
            self._run(lambda commands: [commands.set(key, 1, ex=CLAIM_SECONDS) for key in self._claims])

    def _run(self, add_commands: Callable[[Any], object]) -> list[Any]:
        """Run commands in one transaction and return their results, or an empty list if Redis is unavailable."""
        if self._server is None or time.monotonic() < self._retry_at:
            return []
        if (results := self._server.run(add_commands)) is None:
            self._retry_at = time.monotonic() + RETRY_AFTER
        return results or []


_claimants: set[SharedState] = set()


def renew_claims() -> None:
    """Extend all claims of this process before they expire."""
    for state in _claimants.copy():
        state.renew()


@cache
def shared() -> SharedState:
    """Return the state of this instance."""
    return SharedState(settings.REDIS_URL)
