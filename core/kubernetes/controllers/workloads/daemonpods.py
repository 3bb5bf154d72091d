"""Decides which nodes should run a DaemonSet's Pod, and which Pods to create and delete next.

A rolling update deletes unavailable old Pods immediately, and available ones as far as `maxUnavailable` allows. With
`maxSurge`, it creates the new Pod first, and deletes the old one when the new one is available or the old one is not
ready. A terminating Pod does not count toward `maxSurge`.

Upstream: `daemon_controller.go` and `update.go` in `pkg/controller/daemon`.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from core.kubernetes.controllers.workloads.history import HASH_LABEL, hash_of
from core.kubernetes.controllers.workloads.replicas import scaled
from core.lib.kube.grouping import group_by
from core.lib.kube.nodeselectors import is_wanted_node
from core.lib.kube.objects import Obj, clone, is_deleting, labels_of, owner_reference
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.taints import (
    DISK_PRESSURE,
    MEMORY_PRESSURE,
    NETWORK_UNAVAILABLE,
    NO_EXECUTE,
    NO_SCHEDULE,
    NOT_READY,
    PID_PRESSURE,
    UNREACHABLE,
    UNSCHEDULABLE,
    first_untolerated,
)

IsAvailable = Callable[[Obj], bool]

TOLERATED = (
    # the key and effect of each taint that all daemon Pods tolerate
    (NOT_READY, NO_EXECUTE),
    (UNREACHABLE, NO_EXECUTE),
    (DISK_PRESSURE, NO_SCHEDULE),
    (MEMORY_PRESSURE, NO_SCHEDULE),
    (PID_PRESSURE, NO_SCHEDULE),
    (UNSCHEDULABLE, NO_SCHEDULE),
)
OF_HOST_NETWORK = (NETWORK_UNAVAILABLE, NO_SCHEDULE)
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


@dataclass(frozen=True, slots=True)
class Placement:
    """A DaemonSet's state on one node: whether a Pod should start there or can keep running, and its Pods, oldest first."""

    node: str
    should_run: bool
    may_stay: bool
    pods: list[Obj]

    @property
    def undeleted(self) -> list[Obj]:
        """The Pods that are not being deleted."""
        return [pod for pod in self.pods if not is_deleting(pod)]


@dataclass(slots=True)
class Plan:
    """A DaemonSet's next changes: the nodes that need a Pod, the Pods to delete, and the finished Pods to replace."""

    create: list[str] = field(default_factory=list)
    delete: list[Obj] = field(default_factory=list)
    ended: list[Obj] = field(default_factory=list)


def placements_for(owner: Obj, nodes: Iterable[Obj], pods: Iterable[Obj]) -> list[Placement]:
    """Return a DaemonSet's Pods and eligibility for each node. Deleted nodes that still have Pods come last.

    A Pod that has finished and is being deleted no longer occupies its node.
    """
    present = [pod for pod in pods if not (is_deleting(pod) and is_finished(pod))]
    by_node = group_by(sorted(present, key=_seniority), target_node_name)
    spec = owner["spec"]["template"]["spec"]
    tolerations = [*(spec.get("tolerations") or ()), *daemon_tolerations(spec)]
    placements = []
    for node in sorted(nodes, key=lambda node: str(node["metadata"]["name"])):
        name = node["metadata"]["name"]
        should_run, may_stay = node_should_run_daemon_pod(spec, tolerations, node)
        placements.append(Placement(name, should_run, may_stay, by_node.pop(name, [])))
    return placements + [Placement(name, False, False, gone) for name, gone in by_node.items()]


def _seniority(pod: Obj) -> tuple[bool, str, str]:
    """Sort key: scheduled Pods come first, and among them the oldest."""
    return not pod["spec"].get("nodeName"), pod["metadata"]["creationTimestamp"], pod["metadata"]["name"]


def node_should_run_daemon_pod(spec: Obj, tolerations: list[Obj], node: Obj) -> tuple[bool, bool]:
    """Return whether a daemon Pod should start on the node, and whether an existing one can keep running there."""
    if spec.get("nodeName", node["metadata"]["name"]) != node["metadata"]["name"] or not is_wanted_node(spec, node):
        return False, False
    taints = node["spec"].get("taints") or ()
    if first_untolerated(taints, tolerations) is None:
        return True, True
    return False, first_untolerated(taints, tolerations, (NO_EXECUTE,)) is None


def plan(owner: Obj, placements: list[Placement], digest: str, is_available: IsAvailable) -> Plan:
    """Return the Pods to create and delete next, so that each eligible node runs one Pod of the current revision."""
    result = Plan()
    surge, unavailable = rolling_update_limits(owner, sum(each.should_run for each in placements))
    is_rolling = is_rolling_update(owner)
    allows_surge = is_rolling and surge > 0
    for each in placements:
        if not each.may_stay:
            result.delete += each.undeleted
            continue
        result.ended += filter(is_finished, each.undeleted)
        if each.should_run and not (each.undeleted if allows_surge else each.pods):
            result.create.append(each.node)
        running = [pod for pod in each.undeleted if not is_finished(pod)]
        result.delete += _excess_in_surge(running, digest, is_available) if allows_surge else running[1:]
    staying = [each for each in placements if each.should_run or (each.may_stay and each.pods)]
    if allows_surge:
        _surge(result, staying, digest, is_available, surge)
    elif is_rolling:
        _replace(result, staying, digest, is_available, unavailable)
    return result


