"""Compares the Pods of each Service with its EndpointSlices. A Pod that gets no traffic either way makes no gap."""

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from core.analysis.gaps.inventory import SLICES, Inventory
from core.analysis.gaps.memo import Memo
from core.analysis.gaps.model import Gap, GapKind, OldPort, Reason
from core.kubernetes.controllers.network.endpointslice import (
    EndpointSliceController,
    by_service,
    conditions_of,
    ports_in,
)
from core.kubernetes.controllers.network.endpointutil import EndpointPort, pods_behind, ports_of
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.services import selector_of, target_pod


class Backend(NamedTuple):
    """An endpoint. `name` is the key of its Pod, or else its address. The UID tells two Pods of one name apart."""

    name: str
    uid: str
    address: str


Backends = dict[Backend, tuple[EndpointPort, ...]]


def endpoint_gaps(inventory: Inventory, memo: Memo) -> Iterator[Gap]:
    """Yield a gap for each Service with a selector whose EndpointSlices are out of date."""
    slices = group_by(inventory.all(SLICES), lambda entry: "".join(by_service(entry)))
    for service in inventory.all("services"):
        selector, key = selector_of(service), key_of(service)
        if not selector or is_deleting(service) or service["spec"].get("type") == "ExternalName":
            continue
        candidates = min((inventory.pods_labeled(key.namespace, *label) for label in selector.items()), key=len)
        gap, stale = memo.call(key, _compare, service, candidates, slices.get(str(key), []))
        if gap is not None and (stale or not inventory.is_in_terminating_namespace(service)):
            are_deleted = stale and all(_is_deleted(inventory, backend) for backend in stale)
            yield replace(gap, reason=Reason.DELETED_POD) if are_deleted else gap


def _compare(service: Obj, candidates: list[Obj], slices: list[Obj]) -> tuple[Gap | None, list[Backend]]:
    """Return the gap, and the endpoints that must go."""
    pods = {_backend_of(pod): pod for pod in pods_behind(service, candidates)}
    desired = {each: ports_of(service, pod) for each, pod in pods.items() if conditions_of(service, pod)["ready"]}
    ready, serving = _listed(slices)
    stale = [each for each in ready if each not in desired] + [each for each in serving if each not in pods]
    missing = [each for each in desired if each not in ready]
    old_ports = _old_ports(service, desired, ready)
    if not slices:
        reason = Reason.ABSENT
    elif stale:
        reason = Reason.STALE_POD
    elif missing:
        reason = Reason.COUNT
    elif old_ports and all(_labels(ports) <= _labels(ready[each]) for each, ports in desired.items()):
        reason = Reason.TARGET_PORTS
    elif desired != ready:
        reason = Reason.SETTINGS
    else:
        return None, []
    gap = Gap(
        kind=GapKind.ENDPOINTS,
        loop=EndpointSliceController.name,
        component=CONTROLLER_MANAGER,
        resource="services",
        key=str(key_of(service)),
        desired=len(desired),
        actual=len(ready),
        missing=tuple(sorted(each.name for each in missing)),
        stale=tuple(sorted(each.name for each in stale)),
        old_ports=old_ports,
        reason=reason,
    )
    return gap, stale


def _old_ports(service: Obj, desired: Backends, ready: Backends) -> tuple[OldPort, ...]:
    """Return the outdated ports of the endpoints that must stay. kube-proxy ignores a port that the Service lacks."""
    used = {(port.get("name", ""), port.get("protocol", "TCP")) for port in service["spec"].get("ports") or ()}
    found: set[OldPort] = set()
    for backend, ports in ready.items():
        if desired.get(backend, ports) != ports:
            found |= _numbered(ports) - _numbered(desired[backend])
    return tuple(sorted(port for port in found if port.number and (port.name, port.protocol) in used))


def _numbered(ports: tuple[EndpointPort, ...]) -> set[OldPort]:
    return {OldPort(port.name, port.protocol, port.port) for port in ports}


def _labels(ports: tuple[EndpointPort, ...]) -> set[tuple[str, str]]:
    return {(port.name, port.protocol) for port in ports}


def _listed(slices: list[Obj]) -> tuple[Backends, list[Backend]]:
    """Return the ready endpoints with their ports, and the terminating ones that get traffic if none is ready."""
    ready: Backends = {}
    serving: list[Backend] = []
    for entry in slices:
        ports = ports_in(entry)
        for endpoint in entry.get("endpoints") or ():
            conditions = endpoint.get("conditions") or {}
            if conditions.get("ready") is not False:
                ready[listed_backend(entry, endpoint)] = ports
            elif conditions.get("serving"):
                serving.append(listed_backend(entry, endpoint))
    return ready, serving


def listed_backend(entry: Obj, endpoint: Obj) -> Backend:
    """Return what an endpoint of an EndpointSlice points at."""
    address = endpoint["addresses"][0]
    pod = target_pod(endpoint, entry["metadata"]["namespace"])
    return Backend(str(pod) if pod else address, (endpoint.get("targetRef") or {}).get("uid", ""), address)


def _backend_of(pod: Obj) -> Backend:
    return Backend(str(key_of(pod)), pod["metadata"]["uid"], pod["status"]["podIP"])


def _is_deleted(inventory: Inventory, backend: Backend) -> bool:
    namespace, is_pod, name = backend.name.partition("/")
    if not is_pod:
        return False
    pod = inventory.objects.get("pods", namespace, name)
    return pod is None or pod["metadata"]["uid"] != backend.uid or is_deleting(pod)
