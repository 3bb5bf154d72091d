"""What the form offers for a captured cluster: things that must be healthy, and guard rails that a repair may break."""

from collections.abc import Iterator
from dataclasses import dataclass

from core.lib.kube.objects import Obj
from core.lib.language import tr
from core.teaching.drills.guard_rails import POLICIES, WORKLOADS, reference
from core.teaching.history_scripts.capture import Capture

NOT_HTTP = frozenset({22, 53, 443, 3306, 5432, 5672, 6379, 9092, 11211, 27017})
REQUESTS_SELECTED = 6
NODES = "objects.nodes.all(n, n.status.conditions.all(c, (c.status == 'True') == (c.type == 'Ready')))"
SCHEDULABLE = "objects.nodes.all(n, !has(n.spec.unschedulable) || !n.spec.unschedulable)"
RUNNING = "parts.all(p, parts[p] == 'running') && cuts.size() == 0"


@dataclass(frozen=True, slots=True)
class Suggestion:
    """If it is selected, the drill gets `goal`. If it is not, the drill turns off the guard rail `rail`."""

    label: str
    is_selected: bool
    goal: dict[str, str] | None = None
    rail: str = ""


def health_suggestions(found: Capture) -> dict[str, Suggestion]:
    """Return the suggestions by the value of their checkbox, in the reader's language."""
    return {str(number): each for number, each in enumerate([*_workloads(found), *_requests(found), *_cluster(found)])}


def _workloads(found: Capture) -> Iterator[Suggestion]:
    for name in dict.fromkeys(reference(obj) for obj in found.objects if obj["kind"] in WORKLOADS):
        yield Suggestion(tr("{name} has all of its Pods ready", name=name), True, rail=f"ready {name}")


def _requests(found: Capture) -> Iterator[Suggestion]:
    urls = [url for obj in found.objects if obj["kind"] == "Service" for url in _urls(obj)]
    for number, url in enumerate(urls):
        goal = {"request": url, "say": tr("Requests to {url} fail.", url=url)}
        yield Suggestion(tr("{url} answers without an HTTP error", url=url), number < REQUESTS_SELECTED, goal)


def _urls(service: Obj) -> Iterator[str]:
    meta = service["metadata"]
    for port in service["spec"].get("ports", ()):
        if port.get("protocol", "TCP") == "TCP" and port["port"] not in NOT_HTTP:
            yield f"http://{meta['name']}.{meta['namespace']}:{port['port']}"


def _cluster(found: Capture) -> Iterator[Suggestion]:
    verbs = {line.partition(" ")[0] for line in found.setup}
    unhealthy = tr("A part of the cluster is still not healthy.")
    for label, is_selected, expression in (
        (tr("Every component runs, and no link is cut"), bool(verbs & {"kill", "pause", "partition"}), RUNNING),
        (tr("Every node is ready and has no pressure"), "exhaust" in verbs, NODES),
        (tr("No node is cordoned"), any('"unschedulable":true' in line for line in found.setup), SCHEDULABLE),
    ):
        yield Suggestion(label, is_selected, {"that": expression, "say": unhealthy})


def exceptions(found: Capture) -> dict[str, str]:
    """Return the label of each entry of `allow` that the instructor can select."""
    policies = (reference(obj) for obj in found.objects if obj["kind"] in POLICIES)
    return {
        "containers": tr("Use an image from another repository"),
        "replicas": tr("Reduce the number of replicas"),
        "probes": tr("Remove a probe"),
        "limits": tr("Remove a resource limit"),
        "security": tr("Remove a security restriction"),
        "quota": tr("Raise a quota"),
        "data": tr("Replace a PersistentVolumeClaim"),
    } | {f"exists {name}": tr("Delete {name}", name=name) for name in policies}
