"""NetworkPolicies: whom the selected pods may hear and reach, by labels or by addresses.

Reference: kubernetes `pkg/apis/networking/validation`, ValidateNetworkPolicySpec.
"""

import ipaddress
from collections.abc import Iterator
from typing import Any

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, forbidden, invalid_value, not_supported, required
from core.lib.apimachinery.validation.common import checked, label_selector, optional_one_of
from core.lib.apimachinery.validation.pods.probes import port as port_or_name
from core.lib.kube.objects import Obj

PROTOCOLS = ("TCP", "UDP", "SCTP")
DIRECTIONS = (("ingress", "from"), ("egress", "to"))
PEER_NEEDED = "must specify a peer"
BLOCK_ALONE = "may not specify both ipBlock and another peer"
END_BELOW = "must be greater than or equal to `port`"
END_OF_NAME = "may not be specified when `port` is non-numeric"
END_OF_NOTHING = "may not be specified when `port` is not specified"
NOT_INSIDE = "must be a strict subset of `cidr`"
TWO_TYPES = "may not specify more than two policyTypes"


def networkpolicy(obj: Obj) -> Iterator[Cause]:
    """Ports and peers of each direction, and pods that it is for."""
    spec: Obj = obj.get("spec") or {}
    yield from label_selector("spec.podSelector", spec.get("podSelector") or {})
    for direction, peers in DIRECTIONS:
        for index, rule in enumerate(spec.get(direction) or ()):
            path = f"spec.{direction}[{index}]"
            for number, port in enumerate(rule.get("ports") or ()):
                yield from _policy_port(port, f"{path}.ports[{number}]")
            for number, peer in enumerate(rule.get(peers) or ()):
                yield from _peer(peer, f"{path}.{peers}[{number}]")
    types = spec.get("policyTypes") or []
    if len(types) > 2:
        yield invalid_value("spec.policyTypes", types, TWO_TYPES)
        return
    for index, kind in enumerate(types):
        if kind not in ("Ingress", "Egress"):
            yield not_supported(f"spec.policyTypes[{index}]", kind, ("Ingress", "Egress"))


def _policy_port(entry: Obj, field: str) -> Iterator[Cause]:
    protocol, port, end = entry.get("protocol"), entry.get("port"), entry.get("endPort")
    yield from optional_one_of(f"{field}.protocol", protocol, PROTOCOLS)
    if port is None:
        if end is not None:
            yield invalid_value(f"{field}.endPort", end, END_OF_NOTHING)
    elif isinstance(port, str):
        if end is not None:
            yield invalid_value(f"{field}.endPort", end, END_OF_NAME)
        yield from port_or_name(port, f"{field}.port")
    else:
        yield from port_or_name(port, f"{field}.port")
        if end is not None:
            if end < port:
                yield invalid_value(f"{field}.endPort", port, END_BELOW)
            yield from checked(f"{field}.endPort", end, formats.port_number)


def _peer(peer: Obj, field: str) -> Iterator[Cause]:
    for name in ("podSelector", "namespaceSelector"):
        if name in peer:
            yield from label_selector(f"{field}.{name}", peer[name])
    if "ipBlock" in peer:
        yield from _block(peer["ipBlock"], f"{field}.ipBlock")
    if not any(name in peer for name in ("podSelector", "namespaceSelector", "ipBlock")):
        yield required(field, PEER_NEEDED)
    elif "ipBlock" in peer and len(peer) > 1:
        yield forbidden(field, BLOCK_ALONE)


def _block(block: Obj, field: str) -> Iterator[Cause]:
    text = block.get("cidr", "")
    if not text:
        yield required(f"{field}.cidr")
        return
    if formats.cidr(text):
        yield invalid_value(f"{field}.cidr", text, formats.CIDR)
        return
    whole = ipaddress.ip_network(text, strict=False)
    for index, excepted in enumerate(block.get("except") or ()):
        path = f"{field}.except[{index}]"
        if formats.cidr(excepted):
            yield invalid_value(path, excepted, formats.CIDR)
            continue
        part = ipaddress.ip_network(excepted, strict=False)
        if part.version != whole.version or part.prefixlen <= whole.prefixlen or not _holds(whole, part):
            yield invalid_value(path, excepted, NOT_INSIDE)


def _holds(whole: Any, part: Any) -> bool:
    return bool(part.subnet_of(whole))
