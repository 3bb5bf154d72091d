"""Notices the changes that can affect the routes of steady load. A Lease or an Event is not one of them."""

from collections.abc import Hashable, Mapping

from core.kubernetes.client import Informers
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.network.endpointutil import HEADLESS
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Portals, Rules
from core.lib.kube import aliases, gateways
from core.lib.kube.ingresses import INGRESS_CLASSES, INGRESSES
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.pods import host_ports
from core.linux.network.objects import POLICIES, SLICES

OF_NAMES = ("services", POLICIES)
OF_ROUTES = (*OF_NAMES, "pods", "nodes", "namespaces", SLICES, INGRESSES, INGRESS_CLASSES, *gateways.RESOURCES)
OF_INGRESSES = ("secrets", "configmaps")  # passwords, and the settings of an installed controller


class NetworkChanges:
    """It starts to watch at the first call of `version`, so a cluster without steady load pays nothing."""

    def __init__(self, informers: Informers, disks: Mapping[str, Disk]) -> None:
        self.informers, self.disks = informers, disks
        self._routes = self.names = 0
        self._rules: dict[str, tuple[object, ...]] = {}
        self._addresses: set[str] = set()
        self._is_watching = False

    def watch(self, node: str, *addresses: str) -> None:
        """A route depends on kube-proxy's rules on the node where it starts, and on the Pods that have its addresses."""
        self._addresses.update(addresses)
        if node not in self._rules:
            self._rules[node] = self._rules_of(node)

    def version(self) -> tuple[Hashable, int]:
        """Return the number of changes to routes, and to names."""
        for resource in () if self._is_watching else (*OF_ROUTES, *OF_INGRESSES):
            self.informers(resource).add_event_handler(self._count)
        self._is_watching = True
        if any(self._rules_of(node) != rules for node, rules in self._rules.items()):
            self._routes += 1
            self._rules, self._addresses = {}, set()
        return self._routes, self.names

    def _count(self, event: WatchEvent) -> None:
        if event.resource == "pods" and not self._can_affect_routes(event):
            return
        has_aliases = event.key == (aliases.NAMESPACE, aliases.CONFIGMAP)
        if event.resource in OF_INGRESSES and not has_aliases and not self.informers(INGRESSES).objects:
            return
        self._routes += 1
        self.names += event.resource in OF_NAMES or HEADLESS in labels_of(event.object)

    def _can_affect_routes(self, event: WatchEvent) -> bool:
        if event.type == "MODIFIED" and _routed_by(event.object) == _routed_by(event.old):
            return False
        spec = event.object["spec"]
        has_userspace_proxy = any(portals for _, portals in self._rules.values())  # it also tries other endpoints
        if has_userspace_proxy or spec.get("hostNetwork") or any(host_ports(spec)):
            return True
        statuses = (pod.get("status") or {} for pod in (event.object, event.old) if pod)
        return any(status.get("podIP") in self._addresses for status in statuses)

    def _rules_of(self, node: str) -> tuple[object, ...]:
        disk = self.disks.get(node)
        return (None, None) if disk is None else (disk.notes.get(Rules.key), disk.notes.get(Portals.key))


def _routed_by(pod: Obj | None) -> object:
    """Return what routes and policies read of a Pod. Its readiness acts through the EndpointSlices."""
    status = (pod or {}).get("status") or {}
    return pod and (labels_of(pod), status.get("podIP"), status.get("phase"))
