"""Tracks the leader's replication progress for one follower, like etcd's `tracker.Progress`.

PROBE      the last matching index is unknown: send one append at a time, and wait for the response
REPLICATE  the logs match: appends are sent optimistically
SNAPSHOT   the follower needs entries that are compacted away: wait until the snapshot is in

Simplified: no in-flight window and no size limit, since an append is a few runs however many entries it stands for.
"""

from dataclasses import dataclass
from enum import StrEnum


class ProgressState(StrEnum):
    """How the leader replicates to a follower: by probing for a matching index, by streaming entries, or by snapshot."""

    PROBE = "probe"
    REPLICATE = "replicate"
    SNAPSHOT = "snapshot"


@dataclass(slots=True)
class Progress:
    """The leader's view of one follower's log: `match` is the highest replicated index, and `next` the first to send."""

    match: int
    next: int
    state: ProgressState = ProgressState.PROBE
    waiting: bool = False  # PROBE: an append is out
    pending: int = 0  # SNAPSHOT: the index it ends at
    active: bool = False  # heard from since the last check of the quorum

    def become_probe(self) -> None:
        """Start probing for the last matching entry, from after `match` or after the snapshot that was sent."""
        self.next = max(self.match, self.pending if self.state is ProgressState.SNAPSHOT else 0) + 1
        self.state, self.waiting, self.pending = ProgressState.PROBE, False, 0

    def become_replicate(self) -> None:
        """Start streaming the entries after `match` without waiting for acknowledgments."""
        self.state, self.waiting, self.pending = ProgressState.REPLICATE, False, 0
        self.next = self.match + 1

    def become_snapshot(self, index: int) -> None:
        """Record that a snapshot up to `index` was sent, and pause replication until the follower responds."""
        self.state, self.waiting, self.pending = ProgressState.SNAPSHOT, False, index

    def is_paused(self) -> bool:
        """Return whether the leader must wait for the follower's response before it sends more entries."""
        return self.state is ProgressState.SNAPSHOT or (self.state is ProgressState.PROBE and self.waiting)

    def sent_entries(self, last: int) -> None:
        """Record that the leader has sent the follower the entries up to index `last`."""
        if self.state is ProgressState.REPLICATE:
            self.next = last + 1
        else:
            self.waiting = True

    def maybe_update(self, index: int) -> bool:
        """Record that the follower has acknowledged the entries up to `index`. Return whether `match` advanced."""
        has_advanced = index > self.match
        if has_advanced:
            self.match, self.waiting = index, False
        if index >= self.next:
            self.next = index + 1
        return has_advanced

    def maybe_decrease_to(self, index: int, match_hint: int) -> bool:
        """Lower `next` because the follower rejected the append after `index`. Return False if the rejection is stale.

        `match_hint` is the highest index at which the logs may match.
        """
        if self.state is ProgressState.REPLICATE:
            if index <= self.match:
                return False
            self.next = self.match + 1
            return True
        if self.next - 1 != index:
            return False
        self.next = max(min(index, match_hint + 1), self.match + 1)
        self.waiting = False
        return True

    def reset(self) -> None:
        """Start probing from the beginning of the log, because the follower's disk was wiped."""
        self.match, self.next = 0, 1
        self.state, self.waiting, self.pending = ProgressState.PROBE, False, 0
