"""Holds a StatefulSet's state during one reconciliation, and selects the Pods that a rolling update replaces next.

Upstream: `updateStatefulSetAfterInvariantEstablished` in `pkg/controller/statefulset/stateful_set_control.go`.
"""

from collections.abc import Callable
from dataclasses import dataclass

from core.kubernetes.controllers.workloads import history
from core.kubernetes.controllers.workloads.replicas import replicas_of, scaled
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_finished
from core.lib.language import noted


@dataclass(slots=True)
class StatefulSetView:
    """A StatefulSet during one reconciliation, with its Pods by ordinal and its current and update ControllerRevisions."""

    owner: Obj
    pods: dict[int, Obj]
    current: Obj
    update: Obj

    @property
    def spec(self) -> Obj:
        """The StatefulSet's spec."""
        return dict(self.owner["spec"])

    @property
    def is_ordered(self) -> bool:
        """Whether `podManagementPolicy` is OrderedReady rather than Parallel."""
        return bool(self.spec.get("podManagementPolicy", "OrderedReady") == "OrderedReady")

    @property
    def is_rolling(self) -> bool:
        """Whether the update strategy is RollingUpdate rather than OnDelete."""
        strategy = self.spec.get("updateStrategy") or {}
        return bool(strategy.get("type", "RollingUpdate") == "RollingUpdate")

    @property
    def first(self) -> int:
        """The StatefulSet's lowest ordinal (`spec.ordinals.start`)."""
        return int((self.spec.get("ordinals") or {}).get("start", 0))

    @property
    def ordinals(self) -> range:
        """The ordinals that should have a Pod."""
        return range(self.first, self.first + replicas_of(self.owner))

    @property
    def partition(self) -> int:
        """The lowest ordinal that a rolling update moves to the new template."""
        strategy = self.spec.get("updateStrategy") or {}
        return self.first + int((strategy.get("rollingUpdate") or {}).get("partition") or 0)

    @property
    def comparisons(self) -> list[tuple[str, int, int]]:
        """The `(label, current, desired)` counts of all Pods and of up-to-date Pods, which the dashboard shows."""
        desired, newest = replicas_of(self.owner), self.update["metadata"]["name"]
        found = [(noted("pods"), len(self.pods), desired)]
        if self.is_rolling:
            new = sum(history.hash_of(pod) == newest for pod in self.pods.values())
            kept = (
                0 if self.current["metadata"]["name"] == newest else min(desired, max(0, self.partition - self.first))
            )
            found.append((noted("up-to-date Pods"), new, desired - kept))
        return found

    def revision_for(self, ordinal: int) -> Obj:
        """Return the ControllerRevision for a new Pod: `current` below a rolling update's partition, otherwise `update`."""
        return self.current if self.is_rolling and ordinal < self.partition else self.update

    @property
    def max_unavailable(self) -> int:
        """How many pods can be unavailable during a rolling update: a percentage rounds down, but not below one pod."""
        rolling = (self.spec.get("updateStrategy") or {}).get("rollingUpdate") or {}
        return max(1, scaled(rolling.get("maxUnavailable", 1), replicas_of(self.owner), up=False))

    def to_replace(self, is_available: Callable[[Obj], bool]) -> list[Obj]:
        """The pods of an old revision to delete now, highest ordinal first.

        An old pod that is already unavailable takes nothing from the budget. With OrderedReady, the controller only
        gets here when every pod is available.
        """
        pods = {ordinal: pod for ordinal, pod in self.pods.items() if ordinal in self.ordinals}
        outdated = [
            pod
            for ordinal, pod in sorted(pods.items(), reverse=True)
            if ordinal >= self.partition and history.hash_of(pod) != self.update["metadata"]["name"]
            if not is_deleting(pod) and not is_finished(pod)
        ]
        budget = self.max_unavailable - (replicas_of(self.owner) - sum(map(is_available, pods.values())))
        available = [pod for pod in outdated if is_available(pod)]
        return [pod for pod in outdated if not is_available(pod)] + available[: max(0, budget)]
