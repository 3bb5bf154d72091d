"""The EndpointSlice controller: lists the Pods behind each Service in EndpointSlices of at most 100 endpoints.

An endpoint stays in its slice, so a change to one Pod causes one small write, however large the Service is. The
controller first updates the existing endpoints. New endpoints then go into the slices that change anyway, the fullest
slice that can hold them, or new slices, in that order.

Upstream: `pkg/controller/endpointslice` and `k8s.io/endpointslice`. This controller supports only IPv4, and sets no
topology hints.
"""

from typing import Any, NamedTuple

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.calls import create_request, delete_request, update_request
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
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj, annotations_of, is_deleting, key_of, labels_of, owner_reference
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.requests import Request, service_account
from core.lib.kube.services import selector_of
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import MANAGED_BY, SERVICE_NAME, ZONE
from core.lib.language import noted, noted_n

RESOURCE = "endpointslices.discovery.k8s.io"
MANAGER = "endpointslice-controller.k8s.io"
ENDPOINTS_MAX = 100  # in one slice

FAILED = "Error updating Endpoint Slices for Service {namespace}/{name}: {why}"

Endpoint = dict[str, Any]
Ports = tuple[EndpointPort, ...]


class Plan(NamedTuple):
    """The planned EndpointSlices of a Service: those to change, those to keep, and the endpoints of new ones.

    Each changed slice comes with its new endpoints. An empty list means that the slice can be deleted.
    """

    changed: list[tuple[Obj, list[Endpoint]]]
    unchanged: list[Obj]
    new: list[list[Endpoint]]


