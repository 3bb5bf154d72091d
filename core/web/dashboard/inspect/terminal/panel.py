"""The panels that stand beside the open terminal."""

from core.analysis.incidents.typed_call import CALL, explain_failure, last_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN
from core.analysis.why.formatting import ago
from core.lib.language import marked, tr
from core.web.dashboard.inspect.explaining import with_chain
from core.web.dashboard.inspect.failed_loads import failed_load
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
    return Panel(kick="kubectl", title=tr("Terminal"), tone="api", why=well(tr(WHAT)), rows={"tries": TRIES})


def typed_call(view: ClusterView, subject: str) -> Panel:
    """Explain the last call that a user typed. A `subject` describes a load of the Browser pane instead."""
    if subject:
        return failed_load(view, subject)
    if (failure := last_failure(view)) is None:
        text = tr(CAUSE_HIDDEN) if view.hidden else tr("There is no failed call to explain.")
        return Panel(tr("Terminal"), tr("Your last call"), "net", well(text))
    note = tr("This explanation uses the current objects. After a change, run your command again.")
    panel = Panel(ago(failure.age), failure.title, "net", well(""), notes=(note,))
    return with_chain(view, CALL, panel, explain_failure(view, failure))
