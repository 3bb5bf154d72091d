"""The default objects of a new cluster, in the order of their creation."""

from collections.abc import Collection, Iterator
from typing import Any

from core.kubernetes.apiserver.access.bootstrap.controllers import CONTROLLERS
from core.kubernetes.apiserver.access.bootstrap.roles import (
    AGGREGATED,
    AGGREGATES,
    BINDINGS,
    EVENTS,
    PATHS,
    ROLES,
    Spec,
)
from core.lib.kube import addons, ingresses
from core.lib.kube.hostpaths import LOCAL_PATH
from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY
from core.lib.kube.storage import CLASSES, CSI_DRIVERS, DISK_DRIVER, WAITS_FOR_CONSUMER
from core.lib.kube.wellknown import (
    API_SERVER_ADDRESS,
    API_SERVER_PORT,
    IS_DEFAULT_CLASS,
    NODE_LEASES,
    SERVICE_CIDRS,
    SERVICE_NAME,
    SERVICE_RANGE,
    SKIP_MIRROR,
)

NAMESPACES = ("default", "kube-system", "kube-public", NODE_LEASES)
BOOTSTRAPPING = {"kubernetes.io/bootstrapping": "rbac-defaults"}
AUTOUPDATE = {"rbac.authorization.kubernetes.io/autoupdate": "true"}
API_SERVICE_IP = "10.96.0.1"

PRIORITIES = (
    ("system-cluster-critical", 2_000_000_000, "Used for system critical pods that must run in the cluster, but can be"
     " moved to another node if necessary."),
    ("system-node-critical", 2_000_001_000, "Used for system critical pods that must not be moved from their current"
     " node."),
)  # fmt: skip

STORAGE_CLASSES: tuple[tuple[str, str, dict[str, str]], ...] = (
    # name, binding mode, annotations
    ("standard", WAITS_FOR_CONSUMER, {IS_DEFAULT_CLASS: "true"}),
    ("standard-immediate", "Immediate", {}),
)


def bootstrap_objects(
    api_address: str = API_SERVER_ADDRESS, *, without: Collection[str] = ()
) -> Iterator[tuple[str, Obj]]:
    """Yield the (resource, object) pairs that a new cluster starts with. Pods reach the API at `api_address`."""
    for resource, obj in _objects(api_address, without):
        if resource in REGISTRY:
            yield resource, obj


def _objects(api_address: str, without: Collection[str]) -> Iterator[tuple[str, Obj]]:
    for name in NAMESPACES:
        yield "namespaces", _object("v1", "Namespace", name)
    yield from _rbac()
    for namespace in NAMESPACES:
        yield "serviceaccounts", _object("v1", "ServiceAccount", "default", namespace=namespace)
    for name in CONTROLLERS:
        yield "serviceaccounts", _object("v1", "ServiceAccount", name, namespace="kube-system")
    for name, value, text in PRIORITIES:
        yield (
            "priorityclasses.scheduling.k8s.io",
            _object("scheduling.k8s.io/v1", "PriorityClass", name)
            | {"value": value, "description": text, "preemptionPolicy": "PreemptLowerPriority"},
        )
    yield from _local_storage() if addons.CLOUD in without else _storage()
    yield from _api_service(api_address)
    if addons.INGRESS in without:
        return
    default = {ingresses.IS_DEFAULT: "true"}
    ingress_class = _object("networking.k8s.io/v1", "IngressClass", ingresses.CLASS_NAME, annotations=default)
    yield ingresses.INGRESS_CLASSES, ingress_class | {"spec": {"controller": ingresses.CONTROLLER}}


def _rbac() -> Iterator[tuple[str, Obj]]:
    roles = ROLES | {f"system:controller:{name}": (*rules, EVENTS) for name, rules in CONTROLLERS.items()}
    for name, specs in roles.items():
        rules = [_rule(spec) for spec in specs]
        if name in PATHS:
            rules.append({"verbs": ["*"] if name == "cluster-admin" else ["get"], "nonResourceURLs": list(PATHS[name])})
        yield _cluster_role(name, {"rules": rules})
    for name, label in AGGREGATED.items():
        selectors = [{"matchLabels": {label: "true"}}]
        yield _cluster_role(name, {"aggregationRule": {"clusterRoleSelectors": selectors}, "rules": []})
    for name, subjects in BINDINGS.items():
        yield _cluster_role_binding(
            name, [{"kind": kind, "apiGroup": "rbac.authorization.k8s.io", "name": who} for kind, who in subjects]
        )
    for name in CONTROLLERS:
        subject = {"kind": "ServiceAccount", "name": name, "namespace": "kube-system"}
        yield _cluster_role_binding(f"system:controller:{name}", [subject])


