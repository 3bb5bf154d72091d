"""Notes what happens to the application's Pods and to the nodes, by comparing one second with the next."""

from collections.abc import Collection, Iterable

from core.analysis.resilience.measuring.availability import PodState, Sample
from core.analysis.resilience.results import TimelineEntry
from core.lib.kube.conditions import is_disrupted
from core.lib.kube.objects import Obj, condition, is_true, key_of
from core.lib.kube.pods import node_of
from core.lib.language import noted

WORKLOADS_MAX = 3  # whose Pods a timeline mentions

STOPS = noted("Pod {pod} stops responding.")
EVICTED = noted("Pod {pod} is evicted.")
DELETED = noted("Pod {pod} is deleted.")
UNSCHEDULABLE = noted("Pod {pod} cannot be scheduled.")
READY = noted("Pod {pod} is ready on {node}.")
READY_TOO_EARLY = noted("Pod {pod} counts as ready, but does not respond.")
NOT_READY = noted("Node {node} becomes NotReady.")


class Timeline:
    """Keeps the first step of each kind for each workload. `replaced_at` is when a Pod last came or went."""

    def __init__(self, first: Sample, nodes: Iterable[Obj], workloads: Collection[str]) -> None:
        self.replaced_at = 0
        self.has_changes = False
        self._pods = first.pods
        self._ready_nodes = _ready(nodes)
        self._workloads = workloads
        self._entries: dict[tuple[str, str], TimelineEntry] = {}

    def add(self, second: int, sample: Sample, nodes: Iterable[Obj]) -> None:
        """Note the differences from the previous sample."""
        for node in sorted(self._ready_nodes - _ready(nodes)):
            self._entries.setdefault(("", node), TimelineEntry(second, NOT_READY.format(node=node)))
        for uid, pod in (self._pods | sample.pods).items():
            old, new = self._pods.get(uid), sample.pods.get(uid)
            if old == new:
                continue
            self.has_changes = True
            if pod.workload in self._workloads and None in (old, new):
                self.replaced_at = second
            if pod.workload in self._workloads and (step := _step(old, new)):
                text = step.format(pod=key_of(pod.obj).name, node=node_of(pod.obj))
                self._entries.setdefault((pod.workload, step), TimelineEntry(second, text))
        self._pods = sample.pods

    def entries(self, preferred: Collection[str]) -> list[TimelineEntry]:
        """Return the steps of the nodes and of a few workloads, if possible from `preferred`."""
        changed = list(dict.fromkeys(workload for workload, _ in self._entries if workload))
        shown = ([each for each in changed if each in preferred] or changed)[:WORKLOADS_MAX]
        return [entry for (workload, _), entry in self._entries.items() if workload in ("", *shown)]


def _ready(nodes: Iterable[Obj]) -> set[str]:
    return {key_of(node).name for node in nodes if is_true(node, "Ready")}


def _step(old: PodState | None, new: PodState | None) -> str:
    if old and old.is_deleting:
        return ""
    if new is None or new.is_deleting:
        return EVICTED if new and is_disrupted(new.obj) else DELETED
    if old and old.is_serving:
        return "" if new.is_up else STOPS
    if new.is_ready and (new.is_up or not (old and old.is_ready)):
        return READY if new.is_up else READY_TOO_EARLY
    return UNSCHEDULABLE if (condition(new.obj, "PodScheduled") or {}).get("status") == "False" else ""
