"""The volatile state of a Raft member, which it loses in a crash.

To unload a running member between transactions, save its `Memory`, and pass that to the next `Raft`. Treat it as
read-only, because only this package changes roles. Pending ReadIndex requests are not included: the client retries them,
as after a lost message.
"""

from collections.abc import Mapping
from enum import StrEnum
from typing import NamedTuple

from core.kubernetes.etcd.raft.progress import Progress


class Role(StrEnum):
    """A member's Raft role, in its own view. A partitioned leader keeps its role until it steps down."""

    FOLLOWER = "follower"
    PRE_CANDIDATE = "pre-candidate"
    CANDIDATE = "candidate"
    LEADER = "leader"


class Timers(NamedTuple):
    """A member's timers, in ticks: the time elapsed on the election and heartbeat timers, and the election timeout.

    `draws` counts how often the timeout was randomized, and is part of the seed for the next one.
    """

    election_elapsed: int
    heartbeat_elapsed: int
    timeout: int
    draws: int


class Memory(NamedTuple):
    """The volatile Raft state of a running member. In the member IDs, 0 means none.

    votes        the responses to its campaign, which it keeps after winning
    progress     a leader's view of each member's log
    transferee   the target of a leadership transfer
    """

    role: Role
    leader: int
    votes: Mapping[int, bool]
    progress: Mapping[int, Progress]
    timers: Timers
    transferee: int = 0