def _storage() -> Iterator[tuple[str, Obj]]:
    """Yield the simulated CSIDriver and its StorageClasses."""
    driver = {"attachRequired": True, "podInfoOnMount": False, "volumeLifecycleModes": ["Persistent"]}
    yield CSI_DRIVERS, _object("storage.k8s.io/v1", "CSIDriver", DISK_DRIVER) | {"spec": driver}
    for name, mode, annotations in STORAGE_CLASSES:
        found = _object(
            "storage.k8s.io/v1", "StorageClass", name, **({"annotations": annotations} if annotations else {})
        )
        how = {"provisioner": DISK_DRIVER, "reclaimPolicy": "Delete", "volumeBindingMode": mode}
        yield CLASSES, found | how | {"allowVolumeExpansion": True}


def _local_storage() -> Iterator[tuple[str, Obj]]:
    """Yield the default StorageClass of a cluster without a cloud, which uses directories on the nodes, as in kind."""
    found = _object("storage.k8s.io/v1", "StorageClass", "standard", annotations={IS_DEFAULT_CLASS: "true"})
    yield (
        CLASSES,
        found | {"provisioner": LOCAL_PATH, "reclaimPolicy": "Delete", "volumeBindingMode": WAITS_FOR_CONSUMER},
    )


def _api_service(address: str) -> Iterator[tuple[str, Obj]]:
    """Yield the default ServiceCIDR, and the `kubernetes` Service with its endpoints, which no controller manages."""
    yield (
        SERVICE_CIDRS,
        _object("networking.k8s.io/v1", "ServiceCIDR", "kubernetes") | {"spec": {"cidrs": [SERVICE_RANGE]}},
    )
    port = {"name": "https", "protocol": "TCP", "port": API_SERVER_PORT}
    service = _object(
        "v1", "Service", "kubernetes", namespace="default", labels={"component": "apiserver", "provider": "kubernetes"}
    )
    spec: dict[str, Any] = {
        "type": "ClusterIP",
        "clusterIP": API_SERVICE_IP,
        "ports": [{"name": "https", "protocol": "TCP", "port": 443, "targetPort": API_SERVER_PORT}],
        "sessionAffinity": "None",
    }
    yield "services", service | {"spec": spec}
    endpoints = _object("v1", "Endpoints", "kubernetes", namespace="default", labels={SKIP_MIRROR: "true"})
    yield "endpoints", endpoints | {"subsets": [{"addresses": [{"ip": address}], "ports": [port]}]}
    slice_ = _object(
        "discovery.k8s.io/v1",
        "EndpointSlice",
        "kubernetes",
        namespace="default",
        labels={SERVICE_NAME: "kubernetes"},
    )
    yield (
        "endpointslices.discovery.k8s.io",
        slice_
        | {
            "addressType": "IPv4",
            "endpoints": [{"addresses": [address], "conditions": {"ready": True}}],
            "ports": [port],
        },
    )


def _cluster_role(name: str, content: Obj) -> tuple[str, Obj]:
    labels = dict(BOOTSTRAPPING)
    for other in AGGREGATES.get(name, ()):
        labels[AGGREGATED[other]] = "true"
    role = _object("rbac.authorization.k8s.io/v1", "ClusterRole", name, labels=labels, annotations=AUTOUPDATE)
    return "clusterroles.rbac.authorization.k8s.io", role | content


def _cluster_role_binding(role: str, subjects: list[Obj]) -> tuple[str, Obj]:
    binding = _object(
        "rbac.authorization.k8s.io/v1", "ClusterRoleBinding", role, labels=BOOTSTRAPPING, annotations=AUTOUPDATE
    )
    reference = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": role}
    return "clusterrolebindings.rbac.authorization.k8s.io", binding | {"roleRef": reference, "subjects": subjects}


def _rule(spec: Spec) -> Obj:
    verbs, groups, resources = (part.split(",") for part in spec)
    return {"verbs": sorted(verbs), "apiGroups": groups, "resources": sorted(resources)}


def _object(api_version: str, kind: str, name: str, **meta: Any) -> Obj:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **meta}}
