"""Serves get and list for metrics.k8s.io: the current usage of nodes and Pods, for `kubectl top` and the autoscaler.

In a real cluster, metrics-server scrapes every kubelet each 15 s, and the API server proxies to it. Simplified: the
kubelets are queried on demand. An unreachable node has no metrics, and neither has a Pod until each of its containers
has run for a whole window. Reference: metrics-server `pkg/api/pod.go`, `pkg/api/node.go`.
"""

from collections.abc import Iterable, Iterator
from decimal import Decimal

from core.kubernetes.apiserver.store import aggregation, listing
from core.kubernetes.apiserver.store.listing import ReadSource
from core.lib.kube.apiservices import METRICS_SERVICE
from core.lib.kube.consumption import METRICS, WINDOW, Used
from core.lib.kube.errors import NotFound, not_found
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.pods import lasting_containers, node_of, phase_of, runtime_uid
from core.lib.kube.quantities import write, write_size
from core.lib.kube.requests import Request
from core.lib.kube.resources import API_SERVICES, REGISTRY, Resource
from core.lib.kube.times import timestamp


def get(row: Resource, request: Request, view: ReadSource) -> Obj:
    """Return the metrics of one node or Pod. Raises NotFound if it does not exist, or has no metrics yet."""
    _check_served(view)
    found = view.find(row.plural, request.namespace, request.name)
    if found is None:
        raise not_found(row.plural, request.name)
    metrics = next(_measured(row, [found], view), None)
    if metrics is None:
        named = f"{request.namespace}/{request.name}" if row.namespaced else request.name
        raise not_found(f"{row.singular}.{row.group}", named)
    return metrics


def list_metrics(row: Resource, request: Request, view: ReadSource) -> Obj:
    """Return the metrics of the nodes or Pods that match the request's selectors."""
    _check_served(view)
    matches = listing.predicate(REGISTRY[row.plural], request)
    chosen = [obj for obj in view.all(row.plural, request.namespace) if matches is None or matches(obj)]
    chosen.sort(key=lambda obj: listing.order(row, obj))
    items = list(_measured(row, chosen, view))
    return {"kind": f"{row.kind}List", "apiVersion": row.api_version, "metadata": {}, "items": items}


def _check_served(view: ReadSource) -> None:
    if view.find(API_SERVICES, "", METRICS_SERVICE) is not None:
        aggregation.check_served(view.cache, METRICS, "v1beta1")
    elif view.kubelets is not None and not view.kubelets.has_metrics_server():
        raise NotFound


def _measured(row: Resource, chosen: list[Obj], view: ReadSource) -> Iterator[Obj]:
    return (_of_pods if row.namespaced else _of_nodes)(row, chosen, view)


def _of_nodes(row: Resource, nodes: Iterable[Obj], view: ReadSource) -> Iterator[Obj]:
    names = [node["metadata"]["name"] for node in nodes]
    uses = view.kubelets.uses(names) if view.kubelets is not None else {}
    for node, name in zip(nodes, names, strict=True):
        if name in uses:
            yield _metrics(row, node, uses[name].at) | {"usage": _written(uses[name].whole)}


def _of_pods(row: Resource, pods: Iterable[Obj], view: ReadSource) -> Iterator[Obj]:
    running = [pod for pod in pods if phase_of(pod) == "Running"]
    uses = view.kubelets.uses({node_of(pod) for pod in running}) if view.kubelets is not None else {}
    for pod in running:
        use = uses.get(node_of(pod))
        known = use.pods.get(runtime_uid(pod), {}) if use is not None else {}
        names = [container["name"] for container, _ in lasting_containers(pod)]
        if use is not None and all(name in known for name in names):
            containers = [{"name": name, "usage": _written(known[name])} for name in names]
            yield _metrics(row, pod, use.at) | {"containers": containers}


def _metrics(row: Resource, obj: Obj, at: float) -> Obj:
    """Return the common fields of a NodeMetrics or PodMetrics object, with the labels of the node or Pod."""
    meta = obj["metadata"]
    named = {name: meta[name] for name in ("name", "namespace") if name in meta}
    if labels := labels_of(obj):
        named["labels"] = labels
    moment = timestamp(at)
    return {
        "kind": row.kind,
        "apiVersion": row.api_version,
        "metadata": {**named, "creationTimestamp": moment},
        "timestamp": moment,
        "window": f"{WINDOW:g}s",
    }


def _written(used: Used) -> dict[str, str]:
    return {"cpu": write(Decimal(str(used.cpu_millis)) / 1000), "memory": write_size(used.memory_bytes)}
