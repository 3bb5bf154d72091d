"""Turns stored objects back into manifests, without what the cluster has added to them. Pure."""

from typing import Any

from core.lib.kube.objects import Obj, clone
from core.lib.kube.pods import TEMPLATE_HASH, containers_of
from core.lib.kube.storage import BIND_COMPLETED, BOUND_BY_CONTROLLER, PROVISIONED_BY, PROVISIONERS, SELECTED_NODE
from core.lib.kube.taints import OUT_OF_SERVICE
from core.lib.kube.wellknown import DESIRED_REPLICAS, JOB_NAME, JOB_UID, LAST_APPLIED, MAX_REPLICAS, RESTARTED, REVISION

ADDED_KEYS = (
    LAST_APPLIED,
    *(REVISION, DESIRED_REPLICAS, MAX_REPLICAS, TEMPLATE_HASH),
    "deprecated.daemonset.",
    *(*JOB_UID, *JOB_NAME, "batch.kubernetes.io/job-", "batch.kubernetes.io/cronjob-"),
    *(BIND_COMPLETED, BOUND_BY_CONTROLLER, PROVISIONED_BY, SELECTED_NODE, *PROVISIONERS),
)
"""Prefixes of the labels and annotations that kubectl and the controllers set."""
ADDED_FINALIZERS = ("kubernetes.io/", "service.kubernetes.io/", "external-provisioner.", "external-attacher/")
ADDED_TAINTS = ("node.kubernetes.io/", "node.cloudprovider.kubernetes.io/")
TOKEN_VOLUME = "kube-api-access-"


def manifest_of(obj: Obj) -> Obj:
    """Return a manifest that creates an object like this one in another cluster."""
    found = {key: value for key, value in clone(obj).items() if key != "status"}
    found["metadata"] = _metadata(obj["metadata"])
    is_built_in = obj["apiVersion"] in ("v1", "apps/v1", "batch/v1")  # a custom resource can have any kind and spec
    spec = found.get("spec") or {}
    if is_built_in and "template" in spec:
        spec["template"] = template_of(obj)
    match obj["kind"] if is_built_in else "":
        case "Node":
            taints = [each for each in spec.get("taints", ()) if not _is_added_taint(each["key"])]
            found["metadata"].pop("annotations", None)
            found["spec"] = _present({"taints": taints, "unschedulable": spec.get("unschedulable")})
        case "Service" if spec.get("clusterIP") != "None":
            _remove(spec, "clusterIP", "clusterIPs", "healthCheckNodePort")
        case "PersistentVolumeClaim" if BOUND_BY_CONTROLLER in obj["metadata"].get("annotations", ()):
            _remove(spec, "volumeName")
        case "PersistentVolume":
            _remove(spec, "claimRef")
        case "Job" if not spec.get("manualSelector"):
            _remove(spec, "selector")
        case "Pod":
            _remove(spec, "nodeName", "priority", "ephemeralContainers")
            for holder, key in ((spec, "volumes"), *((each, "volumeMounts") for each in containers_of(spec))):
                holder[key] = [each for each in holder.get(key, ()) if not each["name"].startswith(TOKEN_VOLUME)]
    return {"apiVersion": obj["apiVersion"], "kind": obj["kind"]} | found


def configuration_of(obj: Obj) -> Obj:
    """Return an object without its status, the metadata that the cluster adds, and the time of its last restart."""
    found = {key: value for key, value in clone(obj).items() if key != "status"}
    found["metadata"] = _metadata(obj["metadata"])
    if obj["apiVersion"] == "apps/v1" and "spec" in obj:
        metadata = found["spec"]["template"]["metadata"]
        annotations = metadata.pop("annotations", {})
        _remove(annotations, RESTARTED)
        metadata |= _present({"annotations": annotations})
    return found


def template_of(workload: Obj) -> Obj:
    """Return a workload's Pod template."""
    template = workload["spec"]["template"]
    return {"metadata": _metadata(template.get("metadata", {})), "spec": clone(template["spec"])}


def merge_patch(before: Obj, after: Obj) -> Obj:
    """Return the JSON merge patch that changes one mapping into the other."""
    patch: Obj = dict.fromkeys(sorted(before.keys() - after.keys()))
    for key, value in after.items():
        if (old := before.get(key)) != value:
            patch[key] = merge_patch(old, value) if isinstance(old, dict) and isinstance(value, dict) else value
    return patch


def _is_added_taint(key: str) -> bool:
    return key.startswith(ADDED_TAINTS) and key != OUT_OF_SERVICE  # which only an administrator sets


def _metadata(meta: Obj) -> Obj:
    own = {
        name: {key: value for key, value in (meta.get(name) or {}).items() if not key.startswith(ADDED_KEYS)}
        for name in ("labels", "annotations")
    }
    finalizers = [each for each in meta.get("finalizers", ()) if not each.startswith(ADDED_FINALIZERS)]
    return _present({"name": meta.get("name"), "namespace": meta.get("namespace"), **own, "finalizers": finalizers})


def _present(fields: dict[str, Any]) -> Obj:
    return {name: value for name, value in fields.items() if value}


def _remove(spec: Obj, *names: str) -> None:
    for name in names:
        spec.pop(name, None)
