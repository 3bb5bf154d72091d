"""Builds the Pod and the PersistentVolumeClaims for an ordinal of a StatefulSet.

The ordinal determines the Pod's name, hostname, identity labels and claim names. Its subdomain is the headless Service,
which gives it a DNS name such as `web-0.SERVICE.NAMESPACE.svc`.

Upstream: `pkg/controller/statefulset/stateful_set_utils.go`.
"""

from core.kubernetes.controllers.workloads.history import HASH_LABEL
from core.kubernetes.controllers.workloads.retention import DELETE, when_deleted
from core.lib.kube.objects import Obj, labels_of, owner_reference

POD_NAME_LABEL, POD_INDEX_LABEL = "statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index"


def ordinal_of(owner: Obj, pod: Obj) -> int | None:
    """Return the ordinal in the Pod's name, or None if the name does not belong to this StatefulSet."""
    parent, _, number = pod["metadata"]["name"].rpartition("-")
    if parent != owner["metadata"]["name"] or not (number.isascii() and number.isdigit()):
        return None
    return int(number)


def pod_for(owner: Obj, ordinal: int, template: Obj, revision: str) -> Obj:
    """Build the StatefulSet's Pod for an ordinal from `template`, with its stable identity and volumes."""
    meta, template_meta = owner["metadata"], template.get("metadata") or {}
    name = f"{meta['name']}-{ordinal}"
    metadata = {key: template_meta[key] for key in ("annotations", "finalizers") if template_meta.get(key)}
    identity = {HASH_LABEL: revision, POD_NAME_LABEL: name, POD_INDEX_LABEL: str(ordinal)}
    metadata |= {
        "name": name,
        "generateName": f"{meta['name']}-",
        "namespace": meta["namespace"],
        "labels": (template_meta.get("labels") or {}) | identity,
        "ownerReferences": [owner_reference(owner)],
    }
    spec = template["spec"] | {"hostname": name}
    if owner["spec"].get("serviceName"):
        spec["subdomain"] = owner["spec"]["serviceName"]
    claimed = {
        claim["metadata"]["name"]: {
            "name": claim["metadata"]["name"],
            "persistentVolumeClaim": {"claimName": claim_name(owner, claim, ordinal)},
        }
        for claim in owner["spec"].get("volumeClaimTemplates") or ()
    }
    if claimed:
        others = [volume for volume in spec.get("volumes") or () if volume["name"] not in claimed]
        spec["volumes"] = [*claimed.values(), *others]
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def claims_for(owner: Obj, ordinal: int) -> list[Obj]:
    """Build the PersistentVolumeClaims for an ordinal from the StatefulSet's `volumeClaimTemplates`."""
    return [_claim(owner, each, ordinal) for each in owner["spec"].get("volumeClaimTemplates") or ()]


def claim_name(owner: Obj, claim: Obj, ordinal: int) -> str:
    """Return the name of an ordinal's claim, such as `data-web-0`. It is stable, so a replacement Pod gets the same data."""
    return f"{claim['metadata']['name']}-{owner['metadata']['name']}-{ordinal}"


def _claim(owner: Obj, template: Obj, ordinal: int) -> Obj:
    meta = template["metadata"]
    labels = labels_of(template) | (owner["spec"]["selector"].get("matchLabels") or {})
    metadata = {
        "name": claim_name(owner, template, ordinal),
        "namespace": owner["metadata"]["namespace"],
        "labels": labels,
    }
    if meta.get("annotations"):
        metadata["annotations"] = meta["annotations"]
    if when_deleted(owner) == DELETE:
        metadata["ownerReferences"] = [owner_reference(owner)]
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": template["spec"]}
