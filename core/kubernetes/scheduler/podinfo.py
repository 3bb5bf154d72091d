"""The scheduler's summary of a Pod, with the values that plugins need computed in advance."""

from dataclasses import dataclass
from typing import Any

import orjson

from core.kubernetes.scheduler.affinity import PodAffinity, pod_affinity
from core.kubernetes.scheduler.resources import PodRequests, pod_requests, requests_in_resize
from core.lib.kube import unreadable
from core.lib.kube.nodeselectors import NodeTerm, node_terms, preferred_node_terms
from core.lib.kube.objects import Obj, is_deleting, key_of, labels_of
from core.lib.kube.packing import packed
from core.lib.kube.pods import containers_of, host_ports, is_updated
from core.lib.kube.remembering import remembered
from core.lib.kube.storage import by_claim

TEMPLATE_MAX = 16_384  # bytes of JSON of a template that is kept

HostPort = tuple[str, str, int]  # address on the host, protocol, port


@dataclass(slots=True, eq=False)
class PodInfo:
    """A Pod with its precomputed requests, host ports, tolerations and affinity terms."""

    pod: Obj
    key: str
    uid: str
    namespace: str
    labels: dict[str, str]
    priority: int
    demand: PodRequests
    host_ports: tuple[HostPort, ...]
    tolerations: list[dict[str, Any]]
    node_selector: tuple[tuple[str, str], ...]
    node_required: tuple[NodeTerm, ...] | None
    node_preferred: tuple[NodeTerm, ...]
    affinity: PodAffinity | None
    images: tuple[str, ...]
    claims: tuple[str, ...] = ()  # `namespace/name`
    terminating: bool = False
    is_partial: bool = False  # see `partial_info`

    @property
    def spec(self) -> Obj:
        """The Pod's full spec, for the fields that are not precomputed."""
        spec: Obj = self.pod["spec"]
        return spec

    def __repr__(self) -> str:
        return f"PodInfo({self.key})"


@dataclass(frozen=True, slots=True)
class Template:
    """The requests, host ports and images of a Pod spec, which all Pods of one template share."""

    demand: PodRequests
    host_ports: tuple[HostPort, ...]
    images: tuple[str, ...]


def pod_info(pod: Obj) -> PodInfo:
    """Build the `PodInfo` of a Pod. The expensive parts are cached for each Pod template."""
    meta, spec = pod["metadata"], pod["spec"]
    key = key_of(pod)
    affinity = spec.get("affinity") or {}
    node_affinity = affinity.get("nodeAffinity") or {}
    required = node_affinity.get("requiredDuringSchedulingIgnoredDuringExecution")
    fields = [[_relevant_fields(each) for each in spec.get(name) or ()] for name in ("containers", "initContainers")]
    template = _template(packed([*fields, spec.get("overhead"), spec.get("resources")]))
    return PodInfo(
        pod=pod,
        key=str(key),
        uid=meta.get("uid", ""),
        namespace=key.namespace,
        labels=labels_of(pod),
        priority=spec.get("priority") or 0,
        demand=requests_in_resize(pod, template.demand) if is_updated(pod) else template.demand,
        host_ports=template.host_ports,
        tolerations=spec.get("tolerations") or [],
        node_selector=tuple((spec.get("nodeSelector") or {}).items()),
        node_required=None if required is None else node_terms(required["nodeSelectorTerms"]),
        node_preferred=preferred_node_terms(node_affinity.get("preferredDuringSchedulingIgnoredDuringExecution") or ()),
        affinity=pod_affinity(key.namespace, affinity),
        images=template.images,
        claims=tuple(by_claim(pod)),
        terminating=is_deleting(pod),
    )


def partial_info(pod: Obj) -> PodInfo:
    """Build the `PodInfo` of an assigned Pod for which `pod_info` fails. It has only what keeps its room on the node."""
    key, spec = key_of(pod), pod["spec"]
    return PodInfo(
        pod=pod,
        key=str(key),
        uid=pod["metadata"]["uid"],
        namespace=key.namespace,
        labels=labels_of(pod),
        priority=spec.get("priority") or 0,
        demand=pod_requests(spec),
        host_ports=(),
        tolerations=[],
        node_selector=(),
        node_required=None,
        node_preferred=(),
        affinity=None,
        images=(),
        is_partial=True,
    )


def assigned_info(pod: Obj) -> PodInfo:
    """Build the `PodInfo` of an assigned Pod. If it is unreadable, its requests still count, as they do for the kubelet."""
    try:
        return pod_info(pod)
    except Exception as error:
        unreadable.report(error, pod)
        return partial_info(pod)


def _relevant_fields(container: Obj) -> Obj:
    """Return the fields of a container that affect scheduling. They are equal for all Pods of one template."""
    return {name: container[name] for name in ("image", "ports", "resources", "restartPolicy") if name in container}


@remembered(1024, TEMPLATE_MAX)
def _template(text: bytes) -> Template:
    containers, init_containers, overhead, resources = orjson.loads(text)
    spec = {"containers": containers, "initContainers": init_containers, "overhead": overhead, "resources": resources}
    return Template(pod_requests(spec), tuple(host_ports(spec)), tuple(each["image"] for each in containers_of(spec)))
