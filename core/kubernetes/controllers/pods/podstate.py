"""Reads the state of a Pod for controllers: whether it is active or available, its restarts, and its node.

Upstream: `pkg/api/v1/pod` and `pkg/controller/controller_utils.go`.
"""

from collections.abc import Iterable

from core.lib.kube.objects import Obj, condition, is_deleting
from core.lib.kube.pods import is_finished, is_sidecar, lasting_containers, node_of
from core.lib.kube.times import parse_timestamp


def is_active(pod: Obj) -> bool:
    """Return whether the Pod counts as a replica: it has not finished and is not being deleted."""
    return not is_finished(pod) and not is_deleting(pod)


def is_terminating(pod: Obj) -> bool:
    """Return whether the Pod is being deleted and has not finished yet."""
    return is_deleting(pod) and not is_finished(pod)


def available_in(pod: Obj, min_ready_seconds: float, now: float) -> float | None:
    """Return the seconds until the Pod has been ready for `min_ready_seconds`: 0 if it has, or None if it is not ready."""
    found = condition(pod, "Ready")
    if found is None or found["status"] != "True" or (min_ready_seconds and not found.get("lastTransitionTime")):
        return None
    if not min_ready_seconds:
        return 0.0
    return max(0.0, parse_timestamp(found["lastTransitionTime"]) + min_ready_seconds - now)


def next_available_in(pods: Iterable[Obj], min_ready_seconds: float, now: float) -> float:
    """Return the seconds until the next ready Pod becomes available, or 0 if no Pod waits for that."""
    if not min_ready_seconds:
        return 0.0
    return min(filter(None, (available_in(pod, min_ready_seconds, now) for pod in pods)), default=0.0)


def restarts_of(pod: Obj) -> tuple[int, int]:
    """Return the highest restart count among the Pod's regular containers, and the highest among its sidecars."""
    most = [0, 0]
    for container, state in lasting_containers(pod):
        most[is_sidecar(container)] = max(most[is_sidecar(container)], state.get("restartCount", 0))
    return most[0], most[1]


def by_node(pod: Obj) -> list[str]:
    """Index function: return the node that the Pod is bound to, if any."""
    name = node_of(pod)
    return [name] if name else []
