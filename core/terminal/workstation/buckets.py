"""A token bucket whose user pays first and waits afterward."""

from collections.abc import Callable
from time import monotonic


class TokenBucket:
    """Holds up to `size` tokens, and starts full."""

    def __init__(self, size: float, now: Callable[[], float] = monotonic) -> None:
        self._size = self._tokens = size
        self._now = now
        self._updated = now()

    def missing(self, rate: float) -> float:
        """Return how many tokens it lacks now, if it gains `rate` tokens a second."""
        self.take(0, rate)
        return self._size - self._tokens

    def take(self, tokens: float, rate: float) -> float:
        """Take tokens, and return the seconds until the debt is repaid at `rate` tokens a second."""
        now = self._now()
        refilled = min(self._tokens + (now - self._updated) * rate, self._size)
        self._tokens, self._updated = refilled - tokens, now
        return max(-self._tokens / rate, 0.0)

    def add(self, tokens: float) -> None:
        """Put tokens back."""
        self._tokens += tokens
