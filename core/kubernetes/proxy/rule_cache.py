"""Caches the iptables rules of a cluster's Services for the kube-proxies of all nodes.

Rules differ between nodes only for Services with a Local traffic policy. The cache keeps a Service's rules until it or
its EndpointSlices change, and shares the full text among nodes with the same local endpoints. Each kube-proxy still
syncs on its own, so a stopped one leaves stale rules on its node.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from core.kubernetes.client import Informer, Informers
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.proxy.iptables import CLUSTER_CIDR, Rules, count_rules, rules_of, table_text
from core.kubernetes.proxy.services import ServicePort, service_of_slice, service_ports
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, key_of

SERVICES, SLICES = "services", "endpointslices.discovery.k8s.io"
OF_SERVICE = "kube-proxy: slices of a service"  # an index; its name is shared with every component of the process


@dataclass(frozen=True, slots=True)
class Table:
    """A node's complete iptables rules as text, with the number of rules and Services."""

    text: str
    rules: int
    services: int


@dataclass(slots=True)
class ServiceRules:
    """One Service's cached rules that are the same on all nodes, and its ports whose rules depend on the node."""

    shared: list[Rules] = field(default_factory=list)
    by_node: list[ServicePort] = field(default_factory=list)


class RuleCache:
    """The shared cache of iptables rules. It watches Services and EndpointSlices while a kube-proxy is subscribed."""

    def __init__(self, informers: Informers) -> None:
        self.cluster_cidr = CLUSTER_CIDR
        self._informers = informers
        self._services: Informer = informers(SERVICES)
        self._slices: Informer = informers(SLICES, **{OF_SERVICE: _by_service})
        self._rendered: dict[str, ServiceRules] = {}
        self._stale: set[str] = set()
        self._tables: dict[tuple[Any, ...], Table] = {}
        self._proxies: dict[str, Callable[[int], None]] = {}  # how to wake each
        self._current: dict[str, Callable[[int], None]] = {}  # those of them that know of no change yet
        self._subscriptions: list[Callable[[], None]] = []

    def subscribe(self, proxy: str, wake: Callable[[int], None]) -> Callable[[], None]:
        """Call `wake` with the revision of the first change after each sync of `proxy`. Return an unsubscribe function."""
        if not self._proxies:
            self._subscriptions = [
                self._services.add_event_handler(self._on_service),
                self._slices.add_event_handler(self._on_slice),
            ]
        self._proxies[proxy] = self._current[proxy] = wake
        return lambda: self._unsubscribe(proxy)

    def table(self, node: str, proxy: str = "") -> Table:
        """Return the current iptables rules for `node`, and notify the subscriber `proxy` of the next change."""
        self._mark_synced(proxy)
        self._refresh()
        local = tuple(self._local_endpoints(node))
        table = self._tables.get(local)
        if table is None:
            text = table_text(self._parts(node))
            table = self._tables[local] = Table(text, count_rules(text), len(self._rendered))
        return table

    def ports(self, proxy: str) -> Iterator[ServicePort]:
        """Yield all Service ports for the userspace mode, and notify the subscriber `proxy` of the next change."""
        self._mark_synced(proxy)
        yield from unreadable.chain_each(self._ports_of, sorted(self._services, key=key_of))

    def _ports_of(self, service: Obj) -> Iterator[ServicePort]:
        return service_ports(service, self._slices.by_index(OF_SERVICE, str(key_of(service))))

    def _render(self, service: Obj) -> ServiceRules:
        """An unreadable Service has no rules."""
        rendered = ServiceRules()
        try:
            for port in self._ports_of(service):
                if port.depends_on_node:
                    rendered.by_node.append(port)
                else:
                    rendered.shared.append(rules_of(port, "", self.cluster_cidr))
        except Exception as error:
            unreadable.report(error, service)
            return ServiceRules()
        return rendered

    def _mark_synced(self, proxy: str) -> None:
        if proxy in self._proxies:
            self._current[proxy] = self._proxies[proxy]

    def _refresh(self) -> None:
        for key in sorted(self._stale):  # so that Events about unreadable Services have a fixed order
            service = self._services.by_key(key)
            rendered = self._render(service) if service else ServiceRules()
            if rendered.shared or rendered.by_node:
                self._rendered[key] = rendered
            else:
                self._rendered.pop(key, None)
        if self._stale:
            self._stale.clear()
            self._tables.clear()

    def _local_endpoints(self, node: str) -> Iterator[tuple[Any, ...]]:
        """Yield the node's endpoints for each port with a Local traffic policy. They form the cache key of its rules."""
        for rendered in self._rendered.values():
            for port in rendered.by_node:
                local = port.local(node)
                if local:
                    yield (port.name, port.protocol, *local)

    def _parts(self, node: str) -> Iterator[Rules]:
        for key, rendered in sorted(self._rendered.items()):
            yield from rendered.shared
            for port in rendered.by_node:
                try:
                    yield rules_of(port, node, self.cluster_cidr)
                except Exception as error:
                    unreadable.report(error, self._services.by_key(key) or key)

    def _on_service(self, event: WatchEvent) -> None:
        self._changed(event, str(event.key))

    def _on_slice(self, event: WatchEvent) -> None:
        services = (service_of_slice(obj) for obj in (event.object, event.old) if obj)
        self._changed(event, *filter(None, services))

    def _changed(self, event: WatchEvent, *services: str) -> None:
        if self._informers.delivery is not None:
            self._informers.delivery.record(self._proxies, event)
        if services:
            self._stale.update(services)
            current, self._current = self._current, {}
            for wake in current.values():
                wake(event.revision)

    def _unsubscribe(self, proxy: str) -> None:
        self._proxies.pop(proxy, None)
        self._current.pop(proxy, None)
        if not self._proxies:
            for end in self._subscriptions:
                end()
            self._rendered.clear()
            self._tables.clear()


def _by_service(obj: Obj) -> Iterable[str]:
    key = service_of_slice(obj)
    return [key] if key else []
