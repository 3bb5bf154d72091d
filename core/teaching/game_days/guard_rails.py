"""What a design must keep, so that every run measures the same application against the same faults."""

from collections.abc import Iterator, Sequence
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView, Objects
from core.lib.chaos_mesh import check
from core.lib.chaos_mesh.kinds import RESOURCES
from core.lib.chaos_mesh.status import is_finished
from core.lib.kube.objects import Key, Obj, controller_of, is_deleting, labels_of
from core.lib.kube.pods import requests_of
from core.lib.kube.services import service_endpoints
from core.lib.kube.wellknown import SERVICE_NAME
from core.lib.language import noted
from core.models import LOAD, ChaosExperiment, Component, EtcdMember, Fault, State
from core.teaching.drills.guard_rails import sentence
from core.teaching.exercise_format.clauses import Must
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.expressions.cel_context import CelContext, Mark
from core.teaching.game_days.step import Experiment
from core.terminal.kubectl.manifest.resources import row_of

CONTAINER_FIELDS = ("name", "image", "command", "args", "env", "envFrom", "volumeMounts", "resources")
FIXED = {"ConfigMap": "data", "ResourceQuota": "spec"}

CHANGED = noted("You cannot change {field} of the {kind} {name}.")
NOT_ROLLED_OUT = noted("The Deployment {name} does not have all of its Pods ready and up to date yet.")
FOREIGN_ENDPOINT = noted("The Service {name} has an endpoint that is not a Pod of the application.")
HAS_FAULTS = noted("The cluster has a fault, or a chaos experiment is running.")
OVER_BUDGET = noted("The Deployments request {requested}m of CPU, but the resource budget is {budget}m.")
OVER_BUDGET_IN_RUN = noted(
    "The Deployments requested {requested}m of CPU on average, but the resource budget is {budget}m."
)
OTHER_MACHINES = noted("The cluster must keep its original nodes and etcd members.")


def before(view: ClusterView, beginning: Beginning, step: Experiment) -> list[str]:
    """Return why the experiment cannot start, or nothing."""
    problems = [*machine_problems(view, beginning), *_kept(view, beginning, step, CONTAINER_FIELDS)]
    problems += unmet(view, step.rules, Mark(view.now, view.cluster.revision, view.cluster.journal_seq))
    problems += over_budget(requested_cpu(view.objects, beginning), step, OVER_BUDGET)
    return problems or list(_rollouts(view.objects, beginning.objects))


def after(view: ClusterView, beginning: Beginning, step: Experiment, since: Mark) -> list[str]:
    """Return why a run does not count, or nothing. The experiment itself may have changed an image."""
    fields = [name for name in CONTAINER_FIELDS if name != "image"]
    return [*_kept(view, beginning, step, fields), *unmet(view, (*step.rules, *step.wants), since)]


def requested_cpu(objects: Objects, beginning: Beginning) -> int:
    """Return the millicores that the application's desired replicas request. A rollout's extra Pods do not count."""
    deployments = filter(None, (_current(objects, each) for each in beginning.objects if each["kind"] == "Deployment"))
    return sum(map(cpu_of, deployments))


def cpu_of(deployment: Obj) -> int:
    """Return the millicores that the desired replicas of a Deployment request."""
    return int(deployment["spec"]["replicas"] * requests_of(deployment["spec"]["template"]).get("cpu", 0))


def over_budget(requested: int, step: Experiment, message: str = OVER_BUDGET_IN_RUN) -> list[str]:
    """Return the message if so many millicores exceed the resource budget."""
    budget = step.objective.cpu_millis
    return [message.format(requested=requested, budget=budget)] if 0 < budget < requested else []


def unmet(view: ClusterView, conditions: Sequence[Must], since: Mark) -> list[str]:
    """Return the sentence of each condition that does not hold."""
    context = CelContext(view, since)
    return [each.say for each in conditions if each.check(context).standing != StepStatus.PASSED]


def has_chaos_objects(objects: Objects, now: float) -> bool:
    """Return whether a Chaos Mesh object has a fault, or may still inject one."""
    found = (each for resource in RESOURCES.values() for each in objects.all(resource))
    return any(not check(each) and not is_finished(each, now) for each in found)


def ready_endpoints(objects: Objects, service: Key) -> list[Obj]:
    """Return the endpoints to which a Service sends requests."""
    if (obj := objects.get("services", *service)) is None:
        return []
    slices = objects.all("endpointslices.discovery.k8s.io", service.namespace)
    return [
        endpoint
        for each in slices
        if labels_of(each).get(SERVICE_NAME) == service.name
        for endpoint in service_endpoints(obj, each)
        if (endpoint.get("conditions") or {}).get("ready") is not False
    ]


