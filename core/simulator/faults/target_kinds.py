"""The targets that a fault can name, and the kind of each."""

from core.lib.impairments import ETCD, IMPAIRMENTS, NODES
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.language import noted
from core.models import LOAD, Cluster, ClusterObject, Component, Fault

POD, SERVICE, POOL = "pod", "service", "nodepool"
OBJECTS = {POD: "pods", SERVICE: "services"}  # targets that are objects, as `pod/NAMESPACE/NAME` → their resource
ELECTED, ELECTING = "elected component", frozenset({"controller-manager", "scheduler"})
"""Of these there may be two, of which one leads."""
CONTROLLER = "controller"  # one control loop of the controller manager
OWN_VERBS = frozenset({"node", "kube-proxy"})  # components with more verbs than the others


class UnknownTarget(LookupError):
    """There is no such target; `valid` names those there are."""

    def __init__(self, target: str, valid: list[str]) -> None:
        super().__init__(
            noted("unknown target {target!r}; choose from: {names}", target=target, names=", ".join(valid))
        )
        self.valid = valid


def targets(cluster: Cluster) -> list[str]:
    """Every target a fault can name now: etcd members and components; pods are named `pod/NAMESPACE/NAME`."""
    members = cluster.members.order_by("node_id").values_list("name", flat=True)
    components = cluster.components.order_by("id").values_list("target", flat=True)
    pools = ClusterObject.objects.filter(cluster=cluster, resource=NODE_POOLS).order_by("key")
    return [*members, *components, *(f"{POOL}/{pool.name}" for pool in (pools if cluster.options.autoscale else ()))]


def kind_of(cluster: Cluster, target: str) -> str:
    """Return the kind of a target, which decides its verbs. Raises UnknownTarget."""
    if target in (ETCD, NODES):
        return target
    if cluster.members.filter(name=target).exists():
        return "member"
    kind, _, rest = target.partition("/")
    if kind == CONTROLLER:
        return kind
    if kind == POOL and (target in targets(cluster) or Fault.open(cluster.pk).filter(target=target).exists()):
        return kind
    if kind in OBJECTS:
        namespace, _, name = rest.partition("/")
        objects = ClusterObject.objects.filter(cluster=cluster, resource=OBJECTS[kind])
        if objects.filter(namespace=namespace, name=name).exists():
            return kind
        if Fault.open(cluster.pk).filter(target=target, kind__in=(*IMPAIRMENTS, LOAD)).exists():
            return kind  # the object was deleted, and its fault can still be cleared
        there = objects.order_by("key")[:20]
        raise UnknownTarget(target, [f"{kind}/{obj.namespace}/{obj.name}" for obj in there] or targets(cluster))
    component = Component.objects.filter(cluster=cluster, target=target).first()
    if component is None:
        raise UnknownTarget(target, targets(cluster))
    return component.kind if component.kind in OWN_VERBS else ELECTED if component.kind in ELECTING else "component"
