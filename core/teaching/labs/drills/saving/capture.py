"""Describes a cluster as the manifests and the set-up script of a drill. It runs as a job.

What counts as the instructor's work is the difference from a new cluster of the same size.
"""

import json
import re
import shlex
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from typing import Any

from core.journal.fault_verbs import FAULT_VERBS, UNDO
from core.lib.impairments import IMPAIRMENTS
from core.lib.kube.aliases import aliases_of
from core.lib.kube.bootstraptokens import SIGNATURE
from core.lib.kube.controlplane import KUBE_PROXY, with_static_pods
from core.lib.kube.manifests import manifest_of, merge_patch, template_of
from core.lib.kube.node_pools import FIRST_MACHINES, NODE_POOLS, POOL_FAULTS, machines_in
from core.lib.kube.objects import Obj, controller_of, is_deleting
from core.lib.kube.resources import REGISTRY
from core.lib.kube.storage import PROVISIONED_BY
from core.linux.network.objects import ListedObjects
from core.models import DISABLED, LOAD, PARTITION, SHORTAGE, Fault, ProxyMode, State
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.lifecycle.shape import workers_with_range
from core.simulator.faults.stacked_etcd import implied
from core.teaching.labs.drills.guard_rails import SCALED, is_rolled_out, pod_spec, pods_of, reference
from core.teaching.labs.drills.reading import WORKERS_MAX
from core.teaching.labs.drills.setup import DERIVED, IN_EVERY_NAMESPACE, NODES_READY
from core.teaching.labs.model.lab import Beginning
from core.teaching.labs.runner.virtual_cluster import VirtualCluster

WORKER = re.compile(r"node/worker-(\d+)")
STOPS: dict[str, tuple[str, str]] = {
    FAULT_VERBS[verb].starts: (verb, FAULT_VERBS[verb].undo) for verb in ("kill", "pause")
}
FAULTS = {kind: UNDO[kind].undo for kind in (PARTITION, SHORTAGE, LOAD)}
"""The kind of a fault, which is also its verb, and the verb that ends it."""
STOPS_API = re.compile(r"\w+ (etcd|apiserver|node/control-plane)\b")
LAST_KINDS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob", "Pod")
CLUSTER_INFO = "configmap/cluster-info -n kube-public"  # has the CA, which differs between clusters
AUTHORITY = "AUTHORITY_OF_THE_CLUSTER"  # stands for that CA, in Base64
AUTHORITY_DATA = re.compile(r"certificate-authority-data: ([A-Za-z0-9+/=]+)")
READ_AUTHORITY = (
    f"kubectl get {CLUSTER_INFO} -o jsonpath={{.data.kubeconfig}} | sed -n 's/.*certificate-authority-data: //p'"
)
NOTICED = "run 60s"  # until the cluster has noticed a silent node


@dataclass(slots=True)
class Capture:
    """`setup` and `repair` are commands; `repair` is a suggestion. `suspects` can be named as the faulty object."""

    members: int
    workers: int
    profile: str
    layout: str = "managed"
    objects: list[Obj] = field(default_factory=list)
    setup: list[str] = field(default_factory=list)
    repair: list[str] = field(default_factory=list)
    suspects: list[str] = field(default_factory=list)
    has_leniencies: bool = False
    has_node_aliases: bool = False
    options: dict[str, Any] = field(default_factory=dict)
    added_machines: list[str] = field(default_factory=list)


def capture(state: Checkpoint) -> Capture:
    """Return the description of a cluster."""
    with VirtualCluster.restore(state) as cluster:
        parts, row = cluster.look().parts, cluster.cluster
        numbers = [int(match[1]) for part in parts if (match := WORKER.fullmatch(part))]
        workers = row.options.default_workers(len(numbers)) if row.options.autoscale else max(numbers, default=0)
        workers = min(workers, workers_with_range(row.options, row.members.count(), row.layout))
        found = Capture(row.members.count(), workers, row.profile, row.layout, has_leniencies=bool(row.leniencies))
        found.options = row.option_fields
        aliases = aliases_of(ListedObjects(cluster.all).get)
        found.has_node_aliases = any(f"node/{name}" in parts for name in aliases.nodes)
        if workers > WORKERS_MAX or found.has_node_aliases:
            return found
        for pool in cluster.all(NODE_POOLS) if row.options.autoscale else ():
            found.objects.append(manifest := manifest_of(pool))
            names = " ".join(each["name"] for each in machines_in(pool))
            manifest["metadata"].setdefault("annotations", {})[FIRST_MACHINES] = names
        beginning = Beginning(
            found.members, workers, row.profile, tuple(found.objects), row.layout, options=row.options
        )
        with VirtualCluster.create(beginning, row.seed, state.time) as new:
            new.run(NODES_READY)
            built_in, new_parts = _objects(new), new.look().parts
        current = _objects(cluster)
        if row.options.autoscale:  # a machine that is still pending or starting was not deleted
            built_in = {name: obj for name, obj in built_in.items() if name in current or obj["kind"] != "Node"}
            new_parts = {name: part for name, part in new_parts.items() if name in parts}
        own = {name: obj for name, obj in current.items() if name not in built_in and obj["kind"] != "Node"}
        found.added_machines = _added_machines(cluster, new_parts)
        found.setup += (f"add node/{name}" for name in found.added_machines)
        proxies = row.components.filter(kind="kube-proxy").exclude(mode=ProxyMode.IPTABLES).order_by("target")
        found.setup += (f"switch {proxy.target} {proxy.mode}" for proxy in proxies)
        found.setup += _changes(built_in, current)
        for obj in sorted(own.values(), key=lambda obj: obj["kind"] in LAST_KINDS):
            _add_object(found, cluster, obj)
        found.setup += (f"terminate {part}" for part in new_parts if WORKER.fullmatch(part) and part not in parts)
        _add_faults(found, cluster, [line for obj in own.values() for line in _without_running_pods(cluster, obj)])
    components = (part if part.startswith("node/") else f"component/{part}" for part in new_parts if part in parts)
    found.suspects = [*sorted(own), *sorted({"component/etcd", *components})]
    return found


