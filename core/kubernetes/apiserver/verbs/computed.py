"""get and list of ComponentStatuses and APIServices. The API server computes all but the APIServices that you create.

Reference: `pkg/registry/core/componentstatus` and `pkg/controlplane/apiserver/aggregator.go` in Kubernetes.
"""

from collections.abc import Callable, Iterator
from uuid import NAMESPACE_URL, uuid5

from core.kubernetes.apiserver.store import listing
from core.kubernetes.apiserver.store.listing import ReadSource
from core.kubernetes.etcd import group_status
from core.lib.kube.addons import METRICS_SERVER
from core.lib.kube.apiservices import LOCAL
from core.lib.kube.conditions import new_condition
from core.lib.kube.consumption import METRICS
from core.lib.kube.controlplane import APISERVER, CONTROLLER_MANAGER, SCHEDULER, node_of, target_on
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import CLIENT_TIMEOUT, not_found
from core.lib.kube.health import ETCD_CHECK_ERROR
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.kube.resources import API_SERVICES, COMPONENT_STATUSES, Resource
from core.models import Cluster, Component, State

HEALTH_PORTS = {SCHEDULER: 10259, CONTROLLER_MANAGER: 10257}
PROBE_ERRORS: dict[str, str] = {
    State.STOPPED: "dial tcp 127.0.0.1:{port}: connect: connection refused",
    State.PAUSED: CLIENT_TIMEOUT,
}

AUTOMANAGED = "kube-aggregator.kubernetes.io/automanaged"
GROUP_PRIORITIES = {
    "": 18000,
    "apps": 17800,
    "events.k8s.io": 17750,
    "authentication.k8s.io": 17700,
    "authorization.k8s.io": 17600,
    "autoscaling": 17500,
    "batch": 17400,
    "certificates.k8s.io": 17300,
    "networking.k8s.io": 17200,
    "policy": 17100,
    "rbac.authorization.k8s.io": 17000,
    "storage.k8s.io": 16800,
    "admissionregistration.k8s.io": 16700,
    "apiextensions.k8s.io": 16700,
    "scheduling.k8s.io": 16600,
    "coordination.k8s.io": 16500,
    "node.k8s.io": 16300,
    "discovery.k8s.io": 16200,
    METRICS: 100,
}
CUSTOM_GROUP_PRIORITY = 1000


def get(row: Resource, request: Request, view: ReadSource) -> Obj:
    """Return the object that the request names. Raises NotFound."""
    for obj in COMPUTED[row.name](row, view):
        if obj["metadata"]["name"] == request.name:
            return obj
    raise not_found(row.singular if row.name == COMPONENT_STATUSES else row.title, request.name)


def list_objects(row: Resource, request: Request, view: ReadSource) -> Obj:
    """Return the objects that the selectors match, in one page."""
    matches = listing.predicate(row, request)
    items = [obj for obj in COMPUTED[row.name](row, view) if matches is None or matches(obj)]
    return listing.collection(row, items, view.revision) | ({"metadata": {}} if row.name == COMPONENT_STATUSES else {})


def component_statuses(row: Resource, view: ReadSource) -> Iterator[Obj]:
    """Probe the components on the API server's own node. As in Kubernetes, `etcd-0` stands for the whole etcd cluster."""
    components = Component.objects.filter(cluster_id=view.cache.cluster_id, kind__in=(APISERVER, *HEALTH_PORTS))
    states = dict(components.values_list("target", "state"))
    running = (target for target, state in states.items() if target.startswith(APISERVER) and state == State.RUNNING)
    node = node_of(min(running, default=APISERVER))
    failures = {}
    for kind, port in HEALTH_PORTS.items():
        if error := PROBE_ERRORS.get(states.get(target_on(kind, node), State.STOPPED)):
            failures[kind] = {"message": f'Get "https://127.0.0.1:{port}/healthz": {error.format(port=port)}'}
    if not group_status(view.cache.cluster_id)["quorum"]:
        failures["etcd-0"] = {"error": ETCD_CHECK_ERROR}
    for name in (*HEALTH_PORTS, "etcd-0"):
        result = {"status": "False", **failures[name]} if name in failures else {"status": "True", "message": "ok"}
        conditions = [{"type": "Healthy", **result}]
        yield {"kind": row.kind, "apiVersion": row.api_version, "metadata": {"name": name}, "conditions": conditions}


def api_services(row: Resource, view: ReadSource) -> Iterator[Obj]:
    """Yield the stored and the local APIServices by name. A stored one replaces a local one."""
    found = {obj["metadata"]["name"]: obj for obj in (*_local_api_services(row, view), *view.all(row.name))}
    return (found[name] for name in sorted(found))


def _local_api_services(row: Resource, view: ReadSource) -> Iterator[Obj]:
    """Yield a local APIService for each served group version. It is as old as the cluster, or as its oldest definition."""
    has_metrics = METRICS_SERVER not in Cluster.read(view.cache.cluster_id).missing_addons
    served = {
        f"{version}.{group}": rows
        for group, versions in view.registry.by_group.items()
        for version, rows in versions.items()
        if group != row.group and (has_metrics or group != METRICS)
    }
    system = view.find("namespaces", "", "kube-system")
    for name, rows in sorted(served.items()):
        is_custom = isinstance(rows[0], CustomResource)
        origins = [one.definition for one in rows if isinstance(one, CustomResource)] if is_custom else [system]
        origin: Obj = min(
            (obj["metadata"] for obj in origins if obj), key=lambda meta: meta["creationTimestamp"], default={}
        )
        created = origin.get("creationTimestamp")
        yield {
            "kind": row.kind,
            "apiVersion": row.api_version,
            "metadata": {
                "name": name,
                "uid": str(uuid5(NAMESPACE_URL, f"{origin.get('uid')}/{name}")),
                "resourceVersion": origin.get("resourceVersion", "1"),
                "creationTimestamp": created,
                "labels": {AUTOMANAGED: "true" if is_custom else "onstart"},
            },
            "spec": _api_service_spec(rows[0]),
            "status": {"conditions": [new_condition("Available", "True", created or "", *LOCAL)]},
        }


def _api_service_spec(row: Resource) -> Obj:
    if isinstance(row, CustomResource) or row.group == METRICS:
        version_priority = 100
    else:
        version_priority = 30 if row.version == "v2" else 15 if row.group else 1
    return {
        **({"group": row.group} if row.group else {}),
        "version": row.version,
        "groupPriorityMinimum": GROUP_PRIORITIES.get(row.group, CUSTOM_GROUP_PRIORITY),
        "versionPriority": version_priority,
    }


COMPUTED: dict[str, Callable[[Resource, ReadSource], Iterator[Obj]]] = {
    COMPONENT_STATUSES: component_statuses,
    API_SERVICES: api_services,
}
