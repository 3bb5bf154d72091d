"""Aligns the ends of the members' Raft logs by index, so that you can see where they differ."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from core.lib.language import marked, tr

COLUMNS = 8
COMMITTED, UNCOMMITTED, CONFLICTING, ABSENT, COMPACTED = (
    "committed",
    "uncommitted",
    "conflicting",
    "absent",
    "compacted",
)
TITLES = {
    COMMITTED: marked("index {index}, term {term}: committed"),
    UNCOMMITTED: marked("index {index}, term {term}: not committed yet"),
    CONFLICTING: marked("index {index}, term {term}: conflicts with a newer log"),
    ABSENT: marked("index {index} has no entry"),
    COMPACTED: marked("index {index}: in the snapshot"),
}

Member = Mapping[str, Any]


class Cell(NamedTuple):
    """One index of one member's log. `term` is 0 if the log has no entry there."""

    number: int
    term: int
    state: str

    @property
    def title(self) -> str:
        """The cell in words."""
        return tr(TITLES[self.state], index=self.number, term=self.term)


def indexes(members: Sequence[Member]) -> range:
    """Return the indexes to show: the newest, unless the logs begin to conflict before those."""
    last = max((member["last_index"] for member in members), default=0)
    oldest = 1 + min((member["snapshot_index"] for member in members), default=0)
    first = max(oldest, last - COLUMNS + 1)
    if (conflict := first_conflict(members)) is not None:
        first = max(oldest, min(first, conflict - 2))
    return range(first, min(last + 1, first + COLUMNS))


def first_conflict(members: Sequence[Member]) -> int | None:
    """Return the first index at which two logs have entries from different terms."""
    starts = sorted({first for member in members for _, first, _ in member["runs"]})
    return next((index for index in starts if len({term_at(member, index) for member in members} - {0}) > 1), None)


def term_at(member: Member, index: int) -> int:
    """Return the term of an entry, or 0 if the log does not have it."""
    return next((term for term, first, last in member["runs"] if first <= index <= last), 0)


def cells(member: Member, members: Sequence[Member], shown: range) -> list[Cell]:
    """Return a member's row. An entry conflicts if the most up-to-date log has another one at its index."""
    newest = max(members, key=lambda each: (term_at(each, each["last_index"]), each["last_index"]))
    return [Cell(index, term_at(member, index), _state(member, newest, index)) for index in shown]


def _state(member: Member, newest: Member, index: int) -> str:
    if not (term := term_at(member, index)):
        return COMPACTED if index <= member["snapshot_index"] else ABSENT
    if index <= member["commit"]:
        return COMMITTED
    other = term_at(newest, min(index, newest["last_index"]))
    return UNCOMMITTED if other in (0, term) else CONFLICTING
