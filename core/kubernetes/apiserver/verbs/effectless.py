"""Warns about fields that the simulator stores but ignores. docs/reference/differences.md lists them too.

A learner cannot tell an ignored field from a mistake, so each has a row here. A test walks the schemas of Pods, Services
and the workloads, and requires a row or a test of its effect for every field. Only external clients get the warnings.
"""

from collections.abc import Iterator
from functools import cache
from typing import Any, NamedTuple

from core.lib.apimachinery.validation.pods.probes import PROBES
from core.lib.apimachinery.validation.services import HINTS, TOPOLOGY
from core.lib.apimachinery.warnings.cluster import MOUNTABLE_SECRETS
from core.lib.kube.apiservices import METRICS_SERVICE, NOT_PROXIED
from core.lib.kube.ingress_annotations import invalid_names
from core.lib.kube.ingresses import ANNOTATION_PREFIX, ANNOTATIONS, INGRESS_CLASSES, INGRESSES
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.pods import TEMPLATES, pod_cidr
from core.lib.kube.resources import API_SERVICES
from core.lib.kube.webhooks import WEBHOOK_CONFIGURATIONS
from core.lib.language import noted

WHOLE = noted("{kind} is stored but has no effect in this simulator: {why}")
FIELD = noted("{path} is stored but has no effect in this simulator: {why}")
BAD_ANNOTATION = "annotation {name} contains invalid value"


class Silent(NamedTuple):
    """A field that the simulator ignores, and the reason. An empty path means the whole kind, and `*` every list item.

    unless   the values that need no warning
    """

    resource: str
    path: tuple[str, ...]
    why: str
    unless: tuple[Any, ...] = ({},)


NO_CONTROLLER = noted("no controller in this cluster acts on it")
SIMULATED_TLS = noted("TLS is simulated: a webhook server that loads no certificate matches every valid caBundle")
NO_ADAPTER = noted(
    "this simulator has no metrics adapter, so the autoscaler cannot read a Pods, Object or External metric, "
    "and cannot scale to zero"
)
NO_FILES = noted("the contents of this volume type are not simulated")
NO_MOUNTS = noted("simulated containers do not create mounts")
NO_ATTRIBUTES = noted("simulated disks have no modifiable attributes")
NO_TOPOLOGY = noted("topology-aware routing is not simulated")
NO_HOST = noted("simulated nodes do not have this feature")

AUTOSCALERS = "horizontalpodautoscalers.autoscaling"
ADAPTER_METRICS = ("Pods", "Object", "External")

FOREIGN_VOLUMES = (
    *("awsElasticBlockStore", "azureDisk", "azureFile", "cephfs", "cinder", "csi", "fc", "flexVolume", "flocker"),
    *("gcePersistentDisk", "gitRepo", "glusterfs", "iscsi", "photonPersistentDisk", "portworxVolume", "quobyte"),
    *("rbd", "scaleIO", "storageos", "vsphereVolume"),
)

KINDS = tuple(
    Silent(resource, (), why)
    for resource, why in (
        ("csistoragecapacities.storage.k8s.io", noted("storage capacity is unlimited")),
        ("volumeattributesclasses.storage.k8s.io", NO_ATTRIBUTES),
    )
)

CLAIM = tuple(
    Silent("persistentvolumeclaims", ("spec", *path.split(".")), why)
    for why, paths in (
        (
            noted("a new volume starts empty, because clones and snapshots are not simulated"),
            ("dataSource", "dataSourceRef"),
        ),
        (NO_ATTRIBUTES, ("volumeAttributesClassName",)),
        (noted("a volume gets the requested size"), ("resources.limits",)),
    )
    for path in paths
)

CONTAINER_LISTS = ("containers", "initContainers", "ephemeralContainers")
PROTOCOLS = (
    *(f"containers.*.{handler}.httpGet.protocol" for handler in (*PROBES, "lifecycle.postStart", "lifecycle.preStop")),
    *(f"containers.*.{probe}.grpc.mode" for probe in PROBES),
)
PROJECTED, FILE_SOURCES = "volumes.*.projected.sources.*", ("configMap", "downwardAPI", "secret")
OWNERS = (
    *(f"volumes.*.{kind}.defaultUser" for kind in (*FILE_SOURCES, "projected")),
    *(f"{parent}.{kind}.items.*.user" for parent in ("volumes.*", PROJECTED) for kind in FILE_SOURCES),
    f"{PROJECTED}.serviceAccountToken.user",
)

