"""Writes the commands that inject a cluster's faults again: from the journal, and from their rows if it lacks them."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.effects import Decoder, Key, key_of, started_by
from core.journal.events import Effect, Intervened
from core.journal.fault_verbs import FAULT_VERBS, KILLED, UNDO
from core.lib.impairments import IMPAIRMENTS
from core.lib.impairments.impairment import owner_of
from core.lib.kube.controlplane import KUBE_PROXY, kind_of, with_static_pods
from core.lib.kube.node_pools import POOL_FAULTS
from core.models import (
    DISABLED,
    DROP,
    LOAD,
    NO_PREVOTE,
    PARTITION,
    SHORTAGE,
    TAKEN_OVER,
    Cluster,
    Fault,
    JournalEntry,
    State,
)
from core.simulator.faults.stacked_etcd import implied
from core.teaching.history_scripts.history import FaultEvent, History
from core.teaching.history_scripts.timeline import NOTICE_SECONDS, Step
from core.teaching.scripts.virtual_cluster import VirtualCluster

STOPS: dict[str, tuple[str, str]] = {
    FAULT_VERBS[verb].starts: (verb, FAULT_VERBS[verb].undo) for verb in ("kill", "pause")
}
FAULTS = {kind: UNDO[kind].undo for kind in (PARTITION, SHORTAGE, LOAD)}
"""The kind of a fault, which is also its verb, and the verb that ends it."""
STOPS_API = re.compile(r"\w+ (etcd|apiserver|node/control-plane)\b")
POD = re.compile(r"(?<= pod/)([^/\s]+/[^/\s]+)")
EVENTS_MAX = 25  # each can need a wait and the look-up of a Pod
LASTING_VERBS = ("terminate", "relist", "replicate")  # they start no fault, but change what follows
COMMANDS = {
    TAKEN_OVER: "take-over {target}",
    DROP: "drop {target} {peer}",
    NO_PREVOTE: "prevote {target} off",
    "nospace": "fill {target}",
}
"""The faults for which no repair is suggested."""


class FaultCommand(NamedTuple):
    """The commands that start and end an active fault, and the time at which it started. Not all can be ended."""

    inject: str
    repair: str
    since: float


def command_of(event: Intervened) -> str:
    """Return the command that repeats a fault or its end."""
    return f"{event.verb} {event.target} {event.peer}".strip()


def journaled_command(cluster: Cluster, entry: JournalEntry) -> str:
    """Return the command for a fault or a drain that a user has started with a button, or else nothing."""
    if entry.kind == Intervened.kind:
        event = Intervened.from_wire(entry.data)
        is_from_shell = event.by.startswith("root@")  # the command on the node has its own line
        return "" if is_from_shell or _is_automatic(event, Decoder().effects(event)) else command_of(event)
    name = entry.data["node"]
    if entry.data["how"] == "given up":  # `kubectl uncordon` also ends a drain
        node = ClusterView.at(cluster, entry.time).objects.get("nodes", "", name)
        return f"drain node/{name} stop" if node and node["spec"].get("unschedulable") else ""
    return f"drain node/{name}" if entry.data["how"] == "begun" else ""


def _is_automatic(event: Intervened, effects: Iterable[Effect]) -> bool:
    """Chaos Mesh and node pools act by themselves."""
    return event.by == Intervened.BY_POOL or any(owner_of(effect.target, effect.peer) for effect in effects)


def fault_steps(cluster: VirtualCluster, history: History) -> Iterator[Step]:
    """Yield a step for each fault that has a verb. Of too many events, only those of the active faults remain."""
    events = list(_repeatable(history.faults))
    if len(events) > EVENTS_MAX:
        events = _still_active(events)
    for each in events:
        yield Step(each.time, (command_of(each.event),), revision=each.revision + 0.5)
    repeated = {key_of(effect) for each in events for effect in each.effects}
    for line, _, since in fault_commands(cluster):
        verb, target, argument, *_ = *line.split(" ", 2), ""
        if not (effect := started_by(verb, target, argument)) or key_of(effect) not in repeated:
            yield Step(since, (line,), stops_api=bool(STOPS_API.match(line)))


def _repeatable(events: list[FaultEvent]) -> Iterator[FaultEvent]:
    """The end of a fault needs its start."""
    started: set[Key] = set()
    for each in events:
        if _is_automatic(each.event, each.effects):
            continue
        new = {key_of(effect) for effect in each.effects if effect.is_active and effect.kind in (*UNDO, KILLED)}
        if new or each.event.verb in LASTING_VERBS or not started.isdisjoint(map(key_of, each.effects)):
            started |= new
            yield each


def _still_active(events: list[FaultEvent]) -> list[FaultEvent]:
    last = {key_of(effect): (number, effect) for number, each in enumerate(events) for effect in each.effects}
    kept = {number for number, effect in last.values() if effect.is_active and effect.kind in UNDO}
    return [events[number] for number in sorted(kept)]


def fault_commands(cluster: VirtualCluster) -> Iterator[FaultCommand]:
    """Yield the commands of the active faults."""
    rows = Fault.open(cluster.cluster.pk).filter(kind__in=COMMANDS)
    roles = {fault.target for fault in rows if fault.kind == TAKEN_OVER}  # a role stops its processes itself
    yield from (each for each in _common_faults(cluster) if kind_of(each.inject.removeprefix("kill ")) not in roles)
    for fault in rows:
        yield FaultCommand(COMMANDS[fault.kind].format(target=fault.target, peer=fault.peer).strip(), "", fault.since)


def _common_faults(cluster: VirtualCluster) -> Iterator[FaultCommand]:
    row = cluster.cluster
    members = row.members.values_list("name", "state")
    states = [
        *((name, state, cluster.now() - NOTICE_SECONDS) for name, state in members),  # a member stores no time
        *row.components.values_list("target", "state", "since"),
    ]
    stopped = [(target, state, since) for target, state, since in states if state in STOPS]
    with_machine = {each for target, _, _ in stopped for each in with_static_pods(target)[1:] if row.is_kubeadm}
    for target, state, since in stopped:
        follows_pod = row.is_kubeadm and target.startswith(KUBE_PROXY) and state == State.STOPPED
        if target not in with_machine and not follows_pod:
            inject, repair = STOPS[state]
            yield FaultCommand(f"{inject} {target}", f"{repair} {target}", since)
    with_nodes = implied(row.pk) if row.is_kubeadm else {}
    for fault in Fault.open(row.pk).filter(kind__in=FAULTS):
        if (fault.kind, fault.target, fault.peer) in with_nodes:
            continue
        peer = "" if fault.kind == LOAD else f" {fault.peer}"
        repair = f"{FAULTS[fault.kind]} {fault.target}{peer}"
        yield FaultCommand(f"{fault.kind} {fault.target} {fault.peer}", repair, fault.since)
    for fault in Fault.open(row.pk).filter(kind=DISABLED):
        yield FaultCommand(f"disable {fault.target}", f"enable {fault.target}", fault.since)
    for fault in Fault.open(row.pk).filter(kind__in=IMPAIRMENTS, settings__isnull=True):  # no verb takes settings
        impairment = IMPAIRMENTS[fault.kind]
        argument = f"{fault.peer} {impairment.format(fault.amount)}".strip()
        inject = f"{impairment.verb} {fault.target} {argument}".strip()
        yield FaultCommand(inject, f"clear {fault.target} {impairment.clear_argument(argument)}", fault.since)
    for fault in Fault.open(row.pk).filter(kind__in=POOL_FAULTS):  # a learner cannot repair the cloud
        yield FaultCommand(f"{fault.kind} {fault.target} {fault.peer}".strip(), "", fault.since)
