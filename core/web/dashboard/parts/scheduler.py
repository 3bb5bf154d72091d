"""The scheduling of one Pod: each node's requests against its capacity, the filter that rejects it, and its score."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.journal.events import Considered
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of, requests_of
from core.lib.language import tr
from core.web.dashboard.inspect.attempt import facts as attempts
from core.web.dashboard.inspect.attempt.board import Board, board
from core.web.dashboard.inspect.pod.brief import brief
from core.web.dashboard.marks import gauges
from core.web.dashboard.marks.model import Bound, Caption, Gauge, Segment
from core.web.dashboard.marks.pods import name_of
from core.web.dashboard.parts.model import Card, Cell, Detail, Group
from core.web.dashboard.parts.workload import pod_card
from core.web.dashboard.templatetags.formatting import ago

ROWS = 12


def scheduler(view: ClusterView, key: str) -> Detail:
    """`key` is NAMESPACE/POD. With a final `*`, it selects a pending Pod, or else the newest. Raises NothingThere."""
    pod = _find(view, key)
    key = str(key_of(pod))
    requests = requests_of(pod)
    amounts = {name: _amount(name, requests.get(name, 0)) for name in ("cpu", "memory")}
    line = tr("requests {cpu} of CPU and {memory} of memory", cpu=amounts["cpu"], memory=amounts["memory"])
    about = pod_card(view, pod, brief(pod), [line])
    try:
        past = attempts.read(view, key).past
    except NothingThere as error:
        return Detail([about], [], note=str(error))
    decision = past.event
    result = tr("bound to {node}", node=decision.winner) if decision.winner else tr("no node passes the filters")
    verdict = Card(tr("Scheduler"), f"attempt/{key}", [result, ago(past.age)], kind="scheduler")
    scores = board(decision)
    cards = [_node(view, each, scores, pod) for each in decision.nodes[:ROWS]]
    note = tr("The bars show the requests of the other Pods now, plus this Pod's. The mark is the node's capacity.")
    return Detail([about, verdict], [Group(tr("Nodes"), cards)], note=note)


def _find(view: ClusterView, key: str) -> Obj:
    namespace, _, name = key.partition("/")
    pods = view.objects.all("pods", namespace) if name.endswith("*") else []
    matching = [pod for pod in pods if key_of(pod).name.startswith(name[:-1])]
    best = max(matching, key=lambda pod: (not node_of(pod), pod["metadata"]["creationTimestamp"]), default=None)
    return best or view.find("pods", namespace, name)


def _node(view: ClusterView, node: Considered, scores: Board, pod: Obj) -> Card:
    obj = view.objects.get("nodes", "", node.name)
    cells = [cell for name in ("cpu", "memory") for cell in _fit(view, obj, name, pod)] if obj else []
    subject = f"node/{node.name}"
    if node.reason:
        plugin, _, reason = node.reason.partition(": ")
        cells.append(Cell(Caption(text=plugin, tone="wait"), reason))
        return Card(node.name, subject, [tr("filtered out")], cells, "wait", "Node")
    index = [column.node for column in scores.columns].index(node.name)
    wins = scores.columns[index].wins
    line = tr("selected") if wins else tr("passes the filters")
    return Card(node.name, subject, [line], [*cells, _score(scores, index)], "selected" if wins else "", "Node")


def _score(scores: Board, index: int) -> Cell:
    total = scores.columns[index].total
    if total is None:
        return Cell(Caption(text=tr("no other node fits, so it needs no score")))
    best = max(column.total or 0 for column in scores.columns)
    note = ", ".join(f"{line.short} {line.cells[index].points or 0}" for line in scores.lines if line.differs)
    return Cell(Gauge([Segment(total)], best, text=tr("score {points}", points=total)), note)


def _fit(view: ClusterView, node: Obj, resource: str, pod: Obj) -> Iterator[Cell]:
    """Yield the requests of the other Pods, followed by those of `pod`."""
    added = requests_of(pod).get(resource, 0)
    for gauge in gauges.requests(resource, view, node, without=pod):
        total = max(gauge.limit, added + gauge.total)
        tone = "wait" if total > gauge.limit else ""
        segments = [*gauge.segments, Segment(added, "" if tone else name_of(pod)[0])]
        text = with_amounts(resource, gauge, added).text
        yield Cell(Gauge(segments, total, [Bound(gauge.limit)], text=text, tone=tone))


def with_amounts(resource: str, gauge: Gauge, added: int = 0) -> Gauge:
    """Return a node's gauge with amounts instead of percentages, optionally with the request of one more Pod."""
    amount = _amount(resource, gauge.total) + (f" + {_amount(resource, added)}" if added else "")
    capacity = _amount(resource, gauge.limit)
    text = tr("{resource}: {amount} of {capacity} requested", resource=gauge.label, amount=amount, capacity=capacity)
    return replace(gauge, label="", text=text)


def _amount(resource: str, amount: float) -> str:
    return f"{amount}m" if resource == "cpu" else f"{int(amount) >> 20}Mi"
