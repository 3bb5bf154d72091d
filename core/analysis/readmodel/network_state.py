"""Reads the current network for *Send a packet*, as the engine reads it for the connections of containers."""

from functools import cache

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Rules
from core.lib.impairments import Links
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import containers_of, node_of
from core.lib.kube.secret_values import MASK
from core.linux.kernel.interfaces import TCP
from core.linux.network.objects import ListedObjects
from core.simulator.engine.nodes.topology import ClusterTopology, Sources, listeners_of


def network(view: ClusterView) -> ClusterTopology:
    """Return the network that a packet walks now."""
    states = {target: part.state for target, part in view.parts.items()}
    disk = cache(lambda node: booted_disk(view, node))
    links, objects = Links.of_status(view.status["faults"]), ListedObjects(view.objects.all)
    cluster = view.cluster
    sources = Sources(objects, disk, states, view.cuts, links, cluster.is_kubeadm, cluster.missing_addons)
    return ClusterTopology(sources, view.now)


def booted_disk(view: ClusterView, node: str) -> Disk:
    """Return a node's disk. The newest boot that its records name is taken for the current one."""
    disk = view.disk(node)
    rules = disk.note(Rules)
    disk.boot = max([rules.boot if rules else disk.boot, *(sandbox.boot for sandbox in disk.sandboxes)])
    return disk


def ports_of(view: ClusterView, pod: Obj) -> list[int]:
    """Return the TCP ports on which a Pod listens, unless they come from a Secret, and then those that it declares."""
    sockets = listeners_of(booted_disk(view, node_of(pod)), str(key_of(pod))) if node_of(pod) else ()
    declared = [entry["containerPort"] for each in containers_of(pod["spec"]) for entry in each.get("ports") or ()]
    ports = [each.port for each in sockets if each.protocol == TCP and each.port]
    return [port for port in ports if view.secrets.masked(pod, port) != MASK] + declared
