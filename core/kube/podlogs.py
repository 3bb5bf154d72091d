"""What is asked of a kubelet when somebody wants a container's log, and what it answers."""

from dataclasses import dataclass
from typing import NamedTuple


@dataclass(frozen=True, slots=True)
class LogOptions:
    """`tail`: only so many of the last lines. `since`: a virtual time. `previous`: of the attempt before this one.

    `clock_offset`: seconds to add to the timestamps, so that they are in client time.
    """

    previous: bool = False
    timestamps: bool = False
    tail: int | None = None
    limit_bytes: int | None = None
    since: float = 0.0
    clock_offset: int = 0


class LogPiece(NamedTuple):
    """What was printed up to the virtual time `until`; `ended`: nothing more will come."""

    text: str
    until: float
    ended: bool
