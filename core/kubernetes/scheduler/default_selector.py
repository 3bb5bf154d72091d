"""Builds the selector for default topology spreading from a Pod's Services and its controller.

Upstream: `DefaultSelector` in `pkg/scheduler/framework/plugins/helper`. Ours caches the result for Pods with the same
labels and owner, until the selector of a Service or a controller changes.
"""

from collections.abc import Callable
from typing import Any

from core.kubernetes.client import Informer
from core.kubernetes.scheduler.affinity import EVERYTHING, Selector, label_selector
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import Obj, controller_of

CONTROLLERS = {
    "ReplicationController": "replicationcontrollers",
    "ReplicaSet": "replicasets.apps",
    "StatefulSet": "statefulsets.apps",
}
REMEMBERED_MAX = 256  # each Job is a new owner, so a CronJob would add entries forever
OF_NAMESPACE = "scheduler: services of a namespace"  # an index; its name is shared with every component of the process


class DefaultSelector:
    """Computes and caches the selector for the Pods that share a Pod's Services and controller."""

    def __init__(self, informers: dict[str, Informer]) -> None:
        self._informers = informers
        self._known: dict[tuple[Any, ...], Selector | None] = {}

    def __call__(self, pod: PodInfo) -> Selector | None:
        """Return the combined selector of the Pod's Services and controller, or None if it has neither."""
        owner = controller_of(pod.pod) or {}
        key = (pod.namespace, tuple(sorted(pod.labels.items())), owner.get("uid", ""))
        if key not in self._known:
            if len(self._known) >= REMEMBERED_MAX:
                self._known.clear()
            self._known[key] = self._find(pod, owner)
        return self._known[key]

    def on_change(self, old: Obj | None, new: Obj | None) -> None:
        """Clear the cache if the selector of a Service or a controller has changed."""
        if _selector(old) != _selector(new):
            self._known.clear()

    def _find(self, pod: PodInfo, owner: dict[str, Any]) -> Selector | None:
        labels: dict[str, str] = {}
        expressions: list[dict[str, Any]] = []
        for service in self._informers["services"].by_index(OF_NAMESPACE, pod.namespace):
            selector = service["spec"].get("selector")
            if selector and selector.items() <= pod.labels.items():
                labels |= selector
        informer = self._informers.get(CONTROLLERS.get(owner.get("kind", ""), ""))
        controller = informer.get(pod.namespace, owner["name"]) if informer else None
        selector = _selector(controller) or {}
        if owner.get("kind") == "ReplicationController":
            labels |= selector
        else:
            labels |= selector.get("matchLabels") or {}
            expressions = selector.get("matchExpressions") or []
        found = label_selector({"matchLabels": labels, "matchExpressions": expressions})
        return None if found is EVERYTHING else found


def invalidator(siblings: DefaultSelector) -> Callable[[Any], None]:
    """Return an event handler that clears the cached default selectors when an object's selector changes."""
    return lambda event: siblings.on_change(event.old, None if event.type == "DELETED" else event.object)


def _selector(obj: Obj | None) -> dict[str, Any] | None:
    return (obj.get("spec") or {}).get("selector") if obj else None
