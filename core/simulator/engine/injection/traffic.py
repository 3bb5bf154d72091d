"""Steady load from outside the cluster: the `load` fault, and the users that an annotation declares.

This only tells the kernel which flows there are (`core.linux.kernel.load`). Requests to a Service enter at the running
nodes and follow their iptables rules. Requests to an Ingress or a Gateway go to its address.
"""

from collections.abc import Callable, Iterator
from math import floor

from core.kubernetes.client import Agenda, Informers, Reconciler
from core.lib.kube import users
from core.lib.kube.gateways import GATEWAYS
from core.lib.kube.gateways.listeners import PROTOCOLS, covers, listeners_of
from core.lib.kube.gateways.specs import addresses_of
from core.lib.kube.ingresses import INGRESSES, ingress_address
from core.lib.kube.objects import Key, Obj, annotations_of, key_of
from core.lib.kube.rates import parse_rate
from core.linux.kernel.clock import microseconds
from core.linux.kernel.load_state import Call, Flow
from core.linux.kernel.scheduler import Kernel
from core.linux.programs.http import Request
from core.models import LOAD, Fault
from core.simulator.engine.injection.user_arrival import UserArrival

TIMEOUT = 1.0  # virtual seconds that the clients wait
NOT_HTTP = frozenset({53, 3306, 5432, 5672, 6379, 9092, 11211, 27017})  # ports to which the clients only connect
HTTP, HTTPS = 80, 443
WITH_USERS = "with users"


class Traffic:
    """The flows from outside of one cluster. It does nothing until the host calls `follow`."""

    def __init__(
        self,
        cluster_id: int,
        informers: Informers,
        kernel: Kernel,
        agenda: Agenda[Reconciler],
        now: Callable[[], float],
    ) -> None:
        self.cluster_id = cluster_id
        self.informers = informers
        self.kernel = kernel
        self.agenda = agenda
        self.now = now
        self._faults: list[tuple[str, str, float]] | None = None
        self._is_outdated = False
        self._arrival = UserArrival(informers, now)
        self._next_check = 0

    def follow(self) -> None:
        """Read the faults again."""
        for resource in users.RESOURCES if self._faults is None else ():
            self.informers(resource, **{WITH_USERS: _with_users}).add_event_handler(self._note_change)
        rows = sorted(Fault.active(self.cluster_id, LOAD), key=lambda row: row.target)
        self._faults = [(row.target, row.peer, row.since) for row in rows]
        self._set_flows()

    def update(self) -> None:
        """Follow the changes of the objects that can have users."""
        if self._is_outdated:
            self._set_flows()

    def _note_change(self, event: object) -> None:
        self._is_outdated = True

    def _set_flows(self) -> None:
        self._is_outdated = False
        self._check_arrivals()
        if (flows := [*self._of_faults(), *self._of_users()]) != self.kernel.load.outside:
            self.kernel.load.outside = flows
            self.kernel.load.invalidate(microseconds(self.now()))

    def _check_arrivals(self) -> None:
        self._arrival.update(obj for resource in users.RESOURCES for obj in self._annotated(resource))
        if self._arrival.waiting and self._next_check <= self.now():
            self._next_check = floor(self.now()) + 1
            self.agenda.at(self._next_check, self._set_flows)

    def _annotated(self, resource: str) -> list[Obj]:
        return sorted(self.informers(resource).by_index(WITH_USERS, WITH_USERS), key=key_of)

    def _of_faults(self) -> Iterator[Flow]:
        for target, rate, since in self._faults or ():
            yield Flow([self._service_call(Key(*target.split("/")[1:]), "/")], microseconds(since), parse_rate(rate))

    def _of_users(self) -> Iterator[Flow]:
        for resource in users.RESOURCES:
            for obj in self._annotated(resource):
                if obj["metadata"]["uid"] in self._arrival.waiting:
                    continue
                for group in users.users_of(obj):
                    if call := self._call_of(resource, obj, group):
                        yield Flow([call], stages=group.stages)

    def _call_of(self, resource: str, obj: Obj, group: users.Users) -> Call | None:
        if resource == INGRESSES:
            return self._ingress_call(obj, group)
        if resource == GATEWAYS:
            return self._gateway_call(obj, group)
        return self._service_call(key_of(obj), group.path, group.host)

    def _service_call(self, key: Key, path: str, host: str = "") -> Call:
        service = self.informers("services").get(*key) or {"spec": {}}
        port: Obj = next(iter(service["spec"].get("ports") or ()), {})
        is_http = NOT_HTTP.isdisjoint((port.get("port"), port.get("targetPort")))
        return Call(str(key), 0, _request(host or key.name, path) if is_http else "", timeout=TIMEOUT)

    def _ingress_call(self, ingress: Obj, group: users.Users) -> Call:
        """By default, the users ask for the host of the first rule."""
        address = ingress_address(ingress)
        rule: Obj = next(iter(ingress["spec"].get("rules") or ()), {})
        host = group.host or rule.get("host", address).replace("*", "www")
        tls = host if ingress["spec"].get("tls") else None
        return Call(self._owner_of(address), HTTPS if tls else HTTP, _request(host, group.path), tls, TIMEOUT)

    def _gateway_call(self, gateway: Obj, group: users.Users) -> Call | None:
        """The users prefer a listener for their host, and then HTTPS, to which an HTTP listener often only redirects."""
        addresses = addresses_of(gateway)
        listeners = [each for each in listeners_of(gateway) if each["protocol"] in PROTOCOLS]
        if not (addresses and listeners):
            return None
        host = group.host or listeners[0]["hostname"].replace("*", "www") or addresses[0]
        listener = max(listeners, key=lambda each: (covers(each["hostname"], host), each["protocol"] == "HTTPS"))
        tls = host if listener["protocol"] == "HTTPS" else None
        return Call(self._owner_of(addresses[0]), listener["port"], _request(host, group.path), tls, TIMEOUT)

    def _owner_of(self, address: str) -> str:
        """An installed controller can publish the cluster IP of its Service."""
        owners = (str(key_of(each)) for each in self.informers("services") if each["spec"].get("clusterIP") == address)
        return next(owners, address)


def _request(host: str, path: str) -> str:
    return Request("GET", path, (("Host", host), ("User-Agent", "cluster-viz-load"))).encode()


def _with_users(obj: Obj) -> list[str]:
    return [WITH_USERS] * (users.USERS in annotations_of(obj))
