"""Explains a lack of capacity: what the eligible nodes have free, a lost node, or a rollout that needs a spare one."""

from collections import Counter
from collections.abc import Iterator

from core.analysis.references.model import Field, Reference
from core.analysis.why.answer import Clause, Mismatch, fails, waits
from core.analysis.why.formatting import amount, quantity_text, short_list
from core.analysis.why.mismatches import editable_field, replica_fields, with_field
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.view import View
from core.journal.events import Intervened
from core.kubernetes.controllers.workloads.deployment.sizes import limits
from core.kubernetes.scheduler.diagnosis import Diagnosis, Outcome
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.plugins.noderesources import request_paths
from core.kubernetes.scheduler.podinfo import PodInfo, pod_info
from core.lib.kube.checks import FOUND_MAX
from core.lib.kube.events import about
from core.lib.kube.node_pools import POOL_LABEL
from core.lib.kube.objects import controller_of, key_of
from core.lib.kube.pods import workload_of
from core.lib.kube.quantities import counts
from core.lib.kube.taints import taints_of
from core.lib.language import tr, trc, trn

ALLOCATABLE = "status.allocatable"
CONDITION_TAINTS = "node.kubernetes.io/", "node.cloudprovider.kubernetes.io/"
MAX_UNAVAILABLE = "spec", "strategy", "rollingUpdate", "maxUnavailable"


def insufficient_resource(
    view: View, pod: Subject, diagnosis: Diagnosis, outcome: Outcome, reference: Reference | None
) -> Iterator[Clause]:
    """Yield the request, the most that a node has free, and whether waiting can help."""
    check, info, resource = outcome.check, pod_info(pod.obj), outcome.check.key
    nodes = [diagnosis.cache.nodes[name] for name in outcome.checks]
    workloads = {workload_of(each.pod): each for node in nodes for each in node.pods.values()}.values()
    if resource == "pods" and not any(any(node.allocatable.values()) for node in nodes):
        text = tr("The Node {node} is only an object: no kubelet has reported a capacity for it", node=nodes[0].name)
        yield fails(text, f"node/{nodes[0].name}", ALLOCATABLE)
        return
    if resource == "pods":
        replicas = replica_fields(view, (Field.of("pods", each.pod) for each in (info, *workloads)))
        yield fails(
            tr("Nodes have reached their maximum number of Pods"), f"node/{nodes[0].name}", "pods", fields=replicas
        )
        return
    most, node = max((counts({resource: each.found[0].value})[resource], name) for name, each in outcome.checks.items())
    size, largest = max((each.allocatable.get(resource, 0), each.name) for each in nodes)
    requested, free, total = info.demand.amounts[resource], quantity_text(resource, most), amount(resource, size)
    values = {"subject": pod.first, "amount": amount(resource, requested), "free": free}
    text = tr("{subject} requests {amount}, but no node has more than {free} free", **values)
    outlook = tr("Waiting will not help: no node has more than {amount} allocatable", amount=total)
    if len(nodes) < len(diagnosis.cache.order):
        text = tr("{subject} requests {amount}, but no eligible node has more than {free} free", **values)
        outlook = tr("Waiting will not help: no eligible node has more than {amount} allocatable", amount=total)
    advice, verdict = tr("Lower the request, or add a node that is large enough."), fails
    fields = [pod.field_at(*path) for path in request_paths(info, resource)]
    if not size:
        advice = tr("Remove the request, or add a node that offers {resource}.", resource=resource)
    elif size >= requested:
        candidates = [each for each in nodes if _room_beside_daemons(each, resource) >= requested]
        if candidates:
            size, largest = max((each.allocatable[resource], each.name) for each in candidates)
            advice, verdict = tr("Lower the request, run fewer Pods, or add a node."), waits
            outlook = tr(
                "It would fit if other Pods left {node}, which has {amount} allocatable",
                node=largest,
                amount=amount(resource, size),
            )
        else:
            outlook = _no_room_beside_daemons(diagnosis.cache.nodes[largest], resource)
        fields += (Field.of("pods", each.pod, path) for each in workloads for path in request_paths(each, resource))
        fields += replica_fields(view, fields)
    failure = fails(text, f"node/{node}", ALLOCATABLE, fields=fields)
    yield with_field(view, failure, pod.field_at(*check.path), check.desired, free, advice, reference)
    yield verdict(outlook, f"node/{largest}", ALLOCATABLE)


