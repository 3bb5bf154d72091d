"""What one reconcile of a StatefulSet works on, and which pods a rolling update replaces next. Pure.

Reference: `pkg/controller/statefulset/stateful_set_control.go` (updateStatefulSetAfterInvariantEstablished).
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
    """One reconcile's view: the set, its pods by ordinal, and the two templates it may be between."""

    owner: Obj
    pods: dict[int, Obj]
    current: Obj
    update: Obj

    @property
    def spec(self) -> Obj:
        """Of the StatefulSet."""
        return dict(self.owner["spec"])

    @property
    def is_ordered(self) -> bool:
        """One pod at a time, and only when the one before is ready; else all at once."""
        return bool(self.spec.get("podManagementPolicy", "OrderedReady") == "OrderedReady")

    @property
    def is_rolling(self) -> bool:
        """Else pods keep their template until you delete them (OnDelete)."""
        strategy = self.spec.get("updateStrategy") or {}
        return bool(strategy.get("type", "RollingUpdate") == "RollingUpdate")

    @property
    def first(self) -> int:
        """The ordinal that counting starts at."""
        return int((self.spec.get("ordinals") or {}).get("start", 0))

    @property
    def ordinals(self) -> range:
        """Those that should have a pod."""
        return range(self.first, self.first + replicas_of(self.owner))

    @property
    def partition(self) -> int:
        """The ordinal from which on pods get the new template."""
        strategy = self.spec.get("updateStrategy") or {}
        return self.first + int((strategy.get("rollingUpdate") or {}).get("partition") or 0)

    @property
    def comparisons(self) -> list[tuple[str, int, int]]:
        """How many pods there are and should be, and while they are replaced, how many of them with the newest template."""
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
        """Below the partition pods stay at the revision of before: a canary."""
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
