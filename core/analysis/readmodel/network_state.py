"""Reads the network for *Send a packet*, as the engine reads it for the connections of containers."""

from functools import cache

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import FailuresCounted
from core.journal.traffic import WINDOW
from core.kubernetes.proxy.iptables import rules_of, table_text
from core.kubernetes.proxy.services import service_ports
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Rules, Sandbox
from core.lib.confidential import MASK
from core.lib.impairments import Links
from core.lib.kube.failed_calls import Cause
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import containers_of, is_finished, node_of
from core.linux.kernel.interfaces import TCP
from core.linux.network.objects import SLICES, ListedObjects, slices_by_service
from core.simulator.engine.nodes.topology import ClusterTopology, Sources, listeners_of


def network(view: ClusterView) -> ClusterTopology:
    """Return the network that a packet walks. That of the past is reconstructed from the objects."""
    states = {target: part.state for target, part in view.parts.items()}
    disk = cache(lambda node: booted_disk(view, node))
    links, objects = Links.of_status(view.status["faults"]), ListedObjects(view.objects.all)
    cluster = view.cluster
    sources = Sources(objects, disk, states, view.cuts, links, cluster.is_kubeadm, cluster.missing_addons)
    return PastTopology(sources, view) if view.is_past else ClusterTopology(sources, view.now)


class PastTopology(ClusterTopology):
    """Past sockets are not recorded, so a Pod's port counts as open unless it had just refused a call."""

    def __init__(self, sources: Sources, view: ClusterView) -> None:
        super().__init__(sources, view.now)
        recent = (past.event for past in view.journal(FailuresCounted, most=int(WINDOW)) if past.age < WINDOW)
        self._refused = {
            (call.pod, call.port) for event in recent for call in event.failures if call.cause == Cause.REFUSED
        }

    def _listens(self, node: str, sandbox: Sandbox, protocol: str, port: int) -> bool:
        return (sandbox.pod, port) not in self._refused


def _past_disk(view: ClusterView, node: str) -> Disk:
    """Return the sandboxes of the node's Pods, and the rules that an up-to-date kube-proxy writes."""
    disk, objects = Disk(node), ListedObjects(view.objects.all)
    ports = (
        port
        for service in view.objects.all("services")
        for port in service_ports(service, objects.find(SLICES, slices_by_service, str(key_of(service))))
    )
    cidr = view.cluster.options.cluster_cidr
    disk.notes.put(Rules(table_text(rules_of(port, node, cidr) for port in ports), 0, 0, disk.boot, view.now))
    for pod in view.objects.all("pods"):
        if node_of(pod) == node and not is_finished(pod) and (address := pod["status"].get("podIP")):
            uid = pod["metadata"]["uid"]
            disk.sandboxes.put(Sandbox(uid, str(key_of(pod)), uid, 0, address, disk.boot, 0, 0))
    return disk


def booted_disk(view: ClusterView, node: str) -> Disk:
    """Return a node's disk. The newest boot that its records name is taken for the current one."""
    disk = _past_disk(view, node) if view.is_past else view.disk(node)
    rules = disk.note(Rules)
    disk.boot = max([rules.boot if rules else disk.boot, *(sandbox.boot for sandbox in disk.sandboxes)])
    return disk


def ports_of(view: ClusterView, pod: Obj) -> list[int]:
    """Return the TCP ports on which a Pod listens, unless they come from a Secret, and then those that it declares."""
    sockets = listeners_of(booted_disk(view, node_of(pod)), str(key_of(pod))) if node_of(pod) else ()
    declared = [entry["containerPort"] for each in containers_of(pod["spec"]) for entry in each.get("ports") or ()]
    ports = [each.port for each in sockets if each.protocol == TCP and each.port]
    return [port for port in ports if view.secrets.masked(pod, port) != MASK] + declared
