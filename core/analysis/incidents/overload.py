"""The steps of an incident in which a workload's CPU limit is too low for its requests.

Probes take the Pods of such a workload in and out of service, so the steps use recent samples and no single Pod's state.
"""

from collections.abc import Iterator

from core.analysis.incidents.grouping import Incident
from core.analysis.incidents.requests import incoming
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import kept_connections, request_paths, saturation, slow_service
from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.formatting import short_list
from core.analysis.why.saturation import FULL, SAMPLES_BACK, Server
from core.analysis.why.subjects import Subject
from core.journal.events import PodUsage, UsageSampled
from core.journal.traffic import sum_of_edges
from core.lib.kube.events import happened_at, newest_about
from core.lib.kube.objects import Obj, key_of
from core.lib.language import decimal, tr
from core.models import JournalEntry

MORE_CPU = 1.2  # the factor from which a request needs more CPU time than before; rates are rounded


def overload_clauses(view: ClusterView, incident: Incident, service: Subject) -> Iterator[Clause]:
    """Yield the steps from the CPU time of a request to the full queues. Nothing if the limit is not the reason."""
    pods, requests = request_paths.pods_of(view, service.obj), incoming(view, str(service.key))
    server = saturation.last_overloaded(view, pods) if requests else None
    if server is None or not server.lacks_cpu or sum_of_edges(requests).policy:
        return
    if not (server.usage.cpu_demand > 0 and 0 < FULL * server.usage.cpu_limit <= server.usage.cpu_available):
        return
    if any(kept_connections.uneven(view, kept_connections.of_service(view, str(service.key)), pods, server)):
        return
    usage, name = server.usage, server.usage.workload.rpartition("/")[2]
    yield _cpu_time(view, incident, server, next(pod for pod in pods if key_of(pod).name == server.name))
    text = tr(
        "The Pods of {name} are throttled at their CPU limit ({limit}m), so each can serve only {most} requests a second",
        name=name,
        limit=usage.cpu_limit,
        most=round(usage.cpu_limit / _millis(usage)),
    )
    yield fails(text, *server.evidence)
    yield from slow_service.added_load(view, service, server, sum_of_edges(requests))
    yield fails(
        tr("Requests wait in the queues of {name}, because its Pods cannot keep up", name=name), service.address
    )
    if probed := next((pod for pod in pods if _has_probe_timeout(view, pod, incident.since or 0.0)), None):
        text = tr("Probes time out in the same queues, so Kubernetes takes busy Pods out of service")
        yield fails(text, f"pod/{key_of(probed)}", tr("the Event {reason}", reason="Unhealthy"))
    yield from slow_service.autoscaler_at_maximum(view, server)


def _millis(usage: PodUsage) -> float:
    return float(f"{usage.cpu_demand / usage.arrivals:.2g}")


def _cpu_time(view: ClusterView, incident: Incident, server: Server, pod: Obj) -> Clause:
    now = _millis(server.usage)
    before = _earlier_millis(view, server.usage.workload, incident.cause.time) if incident.cause else 0.0
    images = short_list([each["image"].rpartition("/")[2] for each in pod["spec"]["containers"]])
    values = {"image": images, "now": decimal(f"{now:g}"), "before": decimal(f"{before:g}")}
    if 0 < MORE_CPU * before < now:
        text = tr("With {image}, a request needs {now} ms of CPU time, up from {before} ms (simulated)", **values)
        return fails(text, *server.evidence)
    return holds(tr("With {image}, a request needs {now} ms of CPU time (simulated)", **values), *server.evidence)


def _earlier_millis(view: ClusterView, workload: str, time: float) -> float:
    """Return the CPU time of a request before `time`, or 0 if that is not recorded."""
    entries = JournalEntry.objects.filter(cluster=view.cluster, kind=UsageSampled.kind, time__lte=time)
    samples = map(UsageSampled.from_wire, entries.order_by("-seq").values_list("data", flat=True)[:SAMPLES_BACK])
    rows = (row for sample in samples for row in sample.pods if row.workload == workload and row.arrivals)
    return next(map(_millis, rows), 0.0)


def _has_probe_timeout(view: ClusterView, pod: Obj, since: float) -> bool:
    events = newest_about(view.objects.all("events", key_of(pod).namespace), "Pod", key_of(pod).name)
    failed = (each for each in events if each.get("reason") == "Unhealthy" and happened_at(each) >= since)
    return any("timeout" in each.get("message", "").lower() for each in failed)