def machine_problems(view: ClusterView, beginning: Beginning) -> Iterator[str]:
    """Yield how the nodes and components differ from those of the healthy initial cluster."""
    components = Component.objects.filter(cluster=view.cluster)
    members = EtcdMember.objects.filter(cluster=view.cluster)
    nodes = set(beginning.worker_names())
    if {row.node for row in components if row.kind == "node"} != nodes or len(members) != beginning.members:
        yield OTHER_MACHINES
    has_stopped = any(rows.exclude(state=State.RUNNING).exists() for rows in (components, members))
    faults = Fault.objects.filter(cluster=view.cluster, healed=None).exclude(kind=LOAD)
    if (
        has_stopped
        or faults.exists()
        or ChaosExperiment.running(view.cluster.pk)
        or has_chaos_objects(view.objects, view.now)
    ):
        yield HAS_FAULTS


def _kept(view: ClusterView, beginning: Beginning, step: Experiment, fields: Sequence[str]) -> Iterator[str]:
    for original in beginning.objects:
        kind, name = original["kind"], original["metadata"]["name"]
        if (current := _current(view.objects, original, beginning.objects)) is None or is_deleting(current):
            yield sentence("exists", original)
            continue
        if kind == "Deployment" and current["spec"]["replicas"] < original["spec"].get("replicas", 1):
            yield sentence("replicas", original)
        for field in dict.fromkeys(_changes(original, current, fields)):
            yield CHANGED.format(field=field, kind=kind, name=name)
    own = {obj["metadata"]["name"] for obj in beginning.objects if obj["kind"] == "Deployment"}
    for service in step.tiers:
        if any(
            _deployment_of(view.objects, service, each) not in own for each in ready_endpoints(view.objects, service)
        ):
            yield FOREIGN_ENDPOINT.format(name=service.name)


def _changes(original: Obj, current: Obj, fields: Sequence[str]) -> Iterator[str]:
    """Yield the fixed fields that differ."""
    if (fixed := FIXED.get(original["kind"])) and original.get(fixed) != current.get(fixed):
        yield fixed
    if original["kind"] == "Service":
        spec = original["spec"]
        yield from (name for name in spec if not _contains(current["spec"].get(name), spec[name]))
    if original["kind"] == "Deployment":
        was, now = (obj["spec"]["template"]["spec"] for obj in (original, current))
        yield from (name for name in ("volumes", "initContainers") if not _contains(now.get(name), was.get(name)))
        if len(was["containers"]) != len(now["containers"]):
            yield "containers"
        for old, new in zip(was["containers"], now["containers"], strict=False):
            yield from (name for name in fields if not _contains(new.get(name), old.get(name)))


def _contains(current: Any, original: Any) -> bool:
    """Whether a stored value is the one from a manifest, apart from the fields that the API server has added."""
    if not original:
        return not current
    if isinstance(original, dict) and isinstance(current, dict):
        return all(_contains(current.get(name), value) for name, value in original.items())
    if isinstance(original, list) and isinstance(current, list):
        return len(current) == len(original) and all(map(_contains, current, original, strict=False))
    return str(current) == str(original)


def _current(objects: Objects, original: Obj, manifest: Sequence[Obj] = ()) -> Obj | None:
    row, meta = row_of(original, manifest), original["metadata"]
    return objects.get(row.name, meta.get("namespace", "default") if row.namespaced else "", meta["name"])


def _deployment_of(objects: Objects, service: Key, endpoint: Obj) -> str:
    name = (endpoint.get("targetRef") or {}).get("name", "")
    for resource in ("pods", "replicasets.apps"):
        found = objects.get(resource, service.namespace, name)
        name = (controller_of(found) or {}).get("name", "") if found else ""
    return str(name)


def _rollouts(objects: Objects, originals: Sequence[Obj]) -> Iterator[str]:
    for obj in filter(None, (_current(objects, each) for each in originals if each["kind"] == "Deployment")):
        status, meta = obj.get("status", {}), obj["metadata"]
        counts = {status.get(name, 0) for name in ("replicas", "updatedReplicas", "readyReplicas")}
        if counts != {obj["spec"]["replicas"]} or status.get("observedGeneration") != meta.get("generation"):
            yield NOT_ROLLED_OUT.format(name=meta["name"])
