"""Copies all state of a cluster into one value, and creates or restores a cluster from that value.

No state lives only in memory, so a cluster's rows are the whole cluster: objects and their history, etcd members,
components, faults and node disks. Rows are copied raw, because model instances would cost ten times as much.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from operator import itemgetter
from typing import Any

from django.db import connection, transaction
from django.db.models import F, Model

from core.models import (
    ChaosExperiment,
    Cluster,
    ClusterObject,
    Component,
    Container,
    EtcdMember,
    Failure,
    Fault,
    Image,
    ImageRecord,
    JournalEntry,
    KernelTable,
    LogChunk,
    Prediction,
    Revision,
    RoleState,
    Sandbox,
    TimedFault,
    VolumeContent,
    maker,
)
from core.models.bulk import large_cache
from core.models.store import store
from core.models.turns import turn
from core.simulator.engine.clock import wall_time

PARTS: tuple[type[Model], ...] = (
    *(Revision, ClusterObject, JournalEntry, Container, Sandbox, Image, KernelTable, VolumeContent, LogChunk),
    *(ImageRecord, EtcdMember, Component, Fault, ChaosExperiment, TimedFault, Prediction),
)
"""The models whose rows a cluster consists of, the big ones first. The others that belong to it say who may come in, and who
of our own machine drives it: of these a copy gets its own."""

RESTORED_COLUMNS = (
    *("profile", "layout", "without", "option_fields", "seed", "speed", "paused"),
    *("admission", "etcd", "signing_key", "started", "forgotten"),
)
"""What a cluster's own row says of it as it was, besides its numbers and its clock."""

NO_LIMIT = {
    "worker_until": None,
    "clock_stop": None,
    "pauses_at_stop": False,
    "lag": 0.0,
    "lag_at": 0.0,
}
"""A checkpoint has neither the progress of the worker (`core.simulator.engine.pacing`) nor the stop of a demo."""


@dataclass(frozen=True, slots=True)
class Table:
    """Rows as the database holds them."""

    columns: tuple[str, ...]
    rows: tuple[tuple[Any, ...], ...]

    def __iter__(self) -> Iterator[dict[str, Any]]:
        """The rows by column."""
        return (dict(zip(self.columns, row, strict=True)) for row in self.rows)

    def with_values(self, **values: Any) -> Table:
        """The same with these values in every row."""
        return Table(self.columns, tuple(tuple((row | values)[name] for name in self.columns) for row in self))


@dataclass(frozen=True, slots=True)
class Checkpoint:
    """What a cluster was at the virtual time `time` (seconds since the Unix epoch). `cluster` is its own row."""

    time: float
    cluster: Table
    parts: Mapping[type[Model], Table]


def take(
    cluster: Cluster,
    *,
    without: frozenset[type[Model]] = frozenset(),
    past: int | None = None,
    now: float | None = None,
) -> Checkpoint:
    """Return a consistent copy of the cluster's current state.

    without   parts that the copy can do without, as its journal
    past      how many changes and events it is to remember, besides what is in force; the rest is compacted. None: all
    now       its virtual time, where that does not follow the wall clock
    """
    with store.transaction(cluster.pk) as row:
        time_now = row.virtual_time(wall_time()) if now is None else now
        since = _since(row, past)
        parts = {
            model: _rows_of(model, "cluster_id", cluster.pk, *since.get(model, ()))
            for model in PARTS
            if model not in without
        }
        own = _rows_of(Cluster, "id", cluster.pk)
        return Checkpoint(time_now, own if past is None else _compacted(own, row.revision - past), parts)


def with_recent_events(checkpoint: Checkpoint, kinds: Sequence[str], seconds: float) -> Checkpoint:
    """Return the checkpoint with a journal that has only the events of these kinds from its last `seconds`."""
    (row,) = checkpoint.cluster
    condition = f" AND seq <= %s AND time >= %s AND kind IN ({', '.join(['%s'] * len(kinds))})"
    values = [row["journal_seq"], checkpoint.time - seconds, *kinds]
    journal = _rows_of(JournalEntry, "cluster_id", row["id"], condition, values)
    return replace(checkpoint, parts={**checkpoint.parts, JournalEntry: journal})


def take_with_short_lock(cluster: Cluster, *, without: frozenset[type[Model]] = frozenset()) -> Checkpoint:
    """Return the same copy as `take`, but read the history before locking the cluster.

    A numbered row never changes. If retention has deleted any in between, its table is read again.
    """
    row = Cluster.read(cluster.pk)
    ends: dict[type[Model], tuple[str, int]] = {
        Revision: ("revision", row.revision),
        JournalEntry: ("seq", row.journal_seq),
    }
    earlier = {
        model: _rows_of(model, "cluster_id", cluster.pk, f" AND {column} <= %s", [end])
        for model, (column, end) in ends.items()
        if model not in without
    }
    with store.transaction(cluster.pk) as locked:
        if locked.topology != row.topology:  # a reset replaces rows, and keeps their numbers
            return take(cluster, without=without)
        state = take(cluster, without=without.union(earlier))
        history = {model: _completed(model, table, cluster.pk, *ends[model]) for model, table in earlier.items()}
    return replace(state, parts={**history, **state.parts})


def _completed(model: type[Model], earlier: Table, cluster_id: int, column: str, end: int) -> Table:
    stored = model._default_manager.filter(cluster_id=cluster_id, **{f"{column}__lte": end})
    if stored.count() != len(earlier.rows):
        return _rows_of(model, "cluster_id", cluster_id)
    later = _rows_of(model, "cluster_id", cluster_id, f" AND ({column} > %s OR {column} IS NULL)", [end])
    id_of = itemgetter(earlier.columns.index("id"))
    return Table(earlier.columns, tuple(sorted(earlier.rows + later.rows, key=id_of)))


