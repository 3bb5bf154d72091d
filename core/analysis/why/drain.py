"""Drain blocked: a PodDisruptionBudget has refused the eviction of a Pod from a cordoned node, and would do so again."""

from core.analysis.references.model import Field, Kind, State
from core.analysis.references.table import references_of
from core.analysis.why.answer import Answer, Mismatch, answer, fails
from core.analysis.why.formatting import PODS_READY
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.lib.kube.failed_calls import Cause
from core.lib.kube.objects import Obj, is_deleting, is_true, key_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.language import marked, tr

BLOCKED = Symptom(marked("Why can it not be drained?"), marked("{subject} cannot be drained"))


def why(view: View, node: Subject) -> Answer | None:
    """A budget that only waits for a replacement Pod is doing its job."""
    is_drainable = node.obj.get("spec", {}).get("unschedulable") and is_true(node.obj, "Ready")
    series = view.failure_series.get("", ()) if is_drainable else ()
    refused = {each.call.pod for each in series if each.call.cause == Cause.NO_DISRUPTION}
    for reference in references_of(view, Kind.BUDGET_SELECTOR) if refused else ():
        budget = view.objects.get(*reference.source.address)
        if budget is None or reference.state != State.MET:
            continue
        pods = [pod for each in reference.found if (pod := view.objects.get(*each.address)) and not is_deleting(pod)]
        kept = [pod for pod in pods if str(key_of(pod)) in refused and node_of(pod) == node.key.name]
        status = budget.get("status") or {}
        if kept and status.get("desiredHealthy", 0) >= max(status.get("expectedPods", 0), 1):
            return _blocked(reference.source, budget, kept[0], sum(map(is_ready, pods)))
    return None


def _blocked(source: Field, budget: Obj, pod: Obj, ready: int) -> Answer:
    name = "minAvailable" if "minAvailable" in budget["spec"] else "maxUnavailable"
    field = source._replace(path=("spec", name), value=str(budget["spec"].get(name)))
    text = tr(
        "{pod} cannot be evicted: the PodDisruptionBudget {name} has {field}: {value}, so it needs every Pod",
        pod=key_of(pod).name,
        name=source.name,
        field=name,
        value=field.value,
    )
    advice = tr(
        "This may be intended. To drain the node, the budget must require fewer Pods than the workload has replicas."
    )
    mismatch = Mismatch(
        field,
        field.value,
        tr(PODS_READY, ready=ready, total=budget["status"].get("expectedPods", 0)),
        advice=advice,
    )
    subject = address_of(source.resource, key_of(budget))
    return answer(BLOCKED, fails(text, subject, f"spec.{name}", cited=[source.address], mismatch=mismatch))
