"""The lanes of what is true outside the API: machines, processes, etcd members, faults and heartbeats."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any

from core.analysis.readmodel.hidden_components import as_shown
from core.analysis.readmodel.history import ROOT, path_of
from core.analysis.why.availability import panel_of
from core.analysis.why.subjects import address_of
from core.journal.effects import key_of
from core.journal.events import ComponentChanged, Effect, Intervened, QuorumChanged, RoleChanged
from core.journal.fault_verbs import PAUSED, REMOVED, STOPPED, UNDO
from core.journal.reading import Entry
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import Key
from core.lib.kube.resources import LEASES
from core.lib.kube.wellknown import NODE_LEASES
from core.lib.language import marked
from core.models import DROP, LOAD, TAKEN_OVER, Revision, State
from core.simulator.engine.history.past import position_at, status_then
from core.simulator.engine.lifecycle.status import MANUAL_ROLES
from core.web.dashboard.lanes import Change, Label, Lane, Period

ROLE = marked("{role}, term {term}")
MACHINE: Label = marked("machine"), {}
FAULT: Label = marked("Fault"), {}
ENDED: Label = marked("fault cleared"), {}
RENEWED: Label = marked("heartbeats"), {}
SILENT: Label = marked("no heartbeat"), {}
QUORUM: dict[bool, tuple[Label, str]] = {
    True: ((marked("has quorum"), {}), "ok"),
    False: ((marked("quorum lost"), {}), "bad"),
}
TONES = {"running": "ok", STOPPED: "bad", "leader": "make", "follower": "ok", "learner": "done"}
HEARTBEAT, LATE = 10.0, 30.0  # seconds; a busy server can delay a timer by 15
LEASES_MAX = 20


def component_lanes(period: Period, entries: Sequence[Entry[Any]], hidden: Mapping[str, str]) -> list[Lane]:
    """Return the lanes of etcd, and of each component that failed. `entries` are oldest first, without hidden ones."""
    builder = _LaneBuilder(period.seconds(period.start))
    builder.begin(as_shown(status_then(period.cluster, position_at(period.cluster, period.start)), hidden))
    for entry in entries:
        if period.start < entry.time <= period.end:
            builder.apply(period.seconds(entry.time), entry.event)
    lanes = [
        lane
        for lane in builder.lanes.values()
        if lane.id.startswith("etcd") or any(change.tone != "ok" for change in lane.changes)
    ]
    nodes = sorted({lane.node for lane in lanes if lane.node})[:LEASES_MAX]
    return [*lanes, *(lane for node in nodes for lane in _lease_lane(period, node))]


class _LaneBuilder:
    def __init__(self, at: float) -> None:
        self.at, self.is_initial = at, True
        self.lanes: dict[str, Lane] = {}
        self.nodes: dict[str, str] = {}
        self.states: dict[str, str] = {}
        self.roles: dict[str, tuple[str, int]] = {}

    def begin(self, status: dict[str, Any]) -> None:
        self._quorum(status["etcd"]["quorum"])
        self.roles = {row["name"]: (row["role"] or "follower", row["term"]) for row in status["etcd"]["members"]}
        self.nodes = {row["name"]: row["node"] for row in status["components"]}
        for row in (*status["etcd"]["members"], *status["components"]):
            self.states[row["name"]] = row["state"]
            self._component(row["name"])
        for row in status["faults"]:
            self._fault(Effect(row["kind"], row["target"], row["peer"]), "")
        for name in status.get(MANUAL_ROLES, ()):
            self._fault(Effect(TAKEN_OVER, ManualRole(name).target), "")

    def apply(self, at: float, event: Any) -> None:
        self.at, self.is_initial = at, False
        match event:
            case ComponentChanged(target=target, state=state):
                self.states[target] = state
                if state == STOPPED and target in self.roles:  # a member restarts as a follower
                    self.roles[target] = "follower", self.roles[target][1]
                self._component(target)
            case RoleChanged(member=member, role=role, term=term):
                self.roles[member] = role, term
                self._component(member)
            case QuorumChanged(has=has):
                self._quorum(has)
            case Intervened(effects=effects, by=by):
                for effect in effects or ():
                    self._fault(effect, by)

    def _quorum(self, has: bool) -> None:
        self._add(Lane("etcd", "", "etcd", "etcd/"), *QUORUM[has])

    def _component(self, target: str) -> None:
        kind, _, name = target.rpartition("/")
        lane = Lane(target, MACHINE if kind == "node" else kind, name, panel_of(target), node=name if kind else "")
        state = self.states.get(target, State.RUNNING)
        if state == State.RUNNING and target in self.roles:
            role, term = self.roles[target]
            self._add(lane, (ROLE, {"role": role, "term": term}), TONES.get(role, "wait"))
        else:
            self._add(lane, state, TONES.get(state, "wait"))

    def _fault(self, effect: Effect, actor: str) -> None:
        component = self.lanes.get(effect.target)
        if effect.kind == REMOVED and component:
            self._add(component, (marked("removed"), {}), "", actor)
        elif effect.kind in (STOPPED, PAUSED):
            if component and not self.is_initial and not component.changes[-1].is_initial:
                component.changes[-1].actor = actor
        elif effect.kind in UNDO and effect.kind != DROP:  # no fault event marks the end of a missed watch event
            name = f"{effect.target} {effect.peer}".strip()
            node = self.nodes.get(effect.target) or self.nodes.get(effect.peer, "")
            lane = Lane(" ".join(key_of(effect)), FAULT, name, f"fault/{effect.target}", node=node)
            if effect.kind == LOAD:
                lane.kind, lane.name = (marked("Simulated clients"), {}), f"{effect.peer}/s"
            if effect.target.startswith(("service/", "pod/")):
                lane.owner = effect.target.partition("/")[2]
            if effect.is_active:
                self._add(
                    lane, (UNDO[effect.kind].now, {}), "done" if effect.kind in (LOAD, TAKEN_OVER) else "bad", actor
                )
            else:
                self._add(lane, ENDED, "", actor)

    def _add(self, lane: Lane, state: Label, tone: str, actor: str = "") -> None:
        changes = self.lanes.setdefault(lane.id, lane).changes
        if not changes or changes[-1].state != state:
            changes.append(Change(self.at, state, tone, self.is_initial, actor))


def _lease_lane(period: Period, node: str) -> Iterator[Lane]:
    """Yield the lane of a node's Lease, if its kubelet missed heartbeats."""
    rows = Revision.objects.filter(cluster=period.cluster, key=ROOT + path_of(LEASES, NODE_LEASES, node))
    times = rows.filter(revision__isnull=False, value__isnull=False, time__lte=period.end).order_by("revision")
    changes = [Change(period.seconds(period.start), RENEWED, "ok", is_initial=True)]
    for last, following in pairwise([*times.values_list("time", flat=True), period.end]):
        if following - last > LATE and following > period.start:
            missed = max(last + HEARTBEAT, period.start)
            changes.append(Change(period.seconds(missed), SILENT, "wait", is_initial=missed == period.start))
            if following < period.end:
                changes.append(Change(period.seconds(following), RENEWED, "ok"))
    if len(changes) > 1:
        subject = address_of(LEASES, Key(NODE_LEASES, node))
        yield Lane(subject, "Lease", node, subject, node=node, changes=changes)
