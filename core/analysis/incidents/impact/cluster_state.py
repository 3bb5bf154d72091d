"""Tracks stopped components, partitions and the etcd leader through the journal."""

from functools import partial
from typing import Any

from core.analysis.incidents.impact.records import Records
from core.journal.effects import Decoder, link_of
from core.journal.events import ComponentChanged, Effect, Intervened, RoleChanged
from core.journal.fault_verbs import KILLED, NOSPACE, REMOVED
from core.journal.reading import Entry
from core.lib.impairments import PARTITION, Links
from core.lib.kube.controlplane import node_of
from core.models import HOLD, State

LEADER = "leader"


class ClusterState:
    """The state before the fault, which `follow` advances."""

    def __init__(self, records: Records) -> None:
        self.down = set(records.down)
        self.cuts = set(records.cuts)
        self.killed: set[str] = set()  # pods whose processes were killed, as `pod/NAMESPACE/NAME`
        self.leader = records.leader
        self.links = Links()
        self.is_held = self.is_full = False
        self._members, self._needed, self._faults = records.members, records.needed, records.faults
        self._decoder = Decoder(Effect(PARTITION, min(ends), max(ends)) for ends in records.cuts)

    def follow(self, entry: Entry[Any]) -> bool:
        """Apply a journal entry, and return whether it can have changed the state."""
        match entry.event:
            case ComponentChanged(target=target, state=state):
                (self.down.discard if state == State.RUNNING else self.down.add)(target)
            case RoleChanged(role=role, member=member) if role == LEADER:
                self.leader = member
            case Intervened() as fault:
                self._read_faults(entry.time)
                effects = self._decoder.effects(fault)
                for effect in effects:
                    self._apply(effect)
                return bool(effects)
            case _:
                return False
        return True

    def _apply(self, effect: Effect) -> None:
        if link := link_of(effect):
            change = self.cuts.add if effect.is_active else self.cuts.discard
            change(link)
        elif effect.kind == NOSPACE:
            self.is_full = effect.is_active
        elif effect.kind == REMOVED:
            self.down.add(effect.target)
        elif effect.kind == KILLED:
            self.killed.add(effect.target)

    def has_node(self, node: str) -> bool:
        """Whether a node's machine runs, and the containers on it with it."""
        return f"node/{node}" not in self.down

    @property
    def can_write(self) -> bool:
        """Whether etcd has a running leader that reaches a quorum."""
        if not self._members:
            return True
        if self.leader in self.down or self.leader not in self._members:
            return False
        return sum(map(partial(self._is_connected, self.leader), self._members)) >= self._needed

    def _is_connected(self, one: str, other: str) -> bool:
        machines = frozenset(f"node/{node_of(member)}" for member in (one, other))  # in the kubeadm layout
        is_cut = not self.cuts.isdisjoint((frozenset((one, other)), machines)) or self.links.is_broken(one, other)
        return other not in self.down and not is_cut

    def _read_faults(self, time: float) -> None:
        active = [one for one in self._faults if one.since <= time and (one.healed is None or one.healed > time)]
        self.links, self.is_held = Links(active), any(one.kind == HOLD for one in active)