def _added_machines(cluster: VirtualCluster, new_parts: Collection[str]) -> list[str]:
    """Return the machines that neither a new cluster nor a node pool has."""
    pools = cluster.all(NODE_POOLS) if cluster.cluster.options.autoscale else ()
    in_pools = {machine["name"] for pool in pools for machine in machines_in(pool)}
    machines = cluster.cluster.components.filter(kind="node").exclude(target__in=list(new_parts))
    return sorted({machine.node for machine in machines} - in_pools)


def _objects(cluster: VirtualCluster) -> dict[str, Obj]:
    """Return the objects that no controller has created, by their name in a kubectl command."""
    objects = {
        _name(obj): _without_controller_fields(obj) if row.kind == "Node" else obj
        for resource, row in REGISTRY.items()
        if not row.stored_as and (row.kind not in DERIVED or row.kind == "Namespace")
        for obj in ({"apiVersion": row.api_version, "kind": row.kind, **each} for each in cluster.all(resource))
        if not obj["metadata"].get("ownerReferences")
        and PROVISIONED_BY not in obj["metadata"].get("annotations", ())
        and reference(obj) not in IN_EVERY_NAMESPACE
        and _name(obj) != "configmap/cluster-autoscaler-status -n kube-system"
    }
    if CLUSTER_INFO in objects:
        objects[CLUSTER_INFO] = _without_own_keys(objects[CLUSTER_INFO], cluster)
    return objects


def _without_own_keys(cluster_info: Obj, cluster: VirtualCluster) -> Obj:
    """Remove the signatures from `cluster-info`, and replace the CA of its oldest version with AUTHORITY."""
    data = {key: text for key, text in cluster_info.get("data", {}).items() if not key.startswith(SIGNATURE)}
    versions = cluster.cluster.revisions.filter(
        key__endswith="/configmaps/kube-public/cluster-info", value__isnull=False
    )
    oldest = versions.order_by("pk").values_list("value", flat=True).first()
    if authority := AUTHORITY_DATA.search(oldest or ""):
        data = {key: text.replace(authority[1], AUTHORITY) for key, text in data.items()}
    return cluster_info | {"data": data}


def _without_controller_fields(node: Obj) -> Obj:
    spec = {key: value for key, value in node["spec"].items() if key not in ("podCIDR", "podCIDRs")}
    taints = [each for each in spec.pop("taints", ()) if not each["key"].endswith("ClusterAutoscaler")]
    return node | {"spec": spec | ({"taints": taints} if taints else {})}


def _name(obj: Obj) -> str:
    namespace = obj["metadata"].get("namespace")
    return f"{reference(obj)} -n {namespace}" if namespace else reference(obj)


def _argument(obj: Obj) -> str:
    """The names of RBAC objects can contain any character."""
    return _name(obj).replace(reference(obj), shlex.quote(reference(obj)), 1)


def _json(value: Any) -> str:
    """Quote JSON for bash. Two braces in a string would be a variable of the drill."""
    return shlex.quote(re.sub(r"(?<=\{)\{", r"\\u007b", json.dumps(value, separators=(",", ":"))))


def _changes(built_in: dict[str, Obj], current: dict[str, Obj]) -> Iterator[str]:
    for name, obj in built_in.items():
        if name not in current:
            yield f"kubectl delete {_argument(obj)} --wait=false"
        elif patch := merge_patch(manifest_of(obj), manifest_of(current[name])):
            quoted = _json(patch).replace(AUTHORITY, f"""'"$({READ_AUTHORITY})"'""")
            yield f"kubectl patch {_argument(obj)} --type=merge -p {quoted}"


