"""Describes a cluster as the manifests and the set-up script of an exercise. It runs as a job. Links use its parts too.

What counts as the instructor's work is the difference from a new cluster of the same size.
"""

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from core.lib.kube.aliases import aliases_of
from core.lib.kube.manifests import manifest_of, template_of
from core.lib.kube.node_pools import FIRST_MACHINES, NODE_POOLS, is_pool, machines_in
from core.lib.kube.objects import Obj, controller_of, is_deleting
from core.lib.language import noted
from core.linux.kernel.encoding import to_text
from core.linux.network.objects import ListedObjects
from core.models import ImageRecord, ProxyMode
from core.simulator.engine.creation.clusters import REPLACEABLE_KINDS
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.lifecycle.shape import workers_with_range
from core.teaching.drills.guard_rails import SCALED, is_rolled_out, pod_spec, pods_of
from core.teaching.drills.reading import WORKERS_MAX
from core.teaching.drills.setup import NODES_READY
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.history_scripts import node_files
from core.teaching.history_scripts.faults import STOPS_API, fault_commands
from core.teaching.history_scripts.object_commands import (
    argument_of,
    as_earlier_revision,
    change_command,
    create_command,
    delete_command,
)
from core.teaching.history_scripts.timeline import NOTICE_SECONDS, Step, run
from core.teaching.history_scripts.user_objects import HELM_RELEASE, UserObjects, is_of_chaos_mesh
from core.teaching.scripts.virtual_cluster import VirtualCluster

WORKER = re.compile(r"node/worker-(\d+)")
RESTRICTIONS = (
    "ResourceQuota",
    "MutatingWebhookConfiguration",
    "ValidatingWebhookConfiguration",
    "ValidatingAdmissionPolicyBinding",
)
INSTALL_CHAOS_MESH = "kubectl apply -f /usr/share/addons/chaos-mesh.yaml"
FIRST_KINDS = ("Namespace", "CustomResourceDefinition")
LAST_KINDS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob", "Pod")

NO_RELEASES = noted("Helm’s records of its releases")
NO_FILE = noted("The change to {path} on {node}")
NO_IMAGES = noted("The images that you have built")
NO_VOLUME_FILES = noted("The files in persistent volumes")
NO_CHAOS = noted("The experiments of Chaos Mesh")


@dataclass(slots=True)
class Capture:
    """A cluster as its shape, its manifests, and the commands of its `setup`."""

    members: int
    workers: int
    profile: str
    layout: str = "managed"
    objects: list[Obj] = field(default_factory=list)
    setup: list[str] = field(default_factory=list)
    has_node_aliases: bool = False
    options: dict[str, Any] = field(default_factory=dict)
    added_machines: list[str] = field(default_factory=list)
    omitted: list[str] = field(default_factory=list)  # what the description lacks
    in_setup: list[Obj] = field(default_factory=list)  # the objects whose fields `setup` can have, for the filter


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
        found = shape_of(cluster)
        if found.workers > WORKERS_MAX or found.has_node_aliases:
            return found
        objects = UserObjects(cluster.look().registry.by_name)
        own, changed, new_parts = compare_with_new(found, cluster, objects)
        changed = [(old, now) for old, now in changed if not is_pool(old)]  # the manifests have them
        found.setup += (change_command(*versions) for versions in changed)
        found.in_setup += (now for _, now in changed if now)
        own = _without_chaos_mesh(found, own)
        for obj in sorted(own.values(), key=lambda obj: (obj["kind"] in RESTRICTIONS, phase_of(obj))):
            _add_object(found, cluster, obj, objects.manifest(obj, keeps_address=False))
        if any(secret.get("type") == HELM_RELEASE for secret in cluster.all("secrets")):
            found.omitted.append(NO_RELEASES)
        found.omitted += _missing_content(cluster)
        found.setup += node_files.shared_file_commands(cluster)
        found.setup += terminations(cluster, new_parts)
        _add_faults(found, cluster, [line for obj in own.values() for line in _without_running_pods(cluster, obj)])
    return found