POD = tuple(
    Silent("pods", ("spec", *path.split(".")), why)
    for why, paths in (
        (NO_HOST, ("securityContext.seLinuxOptions", "containers.*.securityContext.seLinuxOptions")),
        (NO_HOST, (*PROTOCOLS, *OWNERS, "volumes.*.emptyDir.mode")),
        (NO_FILES, (f"{PROJECTED}.clusterTrustBundle", f"{PROJECTED}.podCertificate")),
        (NO_MOUNTS, ("containers.*.volumeMounts.*.mountPropagation",)),
        (NO_MOUNTS, ("containers.*.volumeMounts.*.bindMountOptions",)),
        (NO_HOST, ("securityContext.windowsOptions", "hostUsers")),
        (NO_HOST, ("containers.*.securityContext.windowsOptions", "containers.*.securityContext.procMount")),
        (noted("devices are not simulated"), ("resourceClaims", "resources.claims", "containers.*.resources.claims")),
        (noted("gang scheduling is not simulated"), ("schedulingGroup",)),
        (NO_HOST, ("securityContext.seLinuxChangePolicy",)),
        (noted("eviction does not consult other components first"), ("evictionResponders",)),
        (noted("environment files are not read"), ("containers.*.env.*.valueFrom.fileKeyRef",)),
        (NO_FILES, tuple(f"volumes.*.{kind}" for kind in FOREIGN_VOLUMES)),
    )
    for path in paths
)

DRIVER_DEFAULTS = (False, "ReadWriteOnceWithFSType", ["Persistent"])
STORAGE = (
    *(
        Silent("persistentvolumes", ("spec", kind), NO_FILES)
        for kind in FOREIGN_VOLUMES
        if kind not in ("csi", "gitRepo")
    ),
    *(
        Silent("persistentvolumes", ("spec", "csi", name), noted("simulated disks use no parameters or Secrets"))
        for name in (
            *("controllerExpandSecretRef", "controllerPublishSecretRef", "nodeExpandSecretRef", "nodePublishSecretRef"),
            *("nodeStageSecretRef", "volumeAttributes"),
        )
    ),
    Silent("persistentvolumes", ("spec", "volumeAttributesClassName"), NO_ATTRIBUTES),
    *(
        Silent(
            "csidrivers.storage.k8s.io",
            ("spec", name),
            noted("only the `attachRequired` field of a CSIDriver is used"),
            unless=DRIVER_DEFAULTS,
        )
        for name in (
            *("fsGroupPolicy", "nodeAllocatableUpdatePeriodSeconds", "podInfoOnMount", "preventPodSchedulingIfMissing"),
            *("requiresRepublish", "seLinuxMount", "serviceAccountTokenInSecrets", "storageCapacity", "tokenRequests"),
            "volumeLifecycleModes",
        )
    ),
    Silent(
        "volumeattachments.storage.k8s.io",
        ("spec", "source", "inlineVolumeSpec"),
        noted("only named PersistentVolumes are attached"),
    ),
)

OTHERS = (
    Silent(
        "pods",
        ("spec", "containers", "*", "restartPolicyRules", "*", "action"),
        noted("RestartAllContainers restarts only the container that exited"),
        unless=("Restart",),
    ),
    Silent("services", ("spec", "healthCheckNodePort"), noted("kube-proxy does not serve health checks")),
    Silent(INGRESS_CLASSES, ("spec", "parameters"), noted("the simulated ingress controller has no parameters")),
    Silent(
        "services",
        ("spec", "loadBalancerSourceRanges"),
        noted("the simulated load balancer accepts traffic from any source"),
    ),
    Silent("services", ("spec", "trafficDistribution"), NO_TOPOLOGY),
    Silent("services", ("metadata", "annotations", TOPOLOGY), NO_TOPOLOGY, ("Disabled",)),
    Silent("services", ("metadata", "annotations", HINTS), NO_TOPOLOGY, ("Disabled", "disabled")),
    Silent("endpointslices.discovery.k8s.io", ("endpoints", "*", "hints"), NO_TOPOLOGY),
    Silent(
        "serviceaccounts",
        ("metadata", "annotations", MOUNTABLE_SECRETS),
        noted("a Pod can use every Secret of its namespace"),
        unless=("false",),
    ),
    Silent("jobs.batch", ("spec", "scheduling"), noted("gang scheduling is not simulated")),
    Silent("cronjobs.batch", ("spec", "jobTemplate", "spec", "scheduling"), noted("gang scheduling is not simulated")),
    Silent("nodes", ("spec", "configSource"), noted("kubelet configuration is not simulated")),
    Silent("nodes", ("spec", "podPreemptionPolicy"), NO_CONTROLLER),
)

IPV6_POD_CIDR = Silent("nodes", ("spec", "podCIDR"), noted("the simulated network is IPv4 only"), unless=("",))

CLAIM_TEMPLATES = {
    "pods": ("spec", "volumes", "*", "ephemeral", "volumeClaimTemplate"),
    "statefulsets.apps": ("spec", "volumeClaimTemplates", "*"),
}

TABLE = (*KINDS, *POD, *CLAIM, *STORAGE, *OTHERS)


def rows_of(resource: str) -> tuple[Silent, ...]:
    """Return the ignored fields of a resource, including those in a workload's Pod template."""
    return BY_RESOURCE.get(resource, ())


