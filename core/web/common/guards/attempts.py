"""Limits on failed attempts. Class codes and recovery words are short enough to type, so guessing must be slow."""

from collections import deque
from collections.abc import Callable
from hashlib import sha256
from time import monotonic

from core.simulator.processes.shared_state import shared

KEYS_MAX = 10_000  # keys that are tracked; the oldest are dropped first


class Tries:
    """Allows `most` attempts in `seconds` for each key, such as an address or a student.

    With a `name`, the attempts at all web processes count together.
    """

    def __init__(self, most: int, seconds: float = 60.0, now: Callable[[], float] = monotonic, name: str = "") -> None:
        self._name = name
        self._most = most
        self._seconds = seconds
        self._now = now
        self._times: dict[object, deque[float]] = {}

    def are_spent(self, key: object) -> bool:
        """Return whether another attempt would exceed the limit."""
        times = self._times.get(key)
        if times is not None and len(times) == self._most and self._now() - times[0] < self._seconds:
            return True
        return bool(self._name) and shared().get(self._counter(key)) >= self._most

    def note(self, key: object) -> None:
        """Count one attempt."""
        times = self._times.pop(key, None) or deque(maxlen=self._most)
        times.append(self._now())
        self._times[key] = times
        if len(self._times) > KEYS_MAX:
            del self._times[next(iter(self._times))]
        if self._name:
            shared().increment(self._counter(key), self._seconds)

    def _counter(self, key: object) -> str:
        """Keys are hashed, because they can be long and can contain a recovery word."""
        return f"attempts:{self._name}:{sha256(ascii(key).encode()).hexdigest()}"
