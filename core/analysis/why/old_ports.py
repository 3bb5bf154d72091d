"""Where connections go while the EndpointSlices or a node's rules still have a Service's earlier target port."""

from core.analysis.gaps import Gap, GapKind
from core.analysis.gaps.model import OldPort
from core.analysis.readmodel.packet_ends import is_up
from core.analysis.why.held_work import held_gaps
from core.analysis.why.request_paths import pods_of
from core.analysis.why.unknown_image import listeners_of
from core.analysis.why.view import View
from core.lib.kube.controlplane import KUBE_PROXY
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.pods import is_ready, node_of
from core.linux.network.addresses import is_loopback


def closed_ports(view: View, gap: Gap) -> list[OldPort]:
    """Return the old ports of a gap on which no Pod of its Service listens. The open ports of the past are unknown."""
    service = view.objects.get("services", *Key.parse(gap.key)) if gap.old_ports and not view.is_past else None
    pods = _serving_pods(view, service) if service else []
    return [port for port in gap.old_ports if pods and not any(_listens(view, pod, port) for pod in pods)]


def keeps_open_port(view: View, service: Obj, port: Obj) -> bool:
    """Return whether all connections to a Service's port still go to an earlier target port, which is open."""
    key = str(key_of(service))
    gaps = [gap for gap, _ in held_gaps(view, GapKind.ENDPOINTS, GapKind.RULES) if gap.key == key]
    outdated = [gap for gap in gaps if _has_open_port(view, gap, port)]
    if any(gap.kind is GapKind.ENDPOINTS for gap in outdated):
        return True
    return bool(outdated) and _forwarding_nodes(view) <= {gap.node for gap in outdated}


def _has_open_port(view: View, gap: Gap, port: Obj) -> bool:
    label = port.get("name", ""), port.get("protocol", "TCP")
    own = {each for each in gap.old_ports if (each.name, each.protocol) == label}
    return bool(own) and own.isdisjoint(closed_ports(view, gap))


def _forwarding_nodes(view: View) -> set[str]:
    nodes = (part.node for part in view.parts.values() if part.kind == KUBE_PROXY)
    return {node for node in nodes if view.parts[f"node/{node}"].runs and view.objects.get("nodes", "", node)}


def _serving_pods(view: View, service: Obj) -> list[Obj]:
    return [pod for pod in pods_of(view, service) if is_ready(pod) and is_up(view, node_of(pod))]


def _listens(view: View, pod: Obj, port: OldPort) -> bool:
    reachable = (each for each in listeners_of(view, pod) if not is_loopback(each.address))
    return any(each.protocol == port.protocol.lower() and each.accepts(port.number) for each in reachable)