def _by_resource() -> dict[str, tuple[Silent, ...]]:
    names = {row.resource for row in TABLE} | TEMPLATES.keys()
    return {name: tuple(_rows(name)) for name in names}


def _rows(resource: str) -> Iterator[Silent]:
    for row in (row for row in TABLE if row.resource == resource):
        if row.path[:2] == ("spec", "containers"):
            yield from (row._replace(path=("spec", name, *row.path[2:])) for name in CONTAINER_LISTS)
        else:
            yield row
    for templates, kind in ((TEMPLATES, "pods"), (CLAIM_TEMPLATES, "persistentvolumeclaims")):
        if resource in templates:
            yield from (row._replace(resource=resource, path=(*templates[resource], *row.path)) for row in _rows(kind))


BY_RESOURCE = _by_resource()


@cache
def _tree_of(resource: str) -> Obj:
    """Return the paths of a resource's rows as nested dicts. The key "" holds a row's index."""
    tree: Obj = {}
    for index, row in enumerate(rows_of(resource)):
        node = tree
        for step in row.path:
            node = node.setdefault(step, {})
        node[""] = index
    return tree


def _present(value: Any, tree: Obj) -> Iterator[int]:
    """Yield the index of each row whose path exists in `value`."""
    if "" in tree:
        yield tree[""]
    elif isinstance(value, dict):
        for name in tree.keys() & value.keys():
            yield from _present(value[name], tree[name])
    elif isinstance(value, list) and "*" in tree:
        for item in value:
            yield from _present(item, tree["*"])


def _values(obj: Obj | None, row: Silent) -> list[Any]:
    return [value for value in _found(obj, row.path) if value not in row.unless]


def no_effect_warnings(resource: str, new: Obj, old: Obj | None) -> list[str]:
    """Return a warning for each field of `new` that the simulator ignores, unless it is unchanged from `old`."""
    sentences = []
    present = set(_present(new, _tree_of(resource))) if resource in BY_RESOURCE else ()
    rows = [rows_of(resource)[index] for index in sorted(present)]
    if resource == INGRESSES:
        rows += _ingress_annotations(new)
    if resource == "nodes" and not pod_cidr(new):
        rows.append(IPV6_POD_CIDR)  # a Node without the field gets no warning
    for row in rows:
        if not row.path:
            if old is None or {**old, "metadata": None, "status": None} != {**new, "metadata": None, "status": None}:
                sentences.append(WHOLE.format(kind=new.get("kind", resource), why=row.why))
        elif (found := _values(new, row)) and found != _values(old, row):
            sentences.append(FIELD.format(path=shown(row.path), why=row.why))
    if resource in WEBHOOK_CONFIGURATIONS and _has_ca_bundle(new) and not _has_ca_bundle(old):
        sentences.append(SIMULATED_TLS)
    if resource == AUTOSCALERS and _needs_adapter(new) and (old is None or old["spec"] != new["spec"]):
        sentences.append(NO_ADAPTER)
    if resource == API_SERVICES and new["metadata"].get("name") != METRICS_SERVICE and old is None:
        sentences += [NOT_PROXIED for _ in _found(new, ("spec", "service"))]
    if resource == INGRESSES:
        sentences += [BAD_ANNOTATION.format(name=ANNOTATION_PREFIX + name) for name in invalid_names(new)]
    return sentences


def for_failed_request(warnings: list[str]) -> list[str]:
    """Return the warnings without those that say that something is stored."""
    stored = FIELD.format(path="", why="")
    return [each for each in warnings if stored not in each]


def _has_ca_bundle(configuration: Obj | None) -> bool:
    return any("caBundle" in client for client in _found(configuration, ("webhooks", "*", "clientConfig")))


def _needs_adapter(autoscaler: Obj) -> bool:
    return any(kind in ADAPTER_METRICS for kind in _found(autoscaler, ("spec", "metrics", "*", "type")))


def _ingress_annotations(obj: Obj) -> Iterator[Silent]:
    for name in annotations_of(obj):
        if name.startswith(ANNOTATION_PREFIX) and name not in ANNOTATIONS:
            why = noted("the simulated ingress controller does not read this annotation")
            yield Silent(INGRESSES, ("metadata", "annotations", name), why)


def _found(value: Any, path: tuple[str, ...]) -> Iterator[Any]:
    """Yield the values at a field path, in which `*` matches every list item. Missing fields yield nothing."""
    if not path:
        yield value
    elif path[0] == "*":
        for item in value if isinstance(value, list) else ():
            yield from _found(item, path[1:])
    elif isinstance(value, dict) and path[0] in value:
        yield from _found(value[path[0]], path[1:])


def shown(path: tuple[str, ...]) -> str:
    """Format a field path, such as `spec.containers[*].volumeDevices` or `metadata.annotations[example.com/a]`."""
    text = ""
    for step in path:
        text += "[*]" if step == "*" else f"[{step}]" if "." in step else f".{step}" if text else step
    return text
