"""The Services whose requests are slow or failing, or would fail if there were any."""

from collections.abc import Iterator
from dataclasses import replace
from functools import cache

from core.analysis.incidents.deadlines import NEVER, NOW, SETTLE_SECONDS
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import target_port
from core.analysis.why.request_paths import pods_of
from core.analysis.why.subjects import Thing
from core.journal.events import EdgeCount, Outcome
from core.journal.traffic import LATE_MAX, SLOW_MILLIS, WINDOW, is_failing, is_troubled, sum_of_edges
from core.journal.traffic_text import latency_text
from core.lib.kube.objects import Obj, condition, key_of
from core.lib.kube.pods import is_ready
from core.lib.language import tr

SERVICE = "Service/"
BRIEF_SECONDS = 3  # of failures in a row, from which they are more than a rollout drops
ROLLOUT_SHARE = 0.25  # of the recent requests, likewise
IDLE_MAX = 40  # Services without requests whose ports are examined; each can need the disks of three nodes


def incoming(view: ClusterView, service: str) -> list[EdgeCount]:
    """Return the recent requests to the Service `namespace/name`, by caller."""
    return [edge for edge in view.recent_traffic.edges if edge.target == SERVICE + service]


def request_problems(view: ClusterView) -> Iterator[Problem]:
    """Yield the Services that users call first, and among the others those with failures."""
    troubled = [edge for edge in view.recent_traffic.edges if edge.target.startswith(SERVICE) and is_troubled(edge)]
    troubled.sort(key=lambda edge: (edge.source.startswith(SERVICE), not is_failing(edge), -edge.millis))
    for key in dict.fromkeys(edge.target.removeprefix(SERVICE) for edge in troubled):
        paths = (path for path in view.recent_traffic.paths if path.service == key and path.outcome != Outcome.SUCCESS)
        pods = tuple(sorted({f"pod/{path.pod}" for path in paths if path.pod}))
        symptom = _symptom(incoming(view, key), view.recent_traffic.failed_percent(key))
        warn_at = NEVER if _is_rollout_loss(view, key) else NOW
        yield Problem(f"service/{key}", f"Service {key}", symptom, warn_at, Source.REQUESTS, pods)


def _is_rollout_loss(view: ClusterView, service: str) -> bool:
    """Return whether a Service has only lost the few requests that reach a Pod while it starts or stops."""
    total = sum_of_edges(incoming(view, service))
    if total.failed > ROLLOUT_SHARE * total.requests or total.millis >= SLOW_MILLIS or view.status["faults"]:
        return False
    ready = filter(is_ready, view.objects.all("pods", service.partition("/")[0]))
    if all(_ready_seconds(view, pod) > 2 * WINDOW for pod in ready):
        return False
    counts = (count for entry in view.traffic(view.now - LATE_MAX) for count in entry.counts)
    seconds = {count.second for count in counts if count.service == service and count.outcome != Outcome.SUCCESS}
    return not any(seconds.issuperset(range(second, second + BRIEF_SECONDS + 1)) for second in seconds)


def _ready_seconds(view: ClusterView, pod: Obj) -> float:
    return view.age((condition(pod, "Ready") or {}).get("lastTransitionTime")) or 0.0


def _symptom(edges: list[EdgeCount], percent: int) -> str:
    total = sum_of_edges(edges)
    if any(map(is_failing, edges)):
        return tr("{percent} % of requests fail", percent=percent)
    return tr("requests take {time}", time=latency_text(total.millis))


def closed_ports(view: ClusterView) -> Iterator[Problem]:
    """Yield the Services without requests whose Pods do not listen on the target port. A new Pod may still open it."""
    busy = {edge.target for edge in view.recent_traffic.edges}
    idle = [each for each in view.objects.all("services") if f"{SERVICE}{key_of(each)}" not in busy]
    view = replace(view, disk=cache(view.disk))
    for service in idle[:IDLE_MAX]:
        key = key_of(service)
        if target_port.why(view, Thing(f"service/{key}", "services", obj=service)):
            warn_at = view.now - max(_ready_seconds(view, pod) for pod in pods_of(view, service)) + SETTLE_SECONDS
            yield Problem(f"service/{key}", f"Service {key}", tr("target port closed"), warn_at)
