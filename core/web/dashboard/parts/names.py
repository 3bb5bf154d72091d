"""The names of the diagram's parts. `static/js/parts/names.js` has the same names."""

import re
from collections.abc import Sequence

from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.resources import REGISTRY, WORKLOADS

KINDS = {REGISTRY[resource].kind.lower(): resource for resource in WORKLOADS}
CONTROL_PARTS = ("etcd", "apiserver", "scheduler", "controllers")
NAMESPACE = "[a-z0-9-]{1,63}"
NAME = "[a-z0-9*][a-z0-9.*-]{0,252}"
DETAIL = re.compile(f"(node|scheduler/{NAMESPACE}|workload/{NAMESPACE}(/({'|'.join(KINDS)}))?)/{NAME}")
BY_HAND = "by-hand/"
ROLE_PARTS = tuple(BY_HAND + role for role in ManualRole)
NONE = "none"
DETAILS = ("workload/NAMESPACE/[KIND/]NAME", "node/NAME", "scheduler/NAMESPACE/POD")
CHOICES = ", ".join([*CONTROL_PARTS, *DETAILS, *ROLE_PARTS])


def parts_problem(names: Sequence[str]) -> str:
    """Return why the diagram cannot open these parts together, or an empty string if it can."""
    if list(names) == [NONE]:
        return ""
    if sum(name in ROLE_PARTS for name in names) > 1:
        return f"the card shows one role at a time, so name only one {BY_HAND}ROLE"
    names = [name for name in names if name not in ROLE_PARTS]
    details = [name for name in names if name not in CONTROL_PARTS]
    for name in details:
        if not DETAIL.fullmatch(name):
            return f"unknown part {name!r}; use {CHOICES}, or only {NONE}"
        if "*" in (name.removesuffix("*") if name.startswith("scheduler/") else name):
            return f"{name!r} cannot have a *; only the name of a Pod can end in one"
    if details and len(names) > 1:
        return f"{details[0]!r} needs most of the diagram, so no other part can be open with it"
    return ""
