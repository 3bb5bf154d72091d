"""Explains the scheduler's reasons with the values from the table of references.

`REASONS` maps a part of a plugin's message to the function that explains it. Other messages are quoted.
"""

from collections.abc import Callable, Iterator, Sequence

from core.analysis.references.model import Kind, Reference
from core.analysis.why.answer import Clause, fails
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import ADD_LABEL, with_field, with_reference
from core.analysis.why.node_capacity import insufficient_resource
from core.analysis.why.subjects import Subject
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
from core.lib.kube.controlplane import ROLE_LABEL
from core.lib.kube.nodeselectors import is_wanted_node
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import host_ports
from core.lib.kube.taints import first_untolerated, taints_of
from core.lib.language import marked, tr, trn

TAINTED = "spec.taints"


def explained(view: View, pod: Subject, reason: str, count: int, references: Sequence[Reference]) -> Iterator[Clause]:
    """Explain a reason that rules out `count` nodes."""
    explain = next((explain for part, explain in REASONS.items() if part in reason), None)
    if explain is not None:
        yield from explain(view, pod, reason, references)
    else:
        told = reason.removeprefix("node(s) ")
        text = trn(
            "{count} node is not suitable: {message}", "{count} nodes are not suitable: {message}", count, message=told
        )
        yield fails(text, pod.address, "status.conditions[PodScheduled]")


def _broken(references: Sequence[Reference], key: str) -> Reference | None:
    return next((each for each in references if each.is_problem and key in each.source.path), None)


def tainted(view: View, pod: Subject, reason: str, references: Sequence[Reference]) -> Iterator[Clause]:
    """Yield each untolerated taint of the nodes that the Pod could otherwise use."""
    found: dict[str, list[str]] = {}
    for node in view.objects.all("nodes"):
        taint = first_untolerated(taints_of(node), pod.obj["spec"].get("tolerations") or ())
        if taint is not None and is_wanted_node(pod.obj["spec"], node):
            found.setdefault(taint["key"], []).append(key_of(node).name)
    for key, nodes in found.items():
        text = tr(TAINTS.get(key, OTHER_TAINT), nodes=short_list(nodes), key=key, object=pod.it)
        reference = (
            None if key in TAINTS or (key == ROLE_LABEL and len(found) > 1) else _broken(references, "tolerations")
        )
        yield with_reference(view, fails(text, f"node/{nodes[0]}", TAINTED), reference)


def node_affinity(view: View, pod: Subject, reason: str, references: Sequence[Reference]) -> Iterator[Clause]:
    """Yield the labels that the Pod requires of a node."""
    if (reference := next((each for each in references if each.kind == Kind.NODE_AFFINITY), None)) is None:
        return
    values = {"subject": pod.first, "labels": reference.desired}
    if not reference.is_problem:
        fitting = [each.name for each in reference.found]
        text = trn(
            "{subject} requires a node with {labels}, and only {nodes} matches",
            "{subject} requires a node with {labels}, and only {nodes} match",
            len(fitting),
            nodes=short_list(fitting),
            **values,
        )
    else:
        text = tr("{subject} requires a node with {labels}, and no node matches", **values)
    clause = fails(text, pod.address, ".".join(map(str, reference.source.path)))
    yield with_reference(view, clause, reference) if reference.is_problem else clause


def host_port_conflict(view: View, pod: Subject, reason: str, references: Sequence[Reference]) -> Iterator[Clause]:
    """Yield the host ports that are in use."""
    ports = short_list([str(port) for _, _, port in host_ports(pod.obj["spec"])])
    text = tr("{subject} needs host port {ports}, which another Pod already uses", subject=pod.first, ports=ports)
    advice = tr("Remove hostPort and use a Service, or run at most one such Pod on each node.")
    yield with_reference(view, fails(text, pod.address, "hostPort"), _broken(references, "ports"), advice)


def too_many_pods(view: View, pod: Subject, reason: str, references: Sequence[Reference]) -> Iterator[Clause]:
    """Report nodes that have reached their Pod limit."""
    nodes = view.objects.all("nodes")
    yield fails(
        tr("Nodes have reached their maximum number of Pods"),
        f"node/{key_of(nodes[0]).name}" if nodes else pod.address,
        "pods",
    )


def pod_affinity(view: View, pod: Subject, reason: str, references: Sequence[Reference]) -> Iterator[Clause]:
    """Yield the Pod's affinity or anti-affinity rule, or that of other Pods."""
    reference = _broken(references, "podAntiAffinity" if "anti-affinity" in reason else "podAffinity")
    if reference and interpodaffinity.ERR_REASON_EXISTING_ANTI_AFFINITY not in reason:
        yield with_reference(view, fails(reference.message.removesuffix("."), pod.address, "spec.affinity"), reference)
        return
    rule = next(words for part, words in POD_AFFINITY.items() if part in reason)
    yield fails(tr(rule, subject=pod.first), pod.address, "spec.affinity")


def topology_spread(view: View, pod: Subject, reason: str, references: Sequence[Reference]) -> Iterator[Clause]:
    """Yield the topology keys over which the Pod must be spread."""
    rules: list[Obj] = pod.obj["spec"].get("topologySpreadConstraints") or []
    keys = short_list([rule["topologyKey"] for rule in rules])
    text = tr("{subject} would violate its topology spread constraint on {keys}", subject=pod.first, keys=keys)
    advice = tr("Raise maxSkew, add nodes, or set whenUnsatisfiable to ScheduleAnyway.")
    if "missing required label" in reason:
        text = tr(
            "{subject} has a topology spread constraint, but nodes lack the label {keys}", subject=pod.first, keys=keys
        )
        advice = tr(ADD_LABEL)
    clause = fails(text, pod.address, "spec.topologySpreadConstraints")
    yield with_field(view, clause, pod.field_at("spec", "topologySpreadConstraints"), keys, "", advice)


def volume_node_conflict(view: View, pod: Subject, reason: str, references: Sequence[Reference]) -> Iterator[Clause]:
    """Report a volume that the remaining nodes cannot reach."""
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
"""The meaning of the built-in taints."""
OTHER_TAINT = marked("The taint {key} keeps {object} off {nodes}: the Pod has no matching toleration")

POD_AFFINITY = {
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
"""The sentences for inter-Pod rules that only fail together with another constraint."""

REASONS: dict[str, Callable[[View, Subject, str, Sequence[Reference]], Iterator[Clause]]] = {
    INSUFFICIENT.format(resource=""): insufficient_resource,
    TOO_MANY_PODS: too_many_pods,
    UNTOLERATED.partition("{")[0]: tainted,
    nodeunschedulable.ERR_REASON_UNSCHEDULABLE: tainted,
    nodeaffinity.ERR_REASON_POD: node_affinity,
    nodeports.ERR_REASON: host_port_conflict,
    podtopologyspread.ERR_REASON_CONSTRAINTS_NOT_MATCH: topology_spread,
    NODE_CONFLICT: volume_node_conflict,
    **dict.fromkeys(POD_AFFINITY, pod_affinity),
}
