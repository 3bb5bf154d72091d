"""Chooses the Pods to delete when a ReplicaSet or ReplicationController scales down.

The first criterion that differs decides. A Pod is deleted earlier if:

1. It is not assigned to a node.
2. Its phase is earlier: Pending, then Unknown, then Running.
3. It is not ready.
4. Its `controller.kubernetes.io/pod-deletion-cost` is lower.
5. More Pods of the same workload share its node.
6. It became ready more recently.
7. It has restarted more often.
8. It is newer.

Times are compared on a logarithmic scale, and the UID decides among Pods of a similar age.

Upstream: `ActivePodsWithRanks` in `pkg/controller/controller_utils.go`.
"""

from collections import Counter
from collections.abc import Iterable
from math import inf, log10
from typing import Any

from core.kubernetes.controllers.pods.podstate import restarts_of
from core.lib.kube.numbers import count
from core.lib.kube.objects import Obj, annotations_of, condition
from core.lib.kube.pods import is_ready, node_of, phase_of
from core.lib.kube.times import parse_timestamp
from core.lib.kube.wellknown import DELETION_COST

COST_MAX = 2**31 - 1
PHASES = {"Pending": 0, "Unknown": 1, "Running": 2}


def pods_to_delete(pods: list[Obj], count: int, related: Iterable[Obj], now: float) -> list[Obj]:
    """Return the `count` Pods to delete in a scale-down. Nodes that run many of the `related` Pods lose theirs first."""
    if count >= len(pods):
        return list(pods)
    colocated = Counter(node_of(pod) for pod in related)
    return sorted(pods, key=lambda pod: rank(pod, colocated[node_of(pod)], now))[:count]


def rank(pod: Obj, colocated: int, now: float) -> tuple[Any, ...]:
    """Return a Pod's sort key for a scale-down, lowest first. `colocated` is the number of related Pods on its node."""
    ready = is_ready(pod)
    since = (condition(pod, "Ready") or {}).get("lastTransitionTime")
    ready_for = now - parse_timestamp(since) if ready and since else 0.0
    age = now - parse_timestamp(pod["metadata"]["creationTimestamp"])
    return (
        bool(node_of(pod)),
        PHASES.get(phase_of(pod), 2),
        ready,
        deletion_cost(pod),
        -colocated,
        magnitude(ready_for),
        [-restarts for restarts in restarts_of(pod)],
        magnitude(age),
        pod["metadata"]["uid"],
    )


def magnitude(seconds: float) -> float:
    """Return the base-2 logarithm of a duration, rounded down, so that similar ages compare as equal."""
    return int(log10(seconds) / log10(2)) if seconds >= 1 else -inf


def deletion_cost(pod: Obj) -> int:
    """Return the Pod's `pod-deletion-cost` annotation, or 0 if it is missing or invalid."""
    text = annotations_of(pod).get(DELETION_COST, "0")
    cost = count(text.removeprefix("-"), COST_MAX) or 0
    return -cost if text.startswith("-") else cost
