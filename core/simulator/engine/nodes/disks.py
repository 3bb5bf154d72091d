"""Loads and saves node disks: the tables behind `core.kubernetes.runtime.Disk`.

Every container start saves a disk, so saving uses plain SQL. With the ORM, it took a third of the time for a Pod.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache, partial
from operator import itemgetter
from typing import Any, NamedTuple

from django.db.models import QuerySet, TextField
from django.db.models.fields.json import KT
from django.db.models.functions import Cast

from core.kubernetes.runtime import Disk, records
from core.kubernetes.runtime.disk import LOGS
from core.models import Component, Container, Image, KernelTable, LogChunk, Sandbox, write_buffer
from core.models.fields import dump_json, load_json
from core.models.prepared import prepared, prepared_cursor
from core.models.store import store
from core.simulator.engine.nodes.component_logs import component_lines
from core.simulator.engine.nodes.image_store import ImageStore


class Table(NamedTuple):
    """Where the records of a shelf live: the column that is the record's key, columns copied from it for look-ups, and how
    a record is made of its key and its row."""

    name: str
    key: str
    columns: tuple[str, ...]
    record_of: Callable[[str, records.Row], Any]

    @property
    def delete(self) -> str:
        """The statement that deletes one record."""
        return f"DELETE FROM {self.name} WHERE cluster_id = %s AND node = %s AND {self.key} = %s"

    @property
    def upsert(self) -> str:
        """The statement that writes one record, whether it is there or not."""
        columns = ("cluster_id", "node", self.key, *self.columns, "data")
        updates = ", ".join(f"{column} = excluded.{column}" for column in (*self.columns, "data"))
        return (
            f"INSERT INTO {self.name} ({', '.join(columns)}) VALUES ({', '.join(['%s'] * len(columns))})"
            f" ON CONFLICT (cluster_id, node, {self.key}) DO UPDATE SET {updates}"
        )


TABLES = {
    "sandboxes": Table(
        Sandbox._meta.db_table, "sandbox_id", ("pod_uid",), lambda _, row: records.Sandbox.from_row(row)
    ),
    "containers": Table(
        Container._meta.db_table, "container_id", ("sandbox_id", "name"), lambda _, row: records.Container.from_row(row)
    ),
    "images": Table(Image._meta.db_table, "reference", (), lambda _, row: records.StoredImage.from_row(row)),
    "notes": Table(KernelTable._meta.db_table, "name", (), records.note_from_row),
    LOGS: Table(LogChunk._meta.db_table, "key", ("container_id",), lambda _, row: records.LogChunk(**row)),
}
WRITTEN = {
    shelf: write_buffer.Table(table.name, table.upsert, itemgetter(0, 1, 2), table.delete)
    for shelf, table in TABLES.items()
}


class Disks(dict[str, Disk]):
    """The disks of the nodes that are driven from here, by node; one that is asked for the first time is read."""

    def __init__(self, cluster_id: int) -> None:
        super().__init__()
        self.cluster_id = cluster_id
        self.machines: Mapping[str, int] = {}

    def __missing__(self, node: str) -> Disk:
        disk = self[node] = load_disk(self.cluster_id, node)
        return disk

    def follow(self, machines: Mapping[str, int]) -> None:
        """Forget the disks of machines that are gone, also where another has the name now. `machines`: node → its number."""
        for node in [node for node in self if machines.get(node) != self.machines.get(node, machines.get(node))]:
            del self[node]
        self.machines = machines

    @property
    def have_changed(self) -> bool:
        """Whether `save` has something to write."""
        return any(disk.changed for disk in self.values())

    def save(self) -> None:
        """Write what changed; called inside the transaction of the batch it belongs to."""
        _save(self.cluster_id, [disk for disk in self.values() if disk.changed])


def load_disk(cluster_id: int, node: str, *shelves: str) -> Disk:
    """What is on a node's disk, as last saved; only these `shelves`, if any are named."""
    disk = _empty_disk(cluster_id, node)
    with prepared_cursor() as cursor:
        for shelf, table in TABLES.items():
            if shelf == LOGS or (shelves and shelf not in shelves):
                continue
            cursor.execute(
                f"SELECT {table.key}, data FROM {table.name} WHERE cluster_id = %s AND node = %s ORDER BY id",
                [cluster_id, node],
            )
            getattr(disk, shelf).fill(table.record_of(key, load_json(data)) for key, data in cursor.fetchall())
    return disk


