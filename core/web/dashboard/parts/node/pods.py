"""The Pods of a node: those that the API assigns to it, and those that only its runtime still has."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.runtime import records
from core.kubernetes.runtime.cri import STATIC_UID_LENGTH
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_finished, is_ready, node_of, runtime_uid
from core.lib.kube.podsummary import summary
from core.lib.language import tr, translate_noted, trn
from core.web.dashboard.inspect.pod.brief import brief
from core.web.dashboard.inspect.pod.facts import upcoming
from core.web.dashboard.inspect.silence import unreachable_nodes
from core.web.dashboard.marks import ticks, timers
from core.web.dashboard.marks.model import Caption, Mark, Replica
from core.web.dashboard.marks.pods import color_class, name_of
from core.web.dashboard.parts.model import Card, Cell
from core.web.dashboard.parts.node.sandboxes import NodeRuntime, reported_sandbox
from core.web.dashboard.parts.node.steps import steps_of
from core.web.dashboard.parts.node_model import ListedPod, PodOnNode, Selection
from core.web.dashboard.parts.workload import pod_card

ROWS = 6
PROBES = tuple(partial(ticks.probe, kind) for kind in ("startup", "readiness", "liveness"))
MARKS: Sequence[Callable[[ClusterView, Obj], Iterator[Mark]]]
MARKS = (*PROBES, timers.back_off, timers.eviction, timers.grace_period)


class Entry(NamedTuple):
    """A Pod of the API, or a sandbox without one."""

    key: str
    source: Obj | records.Sandbox
    is_settled: bool


def pods_of(
    view: ClusterView, name: str, runtime: NodeRuntime | None, selection: Selection
) -> tuple[list[Card], list[ListedPod]]:
    """Return the rows, and the list of all Pods. A selection decides which Pods get a row, but not their order."""
    entries = sorted(_entries(view, name, runtime), key=lambda each: (each.is_settled, _is_system(each.key)))
    by_rank = sorted(range(len(entries)), key=lambda index: selection.rank(f"pod/{entries[index].key}"))
    ranks = {index: rank for rank, index in enumerate(by_rank) if rank < ROWS or selection.is_everything}
    cards = [_card(view, runtime, entry, ranks[index]) for index, entry in enumerate(entries) if index in ranks]
    return cards, list(map(_listed, entries))


def summary_of(pods: Sequence[ListedPod]) -> str:
    """Return the heading of the list of all Pods."""
    text = trn("List {count} Pod", "List all {count} Pods", len(pods))
    unready = sum(bool(pod.status) for pod in pods)
    return tr("{pods} ({count} not ready)", pods=text, count=unready) if unready else text


def _entries(view: ClusterView, name: str, runtime: NodeRuntime | None) -> Iterator[Entry]:
    """Yield the sandboxes without a Pod, and then the Pods, the newest first."""
    pods = [pod for pod in view.objects.all("pods") if node_of(pod) == name]
    known = set(map(runtime_uid, pods))
    for sandbox in runtime.live_sandboxes() if runtime else ():
        if sandbox.pod_uid not in known:
            yield Entry(sandbox.pod, sandbox, is_settled=False)
    for pod in sorted(pods, key=lambda each: each["metadata"]["creationTimestamp"], reverse=True):
        has_succeeded = pod.get("status", {}).get("phase") == "Succeeded"
        yield Entry(str(key_of(pod)), pod, (is_ready(pod) or has_succeeded) and not is_deleting(pod))


def _is_system(key: str) -> bool:
    return key.startswith("kube-system/")


def _card(view: ClusterView, runtime: NodeRuntime | None, entry: Entry, rank: int) -> Card:
    if isinstance(entry.source, records.Sandbox):
        assert runtime is not None
        return _card_without_pod(runtime, entry.source, rank)
    pod = entry.source
    row = brief(pod, unreachable_nodes(view))
    lines = [trn("restarted {count}×", "restarted {count}×", row.restarts)] if row.restarts else []
    card = pod_card(view, pod, row, lines, [] if is_finished(pod) else list(_marks(view, pod)))
    sandbox = runtime.sandbox_of(pod) if runtime else reported_sandbox(view, pod)
    steps = steps_of(runtime, pod) if runtime else []
    return card._replace(on_node=PodOnNode(pod["metadata"]["uid"], color_class(card.title), rank, sandbox, steps))


def _card_without_pod(runtime: NodeRuntime, record: records.Sandbox, rank: int) -> Card:
    name = record.pod.partition("/")[2]
    on_node = PodOnNode(record.pod_uid, "workload-none", rank, runtime.sandbox_without_pod(record))
    shape = Replica("", "unready", letter="?", title=name)
    return Card(name, f"pod/{record.pod}", [_absence(record)], tone="wait", pod=shape, on_node=on_node)


def _absence(record: records.Sandbox) -> str:
    if len(record.pod_uid) == STATIC_UID_LENGTH:
        return tr("static Pod, not in the API")
    return tr("deleted from the API, but still on the node")


def _listed(entry: Entry) -> ListedPod:
    subject = f"pod/{entry.key}"
    if isinstance(entry.source, records.Sandbox):
        return ListedPod(entry.key.partition("/")[2], "", subject, "workload-none", _absence(entry.source))
    name, suffix = name_of(entry.source)
    word = "" if entry.is_settled else summary(entry.source).word
    return ListedPod(name, suffix, subject, color_class(name), tr("not ready") if word == "Running" else word)


def _marks(view: ClusterView, pod: Obj) -> Iterator[Cell]:
    """Yield the probes and timers, also if causes are hidden. A Pod that waits without a timer shows what for."""
    marks = [mark for read in MARKS for mark in read(view, pod)]
    yield from (Cell(mark, now=view.now) for mark in marks)
    if is_ready(pod) or marks or (step := upcoming(view, pod)) is None:
        return
    yield Cell(Caption(text=translate_noted(step.what or step.why), tone="wait"))
