"""What controllers ask about a pod: pure predicates, as `pkg/api/v1/pod` and `pkg/controller/controller_utils.go`."""

from core.lib.kube.objects import Obj, condition, is_deleting
from core.lib.kube.pods import is_finished, is_sidecar, lasting_containers, node_of
from core.lib.kube.times import parse_timestamp


def is_active(pod: Obj) -> bool:
    """Whether the pod counts as a replica: neither ended nor on its way out."""
    return not is_finished(pod) and not is_deleting(pod)


def available_in(pod: Obj, min_ready_seconds: float, now: float) -> float | None:
    """Seconds until the pod counts as available; 0 when it does now, None while it is not ready."""
    found = condition(pod, "Ready")
    if found is None or found["status"] != "True":
        return None
    if not min_ready_seconds:
        return 0.0
    return max(0.0, parse_timestamp(found["lastTransitionTime"]) + min_ready_seconds - now)


def restarts_of(pod: Obj) -> tuple[int, int]:
    """The highest restart count among its containers, and among its sidecars."""
    most = [0, 0]
    for container, state in lasting_containers(pod):
        most[is_sidecar(container)] = max(most[is_sidecar(container)], state.get("restartCount", 0))
    return most[0], most[1]


def by_node(pod: Obj) -> list[str]:
    """Index function: the node the pod is bound to."""
    name = node_of(pod)
    return [name] if name else []
