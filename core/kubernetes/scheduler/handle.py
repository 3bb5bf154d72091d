"""The framework handle, through which scheduler plugins read the cache and API objects."""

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
    """A plugin's access to the scheduler's cache and informers.

    `lookup(resource, namespace, name)` returns one object or None, and `every(resource)` returns all. `siblings(pod)`
    returns the selector of the Pod's Services and controller.
    """

    cache: Cache
    lookup: Callable[[str, str, str], Obj | None]
    every: Callable[[str], Iterable[Obj]]
    namespaces: Callable[[], Mapping[str, Mapping[str, str]]]
    """Labels of every namespace, by name."""
    siblings: Callable[[PodInfo], Selector | None]
    budgets: Callable[[], Sequence[Obj]]
    """Every PodDisruptionBudget."""
    refilter: Callable[[CycleState, PodInfo, NodeInfo], Status | None]
    """Runs PreFilter and the Filter plugins again for one node, with a new cycle state, for preemption."""
