"""Backend failing: an Ingress, a Gateway or a workload sends requests to a Service that fails them."""

from core.analysis.references.calls import pods_in
from core.analysis.references.stand_in_calls import failing_calls
from core.analysis.why import assumed_calls
from core.analysis.why.answer import Answer, Clause, answer, fails
from core.analysis.why.policies import caller_name
from core.analysis.why.request_paths import calls_of
from core.analysis.why.slow_service import FAILING
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.journal.traffic import is_failing
from core.lib.language import tr, trc


def why(view: View, proxy: Subject) -> Answer | None:
    """Continue at the Service that fails the most requests. An exercise that hides anything gets no explanation."""
    via = f"{proxy.obj['kind']}/{proxy.key}"
    edges = (each for each in view.recent_traffic.edges if each.via == via and each.target.startswith("Service/"))
    edge = max(filter(is_failing, edges), key=lambda each: each.failed, default=None)
    if edge is None or view.hidden:
        return None
    key = edge.target.removeprefix("Service/")
    return answer(FAILING, _passes_on(proxy.key.name, key), because=f"service/{key}")


def of_caller(view: View, caller: Subject) -> Answer | None:
    """Continue at the Service that a healthy Pod or workload calls, while the call of a stand-in fails somewhere."""
    pods = [caller.obj] if caller.kind == "pods" else pods_in(view, f"{caller.obj.get('kind')}/{caller.key}")
    edge = next(filter(is_failing, calls_of(view, pods)), None)
    if edge is None or not any(any(failing_calls(view, pod)) for pod in view.objects.all("pods")):
        return None
    key = edge.target.removeprefix("Service/")
    assumed = assumed_calls.of_failures(view, pods, f"service/{key}")
    return answer(FAILING, _passes_on(caller_name(pods[0]), key), *assumed, because=f"service/{key}")


def _passes_on(name: str, service: str) -> Clause:
    text = tr("{name} sends requests to the Service {other}, and they fail", name=name, other=service.partition("/")[2])
    return fails(text, f"service/{service}", trc("a proof", "its requests"))