class EndpointSliceController(Reconciler):
    """Maintains the EndpointSlices of each Service that has a selector."""

    name = "endpoint-slice"
    user = service_account("kube-system", "endpointslice-controller")

    def start(self) -> None:
        """Watch Services, EndpointSlices, Pods, and Nodes, which provide the zone of each endpoint."""
        self.nodes = self.informers("nodes")
        self.services = self.watch("services", namespace=by_namespace)
        self.watch("nodes", self.on_node)
        self.slices = self.watch(RESOURCE, self.on_slice, managed_service=by_service)
        self.pods = self.watch("pods", self.on_pod, namespace=by_namespace)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue the Services that select the Pod, if the change affects their endpoints."""
        for key in services_to_update(self.services, event):
            self.enqueue(key, event.revision)

    def on_slice(self, event: WatchEvent) -> None:
        """Enqueue the Service when another client changes or deletes one of its EndpointSlices."""
        if event.actor != self.user.name:
            for service in by_service(event.object) + by_service(event.old or event.object):
                self.enqueue(service, event.revision)

    def on_node(self, event: WatchEvent) -> None:
        """Enqueue every Service when a node's zone changes or is gone, because each endpoint includes its zone."""
        before = labels_of(event.old).get(ZONE) if event.old else None
        after = None if event.type == "DELETED" else labels_of(event.object).get(ZONE)
        if after != before:
            for key in self.services.objects:
                self.enqueue(key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Update the Service's EndpointSlices to match its Pods.

        Write as few as possible, because every node watches them.
        """
        service: Obj | None = self.services.by_key(key)
        if service is None or not selector_of(service) or is_deleting(service):
            return None  # the garbage collector deletes the slices of a deleted Service
        existing = [entry for entry in self.slices.by_index("managed_service", key) if not is_deleting(entry)]
        requests = self._requests(service, existing)
        for response in await self.client.batch(requests) if requests else ():
            if isinstance(response, ApiError) and not isinstance(response, NotFound):
                meta = service["metadata"]
                text = FAILED.format(namespace=meta["namespace"], name=meta["name"], why=response.message)
                self.events.warning(service, "FailedToUpdateEndpointSlices", text)
                raise response
        note = noted_n("wrote {count} EndpointSlice", "wrote {count} EndpointSlices", len(requests))
        return Result(note=note) if requests else None

    def _requests(self, service: Obj, existing: list[Obj]) -> list[Request]:
        by_ports: dict[Ports, list[Endpoint]] = {}
        for pod in pods_behind(service, self.pods.by_index("namespace", service["metadata"]["namespace"])):
            try:
                endpoint = endpoint_of(service, pod, self.nodes.get("", node_of(pod)))
                by_ports.setdefault(ports_of(service, pod), []).append(endpoint)
            except Exception as error:
                unreadable.report(error, culprit_of(service, pod))
        current = [endpoint for entry in existing for endpoint in entry["endpoints"] or ()]
        desired = [endpoint for endpoints in by_ports.values() for endpoint in endpoints]
        ready, desired_ready = (sum(each["conditions"].get("ready", True) for each in of) for of in (current, desired))
        counted = (noted("endpoints"), len(current), len(desired)), (noted("ready endpoints"), ready, desired_ready)
        self.compare(str(key_of(service)), *counted)
        return slice_requests(service, existing, by_ports, self.now)


def slice_requests(
    service: Obj, existing: list[Obj], by_ports: dict[Ports, list[Endpoint]], now: float
) -> list[Request]:
    """Return the fewest writes after which a Service's EndpointSlices list exactly these endpoints."""
    labels = slice_labels(service)
    slices = group_by(existing, ports_in)
    by_ports = by_ports or {(): []}  # a Service without endpoints keeps an empty placeholder slice
    requests = []
    stamp = {TRIGGER_TIME: timestamp(now)}
    for ports in sorted({*by_ports, *slices}):
        plan = plan_slices(slices.get(ports, []), by_ports.get(ports, []))
        keeps_empty = ports in by_ports and not by_ports[ports]
        changed, new = list(plan.changed), list(plan.new)
        changed += [(entry, entry["endpoints"] or []) for entry in plan.unchanged if labels_of(entry) != labels]
        if keeps_empty:
            if not slices.get(ports):
                new.append([])
            else:
                changed = [pair for pair in changed if pair[0] is not slices[ports][0] or labels_of(pair[0]) != labels]
                if slices[ports][0]["endpoints"]:
                    changed.append((slices[ports][0], []))
        for entry, endpoints in changed:
            meta = entry["metadata"]
            if not endpoints and not (keeps_empty and entry is slices[ports][0]):
                requests.append(delete_request(RESOURCE, meta["namespace"], meta["name"]))
                continue
            metadata = meta | {"labels": labels, "annotations": annotations_of(entry) | stamp}
            requests.append(update_request(RESOURCE, {**entry, "metadata": metadata, "endpoints": endpoints}))
        requests += [create_request(RESOURCE, _new_slice(service, ports, endpoints, now)) for endpoints in new]
    return requests


def _new_slice(service: Obj, ports: Ports, endpoints: list[Endpoint], now: float) -> Obj:
    name = service["metadata"]["name"]
    return {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {
            "generateName": f"{name}-",
            "namespace": service["metadata"]["namespace"],
            "labels": slice_labels(service),
            "annotations": {TRIGGER_TIME: timestamp(now)},
            "ownerReferences": [owner_reference(service)],
        },
        "addressType": "IPv4",
        "endpoints": endpoints,
        "ports": [port.to_json() for port in ports],
    }


def endpoint_of(service: Obj, pod: Obj, node: Obj | None) -> Endpoint:
    """Build the endpoint of a Pod that has an IP address. Its `node` provides the zone."""
    endpoint: Endpoint = {"addresses": [pod["status"]["podIP"]], "conditions": conditions_of(service, pod)}
    hostname = hostname_of(service, pod)
    if hostname:
        endpoint["hostname"] = hostname
    endpoint["targetRef"] = target_reference(pod)
    if node_of(pod):
        endpoint["nodeName"] = node_of(pod)
        zone = labels_of(node).get(ZONE) if node else None
        if zone:
            endpoint["zone"] = zone
    return endpoint


def conditions_of(service: Obj, pod: Obj) -> dict[str, bool]:
    """Return the conditions of a Pod's endpoint."""
    serving, terminating = is_ready(pod), is_deleting(pod)
    ready = publishes_unready(service) or (serving and not terminating)
    return {"ready": ready, "serving": serving, "terminating": terminating}


def plan_slices(existing: list[Obj], desired: list[Endpoint]) -> Plan:
    """Distribute the desired endpoints over EndpointSlices with the same ports, changing as few slices as possible."""
    unplaced = {_uid(endpoint): endpoint for endpoint in desired}
    changed: list[tuple[Obj, list[Endpoint]]] = []
    unchanged: list[Obj] = []
    for entry in existing:
        current = entry["endpoints"] or []
        kept = [unplaced.pop(uid) for uid in map(_uid, current) if uid in unplaced]
        if kept == current and kept:
            unchanged.append(entry)
        else:
            changed.append((entry, kept))
    rest = list(unplaced.values())
    for _, endpoints in changed:
        capacity = ENDPOINTS_MAX - len(endpoints)
        endpoints += rest[:capacity]
        rest = rest[capacity:]
    new: list[list[Endpoint]] = []
    while rest:
        fitting = [entry for entry in unchanged if len(entry["endpoints"]) + len(rest) <= ENDPOINTS_MAX]
        if fitting:
            fullest = max(fitting, key=lambda entry: len(entry["endpoints"]))
            unchanged.remove(fullest)
            changed.append((fullest, [*fullest["endpoints"], *rest]))
            break
        new.append(rest[:ENDPOINTS_MAX])
        rest = rest[ENDPOINTS_MAX:]
    return Plan(changed, unchanged, new)


def slice_labels(service: Obj) -> dict[str, str]:
    """Return the labels for a Service's EndpointSlices: its own, plus those for the Service name and the manager."""
    own = {SERVICE_NAME: service["metadata"]["name"], MANAGED_BY: MANAGER}
    return labels_of(service) | own | ({HEADLESS: ""} if is_headless(service) else {})


def ports_in(entry: Obj) -> tuple[EndpointPort, ...]:
    """Return the ports of an EndpointSlice. One without a number gets 0, which no Service uses."""
    return tuple(
        EndpointPort(
            port.get("name") or "", port.get("port", 0), port.get("protocol") or "TCP", port.get("appProtocol") or ""
        )
        for port in entry.get("ports") or ()
    )


def by_service(entry: Obj) -> list[str]:
    """Index function: return the `namespace/name` of an EndpointSlice's Service, if this controller manages the slice."""
    labels = labels_of(entry)
    if labels.get(MANAGED_BY) != MANAGER or not labels.get(SERVICE_NAME):
        return []
    return [f"{entry['metadata']['namespace']}/{labels[SERVICE_NAME]}"]


def _uid(endpoint: Endpoint) -> str:
    """An endpoint that a user has written can lack a Pod. Its address then identifies it."""
    return str((endpoint.get("targetRef") or {}).get("uid") or endpoint["addresses"][0])