def _add_object(found: Capture, cluster: VirtualCluster, obj: Obj) -> None:
    """A Deployment starts with its previous revision, so that a stuck rollout keeps its old Pods and can be undone."""
    found.objects.append(manifest := manifest_of(obj))
    if is_deleting(obj):
        found.setup.append(f"kubectl delete {_argument(obj)} --wait=false")
    if obj["kind"] != "Deployment" or (previous := _previous_revision(cluster, obj)) is None:
        return
    is_done = is_rolled_out(obj, cluster.all("pods", obj["metadata"]["namespace"]))
    if is_done and _repositories(previous) != _repositories(obj):  # the guard rails would demand the old application
        return
    patch = [{"op": "replace", "path": "/spec/template", "value": template_of(obj)}]
    manifest["spec"]["template"] = template_of(previous)
    found.setup.append(f"kubectl patch {_argument(obj)} --type=json -p {_json(patch)}")
    if not is_done:
        found.repair.append(f"kubectl rollout undo {_argument(obj)}")


def _previous_revision(cluster: VirtualCluster, deployment: Obj) -> Obj | None:
    older = [
        {"kind": "ReplicaSet", **each}
        for each in cluster.all("replicasets.apps", deployment["metadata"]["namespace"])
        if (controller_of(each) or {}).get("uid") == deployment["metadata"]["uid"]
        and template_of(each) != template_of(deployment)
    ]
    return max(older, key=_precedence, default=None)


def _precedence(replica_set: Obj) -> tuple[bool, str]:
    """Prefer the revision that still serves, and then the newest."""
    return bool(replica_set.get("status", {}).get("readyReplicas")), replica_set["metadata"]["creationTimestamp"]


def _repositories(workload: Obj) -> list[str]:
    return [each.get("image", "").partition(":")[0] for each in pod_spec(workload)["containers"]]


def _without_running_pods(cluster: VirtualCluster, obj: Obj) -> Iterator[str]:
    """Yield the commands that replace a workload's Pods, if some have no node: they came after a fault or a taint."""
    if obj["kind"] not in (*SCALED, "Pod"):
        return
    namespace = obj["metadata"]["namespace"]
    placed = sum("nodeName" in pod["spec"] for pod in pods_of(obj, cluster.all("pods", namespace)))
    if obj["kind"] == "Pod" and "nodeName" not in obj["spec"]:
        yield f"kubectl delete {_argument(obj)} --now && printf %s {_json(manifest_of(obj))} | kubectl create -f -"
    elif (
        obj["kind"] != "Pod"
        and placed < obj["spec"]["replicas"]
        and (labels := obj["spec"]["selector"].get("matchLabels"))
    ):
        yield f"kubectl delete pods -n {namespace} -l {','.join(map('='.join, labels.items()))} --wait=false"


def _add_faults(found: Capture, cluster: VirtualCluster, replacements: list[str]) -> None:
    """The faults that can stop the API come after the last kubectl command, and are repaired first."""
    row = cluster.cluster
    states = [*row.members.values_list("name", "state"), *row.components.values_list("target", "state")]
    stopped = {target: state for target, state in states if state in STOPS}
    with_machine = {each for target in stopped for each in with_static_pods(target)[1:]} if row.is_kubeadm else set()
    faults = [
        tuple(f"{verb} {target}" for verb in STOPS[state])
        for target, state in stopped.items()
        if target not in with_machine
        and not (row.is_kubeadm and target.startswith(KUBE_PROXY) and state == State.STOPPED)  # it follows its Pod
    ]
    with_nodes = implied(row.pk) if row.is_kubeadm else {}
    for fault in Fault.open(row.pk).filter(kind__in=FAULTS):
        if (fault.kind, fault.target, fault.peer) in with_nodes:
            continue
        peer = "" if fault.kind == LOAD else f" {fault.peer}"
        faults.append((f"{fault.kind} {fault.target} {fault.peer}", f"{FAULTS[fault.kind]} {fault.target}{peer}"))
    for fault in Fault.open(row.pk).filter(kind=DISABLED):
        faults.append((f"disable {fault.target}", f"enable {fault.target}"))
    for fault in Fault.open(row.pk).filter(kind__in=IMPAIRMENTS, settings__isnull=True):  # no verb takes settings
        impairment = IMPAIRMENTS[fault.kind]
        argument = f"{fault.peer} {impairment.format(fault.amount)}".strip()
        inject = f"{impairment.verb} {fault.target} {argument}".strip()
        faults.append((inject, f"clear {fault.target} {impairment.clear_argument(argument)}"))
    for fault in Fault.open(row.pk).filter(kind__in=POOL_FAULTS):  # a learner cannot repair the cloud
        found.setup.append(f"{fault.kind} {fault.target} {fault.peer}".strip())
    lines = [line for line, _ in faults]
    found.setup += [line for line in lines if not STOPS_API.match(line)]
    found.setup += [*replacements, *filter(STOPS_API.match, lines), *[NOTICED] * bool(faults)]
    found.repair[:0] = [repair for _, repair in faults]
