"""The fields of a kustomization that change many objects: namespace, names, labels, annotations, replicas and images."""

import re
from collections.abc import Iterable

from core.lib.kube.objects import Obj
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.items import Item, all_maps, maps_at

SCALABLE = ("Deployment", "ReplicationController", "ReplicaSet", "StatefulSet")
KEEP_NAME = ("CustomResourceDefinition", "APIService", "Namespace")
IMAGE = re.compile(r"(.*?)(:[^:/@]*)?(@.*)?", re.DOTALL)

TEMPLATES = {
    **dict.fromkeys((*SCALABLE, "DaemonSet", "Job"), ("spec.template",)),
    "CronJob": ("spec.jobTemplate", "spec.jobTemplate.spec.template"),
}
SELECTORS = {
    # kind → the selector that is created if it is missing
    **dict.fromkeys(("Service", "ReplicationController"), "spec.selector"),
    **dict.fromkeys(("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"), "spec.selector.matchLabels"),
}
AFFINITY_TERMS = (
    "preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm",
    "requiredDuringSchedulingIgnoredDuringExecution",
)
PLACEMENT = (
    "spec.template.spec.topologySpreadConstraints.labelSelector",
    *(
        f"spec.template.spec.affinity.{rule}.{term}.labelSelector"
        for rule in ("podAffinity", "podAntiAffinity")
        for term in AFFINITY_TERMS
    ),
)
OPTIONAL_SELECTORS = {
    # kind → the selectors that are changed only if they have `matchLabels`
    **dict.fromkeys(("Deployment", "StatefulSet"), PLACEMENT),
    **dict.fromkeys(("Job", "PodDisruptionBudget"), ("spec.selector",)),
    "CronJob": ("spec.jobTemplate.spec.selector",),
    "NetworkPolicy": ("spec.podSelector", "spec.ingress.from.podSelector", "spec.egress.to.podSelector"),
}

NOT_SCALABLE = (
    "error: resource with name {name} does not match a config with the following GVK "
    "[Deployment StatefulSet ReplicaSet ReplicationController]"
)


def set_namespace(item: Item, namespace: str) -> None:
    """Move an object, and the `default` ServiceAccount among the subjects of a binding."""
    if item.kind == "Namespace":
        item.rename(namespace)
    elif item.is_namespaced:
        item.earlier_namespaces.add(item.namespace)
        item.obj["metadata"]["namespace"] = namespace
    for subject in maps_at(item.obj, "subjects") if item.kind.endswith("RoleBinding") else ():
        if subject.get("name") == "default":
            subject["namespace"] = namespace


def add_affixes(item: Item, prefix: str, suffix: str) -> None:
    """Apply `namePrefix` and `nameSuffix`."""
    if item.kind not in KEEP_NAME:
        item.rename(f"{prefix}{item.name}{suffix}")


def add_labels(item: Item, entry: Obj) -> None:
    """Apply one entry of `labels`."""
    pairs, paths = entry.get("pairs", {}), ["metadata.labels"]
    if entry.get("includeTemplates") or entry.get("includeSelectors"):
        claims = ("spec.volumeClaimTemplates[]",) if item.kind == "StatefulSet" else ()
        paths += (f"{template}.metadata.labels" for template in (*TEMPLATES.get(item.kind, ()), *claims))
    if entry.get("includeSelectors"):
        paths += [SELECTORS[item.kind]] if item.kind in SELECTORS else []
        update(item, (f"{path}.matchLabels" for path in OPTIONAL_SELECTORS.get(item.kind, ())), pairs, create=False)
    update(item, paths, pairs, create=True)


def add_annotations(item: Item, pairs: Obj) -> None:
    """Apply `commonAnnotations`."""
    templates = (f"{template}.metadata.annotations" for template in TEMPLATES.get(item.kind, ()))
    update(item, ("metadata.annotations", *templates), pairs, create=True)


def update(item: Item, paths: Iterable[str], pairs: Obj, *, create: bool) -> None:
    """Add entries to the maps at some paths."""
    for path in paths if pairs else ():
        for found in maps_at(item.obj, path, create=create):
            found.update(pairs)


def set_replicas(items: list[Item], entry: Obj) -> None:
    """Apply one entry of `replicas`. Raises Failed."""
    found = [item for item in items if item.kind in SCALABLE and entry.get("name") in item.names]
    if not found:
        raise Failed(NOT_SCALABLE.format(name=entry.get("name", "")))
    for item in found:
        update(item, ["spec"], {"replicas": entry.get("count", 0)}, create=True)


def set_image(item: Item, entry: Obj) -> None:
    """Apply one entry of `images` to every container in an object."""
    for spec in all_maps(item.obj):
        for container in (*maps_at(spec, "containers"), *maps_at(spec, "initContainers")):
            if isinstance(container.get("image"), str):
                container["image"] = new_image(container["image"], entry)


def new_image(image: str, entry: Obj) -> str:
    """Return an image reference after an entry of `images`. A new tag or digest replaces both old ones."""
    parts = IMAGE.fullmatch(image)
    if parts is None or entry.get("name") not in (parts[1], image):
        return image
    version = "".join(sign + entry[field] for sign, field in ((":", "newTag"), ("@", "digest")) if entry.get(field))
    return f"{entry.get('newName') or parts[1]}{version or image[len(parts[1]) :]}"
