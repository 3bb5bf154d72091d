"""The minutes of a section: what happened in it, numbered under the cluster's lock and written when it ends."""

from django.db import connection

from core.journal.happening import Happening
from core.models import Cluster
from core.models.fields import dump_json
from core.models.journal import ACTOR_MAX

WRITE = (
    "INSERT INTO core_journalentry (cluster_id, seq, time, revision, kind, actor, data)"
    " VALUES (%s, %s, %s, %s, %s, %s, %s)"
)


class Minutes:
    """`time` is the virtual time of what is recorded now: while a group catches up, that of each tick."""

    def __init__(self, cluster: Cluster, time: float) -> None:
        self.cluster = cluster
        self.time = time
        self._rows: list[tuple[int, int, float, int, str, str, str]] = []

    def __bool__(self) -> bool:
        return bool(self._rows)

    def record(self, happening: Happening) -> None:
        """Give it the next number."""
        self.cluster.journal_seq += 1
        number, revision, data = self.cluster.journal_seq, self.cluster.revision, dump_json(happening.to_wire())
        actor = happening.who[:ACTOR_MAX]
        self._rows.append((self.cluster.pk, number, self.time, revision, happening.kind, actor, data))

    def save(self) -> None:
        """Write them, in plain SQL as all that every section writes."""
        if self._rows:
            with connection.cursor() as cursor:
                cursor.executemany(WRITE, self._rows)
