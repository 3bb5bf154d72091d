"""The scheduling of one Pod: each node's requests against its capacity, the filter that rejects it, and its score."""

from collections.abc import Sequence

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.journal.events import Considered
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of, requests_of
from core.lib.language import tr
from core.web.dashboard.inspect.attempt import facts as attempts
from core.web.dashboard.inspect.attempt.board import Board, board
from core.web.dashboard.inspect.node.facts import capacities
from core.web.dashboard.parts.model import Card, Detail, Gauge, Group, percent, stacked
from core.web.dashboard.templatetags.formatting import ago

ROWS = 12


def scheduler(view: ClusterView, key: str) -> Detail:
    """`key` is NAMESPACE/POD. With a final `*`, it selects a pending Pod, or else the newest. Raises NothingThere."""
    pod = _find(view, key)
    key = str(key_of(pod))
    requests = requests_of(pod)
    amounts = {name: _amount(name, requests.get(name, 0)) for name in ("cpu", "memory")}
    line = tr("requests {cpu} of CPU and {memory} of memory", cpu=amounts["cpu"], memory=amounts["memory"])
    about = Card(key_of(pod).name, f"pod/{key}", [line], tone="" if node_of(pod) else "wait")
    try:
        past = attempts.read(view, key).past
    except NothingThere as error:
        return Detail([about], [], note=str(error))
    decision = past.event
    result = tr("bound to {node}", node=decision.winner) if decision.winner else tr("no node passes the filters")
    verdict = Card(tr("Scheduler"), f"attempt/{key}", [result, ago(past.age)])
    others = [each for each in view.objects.all("pods") if key_of(each) != key_of(pod)]
    scores = board(decision)
    cards = [_node(view, each, scores, others, requests) for each in decision.nodes[:ROWS]]
    note = tr("The bars show the requests of the other Pods now, plus this Pod's. The mark is the node's capacity.")
    return Detail([about, verdict], [Group(tr("Nodes"), cards)], note=note)


def _find(view: ClusterView, key: str) -> Obj:
    namespace, _, name = key.partition("/")
    pods = view.objects.all("pods", namespace) if name.endswith("*") else []
    matching = [pod for pod in pods if key_of(pod).name.startswith(name[:-1])]
    best = max(matching, key=lambda pod: (not node_of(pod), pod["metadata"]["creationTimestamp"]), default=None)
    return best or view.find("pods", namespace, name)


def _node(view: ClusterView, node: Considered, scores: Board, pods: Sequence[Obj], requests: dict[str, int]) -> Card:
    obj = view.objects.get("nodes", "", node.name) or {}
    held = capacities(obj, [pod for pod in pods if node_of(pod) == node.name], None)
    gauges = [
        requests_gauge(each.name, each.asked, each.room, requests.get(each.name, 0))
        for each in held
        if each.asked is not None
    ]
    subject = f"node/{node.name}"
    if node.reason:
        plugin, _, reason = node.reason.partition(": ")
        gauges.append(Gauge(plugin, tone="wait", note=reason))
        return Card(node.name, subject, [tr("filtered out")], gauges, "wait")
    index = [column.node for column in scores.columns].index(node.name)
    wins = scores.columns[index].wins
    line = tr("selected") if wins else tr("passes the filters")
    return Card(node.name, subject, [line], [*gauges, _score(scores, index)], "selected" if wins else "")


def _score(scores: Board, index: int) -> Gauge:
    total = scores.columns[index].total
    if total is None:
        return Gauge(tr("no other node fits, so it needs no score"))
    best = max(column.total or 0 for column in scores.columns)
    note = ", ".join(f"{line.short} {line.cells[index].points or 0}" for line in scores.lines if line.differs)
    return Gauge(tr("score {points}", points=total), stacked(best, (total, "added")), note=note)


def requests_gauge(resource: str, requested: int, capacity: int, added: int = 0) -> Gauge:
    """Return the gauge of a node's `cpu` or `memory`, optionally with the request of one more Pod."""
    total = max(capacity, requested + added)
    amount = _amount(resource, requested) + (f" + {_amount(resource, added)}" if added else "")
    name = "CPU" if resource == "cpu" else tr("Memory")
    allocatable = _amount(resource, capacity)
    text = tr("{resource}: {amount} of {capacity} requested", resource=name, amount=amount, capacity=allocatable)
    bars = stacked(total, (requested, "used"), (added, "pending" if total > capacity else "added"))
    return Gauge(text, bars, [percent(capacity, total)])


def _amount(resource: str, amount: int) -> str:
    return f"{amount}m" if resource == "cpu" else f"{amount >> 20}Mi"
