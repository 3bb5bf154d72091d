"""Builds a checkpoint of a cluster at an earlier time, from which a fork can start.

Objects, their history, members, components and faults are reconstructed exactly (`past.py`). Node disks have no
history. They come from the last earlier checkpoint, and the kubelets repeat what has happened since.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from math import inf
from typing import Any

import orjson
from django.db.models import Model

from core.kubernetes.etcd.members import COLUMNS, Member
from core.kubernetes.etcd.status import members_at
from core.kubernetes.runtime.records import Servers
from core.kubernetes.runtime.volume_mounts import IN_MEMORY, NODE, OWN
from core.lib.kube.controlplane import SCHEDULER, is_control_plane
from core.models import (
    DISABLED,
    NODE_DISK,
    TAKEN_OVER,
    Cluster,
    ClusterObject,
    Component,
    EtcdMember,
    Fault,
    ImageRecord,
    JournalEntry,
    KernelTable,
    Revision,
    SavedCheckpoint,
    VolumeContent,
)
from core.simulator.engine.history.checkpoints import opened
from core.simulator.engine.history.past import Then, cluster_then, faults_then, last_entry, position_at, rows_then
from core.simulator.engine.history.skips import active_skip
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, Table, take
from core.simulator.faults.controllers import EDITS, loop_of

ON_DISKS: tuple[type[Model], ...] = (*NODE_DISK, VolumeContent)
NOTHING = Table((), ())
DUST = 1e-3  # seconds: the rounding error of a time that is computed from the cluster's start


@dataclass(frozen=True, slots=True)
class Rewound:
    """A rebuilt past state. `disks` is the virtual time of the node disks, or None if no checkpoint has them."""

    checkpoint: Checkpoint
    disks: float | None


def rewound(cluster: Cluster, time: float) -> Rewound:
    """The cluster as it was at the virtual `time`. Raises core.simulator.engine.history.past.Forgotten."""
    present = take(cluster)
    then, kept = position_at(cluster, time), kept_before(cluster, time)
    disks = opened(kept).parts if kept is not None else lasting_files_of(present, is_kubeadm=cluster.is_kubeadm)
    members, _ = members_at(cluster.pk, then.seq, last_entry(cluster, then), faults_then(cluster, then))
    happened = (row for row in present.parts[JournalEntry] if row["seq"] <= then.seq)
    changes = list(changes_then(present.parts[Revision], then.revision, members))
    parts: dict[type[Model], Table] = {
        Revision: table_of(changes),
        ClusterObject: table_of(objects_of(changes)),
        JournalEntry: table_of(happened),
        **{model: disks.get(model, NOTHING) for model in ON_DISKS},
        ImageRecord: images_of(present.parts[ImageRecord], disks.get(ImageRecord, NOTHING)),
        EtcdMember: table_of(map(row_of_member, members)),
        Component: table_of(map(row_of, rows_then(Component, cluster, then))),
        Fault: table_of(faults_of(present.parts[Fault], time)),
    }
    if cluster.is_kubeadm:
        edits = controller_edits(present.parts[Fault], time, kept.time if kept else present.time)
        parts[Component] = table_of(with_edits(row, edits) for row in parts[Component])
    nodes = {row["node"] for row in parts[Component]}  # a machine may have been deleted since the disks were saved
    parts |= {model: table_of(row for row in parts[model] if row["node"] in nodes) for model in NODE_DISK}
    return Rewound(Checkpoint(time, own_then(present.cluster, cluster, then), parts), kept.time if kept else None)


def controller_edits(faults: Table, time: float, saved_at: float) -> dict[str, bool]:
    """Return the edits of `--controllers` that a manifest from the time `saved_at` may need to be that of `time`."""
    rows = [row for row in faults if row["kind"] in (DISABLED, TAKEN_OVER) and row["target"] != SCHEDULER]
    maybe_off = (row for row in rows if row["since"] - DUST <= saved_at <= (row["healed"] or inf) + DUST)
    off = (row for row in rows if row["since"] <= time < (row["healed"] or inf))
    return {loop_of(row["target"]): True for row in maybe_off} | {loop_of(row["target"]): False for row in off}


def with_edits(component: dict[str, Any], edits: dict[str, bool]) -> dict[str, Any]:
    """Return a row that asks for these edits, if it is the machine of a control plane node."""
    if not edits or component["kind"] != "node" or not is_control_plane(component["node"]):
        return component
    settings = orjson.loads(component["settings"]) | {EDITS: edits}
    return component | {"settings": orjson.dumps(settings).decode()}


def images_of(present: Table, earlier: Table) -> Table:
    """Return today's built images, which have no history, with the layers that the earlier disks may need."""
    layers = (row for row in earlier if row["kind"] == ImageRecord.Kind.LAYER)
    contents = {(row["kind"], row["name"]): row["content"] for row in (*layers, *present)}
    return Table(("kind", "name", "content"), tuple((*key, content) for key, content in contents.items()))


