"""Finds the Pods and ports behind a Service, for both the Endpoints controller and the EndpointSlice controller.

A Pod is an endpoint if it matches the Service's selector, has an IP address and has not finished. It is `serving` if it
is ready, and `terminating` if it is being deleted. The endpoint is `ready` if it is serving and not terminating, or if
the Service sets `publishNotReadyAddresses`.

Upstream: `k8s.io/endpointslice/util`.
"""

from collections.abc import Iterable
from typing import Any, NamedTuple

from core.kubernetes.client import Informer
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, Obj, is_deleting, labels_of
from core.lib.kube.pods import is_finished, is_ready, node_of, serving_containers
from core.lib.kube.services import selector_of, selects_labels

TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time"
HEADLESS = "service.kubernetes.io/headless"


class EndpointPort(NamedTuple):
    """A port of a Service, with its `targetPort` resolved to a number for one Pod."""

    name: str
    port: int
    protocol: str
    app_protocol: str

    def to_json(self) -> dict[str, Any]:
        """Return the port as an entry of `ports` in Endpoints or an EndpointSlice."""
        entry: dict[str, Any] = {"name": self.name, "protocol": self.protocol, "port": self.port}
        return entry | {"appProtocol": self.app_protocol} if self.app_protocol else entry


def is_headless(service: Obj) -> bool:
    """Return whether the Service is headless (`clusterIP: None`)."""
    return bool(service["spec"].get("clusterIP") == "None")


def publishes_unready(service: Obj) -> bool:
    """Return whether the Service sets `publishNotReadyAddresses`."""
    return bool(service["spec"].get("publishNotReadyAddresses"))


def pods_behind(service: Obj, pods: Iterable[Obj]) -> list[Obj]:
    """Return the Pods that match the Service's selector, have an IP address and have not finished."""
    selector = selector_of(service).items()
    matching = [pod for pod in pods if selector <= labels_of(pod).items()]
    return unreadable.select(lambda pod: (pod.get("status") or {}).get("podIP") and not is_finished(pod), matching)


def ports_of(service: Obj, pod: Obj) -> tuple[EndpointPort, ...]:
    """Resolve the Service's target ports for a Pod. Omit a named port that the Pod does not declare."""
    found = []
    for port in service["spec"].get("ports") or ():
        number = target_port(port, pod)
        if number is not None:
            found.append(
                EndpointPort(port.get("name", ""), number, port.get("protocol", "TCP"), port.get("appProtocol", ""))
            )
    return tuple(found)


def culprit_of(service: Obj, pod: Obj) -> Obj:
    """Return which of the two is unreadable, after building their endpoint has failed."""
    plain_pod: Obj = {"metadata": {}, "spec": {"containers": []}}
    is_service = unreadable.fails(lambda: (publishes_unready(service), ports_of(service, plain_pod)))
    return service if is_service else pod


def target_port(port: Obj, pod: Obj) -> int | None:
    """Return the number of a Service port's `targetPort` on the Pod, or None if the Pod lacks that named port."""
    target = port.get("targetPort") or port["port"]
    if isinstance(target, int):
        return target
    protocol = port.get("protocol", "TCP")
    for container in serving_containers(pod["spec"]):
        for entry in container.get("ports") or ():
            if entry.get("name") == target and entry.get("protocol", "TCP") == protocol:
                return int(entry["containerPort"])
    return None


def target_reference(pod: Obj) -> dict[str, str]:
    """Return the `targetRef` that points from an endpoint to its Pod."""
    meta = pod["metadata"]
    return {"kind": "Pod", "namespace": meta["namespace"], "name": meta["name"], "uid": meta["uid"]}


def hostname_of(service: Obj, pod: Obj) -> str:
    """Return the Pod's `spec.hostname` if its subdomain is the name of the Service, or else an empty string."""
    spec = pod["spec"]
    return str(spec.get("hostname") or "") if spec.get("subdomain") == service["metadata"]["name"] else ""


def endpoint_state(pod: Obj | None) -> tuple[Any, ...] | None:
    """Return the fields of a Pod that affect its endpoints, for comparing two versions of the Pod."""
    if pod is None:
        return None
    status = pod.get("status") or {}
    return (status.get("podIP"), is_ready(pod), is_deleting(pod), is_finished(pod), node_of(pod), labels_of(pod))


def services_to_update(services: Informer, event: WatchEvent) -> list[Key]:
    """Return the keys of the Services whose endpoints a Pod's watch event can change."""
    new = None if event.type == "DELETED" else event.object
    found = services_of(services, (new, event.old))
    return found if found and endpoint_state(new) != endpoint_state(event.old) else []


def services_of(services: Informer, pods: Iterable[Obj | None]) -> list[Key]:
    """Return the keys of the Services that select at least one of `pods`."""
    found: dict[Key, None] = {}
    for pod in pods:
        if pod is None:
            continue
        labels = labels_of(pod)
        for service in services.by_index("namespace", pod["metadata"]["namespace"]):
            try:
                if selects_labels(service, labels):
                    found[Key(service["metadata"]["namespace"], service["metadata"]["name"])] = None
            except Exception as error:
                unreadable.report(error, service)
    return list(found)
