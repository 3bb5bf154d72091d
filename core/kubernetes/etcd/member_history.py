"""Looking back at a group: what its members had on disk and in memory at an earlier moment.

A settled group only grows: entries come, and each member that can be reached takes them in. That needs no notes.
Whatever else changes a member is noted with the rows as they were before (`core.journal.events.Before`), so an earlier
moment is the next such note, or else the present, with the logs cut off where they ended then.
"""

from collections.abc import Sequence
from operator import itemgetter
from typing import Any

from core.kubernetes.etcd.conditions import Conditions
from core.kubernetes.etcd.connectivity import are_connected, is_settled, leader_of
from core.kubernetes.etcd.members import COLUMNS, Member, Row

MEMBERS = "members"
NAMES = COLUMNS.split(", ")
APPEND_COLUMNS = frozenset({'"commit"', "runs", "memory"})
_fixed = itemgetter(*(position for position, name in enumerate(NAMES) if name not in APPEND_COLUMNS))


def has_only_grown(before: Sequence[Row], after: Sequence[Row]) -> bool:
    """Whether two settled groups differ by their newest entries only."""
    return list(map(_fixed, before)) == list(map(_fixed, after))


def undo_record(before: Sequence[Row], after: Sequence[Row]) -> dict[str, dict[str, Any] | None]:
    """The members as they were, by name and in their order; None for those that are new. The number of a row is no part of
    its story: two runs of one seed are noted alike."""
    name = NAMES.index("name")
    previous: dict[str, dict[str, Any] | None] = {
        row[name]: dict(zip(NAMES[1:], row[1:], strict=True)) for row in before
    }
    return previous | {row[name]: None for row in after if row[name] not in previous}


def row_of(record: dict[str, Any]) -> Row:
    """The row that was noted. It was of the past, so nothing is written to it."""
    return None, *(record[name] for name in NAMES[1:])


def truncate_logs(members: Sequence[Member], last: int, conditions: Conditions) -> None:
    """Take from the members what the group has written after the entry `last`, if it was settled and so only grew."""
    leader = leader_of(members)
    if leader is None or leader.raft is None or not is_settled(members, conditions):
        return
    for member in members:
        if are_connected(leader, member, conditions.cut) and member.log.last_index > last:
            member.log.truncate(last)
            member.log.commit = last
    for progress in leader.raft.progress.values():
        progress.match = min(progress.match, last)
        progress.next = min(progress.next, last + 1)
