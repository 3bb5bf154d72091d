"""Decides which nodes should run a DaemonSet's Pod, and which Pods to create and delete next.

A rolling update deletes unavailable old Pods immediately, and available ones as far as `maxUnavailable` allows. With
`maxSurge`, it creates the new Pod first, and deletes the old one when the new one is available.

Upstream: `daemon_controller.go` and `update.go` in `pkg/controller/daemon`.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from core.kubernetes.controllers.workloads.history import HASH_LABEL, hash_of
from core.kubernetes.controllers.workloads.replicas import scaled
from core.lib.kube.grouping import group_by
from core.lib.kube.nodeselectors import is_wanted_node
from core.lib.kube.objects import Obj, clone, is_deleting, labels_of, owner_reference
from core.lib.kube.pods import is_finished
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


@dataclass(slots=True)
class Plan:
    """A DaemonSet's next changes: the nodes that need a Pod, the Pods to delete, and the finished Pods to replace."""

    create: list[str] = field(default_factory=list)
    delete: list[Obj] = field(default_factory=list)
    ended: list[Obj] = field(default_factory=list)


def placements_for(owner: Obj, nodes: Iterable[Obj], pods: Iterable[Obj]) -> list[Placement]:
    """Return a DaemonSet's Pods and eligibility for each node. Deleted nodes that still have Pods come last."""
    oldest_first = sorted(pods, key=lambda pod: (pod["metadata"]["creationTimestamp"], pod["metadata"]["name"]))
    by_node = group_by(oldest_first, target_node_name)
    spec = owner["spec"]["template"]["spec"]
    tolerations = [*(spec.get("tolerations") or ()), *daemon_tolerations(spec)]
    placements = []
    for node in sorted(nodes, key=lambda node: str(node["metadata"]["name"])):
        name = node["metadata"]["name"]
        should_run, may_stay = node_should_run_daemon_pod(spec, tolerations, node)
        placements.append(Placement(name, should_run, may_stay, by_node.pop(name, [])))
    return placements + [Placement(name, False, False, gone) for name, gone in by_node.items()]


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
    for each in placements:
        inactive = [pod for pod in each.pods if is_deleting(pod) or is_finished(pod)]
        running = [pod for pod in each.pods if pod not in inactive]
        if not each.may_stay:
            result.delete += [pod for pod in each.pods if not is_deleting(pod)]
            continue
        result.ended += [pod for pod in inactive if not is_deleting(pod)]
        if each.should_run and not each.pods:
            result.create.append(each.node)
        new = [pod for pod in running if hash_of(pod) == digest]
        old = [pod for pod in running if hash_of(pod) != digest]
        if surge and new and old:
            result.delete += new[1:] + (old if is_available(new[0]) else old[1:])
        else:
            result.delete += running[1:]
    if (owner["spec"].get("updateStrategy") or {}).get("type", "RollingUpdate") == "RollingUpdate":
        (_surge if surge else _replace)(result, placements, digest, is_available, surge or unavailable)
    return result


def rolling_update_limits(owner: Obj, desired: int) -> tuple[int, int]:
    """Return a DaemonSet's `maxSurge` and `maxUnavailable` as Pod counts, rounded up. At least one of them is positive."""
    rolling = (owner["spec"].get("updateStrategy") or {}).get("rollingUpdate") or {}
    surge = scaled(rolling.get("maxSurge", 0), desired, up=True)
    return surge, max(scaled(rolling.get("maxUnavailable", 1), desired, up=True), 0 if surge else 1)


def _replace(
    result: Plan, placements: list[Placement], digest: str, is_available: IsAvailable, unavailable: int
) -> None:
    """Add the deletions of a rolling update to `result`: all unavailable old Pods, and others up to `maxUnavailable`."""
    missing, candidates = 0, []
    for each in placements:
        if not each.should_run:
            continue
        old = [pod for pod in each.pods[:1] if hash_of(pod) != digest and not is_deleting(pod) and not is_finished(pod)]
        if not any(map(is_available, each.pods)):
            missing += 1
            result.delete += [pod for pod in old if pod not in result.delete]
        else:
            candidates += old
    result.delete += candidates[: max(0, unavailable - missing)]


def _surge(result: Plan, placements: list[Placement], digest: str, is_available: IsAvailable, surge: int) -> None:
    """Add surge Pods to `result`: beside all unavailable old Pods, and beside others up to `maxSurge`."""
    surging, candidates = 0, []
    for each in placements:
        if not each.should_run or not each.pods or all(map(is_finished, each.pods)):
            continue
        new = [pod for pod in each.pods if hash_of(pod) == digest]
        if new:
            surging += len(each.pods) > len(new)
        elif any(map(is_available, each.pods)):
            candidates.append(each.node)
        else:
            result.create.append(each.node)
            surging += 1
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
