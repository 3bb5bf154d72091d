"""A status timeline: the states of one thing over time, as a single-line chart and as text.

Healthier states are drawn taller, so color is not the only cue. `templates/dashboard/inspect/strip.html` renders it.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

WIDTH = 1000
HEIGHTS = {"ok": 12, "done": 12, "make": 9, "wait": 7, "bad": 5, "gone": 3}
"""By tone, of 12."""
TURNS_SHOWN = 6
SHORTEST, MARGIN = 60.0, 1.25
LEAST = 4.0  # of what was so for a moment only


class Piece(NamedTuple):
    """One state from `start` to `end`, in seconds. `text` describes it, including its duration."""

    start: float
    end: float
    tone: str
    text: str


class Segment(NamedTuple):
    """A part of a strip, in thousandths of its width."""

    x: float
    width: float
    tone: str
    text: str

    @property
    def height(self) -> int:
        """Of 12."""
        return HEIGHTS[self.tone]

    @property
    def y(self) -> int:
        """Its upper edge."""
        return 12 - self.height


class Strip(NamedTuple):
    """A named timeline, as segments to draw and as text."""

    name: str
    stretches: tuple[Segment, ...]
    description: str


def strip(name: str, pieces: Iterable[Piece], since: float, until: float) -> Strip:
    """What was so between two times; what ended before is left out."""
    scale = WIDTH / max(until - since, 0.01)
    shown = [piece for piece in pieces if piece.end > since or piece.end == until]
    return Strip(
        name, tuple(_stretch(piece, since, scale) for piece in shown), "; ".join(piece.text for piece in shown)
    )


def _stretch(piece: Piece, since: float, scale: float) -> Segment:
    x, end = (max(0.0, moment - since) * scale for moment in (piece.start, piece.end))
    width = max(end - x, LEAST)
    return Segment(round(min(x, WIDTH - width), 1), round(width, 1), piece.tone, piece.text)


def window_seconds(turns: Sequence[float], oldest: float) -> float:
    """Return how many seconds a strip covers, given the ages of its transitions, so that the latest are legible."""
    last = sorted(turns)[:TURNS_SHOWN]
    return min(oldest, max(SHORTEST, MARGIN * last[-1])) if last else oldest
