"""The describers of `kubectl describe`, one for each kind.

A describer yields lines whose cells are separated by tabs, and `align` turns those into columns. A kind without a row in
DESCRIBERS gets the generic format that kubectl uses for custom resources. Reference: kubectl `pkg/describe/describe.go`.
Start with: `common.py`.
"""

from collections.abc import Callable

from core.lib.kube.customresources import CustomResource
from core.lib.kube.go.tabwriter import align
from core.lib.kube.objects import Obj
from core.lib.kube.resources import Resource
from core.terminal.kubectl.describers import (
    access,
    autoscalers,
    batch,
    configuration,
    endpoints,
    generic,
    namespaces,
    network,
    nodes,
    pods,
    policies,
    storage,
    workloads,
)
from core.terminal.kubectl.describers.approximations import is_approximated
from core.terminal.kubectl.describers.common import Context, Lines

DESCRIBERS: dict[str, Callable[[Context, Obj], Lines]] = {
    "ClusterRole": access.describe_role,
    "ClusterRoleBinding": access.describe_binding,
    "ConfigMap": configuration.describe_config_map,
    "CronJob": batch.describe_cron_job,
    "DaemonSet": workloads.describe_daemon_set,
    "Deployment": workloads.describe_deployment,
    "EndpointSlice": endpoints.describe_endpoint_slice,
    "Endpoints": endpoints.describe_endpoints,
    "HorizontalPodAutoscaler": autoscalers.describe_autoscaler,
    "Ingress": network.describe_ingress,
    "Job": batch.describe_job,
    "LimitRange": namespaces.describe_limit_range,
    "Namespace": namespaces.describe_namespace,
    "NetworkPolicy": policies.describe_network_policy,
    "Node": nodes.describe_node,
    "PersistentVolume": storage.describe_volume,
    "PersistentVolumeClaim": storage.describe_claim,
    "Pod": pods.describe_pod,
    "PodDisruptionBudget": policies.describe_disruption_budget,
    "ReplicaSet": workloads.describe_replica_set,
    "ResourceQuota": namespaces.describe_quota,
    "Role": access.describe_role,
    "RoleBinding": access.describe_binding,
    "Secret": configuration.describe_secret,
    "Service": network.describe_service,
    "ServiceAccount": access.describe_service_account,
    "StatefulSet": workloads.describe_stateful_set,
    "StorageClass": storage.describe_storage_class,
}


def describe_object(context: Context, row: Resource, obj: Obj) -> str:
    """Return the description of an object. Raises ApiError."""
    context.client.unverified_if(context.client.is_exact and is_approximated(obj))
    describer = None if isinstance(row, CustomResource) else DESCRIBERS.get(row.kind)
    return align((describer or generic.describe_generic)(context, obj))
