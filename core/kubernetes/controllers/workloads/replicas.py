"""Reads a workload's desired replicas, and resolves percentages such as `maxSurge: 25%`."""

from math import ceil, floor

from core.lib.kube.objects import Obj


def replicas_of(workload: Obj) -> int:
    """Return the workload's `spec.replicas`, which defaults to 1."""
    value = workload["spec"].get("replicas")
    return 1 if value is None else int(value)


def scaled(value: int | str, total: int, *, up: bool) -> int:
    """Resolve an IntOrString: return an integer as it is, and a percentage as that part of `total`, rounded up or down."""
    if isinstance(value, int):
        return value
    share = int(value.removesuffix("%")) * total
    return ceil(share / 100) if up else floor(share / 100)
