"""Combines the active faults into the state of each link."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any, Protocol

from core.lib.impairments.correlation import effective_rate
from core.lib.impairments.impairment import APISERVER, ETCD, POD, Link, Peer
from core.lib.impairments.quantities import Percentage
from core.lib.impairments.registry import IMPAIRMENTS
from core.lib.impairments.settings import EGRESS, INGRESS, Settings

PARTITION = "partition"
"""The kind of fault that cuts a link in both directions."""

HEALTHY = Link()
NO_SETTINGS = Settings()
NODE_PREFIX = "node/"


class Row(Protocol):
    """An active fault. An empty `peer` stands for every link of the target."""

    kind: str
    target: str
    peer: str
    amount: float


@dataclass(slots=True)
class Active:
    """A `Row` as a plain value."""

    kind: str
    target: str
    peer: str = ""
    amount: float = 0.0
    settings: Settings = NO_SETTINGS
    since: float = 0.0

    @classmethod
    def of(cls, row: Row) -> Active:
        """Return a row as a plain value. Its `settings` and `since` are optional."""
        if isinstance(row, Active):
            return row
        settings = Settings.from_row(getattr(row, "settings", None))
        return cls(row.kind, row.target, row.peer, row.amount, settings, getattr(row, "since", 0.0))


class Links:
    """The links of a cluster, given its active faults. False if all of them are healthy.

    The ends of a link are named as targets: `etcd-0`, `node/worker-1`, `apiserver`. Delays on one link add up.
    `on_pods` lists the faults of all Pods, including those that do not affect the network.
    """

    def __init__(self, faults: Iterable[Row] = ()) -> None:
        self._by_ends: dict[tuple[str, str], list[Active]] = {}
        self.on_pods: list[Active] = []
        for row in faults:
            impairment = IMPAIRMENTS.get(row.kind)
            if impairment is not None and row.target.startswith(f"{POD}/"):
                self.on_pods.append(fault := Active.of(row))
                self._by_ends.setdefault((row.target, ""), []).append(fault)
                continue
            if row.kind != PARTITION and (impairment is None or impairment.apply is None):
                continue
            fault = Active(row.kind, row.target, row.peer, row.amount)
            self._by_ends.setdefault((row.target, row.peer), []).append(fault)
            if row.peer and (impairment is None or impairment.peer is not Peer.DESTINATION):
                self._by_ends.setdefault((row.peer, row.target), []).append(fault)

    @classmethod
    def of_status(cls, faults: Iterable[Mapping[str, Any]]) -> Links:
        """Return the links for the faults in a cluster's status."""
        return cls(
            Active(
                row["kind"], row["target"], row["peer"], row.get("amount", 0.0), Settings.from_row(row.get("settings"))
            )
            for row in faults
        )

    def __bool__(self) -> bool:
        return bool(self._by_ends)

    def between(self, sender: str, receiver: str) -> Link:
        """Return what happens to a message from `sender` to `receiver`."""
        return combined(self.faults_between(sender, receiver)) if self._by_ends else HEALTHY

    def faults_between(self, sender: str, receiver: str) -> list[Active]:
        """Return the faults that affect a message from `sender` to `receiver`."""
        if sender == receiver:
            return []
        keys = [(sender, receiver), (sender, ""), (receiver, "")]
        if sender.startswith(f"{ETCD}-"):
            keys.append((ETCD, ""))
        return [fault for key in keys for fault in self._by_ends.get(key, ())]

    def api_faults(self, node: str, *, toward_node: bool = False) -> list[Active]:
        """Return the faults that affect what a node sends to the API server, or what it receives from there."""
        end = NODE_PREFIX + node
        return self.faults_between(APISERVER, end) if toward_node else self.faults_between(end, APISERVER)

    def unreachable_nodes(self) -> set[str]:
        """Return the nodes that cannot connect to the API server."""
        nodes = {end for ends in self._by_ends for end in ends if end.startswith(NODE_PREFIX)}
        return {node.removeprefix(NODE_PREFIX) for node in nodes if self.is_broken(node, APISERVER)}

    def is_broken(self, one: str, other: str) -> bool:
        """Return whether one direction of a link carries nothing, so that no request gets a response."""
        return any(link.is_cut or link.loss >= 1 for link in (self.between(one, other), self.between(other, one)))

    def at(self, target: str) -> Link:
        """Return what happens to all traffic of `target`, such as `pod/NAMESPACE/NAME`."""
        return combined(
            fault for fault in self.faults_at(target) if not (fault.settings.peers or fault.settings.patterns)
        )

    def faults_at(self, target: str) -> list[Active]:
        """Return the faults of `target` that do not belong to a single link."""
        return self._by_ends.get((target, ""), [])

    def faults_with(self, target: str, remote: str) -> tuple[list[Active], list[Active]]:
        """Return the faults of `target` for the packets that it sends to `address:port`, and for those that it receives."""
        faults = self.faults_at(target)
        sent = [fault for fault in faults if fault.settings.matches_packet(EGRESS, remote)]
        return sent, [fault for fault in faults if fault.settings.matches_packet(INGRESS, remote)]


def combined(faults: Iterable[Active]) -> Link:
    """Return a link that has all of these faults."""
    link = HEALTHY
    for fault in faults:
        if fault.kind == PARTITION:
            link = replace(link, is_cut=True)
        elif apply := IMPAIRMENTS[fault.kind].apply:
            link = apply(link, _effective_amount(fault))
        if fault.settings.jitter:
            link = replace(link, spread=link.spread + fault.settings.jitter)
    return link


def _effective_amount(fault: Active) -> float:
    if fault.settings.correlation and isinstance(IMPAIRMENTS[fault.kind].quantity, Percentage):
        return effective_rate(fault.amount, fault.settings.correlation)
    return fault.amount
