"""Describes a cluster as the manifests and the set-up script of a drill. It runs as a job. Links use its parts too.

What counts as the instructor's work is the difference from a new cluster of the same size.
"""

import json
import re
import shlex
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from core.lib.kube.aliases import aliases_of
from core.lib.kube.bootstraptokens import SIGNATURE
from core.lib.kube.manifests import manifest_of, merge_patch, template_of
from core.lib.kube.node_pools import FIRST_MACHINES, NODE_POOLS, machines_in
from core.lib.kube.objects import Obj, controller_of, is_deleting
from core.lib.kube.resources import REGISTRY, Resource
from core.lib.kube.storage import PROVISIONED_BY
from core.linux.network.objects import ListedObjects
from core.models import ProxyMode
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.lifecycle.shape import workers_with_range
from core.teaching.drills.guard_rails import SCALED, is_rolled_out, pod_spec, pods_of, reference
from core.teaching.drills.reading import WORKERS_MAX
from core.teaching.drills.setup import DERIVED, IN_EVERY_NAMESPACE, NODES_READY
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.history_scripts.faults import STOPS_API, fault_commands
from core.teaching.history_scripts.timeline import NOTICE_SECONDS, run
from core.teaching.scripts.virtual_cluster import VirtualCluster

WORKER = re.compile(r"node/worker-(\d+)")
LAST_KINDS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob", "Pod")
CLUSTER_INFO = "configmap/cluster-info -n kube-public"  # has the CA, which differs between clusters
AUTHORITY = "AUTHORITY_OF_THE_CLUSTER"  # stands for that CA, in Base64
AUTHORITY_DATA = re.compile(r"certificate-authority-data: ([A-Za-z0-9+/=]+)")
READ_AUTHORITY = (
    f"kubectl get {CLUSTER_INFO} -o jsonpath={{.data.kubeconfig}} | sed -n 's/.*certificate-authority-data: //p'"
)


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
    has_node_aliases: bool = False
    options: dict[str, Any] = field(default_factory=dict)
    added_machines: list[str] = field(default_factory=list)
    omitted: list[str] = field(default_factory=list)  # what the description lacks, as sentences


class Differences(NamedTuple):
    """How a cluster differs from a new one, which has `new_parts`.

    `own` has the objects that a new cluster lacks. `changed` has each other object that differs, as a new cluster has
    it and as it is now, or with None if it is deleted.
    """

    own: dict[str, Obj]
    changed: list[tuple[Obj, Obj | None]]
    new_parts: Collection[str]


def capture(state: Checkpoint) -> Capture:
    """Return the description of a cluster."""
    with VirtualCluster.restore(state) as cluster:
        found, parts = shape_of(cluster), cluster.look().parts
        if found.workers > WORKERS_MAX or found.has_node_aliases:
            return found
        own, changed, new_parts = compare_with_new(found, cluster, objects_of)
        found.setup += (change_command(*versions) for versions in changed)
        for obj in sorted(own.values(), key=lambda obj: obj["kind"] in LAST_KINDS):
            _add_object(found, cluster, obj)
        found.setup += terminations(cluster, new_parts)
        _add_faults(found, cluster, [line for obj in own.values() for line in _without_running_pods(cluster, obj)])
    components = (part if part.startswith("node/") else f"component/{part}" for part in new_parts if part in parts)
    found.suspects = [*sorted(own), *sorted({"component/etcd", *components})]
    return found


def shape_of(cluster: VirtualCluster) -> Capture:
    """Return a description that has only the settings of the cluster."""
    parts, row = cluster.look().parts, cluster.cluster
    numbers = [int(match[1]) for part in parts if (match := WORKER.fullmatch(part))]
    workers = row.options.default_workers(len(numbers)) if row.options.autoscale else max(numbers, default=0)
    workers = min(workers, workers_with_range(row.options, row.members.count(), row.layout))
    found = Capture(row.members.count(), workers, row.profile, row.layout)
    found.options = row.option_fields
    aliases = aliases_of(ListedObjects(cluster.all).get)
    found.has_node_aliases = any(f"node/{name}" in parts for name in aliases.nodes)
    return found


def compare_with_new(
    found: Capture,
    cluster: VirtualCluster,
    read: Callable[[VirtualCluster], dict[str, Obj]],
    without: tuple[str, ...] = (),
) -> Differences:
    """Add the node pools, and the commands that change the machines of a new cluster. `read` is like `objects_of`."""
    parts, row = cluster.look().parts, cluster.cluster
    for pool in cluster.all(NODE_POOLS) if row.options.autoscale else ():
        found.objects.append(manifest := manifest_of(pool))
        names = " ".join(each["name"] for each in machines_in(pool))
        manifest["metadata"].setdefault("annotations", {})[FIRST_MACHINES] = names
    pools = tuple(found.objects)
    beginning = Beginning(
        found.members, found.workers, row.profile, pools, row.layout, options=row.options, without=without
    )
    with VirtualCluster.create(beginning, row.seed, cluster.now()) as new:
        new.run(NODES_READY)
        built_in, new_parts = read(new), new.look().parts
    current = read(cluster)
    if row.options.autoscale:  # a machine that is still pending or starting was not deleted
        built_in = {name: obj for name, obj in built_in.items() if name in current or obj["kind"] != "Node"}
        new_parts = {name: part for name, part in new_parts.items() if name in parts}
    found.added_machines = _added_machines(cluster, new_parts)
    found.setup += (f"add node/{name}" for name in found.added_machines)
    proxies = row.components.filter(kind="kube-proxy").exclude(mode=ProxyMode.IPTABLES).order_by("target")
    found.setup += (f"switch {proxy.target} {proxy.mode}" for proxy in proxies)
    own = {name: obj for name, obj in current.items() if name not in built_in and obj["kind"] != "Node"}
    versions = ((obj, current.get(name)) for name, obj in built_in.items())
    changed = [(old, now) for old, now in versions if now is None or merge_patch(manifest_of(old), manifest_of(now))]
    return Differences(own, changed, new_parts)


