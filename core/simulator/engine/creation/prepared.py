"""The prepared state of a `managed` cluster: its built-in objects, and what its components do in their first instant.

Clusters of one shape differ in that instant only in its time, their UUIDs and etcd's first election. So a new cluster
holds its own election, and commits the writes of a checkpoint with its own time and UUIDs. The checkpoint has no Pods,
Secrets or objects of an exercise, and the new cluster takes nothing from its `Cluster` row, which holds the signing key.
"""

import re
from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from random import Random
from typing import Any

import orjson

from core.kubernetes.client.leaderelection import LeaderElection, process_id
from core.kubernetes.client.recorder import time_in_name
from core.kubernetes.controllers.cluster import rootca
from core.kubernetes.etcd import Change, Group, Op
from core.lib.kube.names import uid
from core.lib.kube.objects import Obj
from core.lib.kube.times import micro_timestamp, timestamp
from core.models import Cluster, ClusterObject, EtcdMember, JournalEntry, Revision
from core.models.fields import dump_json
from core.simulator.engine.clock import ManualClock, wall_time
from core.simulator.engine.components import Unit, desired_units
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, Table, put_parts, take
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host

TIME = 1_767_225_601.25  # of the checkpoint; no periodic timer is due then
OWNER = "prepare"
UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
TIME_FORMATS = (timestamp, micro_timestamp, time_in_name, repr)
VARIABLE = re.compile(f"({'|'.join([UUID, *(re.escape(text(TIME)) for text in TIME_FORMATS)])})")
WRITTEN_BY_ETCD = frozenset({ClusterObject, EtcdMember, JournalEntry})
CREATED_BY_COMPONENTS = frozenset({"Node", "CSINode", "Lease"})


def may_contain(obj: Obj) -> bool:
    """Return whether a component may have created this object already. An exercise that brings it must start unprepared."""
    return obj["kind"] in CREATED_BY_COMPONENTS or obj["metadata"].get("name") == rootca.NAME


class PreparedState:
    """Runs the components of `cluster`, which was created at `TIME`, and keeps the result."""

    def __init__(self, cluster: Cluster) -> None:
        checkpoint = _boot(cluster)
        parts = {model: table for model, table in checkpoint.parts.items() if table.rows}
        writes = [row for row in parts.pop(Revision) if row["key"]]
        self._ops = [_op(row) for row in sorted(writes, key=lambda row: row["revision"])]
        self._parts = parts
        self._seed = cluster.seed
        components = list(cluster.components.all())
        self._units = desired_units(components)
        self._pieces: dict[str, list[str]] = {}

    def apply(self, cluster: Cluster) -> None:
        """Fill a new cluster that has only its etcd members, in the transaction that creates it."""
        fill = partial(self._fill, self._values_for(cluster))
        ops = [
            replace(op, key=fill(op.key), name=fill(op.name), uid=fill(op.uid), value=fill(text).encode())
            for op, text in self._ops
        ]

        def cell(value: Any) -> Any:
            if isinstance(value, str | dict | list):
                return fill(value if isinstance(value, str) else dump_json(value))
            return cluster.started if value == TIME else value

        parts = {
            model: Table(table.columns, tuple(tuple(map(cell, row)) for row in table.rows))
            for model, table in self._parts.items()
        }
        put_parts(parts, cluster)
        with Group(cluster.pk, lambda row: row.started).transaction() as transaction:
            outcomes = transaction.propose(ops)
            assert all(isinstance(outcome, Change) for outcome in outcomes), "a new etcd commits every write"

    def _values_for(self, cluster: Cluster) -> dict[str, str]:
        """Return the replacements for matches of `VARIABLE`. A node's boot ID stays, because it follows from its name."""
        random = Random(f"{cluster.seed}:prepared")
        values = {op.uid: uid(random) for op, _ in self._ops}
        values.update((text(TIME), text(cluster.started)) for text in TIME_FORMATS)
        values.update(zip(_leaders(self._units, self._seed), _leaders(self._units, cluster.seed), strict=True))
        return values

    def _fill(self, values: dict[str, str], text: str) -> str:
        if text not in self._pieces:
            self._pieces[text] = VARIABLE.split(text)
        pieces = self._pieces[text].copy()
        pieces[1::2] = [values.get(found, found) for found in pieces[1::2]]
        return "".join(pieces)


def _boot(cluster: Cluster) -> Checkpoint:
    host = Host(cluster.pk, ManualClock(TIME, wall_time), OWNER)
    Driver(host).drive(until=TIME)
    host.transport.execute((), host.save)
    return take(cluster, without=WRITTEN_BY_ETCD, now=TIME)


def _op(row: dict[str, Any]) -> tuple[Op, str]:
    """Return the write of a `Revision` row, and its value as text."""
    meta = orjson.loads(row["value"])["metadata"]
    names = meta.get("namespace", ""), meta["name"], meta["uid"]
    return Op(row["key"], None, row["expected"], row["resource"], *names, row["actor"], row["cause"]), row["value"]


def _leaders(units: Iterable[Unit], seed: int) -> list[str]:
    """Return the UUIDs by which the scheduler and the controller manager recognize their own Leases."""
    return [
        process_id(unit.random(seed, factory))
        for unit in units
        for factory in unit.loops
        if issubclass(factory, LeaderElection)
    ]
