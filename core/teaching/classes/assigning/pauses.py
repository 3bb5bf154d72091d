"""The periods in which an instructor had paused an assignment. The last one can have no end yet. Pure."""

from collections.abc import Sequence

PAUSES_MAX = 20

Pause = tuple[float, float | None]


def with_pause(pauses: Sequence[Pause], now: float, *, is_paused: bool) -> list[Pause]:
    """Return the periods after the instructor has paused or resumed. Repeating either changes nothing."""
    was_paused = bool(pauses) and pauses[-1][1] is None
    if is_paused == was_paused:
        return list(pauses)
    if is_paused:
        return [*pauses, (now, None)][-PAUSES_MAX:]
    return [*pauses[:-1], (pauses[-1][0], now)]


def unpaused_seconds(pauses: Sequence[Pause], since: float, now: float) -> float:
    """Return the seconds from `since` to `now` that are outside these periods."""
    overlaps = ((now if end is None else end) - max(start, since) for start, end in pauses)
    return now - since - sum(max(0.0, overlap) for overlap in overlaps)