def _missing_content(cluster: VirtualCluster) -> Iterator[str]:
    """A manifest names an image or a claim, but does not have its content."""
    if ImageRecord.objects.filter(cluster=cluster.cluster).exists():
        yield NO_IMAGES
    if cluster.all("persistentvolumes"):
        yield NO_VOLUME_FILES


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
    objects: UserObjects,
    without: tuple[str, ...] = (),
) -> Differences:
    """Add the node pools, and the commands that change the machines of a new cluster."""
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
        built_in, new_parts = objects.without_owner(new), new.look().parts
    current = objects.without_owner(cluster)
    if row.options.autoscale:  # a machine that is still pending or starting was not deleted
        built_in = {name: obj for name, obj in built_in.items() if name in current or obj["kind"] != "Node"}
        new_parts = {name: part for name, part in new_parts.items() if name in parts}
    found.added_machines = _added_machines(cluster, new_parts)
    found.setup += (f"add node/{name}" for name in found.added_machines)
    proxies = row.components.filter(kind="kube-proxy").exclude(mode=ProxyMode.IPTABLES).order_by("target")
    found.setup += (f"switch {proxy.target} {proxy.mode}" for proxy in proxies)
    for name, obj in current.items():  # no patch can change these, so their manifest replaces them
        if obj["kind"] in REPLACEABLE_KINDS and name in built_in and _differs(built_in[name], obj):
            del built_in[name]
    own = {name: obj for name, obj in current.items() if name not in built_in and obj["kind"] != "Node"}
    versions = ((obj, current.get(name)) for name, obj in built_in.items())
    changed = [(old, now) for old, now in versions if now is None or _differs(old, now)]
    return Differences(own | objects.usually_derived(cluster), changed, new_parts)


def _differs(built_in: Obj, current: Obj) -> bool:
    return manifest_of(built_in) != manifest_of(current)


def phase_of(obj: Obj) -> int:
    """Return when to create an object. Workloads come last, so that their Pods find what they refer to."""
    return 0 if obj["kind"] in FIRST_KINDS else 2 if obj["kind"] in LAST_KINDS else 1


def _without_chaos_mesh(found: Capture, own: dict[str, Obj]) -> dict[str, Obj]:
    """An experiment would start again with its cluster, before the application that it disturbs."""
    installed = {name: obj for name, obj in own.items() if is_of_chaos_mesh(obj)}
    if installed:
        found.setup.append(INSTALL_CHAOS_MESH)
    if any(obj["kind"] not in FIRST_KINDS for obj in installed.values()):
        found.omitted.append(NO_CHAOS)
    return {name: obj for name, obj in own.items() if name not in installed}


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


def _add_object(found: Capture, cluster: VirtualCluster, obj: Obj, manifest: Obj) -> None:
    """A Deployment starts with its previous revision, so that a stuck rollout keeps its old Pods and can be undone."""
    if obj["kind"] in ("Pod", "Deployment"):
        found.in_setup.append(obj)
    if obj["kind"] == "Pod" and obj["metadata"]["namespace"] != "default":  # it needs its namespace's ServiceAccount
        found.setup.append(create_command(manifest))
    else:
        found.objects.append(manifest)
    if is_deleting(obj):
        found.setup.append(delete_command(argument_of(obj)))
    if obj["kind"] != "Deployment" or (previous := previous_revision(cluster, obj)) is None:
        return
    is_done = is_rolled_out(obj, cluster.all("pods", obj["metadata"]["namespace"]))
    if is_done and _repositories(previous) != _repositories(obj):  # the guard rails would demand the old application
        return
    found.setup.append(as_earlier_revision(manifest, previous))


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
        yield f"kubectl delete {argument_of(obj)} --now && {create_command(manifest_of(obj))}"
    elif (
        obj["kind"] != "Pod"
        and placed < obj["spec"]["replicas"]
        and (labels := obj["spec"]["selector"].get("matchLabels"))
    ):
        yield f"kubectl delete pods -n {namespace} -l {','.join(map('='.join, labels.items()))} --wait=false"


def _add_faults(found: Capture, cluster: VirtualCluster, replacements: list[str]) -> None:
    """The faults that can stop the API come after the last kubectl command."""
    faults, edits = list(fault_commands(cluster)), list(_file_edits(found, cluster))
    found.setup += (fault.inject for fault in faults if not fault.repair)
    lines = [fault.inject for fault in faults if fault.repair]
    if edits:  # one can have stopped the component already
        lines = [f"{line} || true" if line.startswith("kill ") else line for line in lines]
    steps = [*edits, *(Step(0, (line,), bool(STOPS_API.match(line))) for line in lines)]
    found.setup += (command for step in steps if not step.stops_api for command in step.commands)
    found.setup += replacements
    found.setup += (command for step in steps if step.stops_api for command in step.commands)
    if steps:
        found.setup.append(run(NOTICE_SECONDS))


def _file_edits(found: Capture, cluster: VirtualCluster) -> Iterator[Step]:
    for node, edit in node_files.net_edits(cluster):
        if step := node_files.edit_step(cluster, node, edit):
            yield step._replace(commands=(*step.commands, run(node_files.EFFECT_SECONDS)))
        else:
            found.omitted.append(NO_FILE.format(path=to_text(edit.path), node=node))