Restrict = Callable[[Cluster], None]
"""Stores who can open a new cluster. It runs in the transaction that creates the cluster."""


def put(
    checkpoint: Checkpoint,
    name: str,
    *,
    wall: float | None = None,
    pk: int | None = None,
    restrict: Restrict | None = None,
) -> Cluster:
    """A new cluster called `name` that is as the checkpoint says, and goes on from its time. Raises IntegrityError when the
    name is taken. `pk` is an ID that was reserved for it.

    Nobody is told of it, and it has no kubeconfig: that is for whoever makes it (`core.simulator.engine.creation.clusters`).
    """
    with turn(), large_cache(), transaction.atomic():
        own = {"name": name, "asleep": None, "credentials_revoked": None}
        _insert(Cluster, checkpoint.cluster, own | NO_LIMIT | ({"id": pk} if pk else {}))
        cluster = Cluster.objects.get(name=name)
        cluster.clock_base, cluster.clock_anchor = checkpoint.time, wall_time() if wall is None else wall
        cluster.owner_id = maker.get()
        cluster.save(update_fields=["clock_base", "clock_anchor", "owner"])
        put_parts(checkpoint.parts, cluster)
        if restrict:
            restrict(cluster)
    return cluster


def put_back(checkpoint: Checkpoint, cluster: Cluster, *, wall: float | None = None) -> None:
    """The cluster is again what the checkpoint says, and goes on from its time.

    Its numbers never go back: no revision is given twice, so whoever read a later one is told that it is compacted, and
    lists anew. So does `etcdutl snapshot restore --bump-revision --mark-compacted`. Whoever drove the cluster is shut out by
    the fence. Nobody is told of it here (`core.simulator.engine.history.forks`).
    """
    (then,) = checkpoint.cluster
    with large_cache(), store.transaction(cluster.pk) as row:
        then["signing_key"] = then["signing_key"] or row.signing_key  # a saved checkpoint has none
        revision = max(row.revision, then["revision"]) + 1
        numbers = {
            "revision": revision,
            "compacted": revision,
            "journal_seq": max(row.journal_seq, then["journal_seq"]),
            "topology": row.topology + 1,
        }
        clock = {"clock_base": checkpoint.time, "clock_anchor": wall_time() if wall is None else wall}
        _update(cluster.pk, {name: then[name] for name in RESTORED_COLUMNS} | numbers | clock | NO_LIMIT)
        empty(cluster)
        put_parts(checkpoint.parts, cluster)
        RoleState.objects.filter(cluster=cluster).update(owner="", epoch=F("epoch") + 1, due_at=None, seen_revision=0)
        Failure.objects.filter(cluster=cluster).delete()
    cluster.refresh_from_db()


def put_parts(parts: Mapping[type[Model], Table], cluster: Cluster) -> None:
    """Add rows of a checkpoint to the cluster, in the caller's transaction."""
    for model, table in parts.items():
        _insert(model, table, {"cluster_id": cluster.pk})


def empty(cluster: Cluster) -> None:
    """Take all from a cluster that it consists of, the big tables first and by one statement each."""
    for model in PARTS:
        model._default_manager.filter(cluster=cluster).delete()


def _since(row: Cluster, past: int | None) -> dict[type[Model], tuple[str, list[int]]]:
    """What to read of the history, as a condition in SQL and what belongs into it; all of it where nothing is said."""
    if past is None:
        return {}
    in_force = f"SELECT revision FROM {ClusterObject._meta.db_table} WHERE cluster_id = %s"
    condition = f" AND (revision > %s OR revision IS NULL OR revision IN ({in_force}))"
    return {
        Revision: (condition, [row.revision - past, row.pk]),
        JournalEntry: (" AND seq > %s", [row.journal_seq - past]),
    }


def _compacted(own: Table, revision: int) -> Table:
    """The cluster's own row, when revisions up to this one are forgotten."""
    (known,) = own
    return own.with_values(**{name: max(known[name], revision) for name in ("compacted", "forgotten")})


def _rows_of(model: type[Model], column: str, value: int, also: str = "", given: Sequence[Any] = ()) -> Table:
    table = model._meta.db_table
    ids = f"SELECT id FROM {table} WHERE {column} = %s{also}"  # the subquery spares sorting whole rows
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT * FROM {table} WHERE id IN ({ids}) ORDER BY id", [value, *given])
        return Table(tuple(column[0] for column in cursor.description), tuple(cursor.fetchall()))


def _insert(model: type[Model], table: Table, changed: Mapping[str, Any]) -> None:
    """The rows again under numbers of their own, with the values of `changed` in its columns."""
    kept = [position for position, name in enumerate(table.columns) if name != "id" and name not in changed]
    names = [connection.ops.quote_name(name) for name in (*(table.columns[position] for position in kept), *changed)]
    places = ", ".join(["%s"] * len(names))
    values = [[*map(row.__getitem__, kept), *changed.values()] for row in table.rows]
    with connection.cursor() as cursor:
        cursor.executemany(f"INSERT INTO {model._meta.db_table} ({', '.join(names)}) VALUES ({places})", values)


def _update(cluster_id: int, values: Mapping[str, Any]) -> None:
    """Write into a cluster's row, with values as the database holds them."""
    places = ", ".join(f"{connection.ops.quote_name(name)} = %s" for name in values)
    with connection.cursor() as cursor:
        cursor.execute(f"UPDATE {Cluster._meta.db_table} SET {places} WHERE id = %s", [*values.values(), cluster_id])
