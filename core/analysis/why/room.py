"""How much of a resource the nodes have left, as the scheduler counts: by what pods request, not by what they use."""

from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.why.answer import Clause, fails, waits
from core.analysis.why.spoken import amount, bare
from core.analysis.why.subjects import Thing
from core.analysis.why.view import View
from core.kubernetes.scheduler.plugins.noderesources import INSUFFICIENT
from core.lib.kube.objects import key_of
from core.lib.kube.pods import held_by, node_of, requests_of
from core.lib.kube.quantities import counts
from core.lib.language import tr


class Room(NamedTuple):
    """What a node has `free` of `all` there is for pods; in thousandths of a core, bytes or pieces."""

    free: int
    all: int
    node: str


def rooms(view: View, resource: str) -> list[Room]:
    """Of every node."""
    taken: defaultdict[str, int] = defaultdict(int)
    for pod in view.objects.all("pods"):
        if name := node_of(pod):
            taken[name] += counts(held_by(pod)).get(resource, 0)
    found = []
    for node in view.objects.all("nodes"):
        name, most = key_of(node).name, counts((node.get("status") or {}).get("allocatable")).get(resource, 0)
        found.append(Room(most - taken[name], most, name))
    return found


def lacking(view: View, pod: Thing, reason: str) -> Iterator[Clause]:
    """What the pod asks for beside what the best node has free, and whether waiting would help."""
    resource = reason.removeprefix(INSUFFICIENT.format(resource=""))
    asked, found = requests_of(pod.obj).get(resource, 0), rooms(view, resource)
    asks = {"subject": pod.first, "amount": amount(resource, asked)}
    if not found:
        yield fails(tr("{subject} requests {amount}, but the cluster has no nodes", **asks), "workers/", "nodes")
        return
    freest, largest = max(found), max(found, key=lambda room: room.all)
    shown = f"node/{freest.node}", "status.allocatable"
    if freest.free >= asked:
        yield waits(
            tr(
                "{subject} requests {amount}; no node had that much free at the last attempt, but {node} does now",
                node=freest.node,
                **asks,
            ),
            *shown,
        )
        return
    free = bare(resource, max(freest.free, 0))
    yield fails(tr("{subject} requests {amount}, but no node has more than {free} free", free=free, **asks), *shown)
    where = f"node/{largest.node}", "status.allocatable"
    if largest.all < asked:
        yield fails(
            tr(
                "Waiting will not help: no node has more than {amount} allocatable",
                amount=amount(resource, largest.all),
            ),
            *where,
        )
    else:
        yield waits(
            tr(
                "It would fit if other Pods left {node}, which has {amount} allocatable",
                node=largest.node,
                amount=amount(resource, largest.all),
            ),
            *where,
        )
