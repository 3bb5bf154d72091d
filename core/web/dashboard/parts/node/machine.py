"""The cards about a node as a whole: its status and requests, and the age of its Lease."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.availability import unavailability_of
from core.analysis.why.node import heartbeat
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj
from core.lib.language import tr
from core.web.dashboard.inspect.node.facts import cuts, registered
from core.web.dashboard.marks import gauges, timers
from core.web.dashboard.marks.model import Caption
from core.web.dashboard.marks.pods import is_off
from core.web.dashboard.parts.model import Card, Cell
from core.web.dashboard.parts.scheduler import with_amounts
from core.web.dashboard.templatetags.formatting import lasting


def machine_card(view: ClusterView, name: str, obj: Obj | None) -> Card:
    """Return the card with the node's status in the API, its faults, and what its Pods request."""
    machine = view.parts.get(f"node/{name}")
    problems = [tr("cut off from {peer}", peer=peer) for peer in cuts(view, name)]
    if machine and not machine.runs:
        problems.insert(0, tr("powered off") if is_off(view, name) else machine.word)
    requests = [cell for resource in ("cpu", "memory") for cell in _requests(view, obj, resource)] if obj else []
    is_ready = obj is not None and readiness(obj) == "True"
    tone = "" if is_ready and not problems else "wait"
    return Card(name, f"node/{name}", [f"API: {registered(obj)}", *problems], requests, tone, "Node")


def lease_card(view: ClusterView, name: str, obj: Obj | None) -> Card:
    """Return the card with the node controller's wait for the next heartbeat."""
    subject, age = f"object/leases.coordination.k8s.io/kube-node-lease/{name}", heartbeat(view, name)
    if age is None:
        return Card("Lease", subject, [tr("never renewed")], tone="wait", kind="kubelet")
    tone = "bad" if age >= GRACE else "wait" if unavailability_of(view, f"kubelet/{name}") else ""
    last = Caption(text=tr("heartbeat {time} ago", time=lasting(age)), tone=tone)
    note = tr("After {grace:g} s without a heartbeat, the node becomes NotReady.", grace=GRACE)
    mark = next(timers.heartbeat(view, obj), last) if obj else last
    return Card("Lease", subject, [], [Cell(mark, note, view.now)], tone, "kubelet")


def _requests(view: ClusterView, obj: Obj, resource: str) -> Iterator[Cell]:
    for gauge in gauges.requests(resource, view, obj):
        if is_off(view, obj["metadata"]["name"]):  # its newest sample is from before
            gauge = replace(gauge, used=None)
        use = "" if gauge.used is None else tr("{percent} % in use", percent=int(100 * gauge.used / gauge.limit))
        yield Cell(with_amounts(resource, gauge), use)
