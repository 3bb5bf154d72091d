"""Fills in the default values of the fields that a client omits.

There is one function for each kind. It changes an object in place, after `schema.conform`, and makes quantities
canonical (a `cpu` of `0.5` is stored as `500m`). Defaults that depend on other objects, such as the StorageClass, the
ServiceAccount and the cluster IP, are set by admission plugins and strategies.

Reference: `pkg/apis/*/v1/defaults.go` in Kubernetes. Start with: `pods.py`.
"""

from collections.abc import Callable

from core.lib.apimachinery import customresources
from core.lib.apimachinery.defaults import basics, definitions, groups, pods, workloads
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj
from core.lib.kube.resources import API_SERVICES, CRDS, Resource

Defaulter = Callable[[Obj], None]


def apply_defaults(resource: Resource, obj: Obj) -> None:
    """Fill what `obj` leaves out, in place. Doing it twice changes nothing more."""
    defaulter = DEFAULTERS.get(resource.name)
    if defaulter is not None:
        defaulter(obj)
    elif isinstance(resource, CustomResource):
        customresources.default(resource, obj)


DEFAULTERS: dict[str, Defaulter] = {
    "pods": pods.pod,
    "podtemplates": workloads.podtemplate,
    "replicationcontrollers": workloads.replicationcontroller,
    "services": basics.service,
    "endpoints": basics.endpoints,
    "namespaces": basics.namespace,
    "nodes": basics.node,
    "secrets": basics.secret,
    "persistentvolumeclaims": basics.persistentvolumeclaim,
    "persistentvolumes": basics.persistentvolume,
    "limitranges": basics.limitrange,
    "resourcequotas": basics.resourcequota,
    API_SERVICES: definitions.api_service,
    CRDS: definitions.definition,
    "deployments.apps": workloads.deployment,
    "replicasets.apps": workloads.replicaset,
    "daemonsets.apps": workloads.daemonset,
    "statefulsets.apps": workloads.statefulset,
    "jobs.batch": workloads.job,
    "cronjobs.batch": workloads.cronjob,
    "horizontalpodautoscalers.autoscaling": workloads.hpa,
    "endpointslices.discovery.k8s.io": basics.endpointslice,
    "clusterrolebindings.rbac.authorization.k8s.io": groups.binding,
    "rolebindings.rbac.authorization.k8s.io": groups.binding,
    "ingressclasses.networking.k8s.io": groups.ingressclass,
    "networkpolicies.networking.k8s.io": groups.networkpolicy,
    "storageclasses.storage.k8s.io": groups.storageclass,
    "csidrivers.storage.k8s.io": groups.csidriver,
    "priorityclasses.scheduling.k8s.io": groups.priorityclass,
    "poddisruptionbudgets.policy": groups.disruptionbudget,
    "mutatingadmissionpolicies.admissionregistration.k8s.io": groups.admission_policy,
    "mutatingadmissionpolicybindings.admissionregistration.k8s.io": groups.policy_binding,
    "validatingadmissionpolicies.admissionregistration.k8s.io": groups.admission_policy,
    "validatingadmissionpolicybindings.admissionregistration.k8s.io": groups.policy_binding,
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": groups.webhooks,
    "validatingwebhookconfigurations.admissionregistration.k8s.io": groups.webhooks,
}
