"""Updates the fields that name another object after a kustomization has renamed or moved that object."""

from collections.abc import Iterator

from core.lib.kube.objects import Obj
from core.terminal.kubectl.cli.kustomize.items import Item, maps_at

POD_SPECS = {
    "Pod": "spec",
    "PodTemplate": "template.spec",
    "CronJob": "spec.jobTemplate.spec.template.spec",
    **dict.fromkeys(
        ("Deployment", "ReplicaSet", "ReplicationController", "DaemonSet", "StatefulSet", "Job"), "spec.template.spec"
    ),
}
IN_CONTAINER = {
    "env.valueFrom.configMapKeyRef.name": "ConfigMap",
    "env.valueFrom.secretKeyRef.name": "Secret",
    "envFrom.configMapRef.name": "ConfigMap",
    "envFrom.secretRef.name": "Secret",
}
IN_POD = {
    **{f"{field}.{path}": kind for field in ("containers", "initContainers") for path, kind in IN_CONTAINER.items()},
    "volumes.configMap.name": "ConfigMap",
    "volumes.secret.secretName": "Secret",
    "volumes.projected.sources.configMap.name": "ConfigMap",
    "volumes.projected.sources.secret.name": "Secret",
    "volumes.persistentVolumeClaim.claimName": "PersistentVolumeClaim",
    "imagePullSecrets.name": "Secret",
    "serviceAccountName": "ServiceAccount",
    "priorityClassName": "PriorityClass",
}
BINDING = {"roleRef.name": "", "subjects.name": ""}
ELSEWHERE = {
    # kind → path → the kind that it names; empty if a `kind` field stands beside it
    "Ingress": {
        "spec.rules.http.paths.backend.service.name": "Service",
        "spec.defaultBackend.service.name": "Service",
        "spec.tls.secretName": "Secret",
    },
    "StatefulSet": {"spec.serviceName": "Service", "spec.volumeClaimTemplates.spec.storageClassName": "StorageClass"},
    "PersistentVolumeClaim": {"spec.storageClassName": "StorageClass", "spec.volumeName": "PersistentVolume"},
    "PersistentVolume": {"spec.storageClassName": "StorageClass"},
    "ServiceAccount": {"imagePullSecrets.name": "Secret"},
    "HorizontalPodAutoscaler": {"spec.scaleTargetRef.name": ""},
    "RoleBinding": BINDING,
    "ClusterRoleBinding": BINDING,
}
RULE_RESOURCES = {"configmaps": "ConfigMap", "secrets": "Secret"}


def update_references(item: Item, items: list[Item]) -> None:
    """Give each reference in `item` the current name of the object that it means."""
    for holder, field, kind in references(item):
        is_subject = kind == "ServiceAccount" and field == "name"
        namespace = str(holder.get("namespace") or item.namespace) if is_subject else item.namespace
        if found := referent(items, kind, holder[field], namespace):
            holder[field] = found.name
            if is_subject and "namespace" in found.obj["metadata"]:
                holder["namespace"] = found.namespace
    for rule in maps_at(item.obj, "rules") if item.kind == "Role" else ():
        names, resources = rule.get("resourceNames"), rule.get("resources")
        if isinstance(names, list) and isinstance(resources, list):
            for kind in (kind for plural, kind in RULE_RESOURCES.items() if plural in resources):
                names[:] = [
                    found.name if (found := referent(items, kind, name, item.namespace)) else name for name in names
                ]


def references(item: Item) -> Iterator[tuple[Obj, str, str]]:
    """Yield each reference as the map that holds it, its field, and the kind that it names."""
    in_pod = {f"{POD_SPECS[item.kind]}.{path}": kind for path, kind in IN_POD.items()} if item.kind in POD_SPECS else {}
    for path, kind in (in_pod | ELSEWHERE.get(item.kind, {})).items():
        parent, _, field = path.rpartition(".")
        yield from (
            (holder, field, kind or str(holder.get("kind"))) for holder in maps_at(item.obj, parent) if field in holder
        )


def referent(items: list[Item], kind: str, name: object, namespace: str) -> Item | None:
    """Return the only object that has or had a name, or None."""
    found = [
        item
        for item in items
        if item.kind == kind and str(name) in item.names and (namespace in item.namespaces or not item.is_namespaced)
    ]
    found = [item for item in found if item.name == name] or found
    return found[0] if len(found) == 1 else None
