"""Cluster events and queueing hints, which decide when the scheduler retries an unschedulable Pod.

The queue remembers which plugins rejected each Pod. A change requeues the Pod only if one of those plugins has
registered an `Interest` in it, and the interest's hint function, if any, returns True.

Upstream: `ClusterEvent` and `ClusterEventWithHint` of the scheduling framework.
"""

from collections.abc import Callable
from dataclasses import dataclass
from enum import Flag, auto

from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import Obj


class Action(Flag):
    """Flags for the ways in which an object can change that matter to scheduling, like `ActionType` upstream."""

    NONE = 0
    ADD = auto()
    DELETE = auto()
    ALLOCATABLE = auto()  # a node's allocatable resources
    LABELS = auto()
    TAINTS = auto()  # a node's taints, or whether it is cordoned
    TOLERATIONS = auto()  # a waiting pod tolerates more
    SCALE_DOWN = auto()  # a pod asks for less
    GATES = auto()  # a waiting pod's scheduling gates were taken away
    SPEC = auto()  # anything else in the spec


NODE = "node"
ASSIGNED_POD = "assigned pod"
THIS_POD = "this pod"
VOLUME = "volume"


@dataclass(frozen=True, slots=True)
class ClusterEvent:
    """A change to a node, Pod or volume that may make a Pod schedulable, with the old and the new object."""

    subject: str
    action: Action
    old: Obj | None = None
    new: Obj | None = None


Hint = Callable[[PodInfo, ClusterEvent], bool]


@dataclass(frozen=True, slots=True)
class Interest:
    """The cluster events after which a plugin's rejected Pods are retried. `hint` can narrow them for each Pod."""

    subject: str
    actions: Action
    hint: Hint | None = None

    def concerns(self, pod: PodInfo, event: ClusterEvent) -> bool:
        """Return whether `event` matches this registration, and so may make `pod` schedulable."""
        if event.subject != self.subject or not event.action & self.actions:
            return False
        return self.hint is None or self.hint(pod, event)
