"""The ranges that services take their addresses from, and the addresses that are taken.

Reference: kubernetes `pkg/apis/networking/validation`, ValidateServiceCIDR and ValidateIPAddress.
"""

import ipaddress
from collections.abc import Iterator
from functools import partial
from typing import Any

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, invalid_value, required
from core.lib.apimachinery.validation.common import TWO_VALUES, checked, formatted, immutable
from core.lib.apimachinery.validation.golang import struct
from core.lib.kube.objects import Obj

RANGE_NEEDED = "at least one CIDR required"
ONE_PER_FAMILY = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64"


def address(obj: Obj) -> Iterator[Cause]:
    """The record that a service has an address."""
    reference = (obj.get("spec") or {}).get("parentRef")
    if reference is None:
        yield required("spec.parentRef")
        return
    field = "spec.parentRef"
    if reference.get("group"):
        yield from checked(f"{field}.group", reference["group"], formats.dns_subdomain)
    for name in ("resource", "name"):
        yield from formatted(f"{field}.{name}", reference.get(name), formats.path_segment)
    if reference.get("namespace"):
        yield from checked(f"{field}.namespace", reference["namespace"], formats.path_segment)


def address_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """An address never changes hands."""
    now, was = (obj["spec"].get("parentRef") for obj in (new, old))
    yield from immutable("spec.parentRef", now, was, show=partial(struct, "ParentReference"))


def servicecidr(obj: Obj) -> Iterator[Cause]:
    """One range, or one of each IP family."""
    ranges: list[str] = (obj.get("spec") or {}).get("cidrs") or []
    if not ranges:
        yield required("spec.cidrs", RANGE_NEEDED)
        return
    if len(ranges) > 2:
        yield invalid_value("spec", _rendered_spec(ranges), TWO_VALUES)
        return
    for index, value in enumerate(ranges):
        yield from checked(f"spec.cidrs[{index}]", value, formats.cidr)
    if len(ranges) == 2 and not any(map(formats.cidr, ranges)):
        one, other = (ipaddress.ip_network(value, strict=False).version for value in ranges)
        if one == other:
            yield invalid_value("spec", _rendered_spec(ranges), ONE_PER_FAMILY)


def _rendered_spec(ranges: list[str]) -> Any:
    return struct("ServiceCIDRSpec", {"cidrs": ranges})


def servicecidr_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """Services hold addresses of it."""
    yield from immutable("spec.cidrs", new["spec"].get("cidrs"), old["spec"].get("cidrs"))
