"""Proposes goals about what the author's changes have achieved for workloads and Services. Pure."""

from collections.abc import Iterator

from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.pods import containers_of, is_ready, node_of, workload_of
from core.lib.kube.wellknown import RESTARTED, SERVICE_NAME
from core.linux.network.reachability import is_active
from core.teaching.material.proposals.differences import settings_of
from core.teaching.material.proposals.goal_fields import ANY, Goal, fields_of, leaves
from core.teaching.material.proposals.loose_fields import VALUE_MAX, pod_spec_of
from core.teaching.material.proposals.object_goals import name_pattern
from core.teaching.material.proposals.recorded_step import (
    DEPLOYMENTS,
    READY_RESOURCES,
    Candidate,
    Change,
    RecordedStep,
    Weight,
    candidates,
    find,
    goal_about,
    in_namespace,
    reference_of,
    selected_pods,
)
from core.teaching.material.proposals.stated_values import is_stated

JOBS, CRON_JOBS, SLICES = "jobs.batch", "cronjobs.batch", "endpointslices.discovery.k8s.io"
LOGS_MAX = 3
CONTROLLERS = {"Deployment": DEPLOYMENTS, "StatefulSet": "statefulsets.apps", "DaemonSet": "daemonsets.apps"}
REFERENCES: dict[tuple[str, ...], str] = {
    **dict.fromkeys((("configMapRef", "name"), ("configMapKeyRef", "name"), ("configMap", "name")), "configmap"),
    **dict.fromkeys((("secretRef", "name"), ("secretKeyRef", "name"), ("secret", "secretName")), "secret"),
    ("secret", "name"): "secret",
    ("persistentVolumeClaim", "claimName"): "persistentvolumeclaim",
}


def effect_candidates(step: RecordedStep) -> Iterator[Candidate]:
    """Yield the candidates of the changed objects, and then those of whatever has recovered."""
    for change in step.changes:
        if change.new is not None and ANY not in (name := name_pattern(step, change)):
            yield from _of_change(step, change, change.new)
        elif change.new is not None and change.resource == JOBS:
            yield from _outcome(change, name)
    yield from _deleted_pods(step)
    yield from _recovered(step)


def _of_change(step: RecordedStep, change: Change, new: Obj) -> Iterator[Candidate]:
    resource, old = change.resource, change.old
    if old is not None and settings_of(old) == settings_of(new) and not _was_touched(change, old, new):
        return
    if resource in (*READY_RESOURCES, JOBS, CRON_JOBS):
        yield from _uses(change, new)
    if resource in READY_RESOURCES:
        if old is not None and _is_restart(old, new):
            yield from candidates(goal_about("replaced", resource, new), Weight.CHOSEN)
        yield from candidates(goal_about("ready", resource, new), Weight.EFFECT)
        yield from _endpoint_counts(step, resource, new)
    if resource in (JOBS, CRON_JOBS):
        yield from _outcome(change, key_of(new).name)
    if resource == "pods":
        finished = goal_about("exists", resource, new, has={"status": {"phase": "Succeeded"}})
        yield from candidates(finished, Weight.EFFECT)
    if resource == "services":
        yield from _endpoints(step, new)


def _was_touched(change: Change, old: Obj, new: Obj) -> bool:
    """Return whether an object that ends as it began was restarted, or different in between."""
    was_different = any(each is None or settings_of(each) != settings_of(new) for each in change.versions)
    return was_different or _is_restart(old, new)


def _is_restart(old: Obj, new: Obj) -> bool:
    """Return whether the author has restarted a workload, and has not also changed its Pods."""
    templates: list[Obj] = [
        each["spec"]["template"] if each["apiVersion"] == "apps/v1" and "spec" in each else {} for each in (old, new)
    ]
    times = [each.get("metadata", {}).get("annotations", {}).get(RESTARTED) for each in templates]
    return bool(times[0] != times[1]) and pod_spec_of(old) == pod_spec_of(new)


def _outcome(change: Change, name: str) -> Iterator[Candidate]:
    """A student need not wait for the schedule of a CronJob."""
    weight = Weight.EFFECT if change.resource == JOBS else Weight.INCIDENTAL
    for outcome in ("completed", "failed"):
        yield from candidates(goal_about(outcome, change.resource, change.obj, name), weight)


def _uses(change: Change, new: Obj) -> Iterator[Candidate]:
    workload = reference_of(change.resource, key_of(new).name)
    earlier = _references(change.old) if change.old else []
    for reference in _references(new):
        if reference not in earlier:
            goal = {"uses": reference, "by": workload, **in_namespace(key_of(new).namespace)}
            yield from candidates(goal, Weight.CHOSEN)
    for name in sorted(_renamed_variables(new) - _renamed_variables(change.old or {})):
        tree: Obj = {"spec": {"containers": [{"env": [{"name": name}]}]}}
        for parent in {"pods": (), CRON_JOBS: ("template", "jobTemplate")}.get(change.resource, ("template",)):
            tree = {"spec": {parent: tree}}
        yield from candidates(goal_about("exists", change.resource, new, has=tree), Weight.CHOSEN)


def _references(obj: Obj) -> list[str]:
    """Return the ConfigMaps, Secrets and claims that the Pods of an object use."""
    found = ((REFERENCES.get(path[-2:]), value) for _, path, value in leaves(pod_spec_of(settings_of(obj))))
    return list(dict.fromkeys(f"{kind}/{name}" for kind, name in found if kind))


