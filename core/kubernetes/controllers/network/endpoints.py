"""The Endpoints controller: maintains an Endpoints object for each Service with a selector, listing the addresses of
its Pods.

The object has the name of the Service, and lists the ready and the unready addresses separately. One reconciliation
reads all Pods, so several changes can share one write. The controller ignores Services without a selector. Newer
clients read EndpointSlices instead.

Upstream: `pkg/controller/endpoint`. This controller sets the annotation `last-change-trigger-time` on every write, to
the time of that write.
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
    culprit_of,
    hostname_of,
    is_headless,
    pods_behind,
    ports_of,
    publishes_unready,
    services_to_update,
    target_reference,
)
from core.lib.kube import unreadable
from core.lib.kube.errors import NotFound
from core.lib.kube.objects import Obj, annotations_of, is_deleting, labels_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.requests import service_account
from core.lib.kube.services import selector_of
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import LAST_APPLIED

MANAGED_BY = {"endpoints.kubernetes.io/managed-by": "endpoint-controller"}
OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity"
ADDRESSES_MAX = 1000


class EndpointsController(Reconciler):
    """Maintains the Endpoints object of each Service that has a selector."""

    name = "endpoint"
    user = service_account("kube-system", "endpoint-controller")

    def start(self) -> None:
        """Watch Services, Endpoints and Pods."""
        self.services = self.watch("services", namespace=by_namespace)
        self.endpoints = self.watch("endpoints", self.on_endpoints)
        self.pods = self.watch("pods", self.on_pod, namespace=by_namespace)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue the Services that select the Pod, if the change affects their endpoints."""
        for key in services_to_update(self.services, event):
            self.enqueue(key, event.revision)

    def on_endpoints(self, event: WatchEvent) -> None:
        """Enqueue the Service when another client changes or deletes its Endpoints."""
        if event.actor != self.user.name:
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Create or update the Service's Endpoints to match its Pods, or delete them if the Service is gone."""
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
    """Return the Endpoints subsets of a Service, one for each set of ports, and whether the addresses were truncated."""
    groups: dict[tuple[EndpointPort, ...], tuple[list[Obj], list[Obj]]] = {}
    behind = [pod for pod in pods_behind(service, pods) if publishes_unready(service) or not is_deleting(pod)]
    for pod in behind[:ADDRESSES_MAX]:
        try:
            address, is_served = _address(service, pod), is_ready(pod) or publishes_unready(service)
            ready, unready = groups.setdefault(ports_of(service, pod), ([], []))
        except Exception as error:
            unreadable.report(error, culprit_of(service, pod))
        else:
            (ready if is_served else unready).append(address)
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
    """Return a port entry for Endpoints, which omit an empty `name`, unlike EndpointSlices."""
    entry = port.to_json()
    if not port.name:
        del entry["name"]
    return entry
