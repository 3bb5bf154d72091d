"""The scheduler's job by hand: choose a node for each waiting Pod, and create its Binding.

Every node is a choice, the workers first. `placement.py` predicts what happens to the Pod there.
"""

from collections.abc import Iterator

from core.analysis.by_hand.admission import cpus
from core.analysis.by_hand.model import Action, Choice, Verb, Work, WorkItem
from core.analysis.by_hand.placement import Placement
from core.analysis.by_hand.plans import Plan, Planner, find, short_name
from core.analysis.gaps import Gap
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.formatting import amount, short_list
from core.kubernetes.scheduler.plugins.defaultbinder import binding_request
from core.kubernetes.scheduler.plugins.nodeaffinity import named_nodes
from core.kubernetes.scheduler.podinfo import PodInfo, pod_info
from core.lib.kube.controlplane import is_control_plane
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.kube.storage import CLAIMS, VOLUMES, is_reachable
from core.lib.kube.times import parse_timestamp
from core.lib.kube.wellknown import ZONE
from core.lib.language import tr

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def work(view: ClusterView, gaps: list[Gap]) -> Work:
    """Return an item for each Pod without a node, oldest first."""
    nodes = sorted(view.objects.all("nodes"), key=lambda node: is_control_plane(key_of(node).name))
    pods = ((view.objects.get("pods", *Key.parse(key)), gap) for gap in gaps for key in gap.missing)
    waiting = [(pod, gap) for pod, gap in pods if pod is not None]
    waiting.sort(key=lambda pair: _creation_order(pair[0]))
    return Work(ManualRole.SCHEDULER, tuple(_item(view, pod, nodes, gap) for pod, gap in waiting))


def _creation_order(pod: Obj) -> tuple[str, int]:
    """A timestamp has only seconds, so the order of names would depend on where a second ends."""
    return pod["metadata"]["creationTimestamp"], int(pod["metadata"]["resourceVersion"])


def _item(view: ClusterView, pod: Obj, nodes: list[Obj], gap: Gap) -> WorkItem:
    info = pod_info(pod)
    return WorkItem(
        subject=f"pod/{info.key}",
        title=short_name(info.key),
        detail="; ".join([_requests(info), *_constraints(info), *_volumes(view, info, nodes)]),
        choices=tuple(_choice(info.key, key_of(node).name) for node in nodes),
        gap=gap,
        since=parse_timestamp(pod["metadata"]["creationTimestamp"]),
    )


def _choice(pod: str, node: str) -> Choice:
    return Choice(Action(Verb.BIND, pod, node), label=node, target=f"node/{node}")


def _requests(pod: PodInfo) -> str:
    requests = sorted((name, number) for name, number in pod.demand.amounts.items() if number)
    phrases = [cpus(number) if name == "cpu" else amount(name, number) for name, number in requests]
    return ", ".join(phrases) or tr("no resource requests")


def _constraints(pod: PodInfo) -> Iterator[str]:
    """Yield a phrase for each rule that can rule out a node. Preferences cannot."""
    if pod.node_selector:
        labels = [f"{key.rpartition('/')[2]}={value}" for key, value in pod.node_selector]
        yield tr("needs a node with {labels}", labels=short_list(labels))
    if names := named_nodes(pod):
        yield tr("must run on {nodes}", nodes=short_list(sorted(names)))
    elif pod.node_required is not None:
        yield tr("has a node affinity")
    if pod.host_ports:
        yield tr(
            "needs host port {ports}",
            ports=short_list([str(port) for *_, port in pod.host_ports]),
        )
    affinity = pod.spec.get("affinity") or {}
    if (affinity.get("podAffinity") or {}).get(REQUIRED):
        yield tr("must be near certain Pods")
    if (affinity.get("podAntiAffinity") or {}).get(REQUIRED):
        yield tr("must avoid certain Pods")
    spread = pod.spec.get("topologySpreadConstraints") or ()
    required = (each for each in spread if each["whenUnsatisfiable"] == "DoNotSchedule")
    if keys := [each["topologyKey"] for each in required]:
        yield tr(
            "must be spread by {keys}",
            keys=short_list([key.rpartition("/")[2] for key in keys]),
        )


def _volumes(view: ClusterView, pod: PodInfo, nodes: list[Obj]) -> Iterator[str]:
    for key in map(Key.parse, pod.claims):
        claim = view.objects.get(CLAIMS, *key)
        volume = claim and view.objects.get(VOLUMES, "", claim["spec"].get("volumeName", ""))
        if claim is None:
            yield tr("its claim {claim} does not exist", claim=key.name)
        elif volume is None:
            yield tr("needs a volume")
        elif place := _place_of(volume, nodes):
            yield place


def _place_of(volume: Obj, nodes: list[Obj]) -> str:
    """Report where a volume is, unless every node can reach it."""
    reached = [node for node in nodes if is_reachable(volume, key_of(node).name, labels_of(node))]
    if len(reached) == len(nodes):
        return ""
    if not reached:
        return tr("no node can reach its volume")
    zone = labels_of(reached[0]).get(ZONE)
    if zone and reached == [node for node in nodes if labels_of(node).get(ZONE) == zone]:
        return tr("its volume is in {zone}", zone=zone)
    return tr("its volume is on {nodes}", nodes=short_list([key_of(node).name for node in reached]))


def _bind(view: ClusterView, action: Action) -> Plan:
    """The real scheduler waits for a new volume before it binds. Here, the kubelet waits."""
    pod, node = find(view, "pods", action.subject), action.argument
    placement = Placement(view, pod, node)
    return Plan(
        requests=[*placement.volume_requests(), binding_request(pod, node)],
        change=f"target: {node}",
        consequence=placement.consequence(),
        done=tr("You bound {pod} to {node}.", pod=short_name(action.subject), node=node),
        gauges=placement.gauges(),
        shortage=placement.shortage(),
    )


PLANNERS: dict[Verb, Planner] = {Verb.BIND: _bind}
