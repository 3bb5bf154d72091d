"""Reads the status of a cluster: its clock, etcd, components, nodes and failing control loops.

The status needs neither the cluster's API nor its lock, so it is always available.
"""

from collections.abc import Iterable
from typing import Any

import orjson
from django.db.models import QuerySet

from core.kubernetes.etcd import group_status
from core.lib.impairments import ETCD, IMPAIRMENTS
from core.lib.kube.controlplane import DISABLED_LOOPS, node_of
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import is_true
from core.lib.kube.times import timestamp
from core.lib.language import marked, tr
from core.models import TAKEN_OVER, Cluster, ClusterObject, Component, Failure, Fault, ProxyMode, State
from core.models.prepared import prepared
from core.simulator.engine import pacing
from core.simulator.engine.clock import wall_time

Status = dict[str, Any]

NOSPACE = "nospace"
MANUAL_ROLES = "manual_roles"
FAILURE = ("component", "node", "loop", "key", "keys", "error", "since", "tries", "next_try")


def cluster_status(cluster: Cluster, *, nodes: bool = True) -> Status:
    """The shape of `manage.py status --json`, with the log tails and faults besides.

    Without `nodes` no node's object is read, for those who ask many times a second."""
    cluster.reread()
    components, faults, failures = _components(cluster.pk), _faults(cluster.pk), _failures(cluster.pk)
    wall = wall_time()
    status = described(cluster, cluster.virtual_time(wall), group_status(cluster.pk), components, faults, failures)
    status["clock"]["actual_speed"] = pacing.actual_speed(cluster, wall)
    return status | {"nodes": _nodes(cluster, components)} if nodes else status


@prepared
def _components(cluster_id: int) -> QuerySet[Component]:
    return Component.objects.filter(cluster_id=cluster_id).order_by("id")


@prepared
def _faults(cluster_id: int) -> QuerySet[Fault]:
    return Fault.open(cluster_id)


@prepared
def _failures(cluster_id: int) -> QuerySet[Failure]:
    return Failure.objects.filter(cluster_id=cluster_id)


def etcd_status(cluster: Cluster) -> Status:
    """The part that changes with every write."""
    return _with_machines(cluster, group_status(cluster.pk))


def _with_machines(cluster: Cluster, etcd: Status) -> Status:
    if not cluster.is_kubeadm:
        return etcd
    return etcd | {"members": [member | _machine(cluster, member["name"]) for member in etcd["members"]]}


def _machine(cluster: Cluster, target: str) -> Status:
    """The control plane node on which `target` runs as a static Pod, if it does."""
    return {"machine": node} if cluster.is_kubeadm and (node := node_of(target)) else {}


def described(
    cluster: Cluster,
    now: float,
    etcd: Status,
    components: Iterable[Component],
    faults: Iterable[Fault],
    failures: Iterable[Failure],
) -> Status:
    """The status that these rows come to."""
    faults = list(faults)
    return _manual_roles(faults) | {
        "name": cluster.name,
        "revision": cluster.revision,
        "profile": cluster.profile,
        "layout": cluster.layout,
        "options": cluster.option_fields,
        "without": list(cluster.missing_addons),
        "clock": {"now": now, "speed": cluster.speed, "paused": cluster.stands, "asleep": cluster.asleep is not None},
        "etcd": _with_machines(cluster, etcd),
        "components": [_component(row) | _machine(cluster, row.target) for row in components],
        "nodes": [],
        "faults": faults_status(cluster, faults),
        "failures": [{name: getattr(failure, name) for name in FAILURE} for failure in failures],
    }


def _manual_roles(faults: list[Fault]) -> Status:
    taken = {fault.target for fault in faults if fault.kind == TAKEN_OVER}
    return {MANUAL_ROLES: [role.value for role in ManualRole if role.target in taken]} if taken else {}


def faults_status(cluster: Cluster, faults: Iterable[Fault]) -> list[Status]:
    """Describe the active faults. An impairment also has its `amount`, and that amount as a user types it, `value`.

    etcd's NOSPACE alarm is listed too, although it has no row and no start time. A manual role is not.
    """
    alarm = [{"kind": NOSPACE, "target": ETCD, "peer": "", "since": None}] if cluster.etcd.get("alarms") else []
    return [*(_fault(fault) for fault in faults if fault.kind != TAKEN_OVER), *alarm]


def _fault(fault: Fault) -> Status:
    status = {"kind": fault.kind, "target": fault.target, "peer": fault.peer, "since": fault.since}
    if fault.settings:
        status["settings"] = fault.settings
    if impairment := IMPAIRMENTS.get(fault.kind):
        return status | {"amount": fault.amount, "value": impairment.format(fault.amount)}
    return status


