"""How the network looks up API objects, and the indexes that it uses."""

from collections.abc import Callable, Iterable, Sequence
from typing import Protocol

from core.lib.kube import unreadable
from core.lib.kube.nodes import address_of
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import pod_cidr
from core.lib.kube.services import has_virtual_ip
from core.lib.kube.wellknown import SERVICE_NAME

SLICES, POLICIES = "endpointslices.discovery.k8s.io", "networkpolicies.networking.k8s.io"
Index = Callable[[Obj], Iterable[str]]


class Objects(Protocol):
    """The cluster's objects. They are shared, so do not change them."""

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return one object."""

    def find(self, resource: str, index: Index, value: str) -> Sequence[Obj]:
        """Return the objects for which `index` gives `value`, ordered by key."""


class ListedObjects:
    """Objects from lists, for a reader that asks few questions. `list_all` returns those of a resource."""

    def __init__(self, list_all: Callable[[str], Iterable[Obj]]) -> None:
        self.list_all = list_all
        self._indexes: dict[tuple[str, Index], dict[str, list[Obj]]] = {}

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return one object."""
        return next(iter(self.find(resource, _by_key, f"{namespace}/{name}")), None)

    def find(self, resource: str, index: Index, value: str) -> Sequence[Obj]:
        """Return the objects for which `index` gives `value`, ordered by key."""
        if (table := self._indexes.get((resource, index))) is None:
            table = self._indexes[resource, index] = {}
            for obj in sorted(self.list_all(resource), key=key_of):
                for each in set(unreadable.index_values(index, obj)):
                    table.setdefault(each, []).append(obj)
        return table.get(value, ())


def by_namespace(obj: Obj) -> Iterable[str]:
    """Index objects by their namespace."""
    return [key_of(obj).namespace]


def slices_by_service(piece: Obj) -> Iterable[str]:
    """Index EndpointSlices by their Service, as `namespace/name`."""
    name = labels_of(piece).get(SERVICE_NAME)
    return [f"{key_of(piece).namespace}/{name}"] if name else []


def nodes_by_address(node: Obj) -> Iterable[str]:
    """Index Nodes by their address and their Pod CIDR."""
    return filter(None, (address_of(node), pod_cidr(node)))


def services_by_address(service: Obj) -> Iterable[str]:
    """Index Services by their IP addresses, and by their node ports as `:PORT`."""
    spec = service["spec"]
    balanced = ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress") or ()
    return {
        *([spec["clusterIP"]] if has_virtual_ip(service) else ()),
        *(spec.get("externalIPs") or ()),
        *(each["ip"] for each in balanced if each.get("ip")),
        *(f":{each['nodePort']}" for each in spec.get("ports") or () if each.get("nodePort")),
    }


def _by_key(obj: Obj) -> Iterable[str]:
    return ["/".join(key_of(obj))]
