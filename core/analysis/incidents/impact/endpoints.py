"""Tracks how many of each Service's ready endpoints really respond."""

from typing import NamedTuple

from core.analysis.incidents.impact.cluster_state import ClusterState
from core.analysis.incidents.impact.records import SLICES, Records, Write
from core.lib.impairments.impairment import either
from core.lib.kube.objects import Key, Obj, labels_of
from core.lib.kube.services import target_pod
from core.lib.kube.wellknown import SERVICE_NAME


class EndpointCount(NamedTuple):
    """The `listed` ready endpoints of a Service, and how many respond. One with injected errors counts in part."""

    answering: float
    listed: int

    @property
    def failing(self) -> float:
        """The share of connections that fail, since kube-proxy picks an endpoint at random."""
        return 1 - self.answering / self.listed if self.listed else 1.0


class EndpointTracker:
    """The endpoints of every Service that selects pods, as they change."""

    def __init__(self, records: Records, state: ClusterState) -> None:
        self._state = state
        self._slices: dict[Key, Obj] = dict(records.objects.get(SLICES, {}))

    def write(self, write: Write) -> None:
        """Apply a write."""
        if write.resource == SLICES:
            if write.obj is None:
                self._slices.pop(write.key, None)
            else:
                self._slices[write.key] = write.obj

    @property
    def now(self) -> dict[Key, EndpointCount]:
        """The current count for each Service."""
        found: dict[Key, EndpointCount] = {}
        for endpoint_slice in self._slices.values():
            name, endpoints = labels_of(endpoint_slice).get(SERVICE_NAME), endpoint_slice.get("endpoints") or ()
            namespace = endpoint_slice["metadata"]["namespace"]
            if name and all(target_pod(endpoint, namespace) for endpoint in endpoints):
                service = Key(namespace, name)
                ready = list(filter(_is_ready, endpoints))
                answering, listed = found.get(service, (0, 0))
                shares = (self._answers(endpoint, namespace) for endpoint in ready)
                responding = sum(shares) * self._succeeding(f"service/{service}")
                found[service] = EndpointCount(answering + responding, listed + len(ready))
        return found

    def _answers(self, endpoint: Obj, namespace: str) -> float:
        pod = f"pod/{target_pod(endpoint, namespace)}"
        is_up = pod not in self._state.killed and self._state.has_node(endpoint.get("nodeName", ""))
        return is_up * self._succeeding(pod)

    def _succeeding(self, target: str) -> float:
        """Return the share of requests to `target` that its impairments let succeed. TCP recovers from partial loss."""
        link = self._state.links.at(target)
        errors = either(link.http_errors, link.dns_errors if target.startswith("service/") else 0.0)
        return 0 if link.loss >= 1 else 1 - errors if errors else 1


def _is_ready(endpoint: Obj) -> bool:
    return (endpoint.get("conditions") or {}).get("ready") is not False
