"""The rows of the text view's tables. Each row summarizes what a panel shows in detail."""

from collections import Counter
from collections.abc import Callable
from dataclasses import replace
from functools import cache
from typing import Any, NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.why.availability import panel_of
from core.analysis.why.node import heartbeat
from core.journal.terms import term
from core.lib.kube.grouping import group_by
from core.lib.kube.nodes import pressures
from core.lib.kube.objects import key_of
from core.lib.kube.taints import taints_of
from core.lib.language import marked, tr
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.status import failure_text
from core.web.dashboard.fix_offers import FixOffer, fix_offer
from core.web.dashboard.inspect import last_work, traffic, unmet_references
from core.web.dashboard.inspect.controller import facts as controllers
from core.web.dashboard.inspect.controller.words import did
from core.web.dashboard.inspect.impairments import active_faults
from core.web.dashboard.inspect.member import facts as members
from core.web.dashboard.inspect.member.words import standing
from core.web.dashboard.inspect.node.facts import registered
from core.web.dashboard.inspect.node_pools import pool_acts, pools_in
from core.web.dashboard.inspect.notice_rows import NoticeRow, notice_rows
from core.web.dashboard.inspect.panel import Act, lifecycle
from core.web.dashboard.inspect.pod.brief import brief
from core.web.dashboard.inspect.request import facts as requests
from core.web.dashboard.inspect.request.words import subject, took
from core.web.dashboard.inspect.service import facts as services
from core.web.dashboard.inspect.silence import APISERVER, stale, unreachable_nodes
from core.web.dashboard.inspect.text_view.desired_state import undone_work
from core.web.dashboard.inspect.text_view.tunnels import tunnels
from core.web.dashboard.inspect.text_view.users import user_statuses
from core.web.dashboard.inspect.volume import facts as volumes
from core.web.dashboard.inspect.volume import words as volume_words
from core.web.dashboard.inspect.workers.facts import drivers
from core.web.dashboard.inspect.workers.panel import WorkerRow, worker_row
from core.web.dashboard.inspect.workload import facts as workloads
from core.web.dashboard.inspect.workload import words as workload_words
from core.web.dashboard.object_notices import shown_notices

REQUESTS_SHOWN = 8
PODS_SHOWN = 300
DISKS_READ = 6  # for the last work of node components, each time the tables reload
FIXES_OFFERED = 3  # for notices; each offer detects the problems again, and panels have the others
ON_NODES = ("kubelet", "runtime", "kube-proxy")
SIMULATED = marked(
    "Container processes are simulated: no real program runs, and their output and resource usage are generated."
)
IN_DRILL = marked(
    "During a drill, this page shows only what kubectl would show. The explanations return with the debrief."
)


@isolating
def tables(view: ClusterView, only: frozenset[str] | None = None) -> dict[str, Any]:
    """Every table by the name its template knows it by. With `only`, the tables of objects have just these subjects."""

    def is_shown(subject: str) -> bool:
        return only is None or subject in only

    status, pods, unheard = view.status, view.objects.all("pods"), unreachable_nodes(view)
    pods = [pod for pod in pods if is_shown(f"pod/{key_of(pod)}")]
    counted, paths = traffic.of_cluster(view)
    undone, more_undone = undone_work(view, only)
    return {
        "status": status,
        "notes": (tr(IN_DRILL),) if EXPLANATIONS in view.hidden else stale(view),
        "members": [member(view, row["name"]) for row in status["etcd"]["members"] if "fog" not in row],
        "cuts": [cut(ends) for ends in view.cuts],
        "impairments": list(active_faults(view)),
        "failures": list(map(failure_text, status["failures"])),
        "components": [
            (part, () if part.hidden_reason else lifecycle(part.target, part.state))
            for part in view.parts.values()
            if not part.node
        ],
        "nodes": [node for node in nodes(view) if is_shown(f"node/{node.name}")],
        "pools": [(pool, list(pool_acts(view, key_of(pool).name))) for pool in pools_in(view)],
        "workloads": [
            (one, workload_words.tally(one), workload_words.is_lacking(one))
            for one in workloads.every(view)
            if is_shown(f"object/{one.resource}/{one.key}")
        ],
        "offers_scaling": not (view.hidden or view.is_past),
        "undone_work": None if view.hidden else undone,
        "more_undone_work": more_undone,
        "pods": [brief(pod, unheard) for pod in pods[:PODS_SHOWN]],
        "more_pods": max(0, len(pods) - PODS_SHOWN),
        "unmet_references": unmet_references.of_cluster(view, only),
        "noticed_objects": noticed_objects(view, is_shown),
        "simulated": tr(SIMULATED),
        "services": [one for one in services.every(view) if is_shown(f"service/{one.key}")],
        "tunnels": [each for each in tunnels(view) if is_shown(f"pod/{each.pod}")],
        "users": user_statuses(view),
        "counted": counted,
        "paths": paths,
        "connections": traffic.connections(view),
        "volumes": [
            (one, volume_words.tally(one), volume_words.is_lacking(one))
            for one in volumes.every(view)
            if is_shown(one.subject)
        ],
        "loops": [
            (loop, did(loop.last) if loop.last else "")
            for manager in controllers.MANAGERS
            for loop in controllers.loops(view, manager)
        ],
        "last_actions": last_actions(view, is_shown),
        "workers": workers(view),
        "requests": [(one, subject(one), took(one, status["clock"])) for one in requests.newest(view, REQUESTS_SHOWN)],
    }


