"""Validates objects as the Kubernetes API server does.

`validate_create` and `validate_update` take an object after `schema.conform` and `defaults.apply_defaults`. They report
one `Cause` for each error, in the order of the real server, and `invalid` builds the response. The tables here list
each kind's name format, rules, create-only rules, immutable fields and subresource rules. A kind without rules is
checked only for the schema's required fields and enums.

An update of the main resource is not rejected for an error that the object already had, so an object that is older than
a rule can still be changed.

`common.py` has the shared rules. Reference: `pkg/apis/*/validation` in Kubernetes. Start with: `rbac.py`.
"""

from collections.abc import Callable, Iterator
from itertools import chain, islice

from core.lib.apimachinery import formats, schema
from core.lib.apimachinery.causes import Cause, invalid
from core.lib.apimachinery.validation import (
    addresses,
    admission,
    admissionpolicies,
    apiservices,
    autoscaling,
    certificates,
    claims,
    cluster,
    common,
    configuration,
    cronjobs,
    csi,
    customobjects,
    definitions,
    endpoints,
    ingresses,
    jobchanges,
    jobs,
    networkpolicies,
    pods,
    policy,
    quotas,
    rbac,
    services,
    storageclasses,
    volumes,
    workloads,
    workloadstatus,
)
from core.lib.apimachinery.validation.pods import changes
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj
from core.lib.kube.resources import ADMISSION, API_SERVICES, CRDS, REGISTRY, Resource

__all__ = ["Cause", "invalid", "validate_create", "validate_stored", "validate_update"]

Rules = Callable[[Obj], Iterator[Cause]]
Changes = Callable[[Obj, Obj], Iterator[Cause]]


def _none(obj: Obj) -> Iterator[Cause]:
    return iter(())


NAMES: dict[str, common.Check] = {
    "namespaces": formats.dns_label,
    API_SERVICES: formats.path_segment,
    "events": formats.path_segment,
    "poddisruptionbudgets.policy": formats.path_segment,
    "services": formats.dns_label,
    "statefulsets.apps": formats.dns_label,
    "certificatesigningrequests.certificates.k8s.io": formats.path_segment,
    "ipaddresses.networking.k8s.io": formats.ip_address,
    "roles.rbac.authorization.k8s.io": formats.path_segment,
    "rolebindings.rbac.authorization.k8s.io": formats.path_segment,
    "clusterroles.rbac.authorization.k8s.io": formats.path_segment,
    "clusterrolebindings.rbac.authorization.k8s.io": formats.path_segment,
}
"""What names look like; those of the other kinds are DNS subdomains."""

RULES: dict[str, Rules] = {
    "configmaps": configuration.configmap,
    "endpoints": endpoints.endpoints,
    "events": cluster.event,
    "events.events.k8s.io": _none,
    "limitranges": quotas.limitrange,
    "namespaces": cluster.namespace,
    "nodes": cluster.node,
    "persistentvolumeclaims": claims.claim,
    "persistentvolumes": volumes.volume,
    "pods": pods.validate,
    "podtemplates": lambda obj: pods.template(obj.get("template") or {}, "template"),
    "replicationcontrollers": workloads.replicationcontroller,
    "resourcequotas": quotas.resourcequota,
    "secrets": configuration.secret,
    "serviceaccounts": _none,
    "services": services.service,
    "mutatingadmissionpolicies.admissionregistration.k8s.io": admissionpolicies.mutating,
    "mutatingadmissionpolicybindings.admissionregistration.k8s.io": admissionpolicies.mutating_binding,
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": admission.mutating,
    "validatingadmissionpolicies.admissionregistration.k8s.io": admissionpolicies.validating,
    "validatingadmissionpolicybindings.admissionregistration.k8s.io": admissionpolicies.validating_binding,
    "validatingwebhookconfigurations.admissionregistration.k8s.io": admission.validating,
    API_SERVICES: apiservices.api_service,
    CRDS: definitions.definition,
    "controllerrevisions.apps": workloads.revision,
    "daemonsets.apps": workloads.daemonset,
    "deployments.apps": workloads.deployment,
    "replicasets.apps": workloads.replicaset,
    "statefulsets.apps": workloads.statefulset,
    "horizontalpodautoscalers.autoscaling": autoscaling.autoscaler,
    "cronjobs.batch": cronjobs.cronjob,
    "jobs.batch": jobs.job,
    "certificatesigningrequests.certificates.k8s.io": certificates.request,
    "leases.coordination.k8s.io": cluster.lease,
    "endpointslices.discovery.k8s.io": endpoints.endpointslice,
    "ingressclasses.networking.k8s.io": ingresses.ingressclass,
    "ingresses.networking.k8s.io": ingresses.ingress,
    "ipaddresses.networking.k8s.io": addresses.address,
    "networkpolicies.networking.k8s.io": networkpolicies.networkpolicy,
    "servicecidrs.networking.k8s.io": addresses.servicecidr,
    "runtimeclasses.node.k8s.io": cluster.runtimeclass,
    "poddisruptionbudgets.policy": policy.disruptionbudget,
    "clusterrolebindings.rbac.authorization.k8s.io": rbac.clusterrolebinding,
    "clusterroles.rbac.authorization.k8s.io": rbac.clusterrole,
    "rolebindings.rbac.authorization.k8s.io": rbac.rolebinding,
    "roles.rbac.authorization.k8s.io": rbac.role,
    "priorityclasses.scheduling.k8s.io": cluster.priorityclass,
    "csidrivers.storage.k8s.io": csi.csidriver,
    "csinodes.storage.k8s.io": csi.csinode,
    "csistoragecapacities.storage.k8s.io": storageclasses.storagecapacity,
    "storageclasses.storage.k8s.io": storageclasses.storageclass,
    "volumeattachments.storage.k8s.io": csi.attachment,
    "volumeattributesclasses.storage.k8s.io": storageclasses.attributesclass,
}

