"""When a run does not count: its report would leave out a part of the application, or test it in an easier cluster."""

from collections.abc import Collection, Iterator

from core.analysis.readmodel.cluster_view import ClusterView, Objects
from core.analysis.resilience.measuring.application import Application, label_of, name_of
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_ready, workload_of
from core.lib.kube.services import selects
from core.lib.kube.wellknown import ZONE
from core.lib.language import noted
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.expressions.cel_context import mark
from core.teaching.game_days.guard_rails import FOREIGN_ENDPOINT, machine_problems, ready_endpoints, unmet
from core.teaching.game_days.own_application.resources import SYSTEM, active_pods, application_pods
from core.teaching.game_days.own_application.step import Resilience

PROBLEMS_MAX = 8
RATE_MIN = 12  # requests per second; a report lowers its rate for a slow Service, and could then miss a short outage

EMPTY = noted("Deploy an application that has a Service.")
NOT_READY = noted("{workload} has a Pod that is not ready.")
NO_ENDPOINTS = noted("The Service {name} has no ready endpoints.")
OTHER_ZONES = noted("The nodes must keep their original zones.")
UNTESTED = noted("{workload} cannot be tested. Use a Deployment or a StatefulSet in a namespace of your own.")
TOO_SLOW = noted("The Service {name} must be able to serve {rate} requests per second.")
UNREACHED = noted("No request reaches the Service {name}. It needs a cluster IP, and its first port must respond.")


def before(view: ClusterView, beginning: Beginning, step: Resilience) -> list[str]:
    """Return why a run cannot start, or nothing. The page repeats this check, so it reads no disk and no checkpoint."""
    return first_of(
        *machine_problems(view, beginning),
        *_not_running(view.objects),
        *step.budget.problems(view.objects),
        *unmet(view, step.rules, mark(view)),
    )


def first_of(*problems: str) -> list[str]:
    """Return the first few distinct problems."""
    return list(dict.fromkeys(problems))[:PROBLEMS_MAX]


def cluster_changes(objects: Objects, original: Objects) -> Iterator[str]:
    """Yield what the learner has changed outside the application."""
    if _zones(objects) != _zones(original):
        yield OTHER_ZONES
    built_in = set(map(workload_of, active_pods(original)))
    for pod in active_pods(objects):
        if key_of(pod).namespace == SYSTEM and workload_of(pod) not in built_in:
            yield UNTESTED.format(workload=label_of(workload_of(pod)))


def gaps(objects: Objects, application: Application, internal: Collection[str]) -> Iterator[str]:
    """Yield each part of the application whose failure the report would not show.

    The report sends no users to the `internal` Services, and judges them by the state of their Pods.
    """
    services = _services(objects)
    tested = {*application.workloads, *application.generators}
    for pod in application_pods(objects):
        is_task = _belongs_to_job(pod) and not any(selects(service, pod) for service in services)
        if workload_of(pod) not in tested and not is_task:
            yield UNTESTED.format(workload=label_of(workload_of(pod)))
    reached = {*application.rates, *application.called}
    observed = [each for each in services if name_of(each) in {*reached, *internal}]
    has_requests = any(name_of(each) in reached for each in services)
    for service in services:
        pods = [pod for pod in application.own_pods if selects(service, pod)]
        if not has_requests or not all(_is_observed(pod, observed) for pod in pods):
            yield UNREACHED.format(name=key_of(service).name)
        elif round(application.rates.get(name_of(service), RATE_MIN)) < RATE_MIN:
            yield TOO_SLOW.format(name=key_of(service).name, rate=RATE_MIN)


def _is_observed(pod: Obj, observed: list[Obj]) -> bool:
    """A StatefulSet often has only a headless Service, so its ready Pods stand in for requests."""
    return workload_of(pod).startswith("StatefulSet/") or any(selects(service, pod) for service in observed)


def _not_running(objects: Objects) -> Iterator[str]:
    pods, services = application_pods(objects), _services(objects)
    if not pods or not services:
        yield EMPTY
    for pod in pods:
        if not is_ready(pod) and not _belongs_to_job(pod):
            yield NOT_READY.format(workload=label_of(workload_of(pod)))
    for service in services:
        own = {pod["status"].get("podIP") for pod in pods if selects(service, pod)}
        addresses = {address for each in ready_endpoints(objects, key_of(service)) for address in each["addresses"]}
        if not addresses:
            yield NO_ENDPOINTS.format(name=key_of(service).name)
        elif addresses - own:
            yield FOREIGN_ENDPOINT.format(name=key_of(service).name)


def _services(objects: Objects) -> list[Obj]:
    return [
        each
        for each in objects.all("services")
        if key_of(each).namespace != SYSTEM
        and name_of(each) != "default/kubernetes"
        and each["spec"].get("type") != "ExternalName"
    ]


def _belongs_to_job(pod: Obj) -> bool:
    return workload_of(pod).startswith("Job/")


def _zones(objects: Objects) -> dict[str, str | None]:
    return {key_of(node).name: labels_of(node).get(ZONE) for node in objects.all("nodes")}
