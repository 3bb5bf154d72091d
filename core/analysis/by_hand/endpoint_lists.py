"""Reads the endpoints of one Service, and builds the writes that change one of them.

The controller's own functions build each endpoint, and distribute the endpoints over the slices.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from core.analysis.gaps.endpoints import listed_backend
from core.analysis.gaps.inventory import SLICES
from core.analysis.gaps.survey import inventory_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.network.endpointslice import (
    Endpoint,
    Ports,
    by_service,
    endpoint_of,
    ports_in,
    slice_requests,
)
from core.kubernetes.controllers.network.endpointutil import culprit_of, pods_behind, ports_of
from core.lib.kube import unreadable
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Key, Obj, is_deleting, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.requests import Request
from core.lib.kube.services import selector_of, selects
from core.lib.language import tr


class Entry(NamedTuple):
    """An endpoint with the ports of its slice. `name` is its Pod's key, or else its address."""

    name: str
    ports: Ports
    endpoint: Endpoint

    @property
    def is_ready(self) -> bool:
        """Whether the endpoint gets traffic. A missing condition counts as true."""
        return (self.endpoint.get("conditions") or {}).get("ready") is not False

    @property
    def is_pod_ready(self) -> bool:
        """Whether a desired entry's Pod is ready, even with `publishNotReadyAddresses`."""
        conditions = self.endpoint["conditions"]
        return bool(conditions["serving"] and not conditions["terminating"])

    def with_conditions(self, conditions: Obj) -> Entry:
        """Return a copy with other conditions."""
        return self._replace(endpoint=self.endpoint | {"conditions": conditions})

    def with_readiness(self, *, is_ready: bool) -> Entry:
        """Return the entry as ready or as not ready, whatever the state of its Pod."""
        if is_ready == self.is_ready:
            return self
        return self.with_conditions(
            self.endpoint["conditions"] | {"ready": is_ready, "serving": is_ready},
        )

    def has_same_target(self, other: Entry) -> bool:
        """Return whether both point at the same Pod, with the same address."""
        fields = ("targetRef", "addresses")
        return all(self.endpoint.get(field) == other.endpoint.get(field) for field in fields)


class EndpointList:
    """The endpoints that a Service has `listed`, and those that are `desired`, by name."""

    def __init__(self, view: ClusterView, service: Obj) -> None:
        self.view, self.service, self.key = view, service, key_of(service)
        inventory = inventory_of(view)
        slices = view.objects.all(SLICES, self.key.namespace)
        own = (each for each in slices if str(self.key) in by_service(each))
        self.slices = [each for each in own if not is_deleting(each)]
        self.listed = group_by(_entries(self.slices), lambda entry: entry.name)
        candidates = inventory.pods_labeled(
            self.key.namespace,
            *next(iter(selector_of(service).items())),
        )
        self.desired: dict[str, Entry] = {}
        self._unreadable: set[str] = set()
        for pod in pods_behind(service, candidates):
            try:
                self.desired[str(key_of(pod))] = self.entry_of(pod)
            except Exception as error:
                unreadable.report(error, culprit_of(service, pod))
                self._unreadable.add(str(key_of(pod)))

    def names(self) -> list[str]:
        """Return the names of the listed and desired endpoints, except for unreadable Pods."""
        return sorted({*self.listed, *self.desired} - self._unreadable)

    def entry_of(self, pod: Obj) -> Entry:
        """Return the entry for a Pod that has an IP address."""
        node = self.view.objects.get("nodes", "", node_of(pod))
        return Entry(
            str(key_of(pod)),
            ports_of(self.service, pod),
            endpoint_of(self.service, pod, node),
        )

    def unready_reason(self, name: str) -> str:
        """Explain in a word or two why the real controller would not list an endpoint as ready."""
        pod = self.view.objects.get("pods", *Key.parse(name))
        if pod is None:
            return tr("deleted") if "/" in name else tr("not a Pod")
        if is_deleting(pod):
            return tr("terminating")
        return tr("not ready") if selects(self.service, pod) else tr("not selected")

    def without(self, name: str) -> list[Entry]:
        """Return the listed entries, except those with this name."""
        return [entry for entry in _entries(self.slices) if entry.name != name]

    def refreshed(self) -> list[Entry]:
        """Return the listed entries with their current ports, zones and host names."""
        return [self._refreshed(entry) for entry in _entries(self.slices)]

    def _refreshed(self, entry: Entry) -> Entry:
        desired = self.desired.get(entry.name)
        if desired is None or not desired.has_same_target(entry):
            return entry
        return desired.with_conditions(entry.endpoint.get("conditions") or {})

    def requests(self, entries: Sequence[Entry]) -> list[Request]:
        """Return the writes that list `entries`. Each fails if its slice has changed meanwhile."""
        grouped = group_by(entries, lambda entry: entry.ports)
        by_ports = {ports: [entry.endpoint for entry in group] for ports, group in grouped.items()}
        requests = slice_requests(self.service, self.slices, by_ports, self.view.now)
        versions = {key_of(each).name: each["metadata"]["resourceVersion"] for each in self.slices}
        for request in requests:
            if request.verb == "delete":
                request.options["preconditions"] = {"resourceVersion": versions[request.name]}
        return requests


def _entries(slices: Iterable[Obj]) -> Iterable[Entry]:
    for each in slices:
        ports = ports_in(each)
        for endpoint in each.get("endpoints") or ():
            yield Entry(listed_backend(each, endpoint).name, ports, endpoint)
