"""What each process is for, and what follows when it is gone."""

from collections.abc import Iterator
from dataclasses import dataclass

from core.journal.terms import term
from core.lib.language import marked, tr
from core.models import ProxyMode
from core.web.dashboard.inspect.component.facts import Component
from core.web.dashboard.inspect.failing import why_failed
from core.web.dashboard.inspect.panel import Why, at_work, wrong
from core.web.dashboard.inspect.silence import FailurePoint, why_deaf
from core.web.dashboard.inspect.watching import why_drifting
from core.web.dashboard.templatetags.formatting import span

RESTS = marked(
    "Simplified: this kubelet does nothing until the network link is restored. A real kubelet keeps "
    "running probes and restarting containers, based on the last Pod specs it received."
)


PROXY_GONE = marked("The iptables rules still redirect to it, so no Service is reachable from this node")
USERSPACE = marked(
    "Historical: kube-proxy on {node} runs in userspace mode, its original mode, which was removed in "
    "Kubernetes 1.26. The iptables rules redirect each Service connection to the kube-proxy process, "
    "which opens a second connection to an endpoint chosen round-robin. The Pod sees the node as the "
    "client."
)


@dataclass(frozen=True, slots=True)
class About:
    """
    title      what a real node calls it
    tone       the colour of its system
    what       what it does
    gone       what follows when it does not run
    commands   what shows it on a real cluster
    """

    title: str
    tone: str
    what: str
    gone: str
    commands: tuple[str, ...]


ABOUT = {
    # kind of component → its description
    "kubelet": About(
        "kubelet",
        "node",
        marked(
            "The kubelet watches the Pods assigned to its node and tells the container runtime to start and "
            "stop their containers. It also runs probes and reports status to the API server."
        ),
        marked("The node sends no heartbeats and starts no containers. Running containers keep running"),
        ("systemctl status kubelet", "journalctl -u kubelet -f"),
    ),
    "runtime": About(
        "containerd",
        "run",
        marked(
            "The container runtime pulls images and unpacks their layers. When the kubelet requests a container "
            "over the CRI, the runtime calls runc to create its namespaces, cgroup and process."
        ),
        marked(
            "The kubelet cannot start or stop containers. Running containers keep running, because their parent "
            "process is a shim"
        ),
        ("crictl pods", "crictl ps -a", "crictl images"),
    ),
    "cluster-autoscaler": About(
        "cluster-autoscaler",
        "ctl",
        marked("The cluster autoscaler adds nodes for Pods that fit on no node, and removes nodes that are unneeded."),
        marked("The node pools keep their sizes, so pending Pods get no new node"),
        ("kubectl -n kube-system describe configmap cluster-autoscaler-status",),
    ),
    "kube-proxy": About(
        "kube-proxy",
        "net",
        marked(
            "kube-proxy watches Services and EndpointSlices and writes iptables rules that translate each "
            "Service's cluster IP to the IP of a Pod."
        ),
        marked(
            "The existing iptables rules stay in place until the node reboots. New endpoints get no traffic "
            "from this node, and removed endpoints still do"
        ),
        ("iptables-save -t nat", "kubectl -n kube-system logs -l k8s-app=kube-proxy"),
    ),
}


def why(component: Component) -> Why:
    """The sentence on top."""
    part, silence, about = component.part, component.silence, ABOUT[component.part.kind]
    if silence and silence.failure_point == FailurePoint.MACHINE:
        return wrong(
            tr(
                "Why is it not responding? Its machine, {node}, has been {state} for {span}.",
                node=part.node,
                state=term(silence.state),
                span=span(silence.age or 0),
            )
        )
    if silence and silence.failure_point == FailurePoint.PROCESS:
        gone = PROXY_GONE if part.mode == ProxyMode.USERSPACE else about.gone
        return wrong(
            tr(
                "What is the impact? The process has been {state} for {span}. {consequence}.",
                state=term(part.state),
                span=span(part.age),
                consequence=tr(gone),
            )
        )
    deaf = why_deaf(silence) if part.kind != "runtime" else None
    return why_failed(component.failures) or deaf or why_drifting(component.watcher) or at_work(about.what)


def notes(component: Component) -> Iterator[str]:
    """What must be known to read the panel rightly."""
    part, silence = component.part, component.silence
    if part.kind == "kubelet" and silence and silence.failure_point == FailurePoint.WIRE:
        yield tr(RESTS)
    if part.mode == ProxyMode.USERSPACE:
        yield tr(USERSPACE, node=part.node)


def state(component: Component) -> tuple[str, float | None]:
    """Its state, and for how many seconds; what runs on a machine that does not run does not run either."""
    silence = component.silence
    if silence and silence.failure_point == FailurePoint.MACHINE:
        return tr("machine {state}", state=term(silence.state)), silence.age
    return term(component.part.state), component.part.age
