"""A moment of a cluster, set by hand: what panels read without a database, and in no time.

`scene(make_node("worker-1").obj(), states={"kubelet/worker-1": "stopped"})` is one with a node whose kubelet is stopped.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView, EventT, Past, WatchState
from core.journal.events.base import JournalEvent
from core.kubernetes.runtime import Disk
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.resources import find_by_kind
from core.lib.kube.times import timestamp
from core.models import Cluster

NOW = 1_767_225_600.0  # 2026-01-01T00:00:00Z
LONG = 60.0  # seconds for which everything has been as it is
CONTROL_PLANE = ("apiserver", "controller-manager", "scheduler", "cloud-controller-manager")
ON_NODES = ("kubelet", "runtime", "kube-proxy")


class Shelf:
    """Objects by hand, found as in a watch cache."""

    def __init__(self, objects: Iterable[Obj]) -> None:
        self.objects = {(resource_of(obj), key_of(obj)): obj for obj in objects}

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        return self.objects.get((resource, Key(namespace, name)))

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        found = [(key, obj) for (kind, key), obj in self.objects.items() if kind == resource]
        return [
            obj for key, obj in sorted(found, key=lambda row: row[0]) if not namespace or key.namespace == namespace
        ]


def resource_of(obj: Obj) -> str:
    row = find_by_kind(obj["apiVersion"], obj["kind"])
    assert row, f"{obj['kind']} is no resource"
    return row.name


def scene(
    *objects: Obj,
    machines: Iterable[str] = ("worker-1",),
    standbys: Iterable[str] = (),
    states: Mapping[str, str] | None = None,
    modes: Mapping[str, str] | None = None,
    cuts: Iterable[tuple[str, str]] = (),
    members: Iterable[dict[str, Any]] | None = None,
    journal: Iterable[Past[Any]] = (),
    disks: Iterable[Disk] = (),
    watching: WatchState | None = None,
    **status: Any,
) -> ClusterView:
    """All runs but what `states` says; `cuts` are cut wires; of `status` comes what else is out of the ordinary."""
    kept = {disk.node: disk for disk in disks}
    written = sorted(journal, key=lambda past: past.age)

    def newest(*kinds: type[EventT], most: int, **fields: Any) -> list[Past[EventT]]:
        found = [past for past in written if isinstance(past.event, kinds)]
        return [past for past in found if fields.items() <= past.event.to_wire().items()][:most]

    usual = {
        "clock": {"now": NOW, "speed": 1.0, "paused": False},
        "etcd": etcd([member("etcd-0", "leader"), member("etcd-1"), member("etcd-2")] if members is None else members),
        "components": [
            row | ({"mode": modes[row["name"]]} if modes and row["name"] in modes else {})
            for row in components(machines, standbys, states or {})
        ],
        "faults": [{"kind": "partition", "target": a, "peer": b, "since": NOW - LONG} for a, b in cuts],
        "failures": [],
    }
    cluster = Cluster(name="lab", seed=1, revision=100)
    return ClusterView(
        cluster,
        NOW,
        usual | status,
        Shelf(objects),
        newest,
        lambda node: kept.get(node) or Disk(node),
        lambda: watching or WatchState(),
    )


def components(machines: Iterable[str], standbys: Iterable[str], states: Mapping[str, str]) -> Iterable[dict[str, Any]]:
    """The rows of the control plane, then each machine's with what runs on it."""
    rows = [(kind, kind, "") for kind in CONTROL_PLANE] + [(f"{kind}-2", kind, "") for kind in standbys]
    for node in machines:
        rows += [(f"{kind}/{node}", kind, node) for kind in ("node", *ON_NODES)]
    for name, kind, node in rows:
        yield {"name": name, "kind": kind, "node": node, "state": states.get(name, "running"), "since": NOW - LONG}


def etcd(members: Iterable[dict[str, Any]], **more: Any) -> dict[str, Any]:
    """The group's status as it follows from its members'."""
    rows = list(members)
    needed = len(rows) // 2 + 1
    leaders = [row["name"] for row in rows if row["role"] == "leader" and len(row["hears"]) >= needed]
    quorum = any(len(row["hears"]) >= needed for row in rows)
    found = {
        "members": rows,
        "total": len(rows),
        "needed": needed,
        "quorum": quorum,
        "leader": leaders[0] if leaders else None,
    }
    return found | {"say": "as it is", "tone": "ok" if quorum else "bad"} | more


def member(name: str, role: str | None = "follower", **more: Any) -> dict[str, Any]:
    """One member of three, in term 2, that hears the others and follows etcd-0."""
    usual = {
        "state": "running",
        "blank": False,
        "votes": True,
        "groups": [],
        "follows": "etcd-0",
        "term": 2,
        "vote": "etcd-0",
        "timer": None if role in (None, "leader") else {"of": 1.3, "left": 1.3},
        "commit": 9,
        "last_index": 9,
        "log": [(8, 2, "/registry/pods/default/a"), (9, 2, "")],
        "runs": [(1, 5, 7), (2, 8, 9)],
        "snapshot_index": 4,
        "match": {"etcd-1": 9, "etcd-2": 9} if role == "leader" else {},
        "hears": ["etcd-0", "etcd-1", "etcd-2"],
    }
    return {"name": name, "role": role} | usual | more


def past(event: JournalEvent, age: float = 1.0, seq: int = 0) -> Past[Any]:
    """Something that happened `age` seconds ago."""
    return Past(seq, age, event)


def stamp(ago: float) -> str:
    """The moment `ago` seconds ago in the wire format."""
    return timestamp(NOW - ago)
