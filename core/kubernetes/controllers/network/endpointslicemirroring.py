"""The EndpointSlice mirroring controller: copies manually created Endpoints to EndpointSlices, which kube-proxy reads.

For a Service without a selector, each subset of its Endpoints becomes one slice for each IP family. Without these
slices, kube-proxy would have no backends for the Service.

Upstream: `pkg/controller/endpointslicemirroring`. This controller does not batch updates.
"""

from collections.abc import Iterator

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.calls import create_request, delete_request, update_request
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.network.endpointutil import TRIGGER_TIME
from core.kubernetes.controllers.writes import send_ignoring_not_found
from core.lib.kube.objects import Obj, annotations_of, is_deleting, key_of, labels_of, owner_reference
from core.lib.kube.requests import Request, service_account
from core.lib.kube.services import selector_of
from core.lib.kube.wellknown import LAST_APPLIED, MANAGED_BY, SERVICE_NAME, SKIP_MIRROR
from core.lib.language import noted_n

RESOURCE = "endpointslices.discovery.k8s.io"
MANAGER = "endpointslicemirroring-controller.k8s.io"
LEADER = "control-plane.alpha.kubernetes.io/leader"  # marks Endpoints that serve as a leader election lock
MIRRORED_MAX = 1000  # endpoints of a subset; --mirroring-max-endpoints-per-subset
TOO_MANY = (
    "TooManyAddressesToMirror",
    "A max of {most} addresses can be mirrored to EndpointSlices per Endpoints subset. {skipped} addresses were skipped",
)
MIRRORED_FIELDS = ("addressType", "endpoints", "ports")


