"""All members of one cluster, kept from one section to the next.

They are rebuilt only when their rows are not what was last written from here, that is, when another process or a fault
changed them: parsing three members costs more than the rest of a small section.
"""

from operator import itemgetter
from typing import Any

import orjson
from django.db import connection

from core.etcd.conditions import Conditions
from core.etcd.growth import has_only_grown
from core.etcd.members import COLUMNS, Member, Row, text
from core.models import EtcdMember

READ = f"SELECT {COLUMNS} FROM core_etcdmember WHERE cluster_id = %s"
WRITE = (
    'UPDATE core_etcdmember SET state = %s, term = %s, vote = %s, "commit" = %s, snapshot_index = %s,'
    " snapshot_term = %s, runs = %s, configurations = %s, blank = %s, memory = %s, applied = %s WHERE id = %s"
)
WRITE_GROWTH = 'UPDATE core_etcdmember SET "commit" = %s, applied = %s, runs = %s, memory = %s WHERE id = %s'


class Roster:
    """`conditions` are as of the cluster's topology number `conditions_at`."""

    def __init__(self, cluster_id: int) -> None:
        self.cluster_id = cluster_id
        self.seed = 0
        self.rows: list[Row] = []
        self.members: list[Member] = []
        self.conditions = Conditions()
        self.conditions_at = -1

    def load(self, seed: int) -> list[Member]:
        """The members by id, as their rows are now."""
        rows = read_rows(self.cluster_id)
        self.seed = seed
        if rows != self.rows:
            self.rows = rows
            self.members = members_of(rows, seed)
        return self.members

    def admit(self, name: str, id: int) -> Member:
        """Start a member on an empty disk; the group does not know of it yet. Ids only grow, so it is the last."""
        EtcdMember.objects.create(cluster_id=self.cluster_id, name=name, node_id=id)
        self.rows = read_rows(self.cluster_id)
        (member,) = members_of(self.rows[-1:], self.seed)
        self.members.append(member)
        return member

    def dismiss(self, member: Member) -> None:
        """Its machine is given back, and all that was on it."""
        position = self.members.index(member)
        del self.members[position], self.rows[position]
        EtcdMember.objects.filter(pk=member.pk).delete()

    def save(self) -> None:
        """Write what changed since it was loaded."""
        for member in self.members:
            member.take_snapshot()
        rows = [member.row() for member in self.members]
        changed = [row for row, before in zip(rows, self.rows, strict=True) if row != before]
        if changed:
            with connection.cursor() as cursor:
                if has_only_grown(self.rows, rows):
                    cursor.executemany(WRITE_GROWTH, [(row[6], row[6], row[9], row[12], row[0]) for row in changed])
                else:
                    cursor.executemany(WRITE, [(*row[3:], row[6], row[0]) for row in changed])
        self.rows = rows


def read_rows(cluster_id: int) -> list[Row]:
    """The rows of a cluster's members by id, comparable with what `Member.row` answers."""
    with connection.cursor() as cursor:
        cursor.execute(READ, [cluster_id])
        rows = sorted(cursor.fetchall(), key=itemgetter(2))  # cheaper than ORDER BY node_id
    if connection.vendor == "sqlite":  # gives back the very text
        return [(*row[:11], bool(row[11]), row[12]) for row in rows]
    return [(*row[:9], _json(row[9]), _json(row[10]), bool(row[11]), _json(row[12])) for row in rows]


def members_of(rows: list[Row], seed: int) -> list[Member]:
    """Members made anew from their rows. `seed` is the cluster's: it decides their election timeouts."""
    return [Member(row, f"{seed}:etcd") for row in rows]


def _json(value: Any) -> str:
    """PostgreSQL gives JSON back in its own spelling."""
    return text(orjson.loads(value) if isinstance(value, str) else value)
