"""Reading a pod: its phase and readiness, what it asks of a node, its class of service.

Reference: kubernetes `pkg/api/v1/pod`, component-helpers `resource/helpers.go`, `pkg/apis/core/v1/helper/qos`.
"""

from collections.abc import Iterable, Iterator
from ipaddress import IPv4Network

from core.lib.kube.checks import Path
from core.lib.kube.objects import Obj, annotations_of, condition, controller_of, is_true, key_of, labels_of
from core.lib.kube.quantities import Amounts, amounts, compare, counts, increase, write_like
from core.lib.kube.remembering import remembered
from core.lib.kube.wellknown import CONFIG_HASH, MIRROR

GUARANTEED, BURSTABLE, BEST_EFFORT = "Guaranteed", "Burstable", "BestEffort"
FINISHED = ("Succeeded", "Failed")
TEMPLATE_HASH = "pod-template-hash"
HUGE_PAGES = "hugepages-"
GRACE_SECONDS = 30
RESIZE_PENDING, RESIZE_IN_PROGRESS, INFEASIBLE = "PodResizePending", "PodResizeInProgress", "Infeasible"
HOSTNAME_MAX = 64  # bytes that Linux allows
ANY_ADDRESS = "0.0.0.0"  # what an absent hostIP means

TEMPLATES: dict[str, tuple[str, ...]] = {
    # workload → where its pod template is
    "podtemplates": ("template",),
    "replicationcontrollers": ("spec", "template"),
    "deployments.apps": ("spec", "template"),
    "replicasets.apps": ("spec", "template"),
    "daemonsets.apps": ("spec", "template"),
    "statefulsets.apps": ("spec", "template"),
    "jobs.batch": ("spec", "template"),
    "cronjobs.batch": ("spec", "jobTemplate", "spec", "template"),
}


def template_of(obj: Obj) -> Obj:
    """Return the `metadata` and `spec` of a workload's Pod template, or of a Pod itself."""
    for field in ("jobTemplate", "template"):
        obj = (obj.get("spec") or {}).get(field) or obj
    return {"metadata": obj.get("metadata") or {}, "spec": obj.get("spec") or {}}


def is_extended(resource: str) -> bool:
    """Whether somebody outside Kubernetes counts it, as `example.com/dongle` (v1helper.IsExtendedResourceName)."""
    domain, slash, _ = resource.partition("/")
    return bool(slash) and "kubernetes.io/" not in resource and not domain.startswith("requests.")


def is_of_pods(resource: str) -> bool:
    """Whether it can be asked for by a pod as a whole, in `spec.resources`."""
    return resource in ("cpu", "memory") or resource.startswith(HUGE_PAGES)


def node_of(pod: Obj) -> str:
    """The node it is bound to; empty while it is to none."""
    return (pod.get("spec") or {}).get("nodeName") or ""


def is_mirror(pod: Obj) -> bool:
    """Return whether a Pod is the copy of a static Pod in the API."""
    return MIRROR in annotations_of(pod)


def is_static(pod: Obj) -> bool:
    """Return whether a kubelet has read the Pod from a file. The API never has such a Pod, only its mirror."""
    return bool(annotations_of(pod).get(CONFIG_HASH) == pod["metadata"]["uid"])


def runtime_uid(pod: Obj) -> str:
    """Return the UID under which the node knows a Pod. For a mirror Pod, that is the static Pod's."""
    return str(annotations_of(pod).get(MIRROR) or pod["metadata"]["uid"])


def phase_of(pod: Obj) -> str:
    """Pending before anybody has reported one."""
    return (pod.get("status") or {}).get("phase") or "Pending"


def is_finished(pod: Obj) -> bool:
    """Whether its containers ended and will not run again."""
    return phase_of(pod) in FINISHED


def is_awaited(pod: Obj) -> bool:
    """Return whether a drain waits until the Pod is gone."""
    owner = controller_of(pod)
    return not (is_finished(pod) or is_mirror(pod) or (owner is not None and owner["kind"] == "DaemonSet"))


def grace_period(spec: Obj) -> int:
    """Seconds that its containers get to end by themselves, when nobody says otherwise."""
    return int(spec.get("terminationGracePeriodSeconds", GRACE_SECONDS))


def is_ready(pod: Obj) -> bool:
    """Whether Services send to it."""
    return is_true(pod, "Ready")


