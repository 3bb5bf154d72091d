"""Checks the addresses and IP families that a Service requests from a cluster that has only IPv4. Pure.

Kubernetes runs these checks before it allocates anything, and reports every error of the first check that fails.
Reference: pkg/registry/core/service/storage/alloc.go (initIPFamilies).
"""

from collections.abc import Iterator
from itertools import islice

from core.lib.apimachinery.causes import Cause, invalid_value
from core.lib.apimachinery.validation import CAUSES_MAX
from core.lib.apimachinery.validation.services import cluster_ips, is_headless
from core.lib.kube.objects import Obj

NEEDS_DUAL_STACK = "must be 'RequireDualStack' or 'PreferDualStack' when multiple {what} are specified"
NO_DUAL_STACK = "this cluster is not configured for dual-stack services"
NOT_CONFIGURED = "not configured on this cluster"


def family_errors(spec: Obj, before: Obj) -> list[Cause]:
    """Return the errors in `spec`. A stored Service can keep the values that it has in `before`."""
    allows_any_family = is_headless(spec) and not spec.get("selector")
    checks = [cluster_ips] if allows_any_family else [cluster_ips, _implied_families, _requested_families]
    if len(spec.get("clusterIPs") or ()) > 1:  # stored families do not permit a second address
        before = {}
    for check in checks:
        stored = set(check(before))
        if causes := [cause for cause in islice(check(spec), CAUSES_MAX) if cause not in stored]:
            return causes
    return []


def _implied_families(spec: Obj) -> Iterator[Cause]:
    addresses, families = spec.get("clusterIPs") or [], spec.get("ipFamilies") or []
    policy = spec.get("ipFamilyPolicy", "SingleStack")
    for what, values in (("cluster IPs", addresses), ("IP families", families)):
        if policy == "SingleStack" and len(values) == 2:
            yield invalid_value("spec.ipFamilyPolicy", policy, NEEDS_DUAL_STACK.format(what=what))
    for index, address in enumerate(addresses):
        if ":" in address and index >= len(families):
            yield invalid_value(f"spec.clusterIPs[{index}]", addresses, f"IPv6 is {NOT_CONFIGURED}")


def _requested_families(spec: Obj) -> Iterator[Cause]:
    if spec.get("ipFamilyPolicy") == "RequireDualStack":
        yield invalid_value("spec.ipFamilyPolicy", "RequireDualStack", NO_DUAL_STACK)
    for index, family in enumerate(spec.get("ipFamilies") or ()):
        if family == "IPv6":
            yield invalid_value(f"spec.ipFamilies[{index}]", family, NOT_CONFIGURED)
