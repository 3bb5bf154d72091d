"""The journal entries of a section: numbered under the cluster's lock, and written when the section ends."""

from typing import Any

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
        self._pack: list[dict[str, Any]] = []  # the newest entries, which will share a row (`core.journal.packing`)
        self._shared = (0.0, 0, "")  # their time, revision and kind
        self._last = 0  # the number of the last of them

    def __bool__(self) -> bool:
        return bool(self._rows or self._pack)

    def record(self, happening: Happening) -> None:
        """Give it the next number."""
        cluster = self.cluster
        shared = (self.time, cluster.revision, happening.kind)
        if self._pack and shared != self._shared:
            self._close_pack()
        cluster.journal_seq += 1
        if happening.packed:
            self._pack.append(happening.to_wire())
            self._shared, self._last = shared, cluster.journal_seq
        else:
            actor, data = happening.who[:ACTOR_MAX], dump_json(happening.to_wire())
            self._rows.append((cluster.pk, cluster.journal_seq, *shared, actor, data))

    def save(self) -> None:
        """Write them, in plain SQL as all that every section writes."""
        if self._pack:
            self._close_pack()
        if self._rows:
            with connection.cursor() as cursor:
                cursor.executemany(WRITE, self._rows)

    def _close_pack(self) -> None:
        self._rows.append((self.cluster.pk, self._last, *self._shared, "", dump_json(self._pack)))
        self._pack = []
