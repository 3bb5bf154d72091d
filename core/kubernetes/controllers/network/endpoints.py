"""The Endpoints controller: maintains an Endpoints object for each Service with a selector, listing the addresses of
its Pods.

Watches Services and pods. Desired: an object of the Service's name whose subsets list the ready addresses and the others
apart; actual: the object that is there. Written only when it would say something new; because a reconcile reads all pods
at once, any number of pods that changed since the last one cost a single write. Services without a selector are left to
whoever writes their endpoints. Behaves like the real one's `pkg/controller/endpoint/endpoints_controller.go`; new clients
read EndpointSlices instead.
"""

from contextlib import suppress
from typing import Any

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.reconciler import by_namespace
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.network.endpointutil import (
    HEADLESS,
    TRIGGER_TIME,
    EndpointPort,
    hostname_of,
    is_headless,
    pods_behind,
    ports_of,
    publishes_unready,
    selector_of,
    services_to_update,
    target_reference,
)
from core.lib.kube.errors import NotFound
from core.lib.kube.objects import Obj, annotations_of, is_deleting, labels_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.requests import service_account
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import LAST_APPLIED

MANAGED_BY = {"endpoints.kubernetes.io/managed-by": "endpoint-controller"}
OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity"
ADDRESSES_MAX = 1000


class EndpointsController(Reconciler):
    """One key a Service."""

    name = "endpoint"
    user = service_account("kube-system", "endpoint-controller")

    def start(self) -> None:
        """Pods are looked up by namespace, since a selector can name any of them."""
        self.services = self.watch("services", namespace=by_namespace)
        self.endpoints = self.watch("endpoints", self.on_endpoints)
        self.pods = self.watch("pods", self.on_pod, namespace=by_namespace)

    def on_pod(self, event: WatchEvent) -> None:
        """Only what an address tells matters: a new label or address, readiness, an end."""
        for key in services_to_update(self.services, event):
            self.enqueue(key, event.revision)

    def on_endpoints(self, event: WatchEvent) -> None:
        """Somebody deleted or changed what we wrote."""
        if event.actor != self.user.name:
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Write the whole Endpoints object when it is not what the pods make."""
        service: Obj | None = self.services.by_key(key)
        current: Obj | None = self.endpoints.by_key(key)
        namespace, _, name = key.partition("/")
        if service is None:
            if current is not None and MANAGED_BY.items() <= labels_of(current).items():
                await self._delete(namespace, name)
            return None
        if not selector_of(service) or is_deleting(service):
            return None
        desired, is_truncated = subsets(service, self.pods.by_index("namespace", namespace))
        labels = labels_of(service) | MANAGED_BY | ({HEADLESS: ""} if is_headless(service) else {})
        if current is not None and (current.get("subsets") or []) == desired and labels_of(current) == labels:
            return None
        annotations = annotations_of(current) if current else annotations_of(service)
        annotations = annotations | {TRIGGER_TIME: timestamp(self.now)}
        annotations.pop(LAST_APPLIED, None)
        annotations.pop(OVER_CAPACITY, None)
        if is_truncated:
            annotations[OVER_CAPACITY] = "truncated"
        metadata = {"name": name, "namespace": namespace, "labels": labels, "annotations": annotations}
        endpoints: Obj = {"apiVersion": "v1", "kind": "Endpoints", "metadata": metadata}
        if desired:
            endpoints["subsets"] = desired
        if current is None:
            await self.client.create("endpoints", endpoints)
        else:
            metadata["resourceVersion"] = current["metadata"]["resourceVersion"]
            await self.client.update("endpoints", endpoints)
        return None

    async def _delete(self, namespace: str, name: str) -> None:
        with suppress(NotFound):
            await self.client.delete("endpoints", namespace, name)


def subsets(service: Obj, pods: list[Obj]) -> tuple[list[dict[str, Any]], bool]:
    """The subsets, one for each set of ports that some pods share; and whether addresses had to be left out."""
    groups: dict[tuple[EndpointPort, ...], tuple[list[Obj], list[Obj]]] = {}
    behind = [pod for pod in pods_behind(service, pods) if publishes_unready(service) or not is_deleting(pod)]
    for pod in behind[:ADDRESSES_MAX]:
        ready, unready = groups.setdefault(ports_of(service, pod), ([], []))
        (ready if is_ready(pod) or publishes_unready(service) else unready).append(_address(service, pod))
    found = []
    for ports in sorted(groups):
        if not ports and (service["spec"].get("ports") or not is_headless(service)):
            continue
        subset: dict[str, Any] = {}
        for field, addresses in zip(("addresses", "notReadyAddresses"), groups[ports], strict=True):
            if addresses:
                subset[field] = sorted(addresses, key=lambda address: str(address["ip"]))
        if ports:
            subset["ports"] = [_port(port) for port in ports]
        found.append(subset)
    return found, len(behind) > ADDRESSES_MAX


def _address(service: Obj, pod: Obj) -> dict[str, Any]:
    address: dict[str, Any] = {"ip": pod["status"]["podIP"]}
    hostname = hostname_of(service, pod)
    if hostname:
        address["hostname"] = hostname
    if node_of(pod):
        address["nodeName"] = node_of(pod)
    return address | {"targetRef": target_reference(pod)}


def _port(port: EndpointPort) -> dict[str, Any]:
    """Here, unlike in a slice, a port without a name has no `name` at all."""
    entry = port.to_json()
    if not port.name:
        del entry["name"]
    return entry