def noticed_objects(
    view: ClusterView, is_shown: Callable[[str], bool]
) -> list[tuple[tuple[NoticeRow, ...], FixOffer | None]]:
    """Return the notices of each object, and its search for a fix."""
    notices = [each for each in shown_notices(view) if is_shown(each.subject)]
    correctable = (each.subject for each in notices if each.clause.mismatch and each.clause.mismatch.correction)
    offers = {address: fix_offer(view, address) for address in list(dict.fromkeys(correctable))[:FIXES_OFFERED]}
    by_subject = group_by(notice_rows(view, notices), lambda row: row.subject)
    return [(tuple(rows), offers.get(address)) for address, rows in by_subject.items()]


class LastActions(NamedTuple):
    """The name, the panel and the last work of each component, and the number of nodes that are left out."""

    rows: list[tuple[str, str, last_work.LastWork]]
    omitted: int = 0


def last_actions(view: ClusterView, is_shown: Callable[[str], bool]) -> LastActions:
    """Return the rows of the control plane, and those of the first nodes that Find has matched."""
    if view.hidden:
        return LastActions([])
    view = replace(view, disk=cache(view.disk))
    processes = [part for part in view.parts.values() if part.kind != "node"]
    rows = [("etcd", "etcd/", last_work.of_store(view))]
    for kind, part in {part.kind: part for part in processes if part.kind not in ON_NODES}.items():
        rows.append((kind, panel_of(kind), last_work.of_component(view, part)))
    on_nodes = [part for part in processes if part.kind in ON_NODES]
    on_nodes = [part for part in on_nodes if is_shown(panel_of(part.target)) or is_shown(f"node/{part.node}")]
    names = list(dict.fromkeys(part.node for part in on_nodes))
    for part in on_nodes:
        if part.node in names[:DISKS_READ]:
            rows.append((part.target, panel_of(part.target), last_work.of_component(view, part)))
    return LastActions(rows, len(names[DISKS_READ:]))


def member(view: ClusterView, name: str) -> tuple[members.Member, str, tuple[Act, ...]]:
    """An etcd member, its role in words, and its buttons."""
    found = members.read(view, name)
    return found, standing(found), lifecycle(name, found.state)


def cut(ends: frozenset[str]) -> tuple[str, tuple[Act, ...]]:
    """A cut wire, and the button that joins it."""
    one, other = sorted(ends, reverse=True)
    return f"{one} – {other}", (Act("heal", one, other),)


class Node(NamedTuple):
    """`broken` names what does not run on it, and what it is short of; `state` is empty when there is no such machine."""

    name: str
    word: str
    state: str
    beat: float | None
    pods: int
    broken: str
    acts: tuple[Act, ...]


def nodes(view: ClusterView) -> list[Node]:
    """Machines first, then objects that no machine stands for."""
    pods = Counter(pod["spec"].get("nodeName", "") for pod in view.objects.all("pods"))
    objects = {key_of(obj).name: obj for obj in view.objects.all("nodes")}
    machines = {part.node: part for part in view.parts.values() if part.kind == "node"}
    broken: dict[str, list[str]] = {}
    for part in view.parts.values():
        if part.node and part.kind != "node" and not part.runs:
            broken.setdefault(part.node, []).append(f"{part.kind} {term(part.state)}")
        if frozenset((part.target, APISERVER)) in view.cuts:
            broken.setdefault(part.node, []).append(tr("partitioned from the API server"))
    for name, obj in objects.items():
        broken.setdefault(name, []).extend(pressures(obj))
        broken[name] += [each["key"] for each in taints_of(obj) if each["key"].endswith("ClusterAutoscaler")]
        if name in view.starved and not view.hidden:
            broken[name].append(tr("starved (model)"))
    rows = []
    for name in dict.fromkeys((*machines, *objects)):
        machine = machines.get(name)
        status = registered(objects.get(name))
        state = machine.word if machine else ""
        problems = ", ".join(broken.get(name, ()))
        acts = lifecycle(f"node/{name}", machine.state) if machine and not machine.hidden_reason else ()
        rows.append(Node(name, status, state, heartbeat(view, name), pods[name], problems, acts))
    return rows


def workers(view: ClusterView) -> list[WorkerRow]:
    """Return the row of this cluster's worker. A past state has none."""
    if view.is_past:
        return []
    return [worker_row(one) for one in drivers(view.cluster, WallClock().wall()) if one.is_own]
