"""What is asked of a kubelet when somebody wants a container's log, and what it answers."""

from dataclasses import dataclass
from typing import NamedTuple


class LogCursor(NamedTuple):
    """How far a reader has got. A time would not do, because a worker saves lines a little after their time.

    lines    how many lines it has passed;  length, time  of the last one, which can still grow
    sent     bytes that it has received, for `limit_bytes`
    rendered   the time of the last line that was rendered from the journal, and how many lines had that time
    """

    lines: int = 0
    length: int = 0
    time: float = 0.0
    sent: int = 0
    rendered: tuple[float, int] = (0.0, 0)


@dataclass(frozen=True, slots=True)
class LogOptions:
    """`tail`: only so many of the last lines. `since`: a virtual time. `previous`: of the attempt before this one.

    `clock_offset`: seconds to add to the timestamps, so that they are in client time. `after`: only what follows.
    """

    previous: bool = False
    timestamps: bool = False
    tail: int | None = None
    limit_bytes: int | None = None
    since: float = 0.0
    clock_offset: int = 0
    after: LogCursor | None = None


class LogPiece(NamedTuple):
    """A part of a log. Pass `cursor` in the options to get what follows it. `ended`: nothing more will come."""

    data: bytes
    cursor: LogCursor
    ended: bool

    @property
    def text(self) -> str:
        """The data as text. Invalid bytes become U+FFFD."""
        return self.data.decode(errors="replace")