def holds(member: Status, index: int, term: int) -> bool:
    """Whether a member has entry (index, term), by its log's runs of equal terms; what is older is in its snapshot."""
    runs: list[tuple[int, int, int]] = member["runs"]
    return index <= member["snapshot_index"] or any(one == term and first <= index <= last for one, first, last in runs)


def _component(row: Component) -> Status:
    """`mode` and `disabled_loops` only where they are out of the ordinary."""
    status = {"name": row.target, "kind": row.kind, "node": row.node, "state": row.state, "since": row.since}
    disabled = row.settings.get(DISABLED_LOOPS)
    if disabled and isinstance(disabled, list):
        status[DISABLED_LOOPS] = disabled
    return status if row.mode == ProxyMode.IPTABLES else status | {"mode": row.mode}


def _nodes(cluster: Cluster, components: list[Component]) -> list[Status]:
    rows = ClusterObject.objects.filter(cluster=cluster, resource="nodes").values_list("name", "value")
    ready = {name: is_true(orjson.loads(value), "Ready") for name, value in rows}
    return [
        {"name": row.node, "ready": ready.get(row.node, False), "state": row.state}
        for row in components
        if row.kind == "node"
    ]


def _but(etcd: Status) -> str:
    """The verdict in words, where counting those that run would mislead."""
    return "" if etcd["quorum"] and etcd["together"] == etcd["alive"] else f"; {etcd['say']}"


def _slow_clock(clock: Status) -> list[str]:
    """A line about a clock that runs below the chosen speed."""
    actual_speed = clock.get("actual_speed", clock["speed"])
    if clock["paused"] or actual_speed >= clock["speed"]:
        return []
    if actual_speed == 0:
        return ["clock: stopped, waiting for the worker process"]
    return [f"clock: running at {actual_speed:g}× because the server cannot keep up"]


def as_text(status: Status) -> str:
    """For the terminal."""
    clock, etcd = status["clock"], status["etcd"]
    pace = "suspended" if clock["asleep"] else "paused" if clock["paused"] else f"{clock['speed']:g}×"
    lines = [
        f"{status['name']}  revision {status['revision']}  {timestamp(clock['now'])}  {pace}",
        f"etcd: {'quorum' if etcd['quorum'] else 'NO QUORUM'}, leader {etcd['leader'] or 'none'}{_but(etcd)}",
    ]
    lines[1:1] = _slow_clock(clock)
    for member in etcd["members"]:
        lines.append(
            f"  {member['name']:10} {member['state']:8} {member['role'] or '-':10} term {member['term']}"
            f"  commit {member['commit']}  applied {member['applied']}"
        )
    for row in status["components"]:
        if row["kind"] != "node" and (not row["node"] or row["state"] != State.RUNNING or "mode" in row):
            lines.append(f"{row['name']:32} {row['state']:8} {row.get('mode', '')}".rstrip())
    for node in status["nodes"]:
        lines.append(f"{node['name']:32} {node['state']:8} {'Ready' if node['ready'] else 'NotReady'}")
    for fault in status["faults"]:
        words = ("fault:", fault["kind"], fault["target"], fault["peer"], fault.get("value"))
        lines.append(" ".join(filter(None, words)))
    lines += [f"taken over: {ManualRole(name).target}" for name in status.get(MANUAL_ROLES, ())]
    lines += [f"failed: {failure_text(failure)}" for failure in status["failures"]]
    return "\n".join(lines)


def failure_text(failure: Status) -> str:
    """Which loop fails, at what, since when, when it is tried again: one sentence for terminal and page."""
    where = "/".join(filter(None, (failure["component"], failure["node"])))
    if not failure["loop"]:
        template = marked("{where} has not been running since {since}")
    elif not failure["key"]:
        template = marked("{loop} ({where}) has not been running since {since}")
    elif failure["keys"] > 1:
        template = marked("{loop} ({where}) has been failing on {key} and {more} more since {since}")
    else:
        template = marked("{loop} ({where}) has been failing on {key} since {since}")
    since, again = timestamp(failure["since"]), timestamp(failure["next_try"])
    what = tr(template, loop=failure["loop"], where=where, key=failure["key"], more=failure["keys"] - 1, since=since)
    message = marked("{what}: {error}; attempts: {tries}, next retry at {again}")
    return tr(message, what=what, error=failure["error"], tries=failure["tries"], again=again)
