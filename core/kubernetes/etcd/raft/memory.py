"""What a member knows only while it runs: a crash takes it away, and any `Raft` may begin without it.

The owner that puts a running member down, between two of its own processes or transactions, saves its `Memory` and gives
it to the `Raft` that goes on. So roles stay this package's own affair: whoever holds a `Memory` can read it, not change it.
Reads that are under way are not in it. They are asked for again, as after a lost message.
"""

from collections.abc import Mapping
from enum import StrEnum
from typing import NamedTuple

from core.kubernetes.etcd.raft.progress import Progress


class Role(StrEnum):
    """What a member takes itself for. Others may know better: a leader that was cut off leads in its own eyes."""

    FOLLOWER = "follower"
    PRE_CANDIDATE = "pre-candidate"
    CANDIDATE = "candidate"
    LEADER = "leader"


class Timers(NamedTuple):
    """Ticks since it heard a leader or won, since it last sent heartbeats, until it stands; and how often that was drawn."""

    election_elapsed: int
    heartbeat_elapsed: int
    timeout: int
    draws: int


class Memory(NamedTuple):
    """`leader` and the keys are members' ids, 0 is nobody; `votes` are a candidate's answers,
    and those that made a leader one; `progress` is a leader's view, and `transferee` the member that it hands over to."""

    role: Role
    leader: int
    votes: Mapping[int, bool]
    progress: Mapping[int, Progress]
    timers: Timers
    transferee: int = 0
