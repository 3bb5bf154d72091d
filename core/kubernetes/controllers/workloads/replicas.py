"""How many pods a workload asks for, and shares of that."""

from math import ceil, floor

from core.lib.kube.objects import Obj


def replicas_of(workload: Obj) -> int:
    """`spec.replicas`, which means 1 where it is left out."""
    value = workload["spec"].get("replicas")
    return 1 if value is None else int(value)


def scaled(value: int | str, total: int, *, up: bool) -> int:
    """An IntOrString: a number of pods, or a percentage of `total` rounded up or down."""
    if isinstance(value, int):
        return value
    share = int(value.removesuffix("%")) * total
    return ceil(share / 100) if up else floor(share / 100)
