"""The strategy for Services, which allocates their cluster IPs and node ports.

A node port is free when no Service has it: the Services themselves are the allocator's memory. Addresses have objects of
their own (`clusterips.py`).
"""

from typing import Any

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies import clusterips, servicetypes
from core.kubernetes.apiserver.strategies.base import Strategy
from core.kubernetes.apiserver.strategies.ipfamilies import family_errors
from core.lib.apimachinery.causes import invalid, invalid_value
from core.lib.kube.errors import ApiError, Invalid
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.kube.services import HEADLESS

TAKEN = "failed to allocate IP {ip}: provided IP is already allocated"
OUT_OF_RANGE = "failed to allocate IP {ip}: the provided network does not match the current range"
PORT_TAKEN = "provided port is already allocated"
PORT_OUT_OF_RANGE = "provided port is not in the valid range. The range of valid ports is {first}-{last}"


class ServiceStrategy(Strategy):
    """Allocates a Service's cluster IP and node ports as part of its write."""

    returns_deleted = True

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Allot a virtual IP and node ports, or take those that are asked for."""
        obj["status"] = {"loadBalancer": {}}
        allocate(obj, None, batch)

    def prepare_update(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Drop the fields that only the Service's old type needed, and allocate what its new type needs."""
        super().prepare_update(new, old, batch)
        servicetypes.tidy(new, old)
        allocate(new, old, batch)

    def settle(self, new: Obj | None, old: Obj | None, batch: Batch, request: Request) -> None:
        """Create or delete the IPAddress object for the Service's cluster IP."""
        clusterips.settle(new, old, batch, request)


def allocate(new: Obj, old: Obj | None, batch: Batch) -> None:
    """Give `new` its addresses and ports, keeping those of `old` that it does not mention. Raises Invalid."""
    spec: Obj = new.setdefault("spec", {})
    before: Obj = old["spec"] if old else {}
    if not servicetypes.needs_cluster_ip(spec):
        return
    _allocate_ip(new, spec, before, batch)
    _allocate_ports(new, spec, before, batch)
    _allocate_health_check(new, spec, before, batch)


def _allocate_ip(new: Obj, spec: Obj, before: Obj, batch: Batch) -> None:
    """Allocate a cluster IP, or check the requested one. A changed address is left for validation to reject."""
    _normalize_ips(spec, before)
    causes = family_errors(spec, before)
    if causes:
        raise invalid("Service", new["metadata"].get("name", ""), causes)
    if not spec["clusterIP"]:
        spec["clusterIP"] = clusterips.free(batch)
    elif spec["clusterIP"] != HEADLESS and not before.get("clusterIP"):
        _check_ip(new, spec["clusterIP"], batch)
    spec["clusterIPs"] = [spec["clusterIP"]]
    spec.setdefault("ipFamilies", ["IPv4"])
    spec.setdefault("ipFamilyPolicy", "SingleStack")
    spec.setdefault("internalTrafficPolicy", "Cluster")


def _normalize_ips(spec: Obj, before: Obj) -> None:
    """Make `clusterIP` and `clusterIPs` agree. A client can set either, and can omit both in an update."""
    addresses = spec.get("clusterIPs") or [""]
    address = spec.get("clusterIP") or addresses[0] or before.get("clusterIP") or ""
    spec["clusterIP"] = address
    if addresses in ([""], before.get("clusterIPs")):
        spec["clusterIPs"] = [address] if address else []


def _check_ip(new: Obj, wanted: str, batch: Batch) -> None:
    try:
        inside = clusterips.is_in_range(wanted, batch)
    except ValueError:
        return  # validation says so better
    if not inside:
        raise _invalid(new, "spec.clusterIPs", [wanted], OUT_OF_RANGE.format(ip=wanted))
    if clusterips.is_taken(wanted, batch):
        raise _invalid(new, "spec.clusterIPs", [wanted], TAKEN.format(ip=wanted))


def _allocate_ports(new: Obj, spec: Obj, before: Obj, batch: Batch) -> None:
    ports: list[dict[str, Any]] = spec.get("ports") or []
    if not isinstance(ports, list) or not all(isinstance(port, dict) for port in ports):
        return  # validation says so better
    if not servicetypes.needs_node_ports(spec):
        return
    own = {(port.get("protocol", "TCP"), port["port"]): port.get("nodePort") for port in before.get("ports") or ()}
    mine = {port.get("nodePort") for port in before.get("ports") or ()}
    taken = _taken_ports(new, batch)
    for index, port in enumerate(ports):
        protocol = port.get("protocol", "TCP")
        if not port.get("nodePort"):
            port["nodePort"] = own.get((protocol, port.get("port"))) or _free_port(protocol, taken, batch)
        elif port["nodePort"] not in mine:
            _check_port(new, f"spec.ports[{index}].nodePort", (protocol, port["nodePort"]), taken, batch)
        taken.add((protocol, port["nodePort"]))


def _allocate_health_check(new: Obj, spec: Obj, before: Obj, batch: Batch) -> None:
    """Allocate or check `healthCheckNodePort`, if the Service needs one. Raises Invalid."""
    if not servicetypes.needs_health_check(spec):
        return
    taken = _taken_ports(new, batch) | {("TCP", port.get("nodePort", 0)) for port in spec.get("ports") or ()}
    known, asked = before.get("healthCheckNodePort"), spec.get("healthCheckNodePort")
    if not asked:
        spec["healthCheckNodePort"] = known or _free_port("TCP", taken, batch)
    elif not known:  # validation refuses a change
        _check_port(new, "spec.healthCheckNodePort", ("TCP", asked), taken, batch)


def _check_port(new: Obj, field: str, asked: tuple[str, int], taken: set[tuple[str, int]], batch: Batch) -> None:
    ports, number = batch.configuration.node_ports, asked[1]
    if number not in ports:
        raise _invalid(new, field, number, PORT_OUT_OF_RANGE.format(first=ports[0], last=ports[-1]))
    if asked in taken:
        raise _invalid(new, field, number, PORT_TAKEN)


def _taken_ports(new: Obj, batch: Batch) -> set[tuple[str, int]]:
    """(protocol, port) of every node port that another service has."""
    taken: set[tuple[str, int]] = set()
    for other in batch.all("services"):
        if other["metadata"].get("uid") == new["metadata"].get("uid"):
            continue
        spec = other["spec"]
        taken |= {
            (port.get("protocol", "TCP"), port["nodePort"]) for port in spec.get("ports") or () if "nodePort" in port
        }
        if "healthCheckNodePort" in spec:
            taken.add(("TCP", spec["healthCheckNodePort"]))
    return taken


def _free_port(protocol: str, taken: set[tuple[str, int]], batch: Batch) -> int:
    ports = batch.configuration.node_ports
    static = min(max(16, len(ports) // 32), 128)  # the first ports are left to Services that ask for them
    free = [port for port in ports[static:] if (protocol, port) not in taken]
    free = free or [port for port in ports if (protocol, port) not in taken]
    if not free:
        raise ApiError("failed to allocate a nodePort: range is full", code=500)
    return batch.random.choice(free)


def _invalid(obj: Obj, field: str, value: int | list[str], why: str) -> Invalid:
    return invalid("Service", obj["metadata"].get("name", ""), [invalid_value(field, value, why)])
