"""The panel that stands beside the open terminal."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import marked, tr
from core.web.dashboard.inspect.panel import Panel, well

WHAT = marked(
    "What can you run here? kubectl and common Linux tools, in a simulated bash on a workstation outside the cluster. "
    "Your home directory is kept. The shell cannot reach the server's files or network."
)
TRIES = (
    "kubectl get pods -o wide",
    "kubectl get all -A",
    "kubectl describe node worker-1",
    "kubectl get events | tail",
    "kubectl explain pod.spec.containers",
    "kubectl run demo --image=nginx --dry-run=client -o yaml > pod.yaml",
    "nano pod.yaml",
    "kubectl apply -f pod.yaml",
    "watch kubectl get pods",
    "help",
)


def terminal(view: ClusterView, subject: str) -> Panel:
    """There is one; `subject` is empty."""
    return Panel(
        kick="kubectl",
        title=tr("Terminal"),
        tone="api",
        why=well(tr(WHAT)),
        rows={"tries": TRIES},
    )
