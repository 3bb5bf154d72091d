"""Creates a drill's cluster and breaks it. The result has no history, so nothing shows how the fault came about."""

from typing import NamedTuple

from core.linux.kernel.inodes import Tree
from core.models import Component, Fault
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.drills.baseline import ACCESS, VERSIONS, Setting
from core.teaching.drills.changes.machines import watched_settings
from core.teaching.drills.changes.snapshot import encode_versions, snapshot_of
from core.teaching.drills.script import Script
from core.teaching.exercise_format.access.snapshot import take_snapshot
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.goals.home_files import provided_files
from core.teaching.scripts.virtual_cluster import ScriptFailed, VirtualCluster
from core.terminal.kubectl.manifest.resources import requests_for

NODES_READY = 15.0  # virtual seconds; earlier Pods would get misleading FailedScheduling Events
BEFORE = AFTER = 30.0  # virtual seconds around the set-up script
DERIVED = frozenset({"Event", "Endpoints", "Lease", "IPAddress", "CSINode", "VolumeAttachment", "Namespace"})
"""Kinds that are not offered in the diagnosis, unless the drill's manifests have them."""
ADD_ONS = {
    f"{name} -n kube-system"
    for name in (
        "configmap/coredns",
        "deployment/coredns",
        "service/kube-dns",
        "configmap/kube-proxy",
        "daemonset/kube-proxy",
    )
}  # of the kubeadm layout
IN_EVERY_NAMESPACE = frozenset({"serviceaccount/default", "configmap/kube-root-ca.crt"})


class BrokenCluster(NamedTuple):
    """The cluster as the drill opens. `suspects` are the objects that the learner can select as the faulty one."""

    state: Checkpoint
    suspects: list[str]
    transcript: list[str]
    files: Tree | None = None  # of the home directory
    baseline: frozenset[Setting] | None = None

    def restore(self) -> VirtualCluster:
        """Return a copy of the cluster and its workstation."""
        cluster = VirtualCluster.restore(self.state)
        cluster.reset_workstation(self.files or {})
        return cluster


def set_up(beginning: Beginning, script: Script, seed: int, start: float) -> BrokenCluster:
    """Create the objects at the virtual time `start`, and run the script. Raises ScriptFailed."""
    with VirtualCluster.create(beginning, seed, start) as cluster:
        cluster.run(NODES_READY)
        built_in = _objects(cluster) - {"nodepool/worker"}
        create_objects(cluster, beginning)
        before_setup = snapshot_of(cluster) if script.commands else {}
        cluster.play(script)
        cluster.run(AFTER)
        Fault.objects.filter(cluster=cluster.cluster, healed__isnull=False).delete()
        suspects = _objects(cluster) - (built_in - ADD_ONS) | {
            f"namespace/{obj['metadata']['name']}" for obj in beginning.objects if obj["kind"] == "Namespace"
        }
        files = provided_files(cluster.home_files())
        baseline = watched_settings(cluster, beginning.objects)
        baseline |= {Setting(ACCESS, "", "", take_snapshot(cluster.all))}
        baseline |= {Setting(VERSIONS, "", "", encode_versions(before_setup, snapshot_of(cluster)))}
        suspects |= _components(cluster)
        return BrokenCluster(cluster.state(), sorted(suspects), cluster.transcript, files, baseline)


def create_objects(cluster: VirtualCluster, beginning: Beginning) -> None:
    """Create the objects of the manifests, and let them start. Raises ScriptFailed."""
    namespaces = [obj for obj in beginning.objects if obj["kind"] == "Namespace"]
    for objects in (namespaces, [obj for obj in beginning.objects if obj not in namespaces]):
        if errors := cluster.send(requests_for(objects)):
            raise ScriptFailed(f"lab.yaml: the API server rejected an object: {errors[0].message}")
        cluster.run(0)
    cluster.run(BEFORE)


def play(state: Checkpoint, script: Script) -> Checkpoint:
    """Return the state of a cluster after a script, without its history. Raises ScriptFailed."""
    with VirtualCluster.restore(state) as cluster:
        cluster.play(script)
        return cluster.state()


def _objects(cluster: VirtualCluster) -> set[str]:
    """Return the objects without an owner, as in `service/web -n shop`."""
    found = set()
    for name, row in cluster.look().registry.by_name.items():
        for obj in () if row.kind in DERIVED or row.stored_as else cluster.all(name):
            meta = obj["metadata"]
            choice = f"{row.kind.lower()}/{meta['name']}"
            if not meta.get("ownerReferences") and choice not in IN_EVERY_NAMESPACE:
                found.add(f"{choice} -n {meta['namespace']}" if row.namespaced else choice)
    return found


def _components(cluster: VirtualCluster) -> set[str]:
    rows = Component.objects.filter(cluster=cluster.cluster)
    return {"component/etcd", *(row.target if row.kind == "node" else f"component/{row.target}" for row in rows)}
