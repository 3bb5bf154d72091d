"""Which object gets which marks."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import Obj
from core.lib.kube.resources import WORKLOADS
from core.web.dashboard.marks.model import Mark, Slots
from core.web.dashboard.marks.pods import name_of, replica_of


def marks_of(view: ClusterView, resource: str, obj: Obj, *, is_subject: bool) -> list[Mark]:
    """Return the marks of a Pod, a node, a workload or another object. A workload's slots come first."""
    if resource not in WORKLOADS:
        return []
    pods = view.objects.all("pods", obj["metadata"]["namespace"])
    own = [replica_of(view, pod) for pod in pods if name_of(pod)[0] == obj["metadata"]["name"]]
    return [Slots(own, obj["spec"].get("replicas", 0))]
