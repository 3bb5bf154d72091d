"""Lists a cluster's objects, tells the user's from the system's, and finds those that subjects name."""

from collections.abc import Iterable, Iterator, Sequence
from fnmatch import fnmatchcase

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Address
from core.analysis.why.subjects import PANELS, address_of
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.web.dashboard.feed.compact import COMPACT
from core.web.dashboard.feed.custom import is_custom

SYSTEM_NAMESPACES = ("kube-system", "kube-public", "kube-node-lease")
SYSTEM_PREFIXES = ("system:", "kubeadm:", "system-")  # of cluster-scoped objects
SYSTEM_PLURALS = frozenset(
    {
        *("apiservices", "controllerrevisions", "csidrivers", "csinodes", "endpoints", "endpointslices"),
        *("ipaddresses", "leases", "namespaces", "nodes", "servicecidrs", "volumeattachments"),
    }
)
SYSTEM_NAMES = {
    "configmaps": (ROOT_CA,),
    "gatewayclasses": ("simulated",),
    "ingressclasses": ("simulated",),
    "serviceaccounts": ("default",),
    "services": ("kubernetes",),
    "storageclasses": ("standard", "standard-immediate"),
}
BOXES = {
    "services/": ("service/*",),
    "volumes/": ("claim/*", "volume/*"),
    "workloads/": tuple(f"object/{name}/*" for name in ("d*.apps", "statefulsets.apps", "*.batch")),
}
"""The boxes of the Cluster view, and their contents."""
RESOURCES = {word: resource for resource, word in PANELS.items()}


def objects_of(view: ClusterView) -> dict[Address, Obj]:
    """Return all objects except Events."""
    rows = view.registry.by_name.items()
    resources = [name for name, row in rows if row.is_stored and not row.stored_as and name != "events"]
    return {(resource, *key_of(obj)): obj for resource in resources for obj in view.objects.all(resource)}


def is_system(address: Address, obj: Obj, shown_namespace: str = "") -> bool:
    """Return whether the cluster creates the object for its own use. Pass a system namespace to see its workloads."""
    resource, namespace, name = address
    plural = resource.partition(".")[0]
    if plural in SYSTEM_PLURALS or name in SYSTEM_NAMES.get(plural, ()) or release_status(obj) == "superseded":
        return True
    if namespace:
        return namespace in SYSTEM_NAMESPACES and namespace != shown_namespace
    return name.startswith(SYSTEM_PREFIXES) or name.endswith(".k8s.io") or BOOTSTRAPPING.keys() <= labels_of(obj).keys()


def is_in_feed(address: Address) -> bool:
    """Return whether the feed has objects of this kind."""
    return address[0] in COMPACT or is_custom(address[0])


def release_status(obj: Obj) -> str:
    """Return the status of the Helm revision that a Secret stores, or an empty string for any other object."""
    return labels_of(obj).get("status", "unknown") if obj.get("type") == "helm.sh/release.v1" else ""


def subject_of(address: Address) -> str:
    """Return the subject of an object's panel."""
    return address_of(address[0], Key(*address[1:]))


def path_of(address: Address) -> str:
    """Return `resource/namespace/name`, or `resource/name`."""
    return "/".join(filter(None, address))


def path_patterns(subjects: Iterable[str]) -> Iterator[str]:
    """Yield the subjects that can name objects, as patterns for `path_of`."""
    for subject in subjects:
        word, _, rest = subject.partition("#")[0].partition("/")
        if subject in BOXES:
            yield from path_patterns(BOXES[subject])
        elif word in ("container", "tunnel"):
            yield "/".join(["pods", *rest.split("/")[:2]])
        elif word == "object":
            yield rest
        elif word in RESOURCES:
            yield f"{RESOURCES[word]}/{rest}"


def matching(objects: dict[Address, Obj], pattern: str) -> Sequence[Address]:
    """Return the objects that match. A wildcard finds system objects only if it finds no others."""
    found = [address for address in objects if fnmatchcase(path_of(address), pattern)]
    return [address for address in found if not is_system(address, objects[address])] or found
