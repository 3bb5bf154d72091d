"""Loads and saves the etcd members of one cluster, and caches them between transactions.

Every change to a member's row also advances the cluster's revision, journal or topology (see `Transaction.save`). So
the rows are read only if one of those numbers has moved since this process committed, and a member is rebuilt only if its
row differs from what was last written from here.
"""

from operator import itemgetter
from typing import Any

import orjson
from django.db import connection

from core.kubernetes.etcd.conditions import Conditions
from core.kubernetes.etcd.member_history import has_only_grown
from core.kubernetes.etcd.members import COLUMNS, COMMIT, NODE_ID, PK, STATE, Member, Row, canonical_json
from core.models import Cluster, EtcdMember
from core.models.prepared import prepared_cursor
from core.models.store import store
from core.models.write_buffer import Table

READ = f"SELECT {COLUMNS} FROM core_etcdmember WHERE cluster_id = %s"
WRITE = (
    'UPDATE core_etcdmember SET state = %s, term = %s, vote = %s, "commit" = %s, snapshot_index = %s,'
    " snapshot_term = %s, runs = %s, configurations = %s, blank = %s, memory = %s, applied = %s WHERE id = %s"
)
MEMBERS = Table("core_etcdmember", WRITE, key=itemgetter(-1))


class MemberStore:
    """The cached etcd members of one cluster, and the database rows that they came from.

    conditions   the effects of the active faults, read when `Cluster.topology` was `conditions_at`
    is_settled   whether the members were in sync when they were saved, and nothing has changed since
    """

    def __init__(self, cluster_id: int) -> None:
        self.cluster_id = cluster_id
        self.seed = 0
        self.rows: list[Row] = []
        self.members: list[Member] = []
        self.conditions = Conditions()
        self.conditions_at = -1
        self.is_settled = False
        self._saved_at: tuple[int, int, int] | None = None

    def load(self, cluster: Cluster) -> list[Member]:
        """Return the members in the order of their IDs, reading the database only if the cache may be stale."""
        saved_at, self._saved_at = self._saved_at, None
        if saved_at == cluster.position:
            return self.members
        rows = read_rows(self.cluster_id)
        self.seed, self.is_settled = cluster.seed, False
        if has_only_grown(self.rows, rows):
            self.members = [
                member if row == before or member.refresh_log(before, row) else Member(row, member.seed)
                for member, before, row in zip(self.members, self.rows, rows, strict=True)
            ]
        else:
            self.members = members_of(rows, cluster.seed)
        self.rows = rows
        return self.members

    def mark_current(self, cluster: Cluster) -> None:
        """Mark the cached members as valid until the cluster's revision, journal or topology changes."""
        self._saved_at = cluster.position

    def add_member(self, name: str, id: int) -> Member:
        """Create a running member with an empty disk, without changing the Raft configuration. `id` must be the highest."""
        EtcdMember.objects.create(cluster_id=self.cluster_id, name=name, node_id=id)
        self.rows = read_rows(self.cluster_id)
        (member,) = members_of(self.rows[-1:], self.seed)
        self.members.append(member)
        return member

    def remove_member(self, member: Member) -> None:
        """Delete a member and its data from the cache and the database."""
        position = self.members.index(member)
        del self.members[position], self.rows[position]
        EtcdMember.objects.filter(pk=member.pk).delete()

    def save(self) -> None:
        """Compact long logs, and write the rows of the members that have changed since they were loaded."""
        for member in self.members:
            member.take_snapshot()
        rows = [member.row() for member in self.members]
        changed = [row for row, before in zip(rows, self.rows, strict=True) if row != before]
        store.write(MEMBERS, [(*row[STATE:], row[COMMIT], row[PK]) for row in changed])
        self.rows = rows


def read_rows(cluster_id: int) -> list[Row]:
    """Read the rows of a cluster's etcd members, sorted by member ID, in the format that `Member.row` returns."""
    with prepared_cursor() as cursor:
        cursor.execute(READ, [cluster_id])
        rows = sorted(cursor.fetchall(), key=itemgetter(NODE_ID))  # cheaper than ORDER BY node_id
    if connection.vendor == "sqlite":  # returns the JSON text unchanged
        return [(*row[:11], bool(row[11]), row[12]) for row in rows]
    return [(*row[:9], _json(row[9]), _json(row[10]), bool(row[11]), _json(row[12])) for row in rows]


def members_of(rows: list[Row], seed: int) -> list[Member]:
    """Build members from their database rows. The cluster's `seed` determines their election timeouts."""
    return [Member(row, f"{seed}:etcd") for row in rows]


def _json(value: Any) -> str:
    """Return a JSON column as canonical text, because PostgreSQL reformats the JSON that it stores."""
    return canonical_json(orjson.loads(value) if isinstance(value, str) else value)
