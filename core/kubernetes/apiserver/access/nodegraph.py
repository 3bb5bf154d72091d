"""Which objects a node is related to: its pods, and what those pods reference.

    node ← pod ← Secret, ConfigMap, ServiceAccount
    node ← pod ← claim ← volume ← Secret
    node ← VolumeAttachment

Kubernetes keeps these edges in a graph. Here a query reads them from the watch cache, so a pod update costs nothing.
Reference: plugin/pkg/auth/authorizer/node/graph.go, pkg/api/v1/pod/util.go, pkg/api/v1/persistentvolume/util.go.
"""

from collections.abc import Callable, Iterable, Iterator

from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.pods import containers_of, node_of
from core.lib.kube.storage import ATTACHMENTS, CLAIMS, VOLUMES, claimed_by, claims_of
from core.lib.kube.wellknown import MIRROR

MOUNT_SECRETS = ("secretRef", "nodePublishSecretRef", "nodeStageSecretRef", "nodeExpandSecretRef")
"""The fields of a volume source that name a Secret for the kubelet. Secrets for the CSI controller are not among them."""


def is_related(cache: WatchCache, node: str, resource: str, namespace: str, name: str) -> bool:
    """Whether the node needs this object. The object does not have to exist: a kubelet waits for a missing Secret."""
    if resource == "pods":
        return node_of(cache.get(resource, namespace, name) or {}) == node
    if resource == ATTACHMENTS:
        attachment = cache.get(resource, namespace, name)
        return attachment is not None and attachment["spec"]["nodeName"] == node
    if resource == VOLUMES:
        volume = cache.get(resource, namespace, name)
        return volume is not None and _uses_volume(cache, node, volume)
    if _is_referenced(cache, node, resource, namespace, name):
        return True
    return resource == "secrets" and any(
        (namespace, name) in _volume_secrets(volume) and _uses_volume(cache, node, volume)
        for volume in cache.all(VOLUMES)
    )


def _is_referenced(cache: WatchCache, node: str, resource: str, namespace: str, name: str) -> bool:
    """Return whether a Pod on the node references the object.

    Mirror pods do not count: a kubelet creates them itself, and could otherwise grant itself access.
    """
    with cache.lock:
        pods = (stored.object for key, stored in cache.objects.get("pods", {}).items() if key.namespace == namespace)
        return any(
            node_of(pod) == node and MIRROR not in annotations_of(pod) and name in REFERENCES[resource](pod)
            for pod in pods
        )


def _uses_volume(cache: WatchCache, node: str, volume: Obj) -> bool:
    namespace, _, claim = claimed_by(volume).partition("/")
    return bool(claim) and _is_referenced(cache, node, CLAIMS, namespace, claim)


def _volume_secrets(volume: Obj) -> Iterator[tuple[str, str]]:
    """Namespace and name of each Secret that is needed to mount a PersistentVolume."""
    default = claimed_by(volume).partition("/")[0]
    for source in _sources(volume["spec"]):
        if "secretName" in source:
            yield source.get("secretNamespace") or default, source["secretName"]
        for reference in filter(None, map(source.get, MOUNT_SECRETS)):
            yield reference.get("namespace") or default, reference.get("name", "")


def _sources(volume: Obj) -> Iterator[Obj]:
    """The volume source, whatever its type."""
    return (value for name, value in volume.items() if isinstance(value, dict) and name != "capacity")


def _secrets(pod: Obj) -> Iterator[str]:
    spec = pod["spec"]
    yield from (reference.get("name", "") for reference in spec.get("imagePullSecrets") or ())
    yield from _in_environment(spec, "secret")
    yield from _projected(spec, "secret")
    for volume in spec.get("volumes") or ():
        for source in _sources(volume):
            yield source.get("secretName", "")
            yield from (reference.get("name", "") for reference in filter(None, map(source.get, MOUNT_SECRETS)))


def _config_maps(pod: Obj) -> Iterator[str]:
    spec = pod["spec"]
    yield from _in_environment(spec, "configMap")
    yield from _projected(spec, "configMap")
    yield from (volume["configMap"].get("name", "") for volume in spec.get("volumes") or () if "configMap" in volume)


def _in_environment(spec: Obj, kind: str) -> Iterator[str]:
    for container in (*containers_of(spec), *(spec.get("ephemeralContainers") or ())):
        references = [source.get(f"{kind}Ref") for source in container.get("envFrom") or ()]
        references += [
            (variable.get("valueFrom") or {}).get(f"{kind}KeyRef") for variable in container.get("env") or ()
        ]
        yield from (reference.get("name", "") for reference in references if reference)


def _projected(spec: Obj, kind: str) -> Iterator[str]:
    for volume in spec.get("volumes") or ():
        sources = (volume.get("projected") or {}).get("sources") or ()
        yield from (source[kind].get("name", "") for source in sources if kind in source)


REFERENCES: dict[str, Callable[[Obj], Iterable[str]]] = {
    # resource → the names that a pod references in its namespace
    "secrets": _secrets,
    "configmaps": _config_maps,
    CLAIMS: lambda pod: claims_of(pod).values(),
    "serviceaccounts": lambda pod: (pod["spec"].get("serviceAccountName") or "default",),
}
