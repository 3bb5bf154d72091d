"""Warnings for deprecated or ignored fields of kinds that have no Pod template."""

from collections.abc import Iterator

from core.lib.kube.objects import Obj

RECYCLE = (
    "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to"
    " use dynamic provisioning."
)


def field_warnings(resource: str, obj: Obj) -> Iterator[str]:
    """Yield the warnings for a created or updated object."""
    spec: Obj = obj["spec"] if isinstance(obj.get("spec"), dict) else {}
    match resource:
        case "services" if spec.get("externalName") and spec.get("type") != "ExternalName":
            yield 'spec.externalName is ignored when spec.type is not "ExternalName"'
        case "nodes" if spec.get("externalID"):
            yield "spec.externalID: this field is deprecated, and is unused by Kubernetes"
        case "persistentvolumes" if spec.get("persistentVolumeReclaimPolicy") == "Recycle":
            yield RECYCLE
        case "endpointslices.discovery.k8s.io" if obj.get("addressType") == "FQDN":
            yield "spec.addressType: FQDN endpoints are deprecated"
