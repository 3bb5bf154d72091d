"""The problems that only failed calls show: lookups, connections, logins, API requests and evictions."""

from collections.abc import Iterator

from core.analysis.incidents.objects import workload_of
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import drain, ingress
from core.analysis.why.calls import connections, logins, lookups, permissions
from core.analysis.why.calls.question import lasting_failures, service_of
from core.analysis.why.subjects import Subject, address_of
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Key, key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.resources import REGISTRY
from core.lib.language import marked, tr

CALLERS_MAX = 100  # workloads that are examined
SYMPTOMS = {
    lookups.UNRESOLVED.statement: marked("DNS lookups fail"),
    connections.UNCONNECTED.statement: marked("connections fail"),
    logins.NO_LOGIN.statement: marked("database logins fail"),
    permissions.DENIED.statement: marked("API requests are denied"),
    ingress.UNROUTED.statement: marked("requests match no Ingress rule"),
    drain.BLOCKED.statement: marked("drain blocked"),
}


def call_problems(view: ClusterView) -> Iterator[Problem]:
    """Yield the Service that a failing call is for, or else the caller. A caller that is not ready has its own problem."""
    for (resource, key), clients in sorted(_callers(view).items())[:CALLERS_MAX]:
        pod = view.objects.get("pods", *clients[0])
        for call, answer in lasting_failures(view, pod) if pod else ():
            symptom, service = tr(SYMPTOMS[answer.symptom.statement]), service_of(view, call)
            if view.objects.get("services", *service.partition("/")[::2]):
                yield Problem(f"service/{service}", f"Service {service}", symptom, source=Source.REQUESTS)
            else:
                pods = tuple(f"pod/{each}" for each in clients if resource != "pods")
                yield _problem(resource, key, symptom)._replace(affected=pods)
    questions = ("nodes", drain.why), (INGRESSES, ingress.unrouted_users)
    for resource, why in questions if "" in view.failure_series else ():
        for obj in view.objects.all(resource):
            if found := why(view, Subject(address_of(resource, key_of(obj)), resource, obj=obj)):
                yield _problem(resource, key_of(obj), tr(SYMPTOMS[found.symptom.statement]))


def _problem(resource: str, key: Key, symptom: str) -> Problem:
    return Problem(address_of(resource, key), f"{REGISTRY[resource].kind} {key}", symptom)


def _callers(view: ClusterView) -> dict[tuple[str, Key], list[Key]]:
    """Return the ready Pods with a lasting failure, by workload."""
    callers: dict[tuple[str, Key], list[Key]] = {}
    for client, series in sorted(view.failure_series.items()):
        pod = view.objects.get("pods", *client.partition("/")[::2])
        if pod and is_ready(pod) and any(each.is_lasting for each in series):
            resource, owner = workload_of(view.objects, "pods", pod)
            callers.setdefault((resource, key_of(owner)), []).append(key_of(pod))
    return callers
