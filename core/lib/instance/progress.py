"""Progress of long work as lines of text, which suit a terminal and a log file alike."""

from collections.abc import Callable
from time import monotonic

EVERY = 1.0  # wall seconds between two percentages


class Progress:
    """Writes a line for each step, and percentages while a step takes long."""

    def __init__(self, write: Callable[[str], object], now: Callable[[], float] = monotonic) -> None:
        self.write, self.now = write, now
        self.title, self.total, self.done, self.written = "", 0, 0, 0.0

    def step(self, title: str, total: int = 0) -> None:
        """Start a step of `total` units."""
        self.title, self.total, self.done, self.written = title, total, 0, self.now()
        self.write(title)

    def advance(self, units: int) -> None:
        """Count units of the current step as done."""
        self.done += units
        if self.total and self.now() - self.written >= EVERY:
            self.written = self.now()
            self.write(f"{self.title}: {min(100, 100 * self.done // self.total)}%")