class EndpointSliceMirroringController(Reconciler):
    """Mirrors the Endpoints of each Service without a selector to EndpointSlices."""

    name = "endpoint-slice-mirroring"
    user = service_account("kube-system", "endpointslicemirroring-controller")

    def start(self) -> None:
        """Watch Endpoints, EndpointSlices, and Services, whose selector decides whether mirroring applies."""
        self.services = self.watch("services")
        self.endpoints = self.watch("endpoints")
        self.slices = self.watch(RESOURCE, self.on_slice, mirrored=by_endpoints)

    def on_slice(self, event: WatchEvent) -> None:
        """Enqueue the Endpoints when another client changes or deletes a slice that mirrors them."""
        if event.actor != self.user.name:
            for key in by_endpoints(event.object) + by_endpoints(event.old or event.object):
                self.enqueue(key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Create, update or delete mirrored EndpointSlices so that they match the Endpoints."""
        endpoints: Obj | None = self.endpoints.by_key(key)
        service: Obj | None = self.services.by_key(key)
        desired: list[Obj] = []
        if endpoints and service and should_mirror(endpoints, service):
            desired = list(desired_slices(endpoints))
            self._warn_of_skipped_addresses(endpoints)
        existing = [entry for entry in self.slices.by_index("mirrored", key) if not is_deleting(entry)]
        requests = list(changes(existing, desired))
        await send_ignoring_not_found(self.client, requests)
        note = noted_n("mirrored {count} subset", "mirrored {count} subsets", len(desired))
        return Result(note=note) if requests else None

    def _warn_of_skipped_addresses(self, endpoints: Obj) -> None:
        sizes = [len(addresses) for _, addresses in _addresses_by_ports(endpoints)]
        if skipped := sum(max(0, size - MIRRORED_MAX) for size in sizes):
            reason, text = TOO_MANY
            self.events.warning(endpoints, reason, text.format(most=MIRRORED_MAX, skipped=skipped))


def should_mirror(endpoints: Obj, service: Obj) -> bool:
    """Return whether to mirror Endpoints: their Service has no selector, and they are not exempt or being deleted."""
    if labels_of(endpoints).get(SKIP_MIRROR) == "true" or LEADER in annotations_of(endpoints):
        return False
    return not selector_of(service) and not is_deleting(endpoints)


def desired_slices(endpoints: Obj) -> Iterator[Obj]:
    """Yield the EndpointSlices that mirror the Endpoints: one for each list of ports and IP family."""
    meta = endpoints["metadata"]
    annotations = {
        name: value for name, value in annotations_of(endpoints).items() if name not in (TRIGGER_TIME, LAST_APPLIED)
    }
    for ports, addresses in _addresses_by_ports(endpoints):
        found = addresses[:MIRRORED_MAX]
        for kind, sign in (("IPv4", "."), ("IPv6", ":")):
            members = [_endpoint(address, ready) for address, ready in found if sign in address["ip"]]
            if members:
                yield {
                    "apiVersion": "discovery.k8s.io/v1",
                    "kind": "EndpointSlice",
                    "metadata": {
                        "generateName": f"{meta['name']}-",
                        "namespace": meta["namespace"],
                        "labels": labels_of(endpoints) | {SERVICE_NAME: meta["name"], MANAGED_BY: MANAGER},
                        "annotations": annotations,
                        "ownerReferences": [owner_reference(endpoints)],
                    },
                    "addressType": kind,
                    "endpoints": members,
                    "ports": [{"name": "", "protocol": "TCP"} | port for port in ports],
                }


def changes(existing: list[Obj], desired: list[Obj]) -> Iterator[Request]:
    """Yield the requests that turn the existing EndpointSlices into the desired ones, paired by IP family and ports."""
    unmatched = {_group(entry): entry for entry in desired}
    for entry in existing:
        meta, mirror = entry["metadata"], unmatched.pop(_group(entry), None)
        if mirror is None:
            yield delete_request(RESOURCE, meta["namespace"], meta["name"])
        elif _mirrored_content(entry) != _mirrored_content(mirror):
            copied = {name: mirror["metadata"][name] for name in ("labels", "annotations")}
            yield update_request(RESOURCE, {**mirror, "metadata": meta | copied})
    for mirror in unmatched.values():
        yield create_request(RESOURCE, mirror)


def by_endpoints(entry: Obj) -> list[str]:
    """Index function: return the `namespace/name` of the Endpoints that an EndpointSlice mirrors, if any."""
    labels = labels_of(entry)
    if labels.get(MANAGED_BY) != MANAGER or not labels.get(SERVICE_NAME):
        return []
    return [f"{key_of(entry).namespace}/{labels[SERVICE_NAME]}"]


def _addresses_by_ports(endpoints: Obj) -> Iterator[tuple[list[Obj], list[tuple[Obj, bool]]]]:
    """Yield each distinct list of ports, with the addresses of all subsets that have it."""
    groups: dict[frozenset[object], tuple[list[Obj], dict[object, tuple[Obj, bool]]]] = {}
    for subset in endpoints.get("subsets") or ():
        ports = subset.get("ports") or []
        _, addresses = groups.setdefault(frozenset(frozenset(port.items()) for port in ports), (ports, {}))
        for address, is_ready in _addresses(subset):
            addresses[address["ip"], address.get("hostname")] = address, is_ready
    return ((ports, list(addresses.values())) for ports, addresses in groups.values())


def _addresses(subset: Obj) -> list[tuple[Obj, bool]]:
    """Return the addresses of an Endpoints subset as `(address, is_ready)` pairs, with the ready ones first."""
    ready, unready = (subset.get(name) or () for name in ("addresses", "notReadyAddresses"))
    return [*((address, True) for address in ready), *((address, False) for address in unready)]


def _endpoint(address: Obj, ready: bool) -> Obj:
    known = {name: address[name] for name in ("hostname", "nodeName", "targetRef") if address.get(name)}
    return {"addresses": [address["ip"]], "conditions": {"ready": ready}} | known


def _group(entry: Obj) -> tuple[str, str]:
    return entry["addressType"], str([sorted(port.items()) for port in entry.get("ports") or ()])


def _mirrored_content(entry: Obj) -> list[object]:
    return [labels_of(entry), annotations_of(entry), *map(entry.get, MIRRORED_FIELDS)]
