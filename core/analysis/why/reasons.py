"""Why nodes will not do for a pod: the scheduler's reasons, said for this pod and these nodes.

A row of REASONS is what a plugin's reason contains, and who says it in other words. A reason without a row is told as it is.
"""

from collections.abc import Callable, Iterator

from core.analysis.why.answer import Clause, fails
from core.analysis.why.room import lacking
from core.analysis.why.spoken import some
from core.analysis.why.subjects import Thing
from core.analysis.why.view import View
from core.kubernetes.scheduler.plugins import (
    interpodaffinity,
    nodeaffinity,
    nodeports,
    nodeunschedulable,
    podtopologyspread,
)
from core.kubernetes.scheduler.plugins.noderesources import INSUFFICIENT, TOO_MANY_PODS
from core.kubernetes.scheduler.plugins.tainttoleration import UNTOLERATED
from core.kubernetes.scheduler.plugins.volumebinding import NODE_CONFLICT
from core.lib.kube import taints
from core.lib.kube.nodeselectors import is_wanted_node
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import host_ports
from core.lib.kube.taints import first_untolerated, taints_of
from core.lib.language import marked, tr, trc, trn

TAINTED = "spec.taints"


def explained(view: View, pod: Thing, reason: str, count: int) -> Iterator[Clause]:
    """A reason of the scheduler that rules out `count` nodes."""
    explain = next((explain for part, explain in REASONS.items() if part in reason), None)
    if explain is not None:
        yield from explain(view, pod, reason)
    else:
        told = reason.removeprefix("node(s) ")
        text = trn(
            "{count} node is not suitable: {message}", "{count} nodes are not suitable: {message}", count, message=told
        )
        yield fails(text, pod.address, "status.conditions[PodScheduled]")


def tainted(view: View, pod: Thing, reason: str) -> Iterator[Clause]:
    """Nodes that keep it away, by the taint that does."""
    found: dict[str, list[str]] = {}
    for node in view.objects.all("nodes"):
        taint = first_untolerated(taints_of(node), pod.obj["spec"].get("tolerations") or ())
        if taint is not None:
            found.setdefault(taint["key"], []).append(key_of(node).name)
    for key, nodes in found.items():
        text = tr(TAINTS.get(key, OTHER_TAINT), nodes=some(nodes), key=key, object=pod.it)
        yield fails(text, f"node/{nodes[0]}", TAINTED)


def unwanted(view: View, pod: Thing, reason: str) -> Iterator[Clause]:
    """It names labels that a node must have."""
    spec = pod.obj["spec"]
    wanted = ", ".join(f"{key}={value}" for key, value in (spec.get("nodeSelector") or {}).items())
    nodes = view.objects.all("nodes")
    fitting = [key_of(node).name for node in nodes if is_wanted_node(spec, node)]
    where = "spec.nodeSelector" if wanted else "spec.affinity.nodeAffinity"
    wish = {
        "subject": pod.first,
        "labels": wanted or trc("a node with …", "the labels that its node affinity specifies"),
    }
    if fitting:
        text = trn(
            "{subject} requires a node with {labels}, and only {nodes} matches",
            "{subject} requires a node with {labels}, and only {nodes} match",
            len(fitting),
            nodes=some(fitting),
            **wish,
        )
    else:
        text = tr("{subject} requires a node with {labels}, and no node matches", **wish)
    yield fails(text, pod.address, where)


def taken(view: View, pod: Thing, reason: str) -> Iterator[Clause]:
    """Ports of the node itself, which only one can have."""
    ports = some([str(port) for _, _, port in host_ports(pod.obj["spec"])])
    yield fails(
        tr("{subject} needs host port {ports}, which another Pod already uses", subject=pod.first, ports=ports),
        pod.address,
        "hostPort",
    )


def full(view: View, pod: Thing, reason: str) -> Iterator[Clause]:
    """Nodes that run as many pods as they may, whatever these use."""
    nodes = view.objects.all("nodes")
    yield fails(
        tr("Nodes have reached their maximum number of Pods"),
        f"node/{key_of(nodes[0]).name}" if nodes else pod.address,
        "pods",
    )


def apart(view: View, pod: Thing, reason: str) -> Iterator[Clause]:
    """Its rules about other pods, or theirs about it."""
    rule = next(words for part, words in APART.items() if part in reason)
    yield fails(tr(rule, subject=pod.first), pod.address, "spec.affinity")


def uneven(view: View, pod: Thing, reason: str) -> Iterator[Clause]:
    """It is to be spread, and every place that is left has too many of its kind."""
    rules: list[Obj] = pod.obj["spec"].get("topologySpreadConstraints") or []
    keys = some([rule["topologyKey"] for rule in rules])
    yield fails(
        tr("{subject} would violate its topology spread constraint on {keys}", subject=pod.first, keys=keys),
        pod.address,
        "spec.topologySpreadConstraints",
    )


def far(view: View, pod: Thing, reason: str) -> Iterator[Clause]:
    """Its data is elsewhere."""
    yield fails(
        tr("{subject} uses a volume whose node affinity excludes the remaining nodes", subject=pod.first),
        pod.address,
        "spec.volumes",
    )


TAINTS = {
    taints.NOT_READY: marked("New Pods cannot be scheduled on {nodes}: not ready"),
    taints.UNREACHABLE: marked("New Pods cannot be scheduled on {nodes}: unreachable"),
    taints.UNSCHEDULABLE: marked("New Pods cannot be scheduled on {nodes}: cordoned"),
    taints.MEMORY_PRESSURE: marked("New Pods cannot be scheduled on {nodes}: memory pressure"),
    taints.DISK_PRESSURE: marked("New Pods cannot be scheduled on {nodes}: disk pressure"),
    taints.PID_PRESSURE: marked("New Pods cannot be scheduled on {nodes}: PID pressure"),
    taints.NETWORK_UNAVAILABLE: marked("New Pods cannot be scheduled on {nodes}: network not configured"),
    taints.UNINITIALIZED: marked(
        "New Pods cannot be scheduled on {nodes}: not yet initialized by the cloud controller manager"
    ),
    taints.SHUTDOWN: marked("New Pods cannot be scheduled on {nodes}: shut down at the cloud provider"),
}
"""What Kubernetes' own taints say."""
OTHER_TAINT = marked("The taint {key} keeps {object} off {nodes}: the Pod has no matching toleration")

APART = {
    interpodaffinity.ERR_REASON_AFFINITY: marked(
        "{subject} has an affinity to Pods that run on none of the remaining nodes"
    ),
    interpodaffinity.ERR_REASON_ANTI_AFFINITY: marked(
        "{subject} has an anti-affinity to Pods that run on all the remaining nodes"
    ),
    interpodaffinity.ERR_REASON_EXISTING_ANTI_AFFINITY: marked(
        "{subject} is kept off the remaining nodes by the anti-affinity of Pods that run there"
    ),
}
"""What a rule about other pods comes to."""

REASONS: dict[str, Callable[[View, Thing, str], Iterator[Clause]]] = {
    INSUFFICIENT.format(resource=""): lacking,
    TOO_MANY_PODS: full,
    UNTOLERATED.partition("{")[0]: tainted,
    nodeunschedulable.ERR_REASON_UNSCHEDULABLE: tainted,
    nodeaffinity.ERR_REASON_POD: unwanted,
    nodeports.ERR_REASON: taken,
    podtopologyspread.ERR_REASON_CONSTRAINTS_NOT_MATCH: uneven,
    NODE_CONFLICT: far,
    **dict.fromkeys(APART, apart),
}