def containers_of(spec: Obj) -> Iterator[Obj]:
    """Init containers, then containers."""
    yield from spec.get("initContainers") or ()
    yield from spec.get("containers") or ()


def container_paths(spec: Obj) -> Iterator[tuple[Path, Obj]]:
    """Yield the same containers, each with its path in the Pod."""
    for group in ("initContainers", "containers"):
        for index, container in enumerate(spec.get(group) or ()):
            yield ("spec", group, index), container


def is_sidecar(container: Obj) -> bool:
    """An init container that keeps running beside the others."""
    return container.get("restartPolicy") == "Always"


def serving_containers(spec: Obj) -> list[Obj]:
    """The containers and then the sidecars: those that run side by side once the pod is initialized."""
    return [*(spec.get("containers") or ()), *filter(is_sidecar, spec.get("initContainers") or ())]


def container_statuses(pod: Obj) -> dict[str, Obj]:
    """Return the statuses of a Pod's init containers and regular containers, by name."""
    status = pod.get("status") or {}
    lists = (status.get("initContainerStatuses") or (), status.get("containerStatuses") or ())
    return {state["name"]: state for found in lists for state in found}


def lasting_containers(pod: Obj) -> list[tuple[Obj, Obj]]:
    """Those that run as long as the pod does, sidecars first, each with the state that was reported of it or `{}`."""
    spec = pod.get("spec") or {}
    states = container_statuses(pod)
    lasting = [*filter(is_sidecar, spec.get("initContainers") or ()), *(spec.get("containers") or ())]
    return [(container, states.get(container["name"], {})) for container in lasting]


def resources_of(spec: Obj, field: str = "requests") -> Amounts:
    """What a pod takes (`requests`) or may take (`limits`).

    Containers and sidecars add up. Init containers run one after another before them, so the largest of them, beside the
    sidecars already started, counts if it is more. What the spec says for the pod as a whole (`spec.resources`) counts
    instead of all that. The sandbox's overhead comes on top.
    """
    running: Amounts = {}
    for container in spec.get("containers") or ():
        increase(running, _listed(container, field))
    sidecars: Amounts = {}
    starting: Amounts = {}
    for container in spec.get("initContainers") or ():
        listed = _listed(container, field)
        if is_sidecar(container):
            increase(running, listed)
            increase(sidecars, listed)
            _raise(starting, sidecars)
        else:
            increase(listed, sidecars)
            _raise(starting, listed)
    _raise(running, starting)
    running |= _listed(spec, field)
    overhead = amounts(spec.get("overhead"))
    if overhead:
        increase(running, overhead if field == "requests" else {n: v for n, v in overhead.items() if n in running})
    return running


def written_requests(spec: Obj) -> dict[str, str]:
    """What its containers request together."""
    containers = {kind: spec.get(kind) for kind in ("containers", "initContainers")}
    return as_written(resources_of(containers), containers)


def as_written(together: Amounts, spec: Obj, field: str = "requests") -> dict[str, str]:
    """Sums over a pod, each in the units of the first that asks for it, and there of its `field`."""
    units: dict[str, str] = {}
    for each in (*containers_of(spec), spec):
        resources = each.get("resources") or {}
        for side in (field, "requests", "limits"):
            for name, quantity in (resources.get(side) or {}).items():
                units.setdefault(name, quantity)
    return {name: write_like(value, units.get(name, "0")) for name, value in together.items()}


def requests_of(pod: Obj) -> dict[str, int]:
    """What the pod asks of a node, in the units nodes count in: thousandths of a core, bytes, pieces."""
    return counts(resources_of(pod.get("spec") or {}))


def is_updated(pod: Obj) -> bool:
    """Return whether the Pod's spec has changed since its creation. Only such a Pod can have been resized."""
    return "metadata" in pod and bool(pod["metadata"].get("generation", 1) > 1)


def reserved_for(pod: Obj, field: str = "requests") -> Amounts:
    """Like `resources_of`, but during a resize the largest of the desired, allocated and applied amounts.

    An infeasible resize reserves nothing.
    """
    desired = resources_of(pod.get("spec") or {}, field)
    if not is_updated(pod) or "resources" not in (status := pod.get("status") or {}):
        return desired
    reserved = _listed(status, field)
    if field == "requests":
        _raise(reserved, amounts(status.get("allocatedResources")))
    if (condition(pod, RESIZE_PENDING) or {}).get("reason") != INFEASIBLE:
        _raise(reserved, desired)
    return reserved