def _renamed_variables(obj: Obj) -> set[str]:
    """Return the variables whose name is not that of their key, so that `envFrom` would not set them."""
    spec = pod_spec_of(obj)
    variables = (each for container in (containers_of(spec) if spec else ()) for each in container.get("env", ()))
    return {
        variable["name"]
        for variable in variables
        for source in variable.get("valueFrom", {}).values()
        if "key" in source and _spelled(source["key"]) != _spelled(variable["name"])
    }


def _spelled(key: str) -> str:
    """`kubectl set env --from` names a variable like this."""
    return "".join(letter if letter.isalnum() else "_" for letter in key.upper())


def _endpoints(step: RecordedStep, service: Obj) -> Iterator[Candidate]:
    """The workload and the port say what the selector and `targetPort` mean, however a student writes them."""
    pods = selected_pods(step.after, service)
    workloads = {workload_of(pod) for pod in pods}
    goal = goal_about("endpoints", "services", service)
    if len(workloads) == 1:
        kind, _, name = workloads.pop().split("/")
        goal["of"] = f"{kind.lower()}/{name}"
    if len(ports := _endpoint_ports(step, service)) == 1:
        goal["port"] = ports.pop()
    goal["count"] = len(pods)
    for field in fields_of(goal):
        is_incidental = field.path == ("count",) and "of" in goal
        yield Candidate(field, goal, Weight.INCIDENTAL if is_incidental else Weight.EFFECT)


def _endpoint_ports(step: RecordedStep, service: Obj) -> set[int]:
    namespace, name = key_of(service)
    slices = (each for each in step.after(SLICES) if key_of(each).namespace == namespace)
    own = (each for each in slices if labels_of(each).get(SERVICE_NAME) == name)
    return {port["port"] for each in own for port in each.get("ports") or () if "port" in port}


def _endpoint_counts(step: RecordedStep, resource: str, workload: Obj) -> Iterator[Candidate]:
    key = f"{workload['kind']}/{key_of(workload)}"
    for service in step.after("services"):
        pods = selected_pods(step.after, service) if key_of(service).namespace == key_of(workload).namespace else []
        if any(workload_of(pod) == key for pod in pods):
            goal = goal_about("endpoints", "services", service, count=len(pods))
            yield Candidate(fields_of(goal)[-1], goal, Weight.INCIDENTAL)


def _deleted_pods(step: RecordedStep) -> Iterator[Candidate]:
    """A drain must empty its node. It need not replace the same workloads, because a student's Pods can be elsewhere."""
    cordoned = {
        key_of(change.obj).name: not (change.new or {}).get("spec", {}).get("unschedulable")
        for change in step.changes_of("nodes")
        if any(each["spec"].get("unschedulable") for each in filter(None, (change.old, *change.versions)))
    }
    cordoned |= {key_of(node).name: False for node in step.after("nodes") if node["spec"].get("unschedulable")}
    for change in step.changes_of("pods", "replicasets.apps"):
        if not change.has_deletion or not (owner := controller_of(change.obj)):
            continue
        namespace = key_of(change.obj).namespace
        kind, name = owner["kind"], owner["name"]
        if change.resource == "pods":
            kind, _, name = workload_of(change.obj).split("/")
        if kind not in CONTROLLERS:
            continue
        workload: Goal = in_namespace(namespace)
        reference = reference_of(CONTROLLERS[kind], name)
        node = node_of(change.obj) if change.resource == "pods" else ""
        if node in cordoned:
            has = {"metadata": {"ownerReferences": [{"kind": owner["kind"]}]}, "spec": {"nodeName": node}}
            once = {"once": True} if cordoned[node] else {}
            yield from candidates({"absent": f"pod/{ANY}", **workload, "has": has, **once}, Weight.CHOSEN)
        else:
            yield from candidates({"replaced": reference, **workload}, Weight.CHOSEN)
        yield from candidates({"ready": reference, **workload}, Weight.EFFECT)


def _recovered(step: RecordedStep) -> Iterator[Candidate]:
    """Yield what was broken when the step began, such as the Deployment that lacked a ConfigMap."""
    for resource in READY_RESOURCES:
        for old in step.before(resource):
            is_own = not controller_of(old) and key_of(old).namespace != "kube-system"
            if is_own and not _looks_ready(resource, old) and find(step.after, resource, old):
                yield from candidates(goal_about("ready", resource, old), Weight.EFFECT)
    for service in step.after("services"):
        is_old = find(step.before, "services", service) is not None
        if is_old and selected_pods(step.after, service) and not selected_pods(step.before, service):
            yield from _endpoints(step, service)


def _looks_ready(resource: str, obj: Obj) -> bool:
    if resource == "pods":
        return is_ready(obj) or not is_active(obj)
    status = obj.get("status", {})
    desired = status.get("desiredNumberScheduled", obj["spec"].get("replicas"))
    is_complete = status.get("replicas", desired) == desired
    return bool(is_complete and status.get("numberReady", status.get("readyReplicas", 0)) == desired)


def log_candidates(step: RecordedStep) -> Iterator[Candidate]:
    """Yield the last line that a new Job has printed. It stands for the command, which has many spellings."""
    for change in step.changes_of(JOBS)[:LOGS_MAX]:
        if change.old is None and change.new is not None and ANY not in name_pattern(step, change):
            namespace, name = key_of(change.new)
            arguments = f"job/{name} -n {namespace}"
            line = step.logs(arguments).strip().rpartition("\n")[2]
            is_typed = line and line in str(pod_spec_of(change.new)) and len(line) <= VALUE_MAX
            if is_typed:
                weight = Weight.CHOSEN if is_stated(line, step.text) else Weight.INCIDENTAL
                yield from candidates({"run": f"kubectl logs {arguments}", "shows": line}, weight)