def terminations(cluster: VirtualCluster, new_parts: Collection[str]) -> list[str]:
    """Return the commands that remove the workers that only a new cluster has."""
    parts = cluster.look().parts
    return [f"terminate {part}" for part in new_parts if WORKER.fullmatch(part) and part not in parts]


def _added_machines(cluster: VirtualCluster, new_parts: Collection[str]) -> list[str]:
    """Return the machines that neither a new cluster nor a node pool has."""
    pools = cluster.all(NODE_POOLS) if cluster.cluster.options.autoscale else ()
    in_pools = {machine["name"] for pool in pools for machine in machines_in(pool)}
    machines = cluster.cluster.components.filter(kind="node").exclude(target__in=list(new_parts))
    return sorted({machine.node for machine in machines} - in_pools)


def objects_of(cluster: VirtualCluster, resources: Mapping[str, Resource] = REGISTRY) -> dict[str, Obj]:
    """Return the objects that no controller has created, by their name in a kubectl command."""
    objects = {
        _name(obj): _without_controller_fields(obj) if row.kind == "Node" else obj
        for resource, row in resources.items()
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


def argument_of(obj: Obj) -> str:
    """Return the object as the arguments of a kubectl command. The names of RBAC objects can contain any character."""
    return _name(obj).replace(reference(obj), shlex.quote(reference(obj)), 1)


def quoted_json(value: Any) -> str:
    """Quote JSON for bash. Two braces in a string would be a variable of the drill."""
    return shlex.quote(re.sub(r"(?<=\{)\{", r"\\u007b", json.dumps(value, separators=(",", ":"))))


def change_command(built_in: Obj, current: Obj | None) -> str:
    """Return the command that changes or deletes an object of a new cluster."""
    if current is None:
        return f"kubectl delete {argument_of(built_in)} --wait=false"
    patch = merge_patch(manifest_of(built_in), manifest_of(current))
    quoted = quoted_json(patch).replace(AUTHORITY, f"""'"$({READ_AUTHORITY})"'""")
    return f"kubectl patch {argument_of(built_in)} --type=merge -p {quoted}"


def _add_object(found: Capture, cluster: VirtualCluster, obj: Obj) -> None:
    """A Deployment starts with its previous revision, so that a stuck rollout keeps its old Pods and can be undone."""
    found.objects.append(manifest := manifest_of(obj))
    if is_deleting(obj):
        found.setup.append(f"kubectl delete {argument_of(obj)} --wait=false")
    if obj["kind"] != "Deployment" or (previous := previous_revision(cluster, obj)) is None:
        return
    is_done = is_rolled_out(obj, cluster.all("pods", obj["metadata"]["namespace"]))
    if is_done and _repositories(previous) != _repositories(obj):  # the guard rails would demand the old application
        return
    patch = [{"op": "replace", "path": "/spec/template", "value": template_of(obj)}]
    manifest["spec"]["template"] = template_of(previous)
    found.setup.append(f"kubectl patch {argument_of(obj)} --type=json -p {quoted_json(patch)}")
    if not is_done:
        found.repair.append(f"kubectl rollout undo {argument_of(obj)}")


def previous_revision(cluster: VirtualCluster, deployment: Obj) -> Obj | None:
    """Return the ReplicaSet that a Deployment has replaced, or is replacing."""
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
        yield f"kubectl delete {argument_of(obj)} --now && printf %s {quoted_json(manifest_of(obj))} | kubectl create -f -"
    elif (
        obj["kind"] != "Pod"
        and placed < obj["spec"]["replicas"]
        and (labels := obj["spec"]["selector"].get("matchLabels"))
    ):
        yield f"kubectl delete pods -n {namespace} -l {','.join(map('='.join, labels.items()))} --wait=false"


def _add_faults(found: Capture, cluster: VirtualCluster, replacements: list[str]) -> None:
    """The faults that can stop the API come after the last kubectl command, and are repaired first."""
    faults = list(fault_commands(cluster))
    found.setup += (fault.inject for fault in faults if not fault.repair)
    lines = [fault.inject for fault in faults if fault.repair]
    found.setup += [line for line in lines if not STOPS_API.match(line)]
    found.setup += [*replacements, *filter(STOPS_API.match, lines), *[run(NOTICE_SECONDS)] * bool(lines)]
    found.repair[:0] = [fault.repair for fault in faults if fault.repair]
