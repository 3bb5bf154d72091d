"""Stores the files in volumes: the records behind `core.kubernetes.runtime.volumes.Volumes`.

Few volumes are ever read, so each is loaded on first use. A change is saved with the transaction that it belongs to.
"""

from collections.abc import Collection
from operator import itemgetter

from django.db.models import QuerySet

from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.node_files import Changes, NodeFiles
from core.kubernetes.runtime.volumes import Content, Volumes
from core.models import VolumeContent
from core.models.fields import dump_json
from core.models.store import store
from core.models.write_buffer import Table
from core.simulator.engine.nodes.account_files import AccountFiles
from core.simulator.engine.nodes.disks import Disks

UPSERT = (
    f'INSERT INTO {VolumeContent._meta.db_table} (cluster_id, "key", node, data) VALUES (%s, %s, %s, %s)'
    ' ON CONFLICT (cluster_id, "key") DO UPDATE SET node = excluded.node, data = excluded.data'
)
DELETE = "DELETE FROM core_volumecontent WHERE cluster_id = %s AND key = %s"
CONTENTS = Table("core_volumecontent", UPSERT, itemgetter(0, 1), DELETE)


class Contents:
    """The volumes of one cluster. `changed` holds what is not saved yet, with None for a deleted volume."""

    def __init__(self, cluster_id: int) -> None:
        self.cluster_id = cluster_id
        self.changed: dict[str, Content | None] = {}
        self._known: dict[str, Content | None] | None = None  # by the key of its row; None until it is loaded

    def reread(self) -> None:
        """Forget what was loaded, because another process may have deleted the volumes of a machine."""
        self._known = None

    def keys(self) -> Collection[str]:
        """Return the keys of all records. A very long one is shortened, and `get` accepts that too."""
        return self._index().keys()

    def get(self, key: str, /) -> Content | None:
        """Return a record, if it exists."""
        known, key = self._index(), VolumeContent.row_key(key)
        if key in known and known[key] is None:
            data = self._rows().filter(key=key).values_list("data", flat=True).first()
            known[key] = None if data is None else Content.from_row(data)
        return known.get(key)

    def put(self, record: Content) -> None:
        """Store a record in place of the one with its key."""
        key = VolumeContent.row_key(record.key)
        self._index()[key] = self.changed[key] = record

    def delete(self, key: str) -> None:
        """Delete a record, if it exists."""
        if (key := VolumeContent.row_key(key)) in self._index():
            del self._index()[key]
            self.changed[key] = None

    def save(self) -> None:
        """Write what changed; called inside the transaction of the batch it belongs to."""
        changes = self.changed.items()
        rows = [(self.cluster_id, key, record.node, dump_json(record)) for key, record in changes if record is not None]
        deleted = [(self.cluster_id, key) for key, record in changes if record is None]
        store.write(CONTENTS, rows, deleted)
        self.changed.clear()

    def _index(self) -> dict[str, Content | None]:
        if self._known is None:
            stored = dict.fromkeys(self._rows().values_list("key", flat=True))
            self._known = {key: None for key in stored if key not in self.changed}
            self._known |= {key: record for key, record in self.changed.items() if record is not None}
        return self._known

    def _rows(self) -> QuerySet[VolumeContent]:
        return VolumeContent.objects.filter(cluster_id=self.cluster_id)


def volumes_beside(cluster_id: int, disk: Disk) -> Volumes:
    """Return the volumes of a cluster for a reader that has loaded one node's `disk`."""
    disks = Disks(cluster_id)
    disks[disk.node] = disk
    return Volumes(Contents(cluster_id), disks, AccountFiles(cluster_id))


def stored_node_files(cluster_id: int, node: str) -> NodeFiles:
    """Return a node's files as they were last saved, for a reader outside the driver."""
    return NodeFiles(Volumes(Contents(cluster_id), Disks(cluster_id)), node)


def seed_node_files(cluster_id: int, node: str, changes: Changes, now: float) -> None:
    """Store files on a node that is not running yet, on top of those that every node has."""
    files = stored_node_files(cluster_id, node)
    files.write(changes, now)
    assert isinstance(files.volumes.records, Contents)
    files.volumes.records.save()
