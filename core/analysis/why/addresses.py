"""Explains a node without a Pod CIDR and a Pod without an IP address, from the Events that report them."""

from core.analysis.why.answer import Answer, Next, answer, fails
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import NOT_READY
from core.analysis.why.view import View
from core.kubernetes.controllers.nodes.nodeipam import NONE_LEFT
from core.kubernetes.kubelet.ipam import NO_ADDRESS
from core.lib.kube.checks import Field
from core.lib.kube.events import newest_about
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.kube.pods import address_count, address_holders, node_of, pod_cidr
from core.lib.language import marked, tr

NO_RANGE = marked("{node} has no Pod CIDR: other nodes use all {total} ranges of size /{size} in {cidr}")
FULL = marked("Pods use {used} of the {total} IP addresses of {node} ({cidr}). The scheduler does not count addresses")


def without_range(view: View, node: Subject) -> Answer | None:
    """Explain a node for which the node IPAM controller has found no free range."""
    events = () if pod_cidr(node.obj) else newest_about(view.objects.all("events", "default"), "Node", node.key.name)
    if not any(event.get("reason") == NONE_LEFT[0] for event in events):
        return None
    cidr, size = view.cluster.options.cluster_cidr, view.cluster.options.mask_size
    text = tr(NO_RANGE, node=node.key.name, total=view.cluster.options.range_count, size=size, cidr=cidr)
    sizes = [Field.of(NODE_POOLS, pool, ("spec", "replicas")) for pool in view.objects.all(NODE_POOLS)]
    waiting = [Field.of("pods", pod) for pod in view.objects.all("pods") if sizes and not node_of(pod)]
    failure = fails(text, node.address, tr("the Event {reason}", reason=NONE_LEFT[0]), fields=sizes + waiting)
    return answer(NOT_READY, failure, then=Next(tr("a range becomes free when you remove a node"), None, node.address))


def without_address(view: View, pod: Subject, warning: Answer | None) -> Answer | None:
    """Explain the kubelet's latest `warning`, if it reports that the node's range is full."""
    name = node_of(pod.obj)
    if not warning or NO_ADDRESS not in warning.clauses[0].message:
        return None
    cidr = pod_cidr(view.objects.get("nodes", "", name))
    holders = address_holders(each for each in view.objects.all("pods") if node_of(each) == name)
    text = tr(FULL, used=len(holders), total=address_count(cidr), node=name, cidr=cidr)
    full = fails(text, f"node/{name}", "spec.podCIDR", fields=[Field.of("pods", each) for each in (pod.obj, *holders)])
    retry = Next(tr("the Pod starts once another Pod on its node ends"), None, f"component/kubelet/{name}")
    return answer(warning.symptom, *warning.clauses, full, then=retry)