def _daemon_requests(node: NodeInfo, resource: str) -> Counter[str]:
    """Return what each DaemonSet requests on a node. Its Pods cannot move, and a new node gets them too."""
    requests: Counter[str] = Counter()
    for each in node.pods.values():
        if (owner := controller_of(each.pod)) and owner["kind"] == "DaemonSet":
            requested = each.demand.amounts.get(resource, 0)
            requests[owner["name"]] = max(requests[owner["name"]], requested)  # a surge Pod replaces the old one
    return +requests


def _room_beside_daemons(node: NodeInfo, resource: str) -> int:
    return node.allocatable.get(resource, 0) - _daemon_requests(node, resource).total()


def _no_room_beside_daemons(node: NodeInfo, resource: str) -> str:
    names = sorted(_daemon_requests(node, resource))
    return trn(
        "Waiting will not help: beside the DaemonSet {names}, {node} has room for only {amount}",
        "Waiting will not help: beside the DaemonSets {names}, {node} has room for only {amount}",
        len(names),
        names=short_list(names),
        node=node.name,
        amount=amount(resource, max(0, _room_beside_daemons(node, resource))),
    )


def lost_nodes(view: View, pod: PodInfo, diagnosis: Diagnosis) -> Iterator[Clause]:
    """Yield the terminated or deleted nodes on which the Pod would fit. A node pool replaces its own nodes."""
    names = [past.event.target.partition("/")[2] for past in view.journal(Intervened, most=FOUND_MAX, verb="terminate")]
    removals = (each for each in view.objects.all("events", "default") if each.get("reason") == "RemovingNode")
    names += [about(each).get("name", "") for each in removals][:FOUND_MAX]
    for node in map(NodeInfo, dict.fromkeys(names)):
        field = Field("nodes", "", node.name)
        versions = () if view.objects.get(*field.address) else view.versions(*field.address)
        if last := next(filter(None, (each.obj for each in versions)), None):
            taints = [each for each in taints_of(last) if not each["key"].startswith(CONDITION_TAINTS)]
            node.set_node(last | {"spec": {"taints": taints}})
            if POOL_LABEL not in node.labels and diagnosis.fits(pod, node):
                text = tr("The cluster has lost the node {node}, on which the Pod would fit", node=node.name)
                mismatch = Mismatch(field, "", "", advice=tr("Add a node to replace {node}.", node=node.name))
                yield fails(text, "workers/", trc("a proof", "the event log"), mismatch=mismatch, fields=[field])


def blocked_rollout(view: View, pod: PodInfo, diagnosis: Diagnosis) -> Iterator[Clause]:
    """Yield the strategy of a Deployment that keeps all old Pods, if the new Pod would fit in the place of one."""
    field = editable_field(view, Field.of("pods", pod.pod))._replace(path=MAX_UNAVAILABLE)
    owner = view.find(*field.address)
    if field.resource != "deployments.apps" or "rollingUpdate" not in owner["spec"].get("strategy", ()):
        return
    placed = [each for each in diagnosis.cache.pods.values() if workload_of(each.info.pod) == workload_of(pod.pod)]
    if len(placed) < owner["spec"]["replicas"] or limits(owner).unavailable:
        return
    old = (each for each in placed if controller_of(each.info.pod) != controller_of(pod.pod))
    if any(diagnosis.fits(pod, diagnosis.cache.nodes[each.node], each.info) for each in old):
        text = tr("The rollout adds a Pod before it removes one, but the new Pod fits only in the place of an old one")
        clause = fails(text, address_of(field.resource, key_of(owner)), "spec.strategy", fields=[field])
        advice = tr("Set maxUnavailable to 1, so that the rollout removes an old Pod first.")
        yield with_field(view, clause, field, "1", "0", advice)
