"""Reconstructs the state of the etcd members at an earlier time, for the dashboard's timeline and for rewinding.

While the members are in sync, their logs only grow, and nothing needs to be recorded. Any other change journals an undo
record with the previous rows (`core.journal.events.Before`). To get an earlier state, take the first undo record after
that time, or the current rows if there is none, and truncate the logs to the length that they had then.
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
    """Return whether two versions of the members' rows differ only in the columns that appending entries changes."""
    return list(map(_fixed, before)) == list(map(_fixed, after))


def undo_record(before: Sequence[Row], after: Sequence[Row]) -> dict[str, dict[str, Any] | None]:
    """Return the members' previous column values by member name, with None for a member that was just added.

    Primary keys are left out, so that two runs with the same seed write the same journal.
    """
    name = NAMES.index("name")
    old: dict[str, dict[str, Any] | None] = {row[name]: dict(zip(NAMES[1:], row[1:], strict=True)) for row in before}
    return old | {row[name]: None for row in after if row[name] not in old}


def row_of(record: dict[str, Any]) -> Row:
    """Rebuild a member's row from its undo record. The row has no primary key, because it is never saved."""
    return None, *(record[name] for name in NAMES[1:])


def truncate_logs(members: Sequence[Member], last: int, conditions: Conditions) -> None:
    """Remove the entries after index `last` from the leader and the members that it reaches, to get an earlier state.

    This does nothing unless the members are in sync (`is_settled`).
    """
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
