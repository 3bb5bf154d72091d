"""The inputs of a node, a component or etcd."""

from collections.abc import Iterator

from core.analysis.incidents import disabled_loops
from core.analysis.incidents.inputs import Faults, Fields, Files, Input, Weight, named
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.static_pods import failing_api_servers, node_holding
from core.journal.fault_verbs import KILLED, PAUSED, REMOVED, STOPPED, WIPED
from core.kubernetes.runtime.nodefs import CONTAINERD_CONFIG
from core.lib.impairments import ETCD, PARTITION
from core.lib.kube.controlplane import APISERVER, CONTROLLER_PREFIX, STATIC_PODS, is_control_plane, kind_of, target_on
from core.lib.kube.objects import Obj, condition, key_of
from core.lib.kube.pods import node_of
from core.lib.kubeadm import paths
from core.models import DISABLED

OUTAGES = (STOPPED, PAUSED, KILLED, REMOVED, WIPED)
UNIT_DIRECTORIES = ("/etc/systemd/system", "/usr/lib/systemd/system", "/usr/bin")
UNIT_FILES = {
    "kubelet": (
        *(paths.KUBELET_DIR, paths.KUBELET_CONF, paths.KUBELET_DEFAULTS, paths.CA),
        *(f"{directory}/kubelet" for directory in UNIT_DIRECTORIES),
    ),
    "runtime": (CONTAINERD_CONFIG, *(f"{directory}/containerd" for directory in UNIT_DIRECTORIES)),
}
KUBE_PROXY = tuple(
    Fields(resource, "kube-system", named("kube-proxy"), pattern)
    for resource, pattern in (("daemonsets.apps", r"^spec\.template\.spec"), ("configmaps", "^data"))
)


def node_faults(node: str, weight: Weight = Weight.CITED) -> Iterator[Faults]:
    """Yield the faults that keep a node from running Pods."""
    return (Faults(f"{kind}/{node}", OUTAGES, weight) for kind in ("node", "kubelet", "runtime"))


def of_component(view: ClusterView, target: str) -> Iterator[Input]:
    """Yield the inputs of the component with this name as a fault's target."""
    kind, _, node = target.partition("/")
    if target == ETCD or kind_of(target) == ETCD:
        yield from _etcd(view, target)
    elif kind == "node":
        yield from node_faults(node)
        yield Faults(target, weight=Weight.USED)
        consumers = view.starved[node].event.consumers if node in view.starved else ()
        yield from (Faults(f"pod/{each.pod}", weight=Weight.USED) for each in consumers[:1])
    else:
        yield from _process(view, target)
    if kind == "kube-proxy":
        yield from KUBE_PROXY
    if kind in ("node", "kubelet", "runtime"):
        yield from _node_files(view, node)


def _node_files(view: ClusterView, node: str) -> Iterator[Files]:
    """The kubelet needs the runtime, and only a running kubelet misses the network plugin."""
    stopped = [kind for kind in UNIT_FILES if (part := view.parts.get(f"{kind}/{node}")) and not part.runs]
    ready = condition(view.objects.get("nodes", "", node) or {}, "Ready") or {}
    if not stopped and "NetworkPluginNotReady" in ready.get("message", ""):
        yield Files(node, ("/etc/cni/",))
        stopped = ["runtime"]
    yield from (Files(node, UNIT_FILES[kind], f"{kind}/{node}") for kind in stopped[-1:] or UNIT_FILES)


def of_static_pod(view: ClusterView, pod: Obj) -> Iterator[Input]:
    """Yield the inputs of a Pod that a kubelet runs from a file."""
    node = node_of(pod)
    name = key_of(pod).name.removesuffix(f"-{node}")
    kinds = [kind for kind, each in STATIC_PODS.items() if each == name and is_control_plane(node)]
    yield from _process(view, target_on(kinds[0], node)) if kinds else [Files(node, (paths.manifest(name),))]


def _process(view: ClusterView, target: str) -> Iterator[Input]:
    yield Faults(target, OUTAGES)
    if node := node_holding(view, target):
        yield Faults(f"node/{node}", OUTAGES)
        yield Files(node, (paths.manifest(STATIC_PODS[kind_of(target)]),), target)
        starters = (view.parts.get(f"{kind}/{node}") for kind in UNIT_FILES)
        down = (part.target for part in starters if part and not part.runs)
        yield from (Faults(each, OUTAGES, Weight.USED) for each in down)


def of_disabled_loops(view: ClusterView, target: str) -> Iterator[Input]:
    """Yield the fault that disables a controller, or the flag with which a controller manager's manifest does."""
    if target.startswith(CONTROLLER_PREFIX):
        yield Faults(target, (DISABLED,))
    elif node := node_holding(view, target):
        yield Files(node, (paths.manifest(STATIC_PODS[kind_of(target)]),), target, disabled_loops.FLAG)


def needed_component(view: ClusterView, target: str) -> str:
    """Return the failing component without which the static Pod of `target` exits, or an empty string."""
    node, kind = node_holding(view, target), kind_of(target)
    if not node or kind == ETCD:
        return ""
    if kind != APISERVER:
        server = view.parts.get(target_on(APISERVER, node))
        if server and (not server.runs or failing_api_servers(view)):
            return server.target
    states = {member["name"]: member["state"] for member in view.status["etcd"]["members"]}
    if states.get(member := target_on(ETCD, node), "running") != "running":
        return member
    return "" if view.status["etcd"]["quorum"] else ETCD


def _etcd(view: ClusterView, target: str) -> Iterator[Input]:
    """A member that runs can be missing only because it does not reach the others."""
    states = {member["name"]: member["state"] for member in view.status["etcd"]["members"]}
    if states.get(target, "running") != "running":
        yield from _process(view, target)
        return
    yield Faults(ETCD, weight=Weight.USED)
    for name in states:
        if not view.status["etcd"].get("slowdown"):
            yield from _process(view, name)
        yield Faults(name, (PARTITION,), Weight.CITED if target in (ETCD, name) else Weight.INDIRECT)
        yield Faults(name, weight=Weight.USED)
