"""Turns a manifest file into the static Pod that a node runs.

Upstream: kubelet `config/common.go` (tryDecodeSinglePod, applyDefaults).
"""

from collections.abc import Iterator
from functools import lru_cache
from hashlib import sha256

import orjson

from core.lib.apimachinery.causes import aggregate
from core.lib.apimachinery.decode import YAML_BYTES_MAX, decode_body
from core.lib.apimachinery.defaults import apply_defaults
from core.lib.apimachinery.schema import conform
from core.lib.apimachinery.structs import completed
from core.lib.apimachinery.validation import validate_create
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, annotations_of, clone
from core.lib.kube.pods import containers_of
from core.lib.kube.resources import REGISTRY
from core.lib.kube.taints import NO_EXECUTE
from core.lib.kube.wellknown import CONFIG_HASH, CONFIG_SOURCE, MIRROR
from core.linux.kernel.encoding import to_bytes
from core.linux.kernel.inodes import Inode

PODS = REGISTRY["pods"]
READ_LIMIT = 10 << 20  # bytes; maxConfigLength
SHORT = 16 << 10  # bytes of a manifest whose Pod is cached
TOO_LARGE = f"cluster-viz: a manifest can have {YAML_BYTES_MAX >> 10} KiB in the simulator"
UNPARSED = "{path}: couldn't parse as pod({why}), please check config file"
TOLERATION = {"operator": "Exists", "effect": NO_EXECUTE}
API_SOURCES = {
    # a field of a volume, of a projection or of a variable's source → the resource that it references
    **dict.fromkeys(("configMap", "configMapRef", "configMapKeyRef"), "configmaps"),
    **dict.fromkeys(("secret", "secretRef", "secretKeyRef"), "secrets"),
    **dict.fromkeys(("persistentVolumeClaim", "ephemeral"), "persistentvolumeclaims"),
    "serviceAccountToken": "serviceaccounts",
    "csi": "csidrivers",
}


class BadManifest(ValueError):
    """The file is not a valid Pod. The message is the kubelet's."""


def read_manifest(path: str, file: Inode, node: str) -> Obj:
    """Return the Pod in a file. It may be shared, so do not change it. Raises BadManifest."""
    if file.size > YAML_BYTES_MAX:
        raise BadManifest("the read limit is reached" if file.size > READ_LIMIT else TOO_LARGE)
    return (_cached if file.size <= SHORT else _pod_of)(path, to_bytes(file.data) + bytes(file.zeros), node)


def _pod_of(path: str, raw: bytes, node: str) -> Obj:
    try:
        pod = _decoded(raw)
    except (ApiError, BadManifest) as error:
        why = error.message if isinstance(error, ApiError) else error
        raise BadManifest(UNPARSED.format(path=path, why=why)) from None
    meta, spec = pod["metadata"], pod["spec"]
    if not meta.get("name"):
        raise BadManifest("invalid pod: name is required")
    uid = sha256(orjson.dumps([meta, spec, node, path], option=orjson.OPT_SORT_KEYS)).hexdigest()[:32]
    annotations = {name: value for name, value in annotations_of(pod).items() if name != MIRROR}
    pod["metadata"] = {
        "name": f"{meta['name']}-{node}",
        "namespace": meta.get("namespace") or "default",
        "uid": uid,
        **({"labels": meta["labels"]} if meta.get("labels") else {}),
        "annotations": annotations | {CONFIG_HASH: uid, CONFIG_SOURCE: "file"},
    }
    spec["nodeName"], pod["status"] = node, {}
    if TOLERATION not in (tolerations := spec.get("tolerations") or []):
        spec["tolerations"] = [*tolerations, TOLERATION]
    if causes := validate_create(PODS, pod):
        raise BadManifest(f"invalid pod: {aggregate(causes)}")
    if resource := next(_references(spec), ""):
        raise BadManifest(f"static pods may not reference {resource}")
    return pod


_cached = lru_cache(maxsize=64)(_pod_of)


def _decoded(raw: bytes) -> Obj:
    """Return the manifest with its defaults. Unknown fields are dropped without a warning, as in Kubernetes."""
    try:
        pod = decode_body(raw, "application/yaml").value
    except ApiError as error:
        why = error.message.partition("error converting YAML to JSON: ")[2]
        raise BadManifest(why.rpartition(" (")[0] or error.message) from None
    if not isinstance(pod, dict) or not pod.get("kind"):
        raise BadManifest("Object 'Kind' is missing")
    if not pod.get("apiVersion"):
        raise BadManifest("Object 'apiVersion' is missing")
    if (pod["apiVersion"], pod["kind"]) != ("v1", "Pod"):
        raise BadManifest(f'no kind "{pod["kind"]}" is registered for version "{pod["apiVersion"]}" in scheme')
    conform(PODS, pod)
    pod = clone(completed(PODS, pod))
    apply_defaults(PODS, pod)
    return clone(completed(PODS, pod))


def _references(spec: Obj) -> Iterator[str]:
    """Yield the API resources that a Pod needs. A static Pod has to run without the API server."""
    if spec.get("serviceAccountName"):
        yield "serviceaccounts"
    if spec.get("imagePullSecrets"):
        yield "secrets"
    sources = list(spec.get("volumes") or ())
    sources += [each for volume in sources for each in (volume.get("projected") or {}).get("sources") or ()]
    for container in containers_of(spec):
        sources += container.get("envFrom") or ()
        sources += [variable.get("valueFrom") or {} for variable in container.get("env") or ()]
    yield from (API_SOURCES[field] for source in sources for field in source if field in API_SOURCES)
