"""A node loses power, and does not return."""

from collections.abc import Iterator, Sequence

from core.analysis.resilience.faults.fault import Fault, distinct, experiment, pod_signature
from core.analysis.resilience.measuring.application import Application, Target
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_mirror, node_of, workload_of
from core.lib.kube.services import selects
from core.lib.kube.wellknown import HOSTNAME, ZONE
from core.lib.language import noted

SECONDS_MIN = 60  # by then the node is NotReady
AFTER_EVICTION = 600  # seconds; detaching a volume from a lost node takes six minutes
TOLERATION = 300  # seconds by default


def targets(application: Application) -> Iterator[Target]:
    """Yield one of each set of interchangeable nodes."""
    for node in distinct_nodes(application):
        name = key_of(node).name
        yield power_loss(application, [node], f"node/{name}", noted("{node} loses power", node=name))


def power_loss(application: Application, nodes: Sequence[Obj], name: str, title: str) -> Target:
    """Return the target that stops these nodes."""
    actions = (f"kill node/{key_of(node).name}" for node in nodes)
    tolerations = (each for pod in application.own_pods for each in pod["spec"].get("tolerations") or ())
    eviction = max([TOLERATION, *(each.get("tolerationSeconds") or 0 for each in tolerations)])
    return Target(name, title, experiment(*actions), SECONDS_MIN, eviction + AFTER_EVICTION, stops_pods=True)


def distinct_nodes(application: Application) -> list[Obj]:
    """Return one of each set of interchangeable nodes that the application uses."""
    return distinct(used_nodes(application), lambda node: node_signature(application, node))


def used_nodes(application: Application) -> list[Obj]:
    """Return the nodes that run the control plane, or a Pod that the application has or may call."""
    services = [obj for name, obj in application.watched.items() if name.startswith("Service/")]
    names = {
        node_of(pod)
        for pod in application.pods
        if workload_of(pod) in application.workloads
        or is_mirror(pod)
        or labels_of(pod).get("k8s-app") == "kube-dns"
        or str(key_of(pod)) in application.busy_pods
        or any(selects(service, pod) for service in services)
    }
    return [node for node in application.nodes if key_of(node).name in names]


def node_signature(application: Application, node: Obj) -> str:
    """Nodes with the same signature have the same Pods, and leave the same room for their replacements."""
    pods = (pod_signature(application, pod) for pod in application.pods if node_of(pod) == key_of(node).name)
    labels = {name: value for name, value in labels_of(node).items() if name not in (HOSTNAME, ZONE)}
    zone_size = sum(labels_of(each).get(ZONE) == labels_of(node).get(ZONE) for each in application.nodes)
    return repr((sorted(pods), labels, zone_size, node["spec"].get("taints"), node["status"].get("allocatable")))


FAULT = Fault("node", noted("A node loses power"), targets)
