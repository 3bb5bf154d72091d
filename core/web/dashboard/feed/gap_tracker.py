"""Builds the feed's part `gaps` again only after a change that can matter. Leases and Events do not.

Some things change without a revision of the objects that it compares. A node's grace period and a leader's Lease end at
known times. kube-proxy writes its rules a moment after a change, so the tracker reads them until they are up to date.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from math import inf

from core.analysis.gaps import GapKind
from core.analysis.gaps.availability import expired_lease_age, leader_lease
from core.analysis.gaps.inventory import RESOURCES, SLICES
from core.analysis.gaps.nodes import Heartbeats, heartbeats
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.kubernetes.runtime import Disk
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.holders import leader_of
from core.lib.kube.resources import LEASES
from core.models import Cluster, State
from core.simulator.engine.lifecycle.status import MANUAL_ROLES, Status
from core.simulator.engine.nodes.disks import load_proxy_notes
from core.simulator.faults.target_kinds import ELECTING
from core.web.dashboard.feed.gaps import GapsPart, feed_view, gaps_part

SMALL = 200  # Pods and nodes; up to here, every change is shown at once
SECONDS_PER_OBJECT = 0.0005  # between two passes over a larger cluster
PROXY_INPUTS = ("services", SLICES, "nodes")
RULES_MAX_AGE = 10  # cluster seconds for which correct rules are reused while those resources stay the same


class GapTracker:
    """Follows the gaps of the objects in one watch cache, of the present or of a replay."""

    def __init__(self, objects: WatchCache, *, is_past: bool = False) -> None:
        self._objects, self._is_past = objects, is_past
        self._part: GapsPart = {}
        self._versions: list[int | None] = []
        self._conditions: object = None
        self._heartbeats = Heartbeats(next_due=-inf)
        self._leases: int | None = None  # their version when the heartbeats were checked
        self._built_at = -inf
        self._awaits_rules = False
        self._rules: Mapping[str, Disk] = {}
        self._rules_inputs: object = None
        self._rules_read_at = -inf

    def read(
        self, cluster: Cluster, now: float, status: Status, hidden: Mapping[str, str], wall: float | None = None
    ) -> GapsPart:
        """Return the part. Given the `wall` time, a large cluster's part may lag until a later call."""
        versions = [self._objects.versions.get(resource) for resource in (*RESOURCES, AUTOSCALERS)]
        conditions = self._conditions_of(now, status, hidden)
        are_conditions_new = conditions != self._conditions
        if not are_conditions_new and wall is not None and wall - self._built_at < self._interval():
            return self._part
        have_objects_changed = versions != self._versions
        have_heartbeats_changed = self._check_heartbeats(now, have_objects_changed)
        if are_conditions_new or have_objects_changed or have_heartbeats_changed or self._awaits_rules:
            view = feed_view(cluster, now, status, self._objects, hidden, is_past=self._is_past)
            read_rules = partial(self._read_rules, cluster.pk, now, conditions)
            self._part = gaps_part(replace(view, read_proxy_notes=read_rules))
            self._versions, self._conditions = versions, conditions
            self._built_at = -inf if wall is None else wall
            self._awaits_rules = _can_rules_change(self._part, status)
        return self._part

    def _read_rules(self, cluster_id: int, now: float, conditions: object, nodes: Sequence[str]) -> Mapping[str, Disk]:
        """Most passes follow a change of Pods alone, which gives kube-proxy nothing to write."""
        inputs = [self._objects.versions.get(resource) for resource in PROXY_INPUTS], conditions, nodes
        were_outdated = any(gap["kind"] == GapKind.RULES for gap in self._part.get("open", ()))
        is_recent = 0 <= now - self._rules_read_at < RULES_MAX_AGE
        if inputs != self._rules_inputs or were_outdated or not is_recent:
            self._rules = load_proxy_notes(cluster_id, nodes)
            self._rules_inputs, self._rules_read_at = inputs, now
        return self._rules

    def _conditions_of(self, now: float, status: Status, hidden: Mapping[str, str]) -> object:
        """Return what decides whether a loop can work, and whether the page may show that."""
        leader = leader_of(CONTROLLER_MANAGER, leader_lease(self._objects, CONTROLLER_MANAGER))
        expired = [kind for kind in ELECTING if expired_lease_age(self._objects, kind, now)]
        faults = status["faults"], status.get(MANUAL_ROLES)
        return status["components"], faults, status["etcd"]["quorum"], leader, expired, hidden

    def _interval(self) -> float:
        size = self._objects.count("pods") + self._objects.count("nodes")
        return size * SECONDS_PER_OBJECT if size > SMALL else 0.0

    def _check_heartbeats(self, now: float, have_objects_changed: bool) -> bool:
        """Return whether the overdue nodes have changed."""
        before = self._heartbeats
        has_new_deadline = have_objects_changed and before.next_due > now + GRACE
        has_renewals = self._objects.versions.get(LEASES) != self._leases
        can_have_recovered = before.overdue and (has_renewals or have_objects_changed)
        if now > before.next_due or has_new_deadline or can_have_recovered:
            self._leases = self._objects.versions.get(LEASES)
            self._heartbeats = heartbeats(self._objects, now)
        return (self._heartbeats.overdue, self._heartbeats.outlived) != (before.overdue, before.outlived)


def _can_rules_change(part: GapsPart, status: Status) -> bool:
    """A kube-proxy that runs still writes the changes that it received before it lost the API server."""
    behind = {gap["component"] for gap in part["open"] if gap["kind"] == GapKind.RULES}
    return any(row["name"] in behind and row["state"] == State.RUNNING for row in status["components"])