CREATES: dict[str, Rules] = {
    "pods": pods.create,
    "statefulsets.apps": workloads.statefulset_create,
    "horizontalpodautoscalers.autoscaling": autoscaling.create,
    "cronjobs.batch": cronjobs.create,
    "ingresses.networking.k8s.io": ingresses.ingress_create,
}
"""What only a new object is asked."""

CHANGES: dict[str, Changes] = {
    "configmaps": configuration.configmap_update,
    "nodes": cluster.node_update,
    "persistentvolumeclaims": claims.claim_update,
    "persistentvolumes": volumes.volume_update,
    "pods": changes.update,
    "resourcequotas": quotas.resourcequota_update,
    "secrets": configuration.secret_update,
    "services": services.service_update,
    "controllerrevisions.apps": workloads.revision_update,
    "daemonsets.apps": workloads.same_selector,
    "deployments.apps": workloads.same_selector,
    "replicasets.apps": workloads.same_selector,
    "statefulsets.apps": workloads.statefulset_update,
    "jobs.batch": jobchanges.update,
    "certificatesigningrequests.certificates.k8s.io": certificates.request_update,
    "endpointslices.discovery.k8s.io": endpoints.endpointslice_update,
    "ingressclasses.networking.k8s.io": ingresses.ingressclass_update,
    "ipaddresses.networking.k8s.io": addresses.address_update,
    "servicecidrs.networking.k8s.io": addresses.servicecidr_update,
    "runtimeclasses.node.k8s.io": cluster.runtimeclass_update,
    "clusterrolebindings.rbac.authorization.k8s.io": rbac.binding_update,
    "rolebindings.rbac.authorization.k8s.io": rbac.binding_update,
    "priorityclasses.scheduling.k8s.io": cluster.priorityclass_update,
    "csidrivers.storage.k8s.io": csi.csidriver_update,
    "csinodes.storage.k8s.io": csi.csinode_update,
    "csistoragecapacities.storage.k8s.io": storageclasses.storagecapacity_update,
    "storageclasses.storage.k8s.io": storageclasses.storageclass_update,
    "volumeattachments.storage.k8s.io": csi.attachment_update,
    "volumeattributesclasses.storage.k8s.io": storageclasses.attributesclass_update,
}
"""What a change through the main resource may not change."""

PARTS: dict[tuple[str, str], Changes] = {
    ("namespaces", "finalize"): cluster.namespace_finalize,
    ("namespaces", "status"): cluster.namespace_status,
    ("nodes", "status"): cluster.node_status,
    ("persistentvolumeclaims", "status"): claims.claim_status,
    ("pods", "ephemeralcontainers"): lambda new, old: chain(changes.ephemeral(new, old), _new_pod_faults(new, old)),
    ("pods", "resize"): lambda new, old: chain(changes.resize(new, old), _new_pod_faults(new, old)),
    ("pods", "status"): changes.status,
    ("replicationcontrollers", "status"): workloadstatus.status_of("replicationcontrollers"),
    ("resourcequotas", "status"): quotas.resourcequota_status,
    ("services", "status"): services.service_status,
    ("daemonsets.apps", "status"): workloadstatus.status_of("daemonsets.apps"),
    ("deployments.apps", "status"): workloadstatus.status_of("deployments.apps"),
    ("replicasets.apps", "status"): workloadstatus.status_of("replicasets.apps"),
    ("statefulsets.apps", "status"): workloadstatus.status_of("statefulsets.apps"),
    ("horizontalpodautoscalers.autoscaling", "status"): autoscaling.autoscaler_status,
    ("jobs.batch", "status"): jobchanges.status_update,
    ("certificatesigningrequests.certificates.k8s.io", "approval"): certificates.request_approval,
    ("certificatesigningrequests.certificates.k8s.io", "status"): certificates.request_status,
    ("ingresses.networking.k8s.io", "status"): ingresses.ingress_status,
    ("poddisruptionbudgets.policy", "status"): policy.disruptionbudget_status,
}
"""What is looked at of a change through a subresource."""

