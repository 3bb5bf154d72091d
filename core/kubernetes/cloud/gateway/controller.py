"""The simulated Gateway controller: gives each Gateway of its classes an address, and writes the status conditions.

It watches only CustomResourceDefinitions until those of the Gateway API exist. `linux/network/gateway.py` routes the
requests that arrive at the addresses.

Upstream: Kubernetes has no Gateway controller, and `kubernetes-sigs/gateway-api` specifies how one behaves. This one
runs in no Pod, and supports only HTTPRoutes.
"""

from collections import Counter
from collections.abc import Iterator
from typing import Any

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.calls import update_request
from core.kubernetes.client.reconciler import by_namespace
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.cloud.gateway import status
from core.kubernetes.cloud.ingress import IngressController
from core.lib.kube import aliases, gateways, unreadable
from core.lib.kube.customresources import has_condition
from core.lib.kube.errors import ApiError
from core.lib.kube.gateways import CONTROLLER, GATEWAY_CLASSES, GATEWAYS, HTTP_ROUTES, REFERENCE_GRANTS, specs
from core.lib.kube.gateways.classes import is_own_class, is_own_gateway
from core.lib.kube.gateways.listeners import attach, gateway_of, listeners_of
from core.lib.kube.gateways.references import Lookup, Problem
from core.lib.kube.gateways.specs import raw_field
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.resources import CRDS
from core.lib.kube.times import timestamp
from core.lib.language import noted

KEY = "gateways"
OWN_CLASS = {
    "apiVersion": f"{gateways.GROUP}/v1",
    "kind": "GatewayClass",
    "metadata": {"name": gateways.CLASS_NAME},
    "spec": {"controllerName": CONTROLLER, "description": "Simulated by cluster-viz"},
}
Change = tuple[str, Obj, Obj]  # a resource, one of its objects, and the status that it should have


class GatewayController(Reconciler):
    """Maintains the status of GatewayClasses, Gateways and HTTPRoutes. They depend on each other, so they share one key."""

    name = "gateway"
    user = IngressController.user

    def start(self) -> None:
        """Watch CustomResourceDefinitions, to detect when the Gateway API is installed."""
        self.watched: dict[str, Any] = {}
        self.definitions = self.watch(CRDS, self._on_definition)

    async def reconcile(self, key: str) -> Result | None:
        """Create the controller's own GatewayClass, and update every status that is out of date."""
        if not self.watched:
            for resource in (*gateways.RESOURCES, "services", "secrets", "namespaces"):
                self.watched[resource] = self.watch(resource, self._on_change)
            self.watched["configmaps"] = self.watch("configmaps", self._on_configmap)
            self.watched[REFERENCE_GRANTS].add_index("namespace", by_namespace)
        if self._is_served(GATEWAY_CLASSES) and self.watched[GATEWAY_CLASSES].get("", gateways.CLASS_NAME) is None:
            await self.client.create(GATEWAY_CLASSES, OWN_CLASS)
            return None
        requests = [
            update_request(resource, {**obj, "status": desired}, "status")
            for resource, obj, desired in self._statuses(timestamp(self.now))
            if obj.get("status") != desired and self._is_served(resource)
        ]
        if not requests:
            return None
        for response in await self.client.batch(requests):
            if isinstance(response, ApiError):
                raise response
        return Result(note=noted("updated the status of Gateway API objects"))

    def _statuses(self, now: str) -> Iterator[Change]:
        watched = self.watched
        lookup = Lookup(
            self._get,
            lambda namespace: watched[REFERENCE_GRANTS].by_index("namespace", namespace),
        )
        for each in sorted(watched[GATEWAY_CLASSES], key=key_of):
            if is_own_class(self._get, key_of(each).name):
                yield GATEWAY_CLASSES, each, status.class_status(each, now)
        own = {
            str(key_of(each)): each
            for each in sorted(watched[GATEWAYS], key=specs.age_order)
            if is_own_gateway(self._get, each)
        }
        attached: dict[str, Counter[str]] = {key: Counter() for key in own}
        yield from self._route_statuses(lookup, own, attached, now)
        holders = {address: key for key in reversed(own) for address in specs.addresses_of(own[key])}
        for key, gateway in own.items():
            try:
                address = status.choose_address(gateway, {each for each, holder in holders.items() if holder != key})
                if isinstance(address, str):
                    holders[address] = key
                yield GATEWAYS, gateway, status.gateway_status(lookup, gateway, address, attached[key], now)
            except Exception as error:
                unreadable.report(error, gateway)

    def _route_statuses(
        self, lookup: Lookup, own: dict[str, Obj], attached: dict[str, Counter[str]], now: str
    ) -> Iterator[Change]:
        """Yield the status of each HTTPRoute, and count the accepted routes in `attached` by Gateway and listener."""
        listeners = {key: listeners_of(gateway) for key, gateway in own.items()}

        def statuses(route: Obj) -> Iterator[Change]:
            parents: list[tuple[Obj, Problem | None]] = []
            attachments: set[tuple[str, str]] = set()
            for stored in specs.items_of(raw_field(route, "spec", "parentRefs")):
                parent = specs.read(stored, specs.PARENT)
                if (key := gateway_of(route, parent)) in own:
                    found = attach(lookup, route, parent, own[key], listeners[key])
                    parents.append((stored, found if isinstance(found, Problem) else None))
                    attachments.update(() if isinstance(found, Problem) else ((key, each["name"]) for each in found))
            for key, name in attachments:
                attached[key][name] += 1
            if parents or raw_field(route, "status", "parents"):
                yield HTTP_ROUTES, route, status.route_status(lookup, route, parents, now)

        return unreadable.chain_each(statuses, sorted(self.watched[HTTP_ROUTES], key=key_of))

    def _get(self, resource: str, namespace: str, name: str) -> Obj | None:
        found: Obj | None = self.watched[resource].get(namespace, name)
        return found

    def _is_served(self, resource: str) -> bool:
        definition = self.definitions.get("", resource)
        return definition is not None and has_condition(definition, "Established") and not is_deleting(definition)

    def _on_definition(self, event: WatchEvent) -> None:
        if event.key.name in gateways.RESOURCES:
            self._on_change(event)

    def _on_configmap(self, event: WatchEvent) -> None:
        if event.key == (aliases.NAMESPACE, aliases.CONFIGMAP):
            self._on_change(event)

    def _on_change(self, event: WatchEvent) -> None:
        self.enqueue(KEY, event.revision)
