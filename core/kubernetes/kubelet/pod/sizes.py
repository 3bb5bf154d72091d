"""Computes the total requests and limits of a Pod. Pods of one template share the cached result."""

from collections.abc import Mapping
from typing import NamedTuple

import orjson

from core.lib.kube.objects import Obj
from core.lib.kube.packing import packed
from core.lib.kube.pods import as_written, resources_of
from core.lib.kube.quantities import counts
from core.lib.kube.remembering import remembered

TEXT_MAX = 2048  # bytes of JSON; the result for a larger spec is not cached


class PodResources(NamedTuple):
    """The total requests and limits of a Pod. Instances are shared, so do not change them.

    requests    in the units that nodes count in: millicores, bytes and pieces
    resources   the Pod's `status.resources` (KEP-5419); empty if it asks for nothing
    memory_limit   bytes of the Pod's cgroup; 0 if it has no limit
    """

    requests: Mapping[str, int]
    resources: Obj
    memory_limit: int = 0


def size_of(spec: Obj) -> PodResources:
    """Return the total requests and limits of a Pod spec."""
    containers, init_containers = (
        [(each.get("resources"), each.get("restartPolicy")) for each in spec.get(name) or ()]
        for name in ("containers", "initContainers")
    )
    return _size(packed([containers, init_containers, spec.get("overhead"), spec.get("resources")]))


@remembered(256, TEXT_MAX)
def _size(text: bytes) -> PodResources:
    containers, init_containers, overhead, resources = orjson.loads(text)
    spec = {"overhead": overhead, "resources": resources}
    for name, rows in (("containers", containers), ("initContainers", init_containers)):
        spec[name] = [{"resources": asked, "restartPolicy": policy} for asked, policy in rows]
    sums = {field: resources_of(spec, field) for field in ("limits", "requests")}
    written = {field: as_written(amounts, spec) for field, amounts in sums.items() if amounts}
    is_limited = _limits_memory(resources) or all(_limits_memory(asked) for asked, _ in containers + init_containers)
    return PodResources(counts(sums["requests"]), written, counts(sums["limits"]).get("memory", 0) if is_limited else 0)


def _limits_memory(resources: Obj | None) -> bool:
    return "memory" in ((resources or {}).get("limits") or {})
