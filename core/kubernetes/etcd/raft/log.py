"""A member's Raft log: the position of its snapshot, the entries after it, and the membership changes among them.

Invariant: runs are contiguous from `snapshot_index + 1`, their terms never fall, and nothing at or below `commit` is ever
replaced. The first of `configurations` is the one that the snapshot ends with, or that the group began with.
"""

from collections.abc import Iterable, Sequence

from core.kubernetes.etcd.raft.configuration import Configuration, ConfigurationEntry
from core.kubernetes.etcd.raft.messages import Run

NO_MEMBERS = Configuration()


class Log:
    """One member's Raft log, without payloads. `runs` are ranges of consecutive entries that have the same term."""

    __slots__ = ("commit", "configurations", "runs", "snapshot_index", "snapshot_term")

    def __init__(
        self,
        runs: Iterable[Iterable[int]] = (),
        *,
        snapshot_index: int = 0,
        snapshot_term: int = 0,
        commit: int = 0,
        configurations: Iterable[ConfigurationEntry] = (),
    ) -> None:
        self.runs: list[Run] = [(term, first, last) for term, first, last in runs]
        self.snapshot_index = snapshot_index
        self.snapshot_term = snapshot_term
        self.commit = max(commit, snapshot_index)
        self.configurations = list(configurations)

    @property
    def last_index(self) -> int:
        """The index of the last entry, even if it is compacted into the snapshot. It is 0 for an empty log."""
        return self.runs[-1][2] if self.runs else self.snapshot_index

    @property
    def last_term(self) -> int:
        """The term of the last entry. Voters compare logs by this term, and then by the last index."""
        return self.runs[-1][0] if self.runs else self.snapshot_term

    @property
    def configuration(self) -> Configuration:
        """The latest committed membership, or an empty one if none is known. As in etcd, an uncommitted one has no
        effect.
        """
        for index, held in reversed(self.configurations):
            if index <= self.commit:
                return held
        return NO_MEMBERS

    @property
    def is_changing(self) -> bool:
        """Whether a change of the configuration waits to be committed."""
        return bool(self.configurations) and self.configurations[-1][0] > self.commit

    def term(self, index: int) -> int | None:
        """The term of the entry at `index`; None if it is compacted away or not there yet."""
        for term, first, last in reversed(self.runs):
            if first <= index <= last:
                return term
        return self.snapshot_term if index == self.snapshot_index else None

    def append(self, term: int, count: int) -> Run:
        """Append `count` new entries of `term`, as only a leader does."""
        first = self.last_index + 1
        last = first + count - 1
        self._extend((term, first, last))
        return (term, first, last)

    def is_up_to_date(self, index: int, term: int) -> bool:
        """Whether a log that ends in (index, term) is at least as new as this one (§5.4.1)."""
        return (term, index) >= (self.last_term, self.last_index)

    def merge(self, entries: Iterable[Run], configurations: Sequence[ConfigurationEntry] = ()) -> list[Run]:
        """Append the leader's entries to a follower's log, and return those that it did not have.

        The caller has checked that the preceding entry matches. Only a conflicting term truncates the log, because a
        delayed append must not remove entries that a newer one added (§5.3).
        """
        new: list[Run] = []
        for term, first, last in entries:
            index = first
            while not new and index <= last and index <= self.last_index:
                held = next((run for run in self.runs if run[1] <= index <= run[2]), None)
                if held is None or held[0] != term:
                    break
                index = min(last, held[2]) + 1
            if index > last:
                continue
            if not new and index <= self.last_index:
                assert index > self.commit, f"entry {index} is committed and cannot be replaced"
                self.truncate(index - 1)
            new.append((term, index, last))
            self._extend((term, index, last))
        # Logs that share an entry share all before it: a log with one change has the earlier ones too.
        if configurations:
            known = self.configurations[-1][0] if self.configurations else -1
            self.configurations += [placed for placed in configurations if placed[0] > known]
        return new

    def slice(self, first: int, last: int) -> tuple[Run, ...]:
        """Return the entries from index `first` through `last`, as (term, first index, last index) ranges."""
        found: tuple[Run, ...] = ()
        for term, start, end in reversed(self.runs):
            if end < first:
                break
            if start <= last:
                found = ((term, max(first, start), min(last, end)), *found)
        return found

    def configurations_since(self, index: int) -> tuple[ConfigurationEntry, ...]:
        """Return the membership changes at log index `index` or later."""
        if not self.configurations or self.configurations[-1][0] < index:
            return ()
        return tuple(placed for placed in self.configurations if placed[0] >= index)

    def find_conflict_by_term(self, index: int, term: int) -> int:
        """Return the highest index up to `index` whose term is at most `term`: where two logs may still match (§5.3)."""
        index = min(index, self.last_index)
        for own, first, last in reversed(self.runs):
            if first <= index and own <= term:
                return min(index, last)
        return min(index, self.snapshot_index)

    def truncate(self, last: int) -> None:
        """Remove the entries and membership changes after index `last`."""
        self.runs = [(term, start, min(end, last)) for term, start, end in self.runs if start <= last]
        self.configurations = [placed for placed in self.configurations if placed[0] <= last]

    def compact(self, index: int) -> None:
        """Discard the entries up to `index`, which the snapshot covers from now on."""
        term = self.term(index)
        if term is None or index <= self.snapshot_index:
            return
        assert index <= self.commit, "only what is committed may go into a snapshot"
        self.runs = list(self.slice(index + 1, self.last_index))
        self.snapshot_index, self.snapshot_term = index, term
        covered = sum(placed[0] <= index for placed in self.configurations)
        self.configurations = self.configurations[max(0, covered - 1) :]

    def restore(self, index: int, term: int, configurations: Iterable[ConfigurationEntry]) -> None:
        """Replace the whole log by a snapshot that ends in (index, term) and with the last of `configurations`."""
        self.runs = []
        self.configurations = list(configurations)
        self.snapshot_index, self.snapshot_term = index, term
        self.commit = index

    def _extend(self, run: Run) -> None:
        if self.runs and self.runs[-1][0] == run[0]:
            self.runs[-1] = (run[0], self.runs[-1][1], run[2])
        else:
            self.runs.append(run)
