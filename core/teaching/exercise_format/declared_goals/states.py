"""The conditions that an object is ready, has ended, has an owner, or uses another object."""

from core.lib.kube.wellknown import SERVICE_NAME
from core.teaching.exercise_format.declared_goals.cel_text import Access, all_of, any_of, literal
from core.teaching.exercise_format.declared_goals.values import number_condition, text_condition

WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet")
READY_KINDS = (*WORKLOADS, "Pod", "Node")
POD_SPECS = {
    **dict.fromkeys((*WORKLOADS, "Job"), ("spec", "template", "spec")),
    "CronJob": ("spec", "jobTemplate", "spec", "template", "spec"),
    "Pod": ("spec",),
}
USED_KINDS = ("ConfigMap", "Secret", "PersistentVolumeClaim")


def ready(kind: str, obj: Access, replicas: str) -> str:
    """Require a finished rollout, as `kubectl rollout status` does, and at least one Pod unless `replicas` is set."""
    if kind not in WORKLOADS:
        return all_of(f"!has({obj}.metadata.deletionTimestamp)", _has_condition(obj, "Ready"))

    def status(name: str) -> str:
        return f"{obj}.status.?{name}.orValue(0)"

    desired = f"{obj}.status.desiredNumberScheduled" if kind == "DaemonSet" else f"{obj}.spec.replicas"
    counts = {
        "Deployment": ("readyReplicas", "updatedReplicas", "replicas"),
        "DaemonSet": ("numberReady", "updatedNumberScheduled"),
    }.get(kind, ("readyReplicas", "replicas"))
    tests = [number_condition(desired, replicas or ">0"), *(f"{status(name)} == {desired}" for name in counts)]
    if kind == "StatefulSet":
        partition = f"{obj}.spec.updateStrategy.?rollingUpdate.?partition.orValue(0)"
        tests.append(f"{status('updatedReplicas')} >= {desired} - {partition}")
    return all_of(*tests, f"{obj}.status.observedGeneration == {obj}.metadata.generation")


def is_slice_of(endpoint_slice: Access, service: str) -> str:
    """Require that an EndpointSlice belongs to a Service."""
    return f"{endpoint_slice.child('metadata', 'labels', SERVICE_NAME).optional}.orValue('') == {literal(service)}"


def ready_endpoints(endpoint_slice: Access) -> str:
    """Return the number of ready endpoints. An empty slice has `null` in place of the list."""
    endpoints = f"{endpoint_slice}.?endpoints.orValue(null)"
    return f"({endpoints} == null ? 0 : {endpoint_slice}.endpoints.filter(e, e.conditions.?ready.orValue(true)).size())"


def has_only_pods_of(endpoint_slice: Access, kind: str, name: str) -> str:
    """Require that each ready endpoint is a Pod of a workload, or the Pod of that name."""
    is_own = text_condition("p.metadata.name", name) if kind == "Pod" else owned(Access("p"), kind, name)
    has_pod = f"objects.pods.exists(p, p.metadata.uid == e.targetRef.uid && {is_own})"
    each = f"{endpoint_slice}.endpoints.all(e, !e.conditions.?ready.orValue(true) || {has_pod})"
    return any_of(f"{ready_endpoints(endpoint_slice)} == 0", each)


def ended(kind: str, obj: Access, outcome: str) -> str:
    """Require that a Job or a Pod has `completed` or `failed`."""
    if kind == "Pod":
        return f"{obj}.status.phase == {literal('Failed' if outcome == 'failed' else 'Succeeded')}"
    return _has_condition(obj, "Failed" if outcome == "failed" else "Complete")


def owned(obj: Access, kind: str, name: str) -> str:
    """Require an owner. The owner of a Deployment's Pod is a ReplicaSet, whose name ends with the template's hash."""
    test = f"r.kind == {literal(kind)} && {text_condition('r.name', name)}"
    if kind == "Deployment":
        test = f"r.kind == 'ReplicaSet' && r.name == {literal(f'{name}-')} + {obj}.metadata.labels['pod-template-hash']"
    return f"{obj}.metadata.ownerReferences.exists(r, {test})"


def uses(user_kind: str, obj: Access, kind: str, name: str) -> str:
    """Require that a container gets the object through `env`, `envFrom` or a volume that it mounts."""
    spec = obj.child(*POD_SPECS[user_kind])

    def names(field: str) -> str:
        return text_condition(field, name)

    if kind == "PersistentVolumeClaim":
        in_volume, in_variables = names("v.persistentVolumeClaim.claimName"), []
    else:
        source, key = ("secret", "secretName") if kind == "Secret" else ("configMap", "name")
        in_volume = any_of(names(f"v.{source}.{key}"), f"v.projected.sources.exists(s, {names(f's.{source}.name')})")
        in_variables = [
            f"c.env.exists(e, {names(f'e.valueFrom.{source}KeyRef.name')})",
            f"c.envFrom.exists(e, {names(f'e.{source}Ref.name')})",
        ]
    is_mounted = any_of(*(f"c.{mounts}.exists(m, m.name == v.name)" for mounts in ("volumeMounts", "volumeDevices")))
    in_container = any_of(*in_variables, f"{spec}.volumes.exists(v, {in_volume} && {is_mounted})")
    return any_of(*(f"{spec}.{each}.exists(c, {in_container})" for each in ("containers", "initContainers")))


def _has_condition(obj: Access, name: str) -> str:
    return f"{obj}.status.conditions.exists(c, c.type == {literal(name)} && c.status == 'True')"
