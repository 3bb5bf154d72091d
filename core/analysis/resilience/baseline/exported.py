"""Removes what another cluster has added to its objects, so that the output of `kubectl get -o yaml` can be deployed."""

from core.analysis.resilience.baseline.plan import Plan, spec_of
from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.measuring.application import RESOURCES
from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.lib.kube.objects import Obj, annotations_of, controller_of, labels_of
from core.lib.kube.pods import TEMPLATE_HASH, is_finished
from core.lib.kube.services import has_virtual_ip
from core.lib.kube.storage import BIND_COMPLETED, BOUND_BY_CONTROLLER, PROVISIONED_BY, PROVISIONERS, SELECTED_NODE
from core.lib.kube.wellknown import JOB_UID, LAST_APPLIED, TOKEN_SECRET
from core.lib.language import noted, noted_n
from core.terminal.kubectl.cli.kustomize.items import maps_at

METADATA = ("name", "generateName", "namespace", "labels", "annotations")
ANNOTATIONS = (LAST_APPLIED, BIND_COMPLETED, BOUND_BY_CONTROLLER, SELECTED_NODE, *PROVISIONERS)
RECORDS = ("Event", "Node", "CSINode", "Lease", "ControllerRevision", "VolumeAttachment", "ComponentStatus")
BUILT_IN = ("Service/default/kubernetes", "ConfigMap/kube-public/application")  # each import writes the second
ASSIGNED: dict[str, dict[str, tuple[str, ...]]] = {
    "Pod": {"spec": ("nodeName", "priority", "preemptionPolicy", "overhead", "ephemeralContainers")},
    "Job": {
        "spec": ("selector", "manualSelector"),
        "metadata.labels": JOB_UID,
        "spec.template.metadata.labels": JOB_UID,
    },
    "PersistentVolume": {"spec.claimRef": ("uid", "resourceVersion")},
}
"""By kind and path, the fields that a cluster assigns."""
ADDRESSES = ("clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort")

NO_OWNER = noted("{object} belongs to {owner}, which is not deployed. It runs without that controller.")


def remove_cluster_state(plan: Plan) -> None:
    """Drop the objects that controllers create again, and the assigned fields of the others."""
    keys = {document.key for document in plan.documents}
    dropped = [document for document in plan.documents if _is_created_by_cluster(document, keys)]
    plan.documents = [document for document in plan.documents if not _is_created_by_cluster(document, keys)]
    if dropped:
        text = noted_n(
            "{count} object is skipped, because a cluster or its controllers create it.",
            "{count} objects are skipped, because a cluster or its controllers create them.",
            len(dropped),
        )
        plan.assumptions.append(dropped[0].note(text))
    for document in plan.documents:
        if document.kind in RESOURCES and (owner := _owner_of(document)):
            plan.assume(document, "metadata.ownerReferences", NO_OWNER, owner=" ".join(owner))
        if document.kind == "Service":
            _remove_addresses(document)
        strip(document.obj)


def strip(obj: Obj) -> None:
    """Remove the status and the fields that the cluster has assigned."""
    assigned = ASSIGNED.get(obj["kind"], {}) if _is_exported(obj) else {}
    for path, names in {**assigned, "": ("status",), "metadata.annotations": ANNOTATIONS}.items():
        for parent in maps_at(obj, path):
            for name in names:
                parent.pop(name, None)
    obj["metadata"] = {name: value for name, value in obj["metadata"].items() if name in METADATA}


def _is_exported(obj: Obj) -> bool:
    return bool(obj["metadata"].keys() & {"uid", "resourceVersion"})


def _owner_of(document: Document) -> tuple[str, str] | None:
    match controller_of(document.obj):
        case {"kind": kind, "name": name}:
            return kind, name
    return None


def _is_created_by_cluster(document: Document, keys: set[str]) -> bool:
    obj = document.obj
    if document.kind in RECORDS or document.key in BUILT_IN or document.name == ROOT_CA:
        return True
    if owner := _owner_of(document):
        kind, name = owner
        deployment = name.removesuffix(f"-{labels_of(obj).get(TEMPLATE_HASH)}") if kind == "ReplicaSet" else ""
        if kind == "Job" or keys & {
            f"{kind}/{document.namespace}/{name}",
            f"Deployment/{document.namespace}/{deployment}",
        }:
            return True
    return _is_exported(obj) and (
        document.namespace == "kube-system"
        or document.kind in ("Endpoints", "EndpointSlice")
        or obj.get("type") == TOKEN_SECRET
        or PROVISIONED_BY in annotations_of(obj)
        or is_finished(obj)
    )


def _remove_addresses(service: Document) -> None:
    """The simulated cluster has its own range of addresses."""
    spec = spec_of(service)
    if has_virtual_ip(service.obj):
        del spec["clusterIP"]
    for name in ADDRESSES:
        spec.pop(name, None)
