"""Compares a pending Pod's request with what the eligible nodes have free."""

from collections.abc import Iterator, Sequence

from core.analysis.references.model import Reference
from core.analysis.references.scheduling import FOUND_MAX
from core.analysis.why.answer import Clause, fails, waits
from core.analysis.why.formatting import amount, quantity_text
from core.analysis.why.mismatches import with_field
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.kubernetes.scheduler.plugins.noderesources import INSUFFICIENT
from core.lib.kube.pods import requests_of
from core.lib.kube.quantities import counts
from core.lib.language import tr

ALLOCATABLE = "status.allocatable"


def insufficient_resource(view: View, pod: Subject, reason: str, references: Sequence[Reference]) -> Iterator[Clause]:
    """Yield the request, the most that a node has free, and whether waiting can help."""
    resource = reason.removeprefix(INSUFFICIENT.format(resource=""))
    requested = requests_of(pod.obj).get(resource, 0)
    values = {"subject": pod.first, "amount": amount(resource, requested)}
    if not view.objects.all("nodes"):
        yield fails(tr("{subject} requests {amount}, but the cluster has no nodes", **values), "workers/", "nodes")
    path = "status", "allocatable", resource
    if (reference := next((each for each in references if each.found and each.found[0].path == path), None)) is None:
        return
    most, node = max((counts({resource: each.value}).get(resource, 0), each.name) for each in reference.found)
    if not reference.is_problem:
        text = tr(
            "{subject} requests {amount}; no node had that much free at the last attempt, but {node} does now",
            node=node,
            **values,
        )
        if not any(each.is_problem for each in references):
            yield waits(text, f"node/{node}", ALLOCATABLE)
        return
    free = quantity_text(resource, most)
    text = tr("{subject} requests {amount}, but no node has more than {free} free", free=free, **values)
    is_restricted = len(reference.found) < min(len(view.objects.all("nodes")), FOUND_MAX)
    if is_restricted:
        text = tr("{subject} requests {amount}, but no eligible node has more than {free} free", free=free, **values)
    size, largest = max((_allocatable(view, each.name, resource), each.name) for each in reference.found)
    shown, total = (f"node/{largest}", ALLOCATABLE), amount(resource, size)
    if size < requested:
        advice = tr("Lower the request, or add a node that is large enough.")
        outlook = fails(tr("Waiting will not help: no node has more than {amount} allocatable", amount=total), *shown)
    else:
        advice = tr("Lower the request, run fewer Pods, or add a node.")
        outlook = waits(
            tr("It would fit if other Pods left {node}, which has {amount} allocatable", node=largest, amount=total),
            *shown,
        )
    failure = fails(text, f"node/{node}", ALLOCATABLE)
    yield with_field(view, failure, reference.source, reference.desired, free, advice, reference)
    if is_restricted and size < requested:
        outlook = fails(
            tr("Waiting will not help: no eligible node has more than {amount} allocatable", amount=total), *shown
        )
    yield outlook


def _allocatable(view: View, node: str, resource: str) -> int:
    return counts((view.find("nodes", "", node).get("status") or {}).get("allocatable")).get(resource, 0)