def lasting_files_of(present: Checkpoint, *, is_kubeadm: bool) -> dict[type[Model], Table]:
    """Return the current files that no kubelet can create again, for a time before the first checkpoint.

    These are the persistent volumes and, for static Pods, the nodes' files with the record of moved manifests.
    """
    dropped = (OWN, IN_MEMORY) if is_kubeadm else (OWN, IN_MEMORY, NODE)
    return {
        VolumeContent: table_of(row for row in present.parts[VolumeContent] if not row["key"].startswith(dropped)),
        KernelTable: table_of(row for row in present.parts[KernelTable] if row["name"] == Servers.key),
    }


def kept_before(cluster: Cluster, time: float) -> SavedCheckpoint | None:
    """The last checkpoint by then, of this life of the cluster: of one that it had before it was put back, the newest
    revision is not in its history."""
    found = SavedCheckpoint.objects.filter(cluster=cluster, time__lte=time + DUST).order_by("-revision").defer("packed")
    lived = Revision.objects.filter(cluster=cluster, revision__gt=0)
    return next((kept for kept in found if lived.filter(revision=kept.revision).exists()), None)


def changes_then(table: Table, revision: int, members: Sequence[Member]) -> Iterable[dict[str, Any]]:
    """The history up to `revision`, the entries by which leaders opened their terms, and those that awaited a quorum."""
    last, commit = max(member.log.last_index for member in members), max(member.log.commit for member in members)
    for row in table:
        if row["revision"] <= revision if row["revision"] is not None else not row["key"] and row["index"] <= last:
            yield row
        elif row["index"] > commit and any(member.log.term(row["index"]) == row["term"] for member in members):
            yield row | {"revision": None, "prev_revision": 0, "create_revision": 0, "version": 0}


def objects_of(changes: Iterable[dict[str, Any]]) -> Iterable[dict[str, Any]]:
    """The newest version of each key that is left."""
    newest: dict[str, dict[str, Any]] = {}
    for row in sorted((row for row in changes if row["revision"] is not None), key=lambda row: row["revision"]):
        newest[row["key"]] = row
    for key, row in newest.items():
        if row["value"] is not None:
            meta = orjson.loads(row["value"])["metadata"]
            named = {"name": meta["name"], "namespace": meta.get("namespace", ""), "uid": meta["uid"]}
            same = ("resource", "revision", "create_revision", "version", "value")
            yield {"key": key} | named | {name: row[name] for name in same}


def faults_of(table: Table, time: float) -> Iterable[dict[str, Any]]:
    """What was broken by then, and still was if it was healed later."""
    for row in table:
        if row["since"] <= time:
            yield row | {"healed": row["healed"] if (row["healed"] or time + 1) <= time else None}


def own_then(own: Table, cluster: Cluster, then: Then) -> Table:
    """Return the cluster's own row. Its clock is no faster than normal, so that a fork does not run away."""
    was = cluster_then(cluster, then)
    if skip := active_skip(was, until=then.seq):
        was.speed, was.paused = skip.speed_after, skip.paused_after
    numbers = {name: min(getattr(was, name), then.revision) for name in ("compacted", "forgotten")}
    clock = {"speed": min(was.speed, 1.0), "paused": was.paused}
    settings = {name: orjson.dumps(getattr(was, name)).decode() for name in ("admission", "etcd")}
    return own.with_values(revision=then.revision, journal_seq=then.seq, **settings, **numbers, **clock)


def row_of(found: Model) -> dict[str, Any]:
    """A model instance as the database holds it."""
    values = {field.attname: getattr(found, field.attname) for field in found._meta.concrete_fields}
    return {name: orjson.dumps(value).decode() if isinstance(value, dict) else value for name, value in values.items()}


def row_of_member(member: Member) -> dict[str, Any]:
    """As its transaction would have written it."""
    names = COLUMNS.replace('"', "").split(", ")
    return dict(zip(names, member.row(), strict=True)) | {"applied": member.log.commit}


def table_of(rows: Iterable[dict[str, Any]]) -> Table:
    """Rows of the same columns."""
    found = list(rows)
    return Table(tuple(found[0]), tuple(tuple(row.values()) for row in found)) if found else NOTHING
