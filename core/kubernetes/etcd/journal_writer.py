"""The journal entries of a transaction: numbered under the cluster's lock, and written when the transaction ends."""

from operator import itemgetter
from typing import Any

from core.journal.events.base import JournalEvent
from core.models import Cluster
from core.models.fields import dump_json
from core.models.journal import ACTOR_MAX
from core.models.store import store
from core.models.write_buffer import Table

WRITE = (
    "INSERT INTO core_journalentry (cluster_id, seq, time, revision, kind, actor, data)"
    " VALUES (%s, %s, %s, %s, %s, %s, %s)"
)
JOURNAL = Table("core_journalentry", WRITE, key=itemgetter(0, 1))


class JournalWriter:
    """Collects the journal events of one transaction, and writes them when it ends.

    `time` is the virtual time that the next event gets. While Raft runs overdue ticks, it is the time of the tick.
    """

    def __init__(self, cluster: Cluster, time: float) -> None:
        self.cluster = cluster
        self.time = time
        self._rows: list[tuple[int, int, float, int, str, str, str]] = []
        self._pack: list[dict[str, Any]] = []  # the newest entries, which will share a row (`core.journal.packing`)
        self._shared = (0.0, 0, "")  # their time, revision and kind
        self._last = 0  # the number of the last of them

    def __bool__(self) -> bool:
        return bool(self._rows or self._pack)

    def record(self, event: JournalEvent) -> None:
        """Add an event to the journal, with the cluster's next sequence number."""
        if event.packed:
            self.record_packed(event.kind, event.to_wire())
            return
        if self._pack:
            self._close_pack()
        cluster, actor, data = self.cluster, event.who[:ACTOR_MAX], dump_json(event.to_wire())
        cluster.journal_seq += 1
        self._rows.append((cluster.pk, cluster.journal_seq, self.time, cluster.revision, event.kind, actor, data))

    def record_packed(self, kind: str, data: dict[str, Any]) -> None:
        """Add a frequent event, such as a Raft message, which shares a database row with adjacent events of its kind.

        `data` is the event's JSON form, which is five times cheaper to build than the object.
        """
        shared = (self.time, self.cluster.revision, kind)
        if self._pack and shared != self._shared:
            self._close_pack()
        self.cluster.journal_seq += 1
        self._pack.append(data)
        self._shared, self._last = shared, self.cluster.journal_seq

    def save(self) -> None:
        """Write the collected journal events to the database."""
        if self._pack:
            self._close_pack()
        store.write(JOURNAL, self._rows)

    def _close_pack(self) -> None:
        self._rows.append((self.cluster.pk, self._last, *self._shared, "", dump_json(self._pack)))
        self._pack = []