def is_rolling_update(owner: Obj) -> bool:
    """Return whether a DaemonSet's update strategy is RollingUpdate rather than OnDelete."""
    return bool((owner["spec"].get("updateStrategy") or {}).get("type", "RollingUpdate") == "RollingUpdate")


def rolling_update_limits(owner: Obj, desired: int) -> tuple[int, int]:
    """Return a DaemonSet's `maxSurge` and `maxUnavailable` as Pod counts, rounded up. At least one of them is positive."""
    rolling = (owner["spec"].get("updateStrategy") or {}).get("rollingUpdate") or {}
    surge = scaled(rolling.get("maxSurge", 0), desired, up=True)
    return surge, max(scaled(rolling.get("maxUnavailable", 1), desired, up=True), 0 if surge else 1)


def _by_revision(pods: list[Obj], digest: str) -> tuple[list[Obj], list[Obj]]:
    """Split Pods into those of the current revision and the old ones."""
    return [pod for pod in pods if hash_of(pod) == digest], [pod for pod in pods if hash_of(pod) != digest]


def _excess_in_surge(running: list[Obj], digest: str, is_available: IsAvailable) -> list[Obj]:
    """Return a node's Pods to delete. A ready old Pod stays until the new one is available."""
    new, old = _by_revision(running, digest)
    is_replaced = bool(new and old) and (is_available(new[0]) or not is_ready(old[0]))
    return new[1:] + (old if is_replaced else old[1:])


def _replace(
    result: Plan, placements: list[Placement], digest: str, is_available: IsAvailable, unavailable: int
) -> None:
    """Add the deletions of a rolling update to `result`: all unavailable old Pods, and others up to `maxUnavailable`."""
    missing, candidates = 0, []
    for each in placements:
        if len(each.undeleted) != 1:
            missing += 1  # until the node has one Pod again
            continue
        _, old = _by_revision(each.undeleted, digest)
        if is_available(each.undeleted[0]):
            candidates += old
        else:
            missing += 1
            result.delete += [pod for pod in old if not is_finished(pod)]
    result.delete += candidates[: max(0, unavailable - missing)]


def _surge(result: Plan, placements: list[Placement], digest: str, is_available: IsAvailable, surge: int) -> None:
    """Add surge Pods to `result`: beside all unavailable old Pods, and beside others up to `maxSurge`.

    An old Pod on a node that is no longer eligible gets no successor. It stays until enough other Pods are available.
    """
    surging = available = 0
    candidates: list[str] = []
    misscheduled: list[Obj] = []
    for each in placements:
        new, old = _by_revision(each.undeleted, digest)
        if len(new) > 1 or len(old) > 1:
            surging += 1  # until the excess Pods are deleted
            continue
        available += any(map(is_available, old or new))
        if not old or is_finished(old[0]):
            continue
        if new:
            surging += not is_available(new[0])
        elif each.should_run and is_available(old[0]):
            candidates.append(each.node)
        elif each.should_run:
            result.create.append(each.node)
        elif is_available(old[0]):
            misscheduled += old
        else:
            result.delete += old
    spare = available - sum(each.should_run for each in placements)
    result.delete += misscheduled[: max(0, spare)]
    result.create += candidates[: max(0, surge - surging)]


def pod_for(owner: Obj, node: str, digest: str) -> Obj:
    """Build a DaemonSet's Pod for one node, with an affinity for that node and the default daemon tolerations."""
    template, meta = owner["spec"]["template"], owner["metadata"]
    template_meta, spec = template.get("metadata") or {}, clone(template["spec"])
    affinity = spec.setdefault("affinity", {}).setdefault("nodeAffinity", {})
    # The node already satisfies the template's terms, so its name can replace them.
    fields = [{"key": "metadata.name", "operator": "In", "values": [node]}]
    affinity[REQUIRED] = {"nodeSelectorTerms": [{"matchFields": fields}]}
    tolerations = spec.setdefault("tolerations", [])
    tolerations += [each for each in daemon_tolerations(spec) if each not in tolerations]
    metadata = {name: template_meta[name] for name in ("annotations", "finalizers") if template_meta.get(name)}
    metadata |= {
        "generateName": f"{meta['name']}-",
        "namespace": meta["namespace"],
        "labels": labels_of(template) | {HASH_LABEL: digest, "pod-template-generation": str(meta.get("generation", 1))},
        "ownerReferences": [owner_reference(owner)],
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def daemon_tolerations(spec: Obj) -> list[Obj]:
    """Return the tolerations that the controller adds to every DaemonSet Pod with this spec."""
    rows = (*TOLERATED, OF_HOST_NETWORK) if spec.get("hostNetwork") else TOLERATED
    return [{"key": key, "operator": "Exists", "effect": effect} for key, effect in rows]


def target_node_name(pod: Obj) -> str:
    """Return the node that a daemon Pod is bound to, or else the one that its node affinity names."""
    spec = pod["spec"]
    if spec.get("nodeName"):
        return str(spec["nodeName"])
    affinity = ((spec.get("affinity") or {}).get("nodeAffinity") or {}).get(REQUIRED) or {}
    for term in affinity.get("nodeSelectorTerms") or ():
        for each in term.get("matchFields") or ():
            if each["key"] == "metadata.name" and each.get("values"):
                return str(each["values"][0])
    return ""
