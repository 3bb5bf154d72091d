"""Writes the steps that inject a cluster's faults again: from the journal, and from their rows if it lacks them."""

import re
from collections.abc import Iterator

from core.journal.effects import Key, key_of, started_by
from core.journal.events import Intervened
from core.journal.fault_verbs import KILLED, UNDO
from core.lib.impairments.impairment import owner_of
from core.lib.kube.controlplane import kind_of
from core.models import DROP, NO_PREVOTE, TAKEN_OVER, Fault
from core.teaching.history_scripts.capture import STOPS_API, fault_commands
from core.teaching.history_scripts.history import FaultEvent, History
from core.teaching.history_scripts.timeline import Step
from core.teaching.scripts.virtual_cluster import VirtualCluster

POD = re.compile(r"(?<= pod/)([^/\s]+/[^/\s]+)")
EVENTS_MAX = 25  # each can need a wait and the look-up of a Pod
LASTING_VERBS = ("terminate", "relist", "replicate")  # they start no fault, but change what follows
COMMANDS = {
    TAKEN_OVER: "take-over {target}",
    DROP: "drop {target} {peer}",
    NO_PREVOTE: "prevote {target} off",
    "nospace": "fill {target}",
}
"""The faults that a drill does not have."""


def fault_steps(cluster: VirtualCluster, history: History) -> Iterator[Step]:
    """Yield a step for each fault that has a verb. Of too many events, only those of the active faults remain."""
    events = list(_repeatable(history.faults))
    if len(events) > EVENTS_MAX:
        events = _still_active(events)
    for each in events:
        command = f"{each.event.verb} {each.event.target} {each.event.peer}".strip()
        yield Step(each.time, (command,), revision=each.revision + 0.5)
    repeated = {key_of(effect) for each in events for effect in each.effects}
    for line, since in _active_faults(cluster):
        verb, target, argument, *_ = *line.split(" ", 2), ""
        if not (effect := started_by(verb, target, argument)) or key_of(effect) not in repeated:
            yield Step(since, (line,), stops_api=bool(STOPS_API.match(line)))


def _repeatable(events: list[FaultEvent]) -> Iterator[FaultEvent]:
    """Chaos Mesh and node pools act by themselves. The end of a fault needs its start."""
    started: set[Key] = set()
    for each in events:
        if each.event.by == Intervened.BY_POOL or any(owner_of(effect.target, effect.peer) for effect in each.effects):
            continue
        new = {key_of(effect) for effect in each.effects if effect.is_active and effect.kind in (*UNDO, KILLED)}
        if new or each.event.verb in LASTING_VERBS or not started.isdisjoint(map(key_of, each.effects)):
            started |= new
            yield each


def _still_active(events: list[FaultEvent]) -> list[FaultEvent]:
    last = {key_of(effect): (number, effect) for number, each in enumerate(events) for effect in each.effects}
    kept = {number for number, effect in last.values() if effect.is_active and effect.kind in UNDO}
    return [events[number] for number in sorted(kept)]


def _active_faults(cluster: VirtualCluster) -> Iterator[tuple[str, float]]:
    rows = Fault.open(cluster.cluster.pk).filter(kind__in=COMMANDS)
    roles = {fault.target for fault in rows if fault.kind == TAKEN_OVER}  # a role stops its processes itself
    for each in fault_commands(cluster):
        if kind_of(each.inject.removeprefix("kill ")) not in roles:
            yield each.inject, each.since
    for fault in rows:
        yield COMMANDS[fault.kind].format(target=fault.target, peer=fault.peer).strip(), fault.since
