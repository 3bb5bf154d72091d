"""What a plugin is given when it is made: the cache, and the other objects it may look up."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass

from core.kubernetes.scheduler.affinity import Selector
from core.kubernetes.scheduler.cache import Cache
from core.kubernetes.scheduler.framework import CycleState, Status
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import Obj


@dataclass(slots=True)
class Handle:
    """`lookup(resource, namespace, name)` answers an object or None, `every(resource)` all of them; `siblings(pod)` selects
    the pods of its owners."""

    cache: Cache
    lookup: Callable[[str, str, str], Obj | None]
    every: Callable[[str], Iterable[Obj]]
    namespaces: Callable[[], Mapping[str, Mapping[str, str]]]
    """Labels of every namespace, by name."""
    siblings: Callable[[PodInfo], Selector | None]
    budgets: Callable[[], Sequence[Obj]]
    """Every PodDisruptionBudget."""
    refilter: Callable[[CycleState, PodInfo, NodeInfo], Status | None]
    """Runs PreFilter and the Filter plugins again for one node, in a state of its own: what preemption asks."""