DECORATIONS = ("labels", "annotations", "finalizers", "ownerReferences")

CAUSES_MAX = 1000
"""Faults that are told, as nobody reads more: an object full of them would keep the cluster's lock for seconds."""


def can_be_slow(resource: Resource, obj: Obj) -> bool:
    """Return whether a user's schema or expressions decide how long the validation of `obj` takes."""
    if isinstance(resource, CustomResource):
        return customobjects.can_be_slow(resource, obj)
    return resource.name == CRDS or resource.group == ADMISSION


def validate_create(resource: Resource, obj: Obj) -> list[Cause]:
    """Everything wrong with a new object."""
    creation = CREATES.get(resource.name, _none)(obj)
    return list(islice(chain(validate_stored(resource, obj), creation), CAUSES_MAX))


def validate_stored(resource: Resource, obj: Obj) -> list[Cause]:
    """Everything wrong with an object at any time in its life: the rules that apply only on creation are left out."""
    name_check = NAMES.get(resource.name, formats.dns_subdomain)
    named = common.metadata(obj["metadata"], name_check, any_finalizer=_takes_any_finalizer(resource))
    return list(islice(chain(named, _rules(resource, obj)), CAUSES_MAX))


def validate_update(
    resource: Resource, new: Obj, old: Obj, subresource: str = "", whole: Obj | None = None
) -> list[Cause]:
    """Everything wrong with `new` in the place of `old`. Through a subresource only its part is looked at.

    What did not change is not checked again: most updates of the system's own components leave most of an object alone.
    `whole` is `new` with what Go always writes, as `old` is: only so can the two be compared.
    """
    return list(islice(_update_causes(resource, new, old, subresource, whole or new), CAUSES_MAX))


def _update_causes(resource: Resource, new: Obj, old: Obj, subresource: str, whole: Obj) -> Iterator[Cause]:
    meta, before = new["metadata"], old["metadata"]
    if any(meta.get(name) != before.get(name) for name in DECORATIONS):
        yield from common.decorations(meta, any_finalizer=_takes_any_finalizer(resource))
        yield from common.no_new_finalizers(meta, before)
        if resource.name == "pods":
            yield from changes.metadata(new, old)
    if isinstance(resource, CustomResource):
        yield from customobjects.validate(resource, new, old, subresource)
        return
    if resource.name == CRDS:
        yield from (definitions.definition_status if subresource else definitions.definition_update)(new, old)
        return
    if subresource:
        part = PARTS.get((resource.name, subresource))
        if part is not None:
            yield from part(whole, old)
        return
    if all(whole.get(name) == old.get(name) for name in (*whole, *old) if name not in ("metadata", "status")):
        return
    faults = _new_faults(resource, new, old)
    change = CHANGES.get(resource.name)
    forbidden_changes = change(whole, old) if change else ()
    if resource.name == "services":  # the order in which Kubernetes reports them
        yield from chain(forbidden_changes, faults)
    else:
        yield from chain(faults, forbidden_changes)


def _takes_any_finalizer(resource: Resource) -> bool:
    """Whether a finalizer may lack a domain, as the cleanup finalizer of a definition does."""
    return resource.name == CRDS or isinstance(resource, CustomResource)


def _new_faults(resource: Resource, new: Obj, old: Obj) -> Iterator[Cause]:
    faults = list(islice(_rules(resource, new), CAUSES_MAX))
    if faults:
        present = set(islice(_rules(resource, old), CAUSES_MAX))
        faults = [cause for cause in faults if cause not in present]
    return iter(faults)


def _new_pod_faults(new: Obj, old: Obj) -> Iterator[Cause]:
    return _new_faults(REGISTRY["pods"], new, old)


def _rules(resource: Resource, obj: Obj) -> Iterator[Cause]:
    if isinstance(resource, CustomResource):
        return customobjects.validate(resource, obj, None)
    rules = RULES.get(resource.name)
    return iter(schema.validate(resource, obj)) if rules is None else rules(obj)
