"""The ConfigMap in which an imported cluster keeps its notes. They name the input's files, and can quote them. Pure."""

from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import LAST_APPLIED

NAMESPACE, CONFIGMAP = "kube-public", "application"
NAMESPACES_KEY = "namespaces"  # lists those of the application, which anyone can see in the cluster


def is_import_notes(obj: Obj) -> bool:
    """Return whether the object is that ConfigMap."""
    metadata = obj.get("metadata") or {}
    is_configmap = (obj.get("apiVersion"), obj.get("kind")) == ("v1", "ConfigMap")
    return is_configmap and (metadata.get("namespace"), metadata.get("name")) == (NAMESPACE, CONFIGMAP)


def with_notes_masked(obj: Obj, mask: str) -> Obj:
    """Return a copy of the ConfigMap for someone other than the cluster's owner. Return any other object itself."""
    if not is_import_notes(obj):
        return obj
    metadata = obj["metadata"]
    if LAST_APPLIED in (metadata.get("annotations") or {}):
        metadata = metadata | {"annotations": metadata["annotations"] | {LAST_APPLIED: mask}}
    data = {key: text if key == NAMESPACES_KEY else mask for key, text in (obj.get("data") or {}).items()}
    return obj | {"metadata": metadata} | ({"data": data} if data else {})