def load_boot(cluster_id: int, node: str) -> int:
    """Return the number of a node's current boot, which a loaded disk does not have."""
    return next(iter(_starts(cluster_id, f"node/{node}")), (1,))[0]


@prepared
def _starts(cluster_id: int, target: str) -> QuerySet[Component, tuple[int]]:
    return Component.objects.filter(cluster_id=cluster_id, target=target).values_list("starts")


def load_container_rows(cluster_id: int, node: str) -> dict[str, str]:
    """Return the JSON of a node's containers by ID, for a reader that needs little of each."""
    table = TABLES["containers"]
    with prepared_cursor() as cursor:
        cursor.execute(
            f"SELECT {table.key}, data FROM {table.name} WHERE cluster_id = %s AND node = %s", [cluster_id, node]
        )
        return dict(cursor.fetchall())


def load_proxy_notes(cluster_id: int, nodes: Sequence[str]) -> dict[str, Disk]:
    """Return the part of each node's disk that kube-proxy writes, with the number of its boot, in one query."""
    disks, notes = {node: Disk(node) for node in nodes}, TABLES["notes"].name
    boot = (
        f"SELECT starts FROM {Component._meta.db_table} AS machine"
        f" WHERE machine.cluster_id = {notes}.cluster_id AND machine.target = 'node/' || {notes}.node"
    )
    with prepared_cursor() as cursor:
        cursor.execute(
            f"SELECT node, name, data, ({boot}) FROM {notes}"
            f" WHERE cluster_id = %s AND name IN (%s, %s) AND node IN ({', '.join(['%s'] * len(nodes))})",
            [cluster_id, records.Rules.key, records.Portals.key, *nodes],
        )
        for node, name, data, starts in cursor.fetchall():
            disks[node].boot = starts or 1
            disks[node].notes.put(records.note_from_row(name, load_json(data)))
    return disks


@prepared
def load_listeners(cluster_id: int) -> QuerySet[Container, Any]:
    """Select the ID and the JSON of the sockets of each container. Parsing whole rows takes much longer."""
    rows = Container.objects.filter(cluster_id=cluster_id)
    return rows.values_list("container_id", Cast(KT("data__task__listeners"), TextField()))


def load_container(cluster_id: int, node: str, container_id: str) -> Disk:
    """Return the part of a node's disk that holds a container's sandbox, which is enough to read its log and files."""
    disk = _empty_disk(cluster_id, node)
    on_node = {"cluster_id": cluster_id, "node": node}
    sandbox = Container.objects.filter(**on_node, container_id=container_id).values("sandbox_id")
    containers, sandboxes = (
        model.objects.filter(**on_node, sandbox_id__in=sandbox).order_by("id").values_list("data", flat=True)
        for model in (Container, Sandbox)
    )
    disk.containers.fill(map(records.Container.from_row, containers))
    disk.sandboxes.fill(map(records.Sandbox.from_row, sandboxes))
    return disk


def _empty_disk(cluster_id: int, node: str) -> Disk:
    chunks, lines = partial(_load_log_chunks, cluster_id, node), partial(component_lines, cluster_id, node)
    return Disk(
        node,
        read_log_chunks=chunks,
        read_component_log=lines,
        registry=ImageStore(cluster_id),
        options=cache(lambda: store.cluster(cluster_id).options),
    )


def _load_log_chunks(cluster_id: int, node: str, container_id: str) -> dict[str, records.LogChunk]:
    rows = LogChunk.objects.filter(cluster_id=cluster_id, node=node, container_id=container_id)
    return {key: records.LogChunk(**data) for key, data in rows.values_list("key", "data")}


def save_changes(cluster_id: int, disk: Disk) -> None:
    """Write what changed on one disk."""
    _save(cluster_id, [disk])


def _save(cluster_id: int, disks: Iterable[Disk]) -> None:
    deleted: defaultdict[str, list[tuple[Any, ...]]] = defaultdict(list)
    written: defaultdict[str, list[tuple[Any, ...]]] = defaultdict(list)
    for disk in disks:
        for (shelf, key), record in disk.take_changes().items():
            if record is None:
                deleted[shelf].append((cluster_id, disk.node, key))
            else:
                columns = [getattr(record, column) for column in TABLES[shelf].columns]
                written[shelf].append((cluster_id, disk.node, key, *columns, dump_json(record)))
    for shelf in deleted | written:
        store.write(WRITTEN[shelf], written[shelf], deleted[shelf])
