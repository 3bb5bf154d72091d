"""What the leader believes about one follower.

PROBE      it does not know where the logs meet: one append at a time, then wait for the answer
REPLICATE  they meet: appends are sent optimistically
SNAPSHOT   the follower needs entries that are compacted away: wait until the snapshot is in

Simplified: no in-flight window and no size limit, since an append is a few runs however many entries it stands for.
"""

from dataclasses import dataclass
from enum import StrEnum


class ProgressState(StrEnum):
    """How the leader sends to one follower; see above."""

    PROBE = "probe"
    REPLICATE = "replicate"
    SNAPSHOT = "snapshot"


@dataclass(slots=True)
class Progress:
    """match: highest index known to be held; next: first index to send. match < next always."""

    match: int
    next: int
    state: ProgressState = ProgressState.PROBE
    waiting: bool = False  # PROBE: an append is out
    pending: int = 0  # SNAPSHOT: the index it ends at
    active: bool = False  # heard from since the last check of the quorum

    def become_probe(self) -> None:
        """Look for the place where the logs meet, from behind what it holds; a snapshot that was sent is taken for held."""
        self.next = max(self.match, self.pending if self.state is ProgressState.SNAPSHOT else 0) + 1
        self.state, self.waiting, self.pending = ProgressState.PROBE, False, 0

    def become_replicate(self) -> None:
        """The logs meet at `match`: send from there on without waiting for answers."""
        self.state, self.waiting, self.pending = ProgressState.REPLICATE, False, 0
        self.next = self.match + 1

    def become_snapshot(self, index: int) -> None:
        """A snapshot up to `index` is on its way: nothing else is sent until it is answered."""
        self.state, self.waiting, self.pending = ProgressState.SNAPSHOT, False, index

    def is_paused(self) -> bool:
        """Whether to wait for an answer before sending anything more."""
        return self.state is ProgressState.SNAPSHOT or (self.state is ProgressState.PROBE and self.waiting)

    def sent_entries(self, last: int) -> None:
        """An append up to `last` went out."""
        if self.state is ProgressState.REPLICATE:
            self.next = last + 1
        else:
            self.waiting = True

    def maybe_update(self, index: int) -> bool:
        """The follower holds everything up to `index`; whether that is news."""
        has_advanced = index > self.match
        if has_advanced:
            self.match, self.waiting = index, False
        if index >= self.next:
            self.next = index + 1
        return has_advanced

    def maybe_decrease_to(self, index: int, match_hint: int) -> bool:
        """The follower refused the append after `index`; probe at `meet` next. False if the answer is stale."""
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
        """The follower's disk was replaced: nothing known of it holds."""
        self.match, self.next = 0, 1
        self.state, self.waiting, self.pending = ProgressState.PROBE, False, 0
