"""Finds the part of the diagram that a panel offers to open."""

from collections.abc import Iterable

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import CAUSES
from core.analysis.why.request_paths import pods_of
from core.analysis.why.saturation import busiest
from core.lib.kube.pods import node_of, workload_of
from core.lib.kube.resources import REGISTRY, WORKLOADS
from core.web.dashboard.parts.names import KINDS


def are_parts_hidden(view: ClusterView) -> bool:
    """Return whether an exercise hides a component, which usage, probes and timers would reveal."""
    return bool(view.hidden.keys() - {CAUSES})


def workload_part(view: ClusterView, resource: str, key: str) -> str:
    """Return the name of a workload's part. It has the kind only if a workload of another kind has the same name."""
    namespace, _, name = key.partition("/")
    if any(view.objects.get(other, namespace, name) for other in WORKLOADS if other != resource):
        return f"workload/{namespace}/{REGISTRY[resource].kind.lower()}/{name}"
    return f"workload/{key}"


def overloaded_part(view: ClusterView, subjects: Iterable[str]) -> str:
    """Return the part of the workload that is most overloaded behind the Services among `subjects`, if any is."""
    keys = (subject.split("/")[1:] for subject in subjects if subject.startswith("service/"))
    services = filter(None, (view.objects.get("services", *key) for key in keys))
    servers = filter(None, (busiest(view, pods_of(view, service)) for service in services))
    overloaded = [server for server in servers if server.is_overloaded]
    server = max(overloaded, key=lambda each: (each.lacks_cpu, each.usage.wait), default=None)
    return part_about(view, "pod", server.usage.pod) if server else ""


@isolating
def part_about(view: ClusterView, kind: str, subject: str) -> str:
    """Return the name of the part for a panel, or an empty string if there is none."""
    first, _, rest = subject.partition("/")
    if are_parts_hidden(view):
        return ""
    if kind == "node":
        return f"node/{subject}"
    if kind == "attempt":
        return f"scheduler/{subject.partition(',')[0].partition('@')[0]}"
    if kind == "object" and first in WORKLOADS:
        return workload_part(view, first, rest)
    if kind != "pod" or (pod := view.objects.get("pods", first, rest)) is None:
        return ""
    if not node_of(pod):
        return f"scheduler/{subject}"
    owner, _, key = workload_of(pod).partition("/")
    resource = KINDS.get(owner.lower())
    return workload_part(view, resource, key) if resource else f"node/{node_of(pod)}"