def held_by(pod: Obj) -> Amounts:
    """What the pod takes of its node now: what it requests, and nothing once it has ended."""
    return {} if is_finished(pod) else reserved_for(pod)


def qos_class(spec: Obj) -> str:
    """Guaranteed when every container is limited to the cpu and memory it requests, BestEffort when none says anything.

    Pod-level resources count instead of the containers'.
    """
    is_guaranteed, is_any = True, False
    for container in (spec,) if spec.get("resources") else containers_of(spec):
        resources = container.get("resources") or {}
        limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
        for name in ("cpu", "memory"):
            limit, request = limits.get(name), requests.get(name, limits.get(name))
            is_any = is_any or limit is not None or request is not None
            if limit is None or request is None or compare(limit, request):
                is_guaranteed = False
    if not is_any:
        return BEST_EFFORT
    return GUARANTEED if is_guaranteed else BURSTABLE


def host_ports(spec: Obj) -> list[tuple[str, str, int]]:
    """(address, protocol, port) on the node that the pod wants for itself."""
    return [
        (port.get("hostIP") or ANY_ADDRESS, port.get("protocol", "TCP"), port["hostPort"])
        for container in serving_containers(spec)
        for port in container.get("ports") or ()
        if port.get("hostPort")
    ]


def _listed(container: Obj, field: str) -> Amounts:
    return amounts((container.get("resources") or {}).get(field))


def _raise(into: Amounts, other: Amounts) -> None:
    for name, value in other.items():
        into[name] = max(into.get(name, value), value)


def workload_of(pod: Obj) -> str:
    """Return the workload of a Pod as `Kind/namespace/name`, or the Pod itself if it has none. It reads no ReplicaSet."""
    key, owner = key_of(pod), controller_of(pod)
    if owner is None or owner["kind"] == "Node":
        return f"Pod/{key}"
    if "/" in owner["kind"] or "/" in owner["name"]:  # the API accepts such a reference, but it names no object
        return f"Pod/{key}"
    deployment, _, suffix = owner["name"].rpartition("-")
    if owner["kind"] == "ReplicaSet" and suffix == labels_of(pod).get(TEMPLATE_HASH):
        return f"Deployment/{key.namespace}/{deployment}"
    return f"{owner['kind']}/{key.namespace}/{owner['name']}"


def with_current_account(template: Obj) -> Obj:
    """Return a template whose `serviceAccount` equals `serviceAccountName`. In data from 0.2.0, they can differ."""
    spec = template.get("spec") or {}
    if "serviceAccountName" not in spec or "serviceAccount" not in spec:
        return template
    return template | {"spec": spec | {"serviceAccount": spec["serviceAccountName"]}}


def pod_cidrs(node_spec: Obj) -> list[str]:
    """Return all Pod CIDRs of a Node. As in Kubernetes, `podCIDR` wins if it differs from the first of `podCIDRs`."""
    first, ranges = node_spec.get("podCIDR"), node_spec.get("podCIDRs") or []
    return [first] if first and ranges[:1] != [first] else ranges


def pod_cidr(node: Obj | None) -> str:
    """Return a Node's Pod CIDR. It is empty until one is assigned, and for IPv6, which the simulated network lacks."""
    cidr: str = ((node or {}).get("spec") or {}).get("podCIDR") or ""
    return _ipv4_range(cidr)


@remembered(8192)
def _ipv4_range(cidr: str) -> str:
    try:
        return str(IPv4Network(cidr, strict=False))  # a client may write an address in the range, as in 10.9.0.5/24
    except ValueError:
        return ""


def address_count(cidr: str) -> int:
    """Return how many Pods a node's range can hold: all but its network, gateway and broadcast addresses."""
    return max(0, (1 << (32 - int(cidr.partition("/")[2]))) - 3) if cidr else 0


def address_holders(pods: Iterable[Obj]) -> list[Obj]:
    """Return the Pods that use an address from their node's range."""
    active = (pod for pod in pods if not is_finished(pod))
    return [pod for pod in active if pod["status"].get("podIP") and not pod["spec"].get("hostNetwork")]
