"""The sender and receiver of a packet: `pod/NAMESPACE/NAME`, `node/NAME`, `service/NAMESPACE/NAME` or `localhost`.

A Service can only receive, because no interface has its address. Its cluster IP also names it, and needs no DNS lookup.
"""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.network_state import ports_of
from core.lib.kube.nodes import address_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.services import has_virtual_ip
from core.lib.language import tr
from core.simulator.engine.nodes.topology import DAEMONS

LOCALHOST, LOOPBACK = "localhost", "127.0.0.1"
USUAL_PORT = 80  # of a server that does not name its port
OFFERED_MAX = 200  # of each kind in a list to choose from; any other can be named in the address of the panel


@dataclass(frozen=True, slots=True)
class End:
    """`port`: the first on which it is known to listen. `obj`: the object behind it."""

    name: str
    node: str
    address: str
    port: int
    obj: Obj


def sender(view: ClusterView, name: str, turn: int) -> End:
    """Who is named, or, if nobody is, the running pod whose turn it is. Raises NothingThere."""
    if not name:
        able = [pod for pod in view.objects.all("pods") if can_send(view, pod)]
        if not able:
            raise NothingThere(tr("there is no running Pod to send a packet from"))
        return of_pod(view, able[turn % len(able)])
    end = receiver(view, name)
    kind = name.partition("/")[0]
    if kind not in ("pod", "node") or not (can_send(view, end.obj) if kind == "pod" else is_up(view, end.node)):
        raise NothingThere(tr("{name} is not running, so it cannot send a packet", name=name))
    return end


def receiver(view: ClusterView, name: str, of: End | None = None) -> End:
    """Raises NothingThere. `of`: who sends, for whom `localhost` is itself."""
    kind, _, rest = name.partition("/")
    namespace, _, own = rest.partition("/")
    match kind:
        case "service":
            return of_service(view.find("services", namespace, own))
        case "pod":
            return of_pod(view, view.find("pods", namespace, own))
        case "node":
            node = view.find("nodes", "", rest)
            return End(name, rest, address_of(node), DAEMONS["kubelet"], node)
        case "localhost" if of is not None:
            return End(LOCALHOST, of.node, LOOPBACK, of.port, of.obj)
    for service in view.objects.all("services"):
        if has_virtual_ip(service) and service["spec"]["clusterIP"] == name:
            return of_service(service)
    raise NothingThere(tr("cannot send a packet to {name!r}: choose a Service, a Pod or a node", name=name))


def of_service(service: Obj) -> End:
    """Raises NothingThere when it has no address."""
    key, ports = key_of(service), service["spec"].get("ports")
    if not ports or not has_virtual_ip(service):
        raise NothingThere(tr("Service {name} has no cluster IP to send a packet to", name=key))
    return End(f"service/{key}", "", service["spec"]["clusterIP"], ports[0]["port"], service)


def of_pod(view: ClusterView, pod: Obj) -> End:
    """Raises NothingThere while it has no address on a node."""
    key, address = key_of(pod), (pod.get("status") or {}).get("podIP")
    if not address or not node_of(pod):
        raise NothingThere(tr("Pod {name} has no IP address yet", name=key))
    return End(f"pod/{key}", pod["spec"]["nodeName"], address, next(iter(ports_of(view, pod)), USUAL_PORT), pod)


def can_send(view: ClusterView, pod: Obj) -> bool:
    """Whether a process of it runs, on a machine that does."""
    status = pod.get("status") or {}
    runs = any("running" in (each.get("state") or {}) for each in status.get("containerStatuses") or ())
    return runs and bool(status.get("podIP")) and is_up(view, pod["spec"].get("nodeName", ""))


def is_up(view: ClusterView, node: str) -> bool:
    """Whether the machine is there, and runs."""
    machine = view.parts.get(f"node/{node}")
    return machine is not None and machine.runs


def offered(view: ClusterView) -> tuple[list[str], list[str]]:
    """Whom one can choose to send from, and to."""
    pods = [f"pod/{key_of(pod)}" for pod in view.objects.all("pods") if can_send(view, pod)][:OFFERED_MAX]
    nodes = [f"node/{key_of(node)}" for node in view.objects.all("nodes")][:OFFERED_MAX]
    virtual = [obj for obj in view.objects.all("services") if has_virtual_ip(obj)][:OFFERED_MAX]
    up = [node for node in nodes if is_up(view, node.removeprefix("node/"))]
    return pods + up, [*(f"service/{key_of(service)}" for service in virtual), *pods, *nodes, LOCALHOST]
