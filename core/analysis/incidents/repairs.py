"""What a repair must keep. Deleting or stopping whatever fails also ends its problems, but repairs nothing."""

from collections.abc import Collection, Iterator

from core.analysis.gaps import replica_counts
from core.analysis.incidents.changes import Action, Change
from core.analysis.incidents.objects import JOBS
from core.analysis.readmodel.cluster_view import ClusterView, Objects
from core.analysis.why.subjects import OBJECT, RESOURCES
from core.lib.kube.ingresses import INGRESSES, service_backends
from core.lib.kube.objects import Key, Obj, controller_of, is_deleting, key_of
from core.lib.kube.pods import containers_of, template_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.services import selects
from core.lib.kube.storage import CLAIMS
from core.lib.kube.webhooks import WEBHOOK_CONFIGURATIONS

WITH_PODS = (*WORKLOADS, "pods")

Protected = dict[tuple[str, Key], Obj]


def protected_objects(view: ClusterView, subjects: Collection[str]) -> Protected:
    """Return the failing objects, their backends, and the owners and namespaces of them all."""
    protected: Protected = {}
    pending = list(failing_objects(subjects))
    while pending:
        resource, key = pending.pop()
        if (resource, key) not in protected and (obj := view.objects.get(resource, *key)):
            protected[resource, key] = obj
            pending += _needed_by(view, resource, obj)
    return protected


def removes_protected(change: Change, protected: Protected) -> bool:
    """Return whether undoing a change would delete a protected object, or leave it without Pods."""
    if (change.resource, Key(change.namespace, change.name)) not in protected:
        return False
    return change.action == Action.CREATE or stops_workload(change.resource, change.after, change.before)


def stops_workload(resource: str, before: Obj | None, after: Obj | None) -> bool:
    """Return whether an update leaves a workload without Pods."""
    return bool(resource in WORKLOADS and before and after and _is_active(before) and not _is_active(after))


def mounted_claims(objects: Objects, workload: Obj) -> int:
    """Return how many existing claims a workload mounts. With fewer, it would no longer keep its data."""
    spec, namespace = template_of(workload)["spec"], key_of(workload).namespace
    claims = {each["name"]: each.get("persistentVolumeClaim") or {} for each in spec.get("volumes") or ()}
    mounted = {mount["name"] for each in containers_of(spec) for mount in each.get("volumeMounts") or ()}
    return sum(bool(objects.get(CLAIMS, namespace, claims.get(name, {}).get("claimName", ""))) for name in mounted)


def stopped_workloads(earlier: ClusterView, view: ClusterView, protected: Protected) -> Iterator[str]:
    """Yield the kind and name of each workload that was protected in the `earlier` view, and is deleted or stopped."""
    for (resource, key), before in protected.items():
        owner = controller_of(before)
        is_replaceable = owner is not None and owner["kind"] != "Node"  # a node owns its static Pods
        if resource not in WITH_PODS or is_replaceable or not _wants_pods(earlier, before):
            continue
        current = view.objects.get(resource, *key)
        is_kept = _wants_pods(view, current) if current else resource == JOBS  # a finished Job can expire
        if not is_kept:
            yield f"{before['kind']} {key}"


def failing_objects(subjects: Collection[str]) -> Iterator[tuple[str, Key]]:
    """Yield the subjects' objects, except for webhooks: one that blocks other objects can be deleted."""
    for subject in subjects:
        word, _, path = subject.removeprefix(f"{OBJECT}/").partition("/")
        resource = word if subject.startswith(f"{OBJECT}/") else RESOURCES.get(word)
        namespace, _, name = path.rpartition("/")
        if resource and resource not in WEBHOOK_CONFIGURATIONS:
            yield resource, Key(namespace, name)


def _needed_by(view: ClusterView, resource: str, obj: Obj) -> Iterator[tuple[str, Key]]:
    namespace = key_of(obj).namespace
    yield "namespaces", Key("", namespace)
    for owner in obj["metadata"].get("ownerReferences") or ():
        for name, definition in view.registry.by_name.items():
            if definition.kind == owner["kind"]:
                yield name, Key(namespace if definition.namespaced else "", owner["name"])
    if resource == INGRESSES:
        yield from (("services", Key(namespace, backend["name"])) for _, backend in service_backends(obj))
    if resource == "services":
        for name in WITH_PODS:
            yield from ((name, key_of(each)) for each in view.objects.all(name, namespace) if selects(obj, each))


def _is_active(workload: Obj) -> bool:
    """Return whether the spec of a workload allows at least one Pod."""
    spec = workload["spec"]
    count = spec.get("parallelism", spec.get("replicas", 1))
    return count > 0 and not spec.get("suspend") and not is_deleting(workload)


def _wants_pods(view: ClusterView, workload: Obj) -> bool:
    """A DaemonSet also needs a node that it may run on."""
    return _is_active(workload) and (workload["kind"] != "DaemonSet" or replica_counts(view, workload).desired > 0)
