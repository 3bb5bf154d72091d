"""The fields of all objects in a cluster, except what its controllers maintain."""

import base64
import re
import zlib
from collections.abc import Iterator
from contextlib import suppress

import orjson

from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.kubernetes.apiserver.verbs.computed import AUTOMANAGED
from core.kubernetes.cloud.hostpath import is_class_record
from core.kubernetes.controllers.network.endpoints import MANAGED_BY
from core.kubernetes.runtime.descriptions.configmaps import KIT, SHARED_NAMESPACE
from core.lib.kube import bootstraptokens
from core.lib.kube.customresources import CustomResource
from core.lib.kube.node_pools import POOL_LABEL
from core.lib.kube.objects import Obj, annotations_of, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.resources import SERVED
from core.lib.kube.wellknown import TOKEN_SECRET
from core.lib.kubeadm import documents
from core.teaching.drills.baseline import AUTOMATIC_TAINTS
from core.teaching.drills.changes.fields import FieldValues, field_values
from core.teaching.drills.changes.machines import machine_objects
from core.teaching.scripts.virtual_cluster import VirtualCluster

Snapshot = dict[str, FieldValues]
"""The fields of each object, by `Kind/scope/name`. The scope is the namespace, with `.GROUP` for a custom kind."""

Versions = dict[str, list[FieldValues | None]]
"""The versions of each object that count as unchanged. None means that the object can be absent."""

FORMAT = 3
"""The format in which a new run stores its versions. A check describes the cluster in the format of its run.

In format 1, a scope has a group only if the custom kind has the name of a built-in one, such as Knative's Service.
In formats 1 and 2, the provisioner's role lacks `PROVISIONER_RULE`.
`tests/e2e/upgrade/test_versions.py` fails if a change needs a new format.
"""

BUILT_IN_KINDS = frozenset(row.kind for row in SERVED)
UNTRACKED = frozenset({"Event", "Lease", "IPAddress", "CSINode", "VolumeAttachment", "CertificateSigningRequest"})
DEPENDENTS = frozenset({"Pod", "ReplicaSet", "Job", "ControllerRevision", "EndpointSlice", "PersistentVolumeClaim"})
MAINTAINED = frozenset(
    {
        ("ConfigMap", "kube-root-ca.crt"),
        ("ConfigMap", "cluster-info"),
        ("ConfigMap", "cluster-autoscaler-status"),
        ("Endpoints", "kubernetes"),
        ("EndpointSlice", "kubernetes"),
    }
)
MAINTAINED_IF_LABELLED = {"Endpoints": next(iter(MANAGED_BY)), "APIService": AUTOMANAGED, "Node": POOL_LABEL}
DELETION = "deletionTimestamp"
BUILT_IN_FINALIZER = re.compile(r"^[^/]*$|\b(?:kubernetes|k8s)\.io/")
TOKENS = (TOKEN_SECRET, bootstraptokens.TYPE)
KUBEADM_CONFIG = ("kube-system", "kubeadm-config")
(BUILT_IN_RBAC,) = BOOTSTRAPPING
PROVISIONER_ROLE = ("ClusterRole", "system:controller:csi-disk-controller")
PROVISIONER_RULE = {"verbs": ["create", "get"], "apiGroups": [""], "resources": ["configmaps"]}


def api_objects(cluster: VirtualCluster, format_number: int) -> Iterator[Obj]:
    """Yield the objects that users write, each with its scope in place of its namespace."""
    for name, row in cluster.look().registry.by_name.items():
        for obj in () if row.kind in UNTRACKED or row.stored_as else cluster.all(name):
            if isinstance(row, CustomResource) and (format_number > 1 or row.kind in BUILT_IN_KINDS):
                scope = f"{key_of(obj).namespace}.{row.group}"
                yield obj | {"kind": row.kind, "metadata": obj["metadata"] | {"namespace": scope}}
            elif format_number < 3 and (row.kind, key_of(obj).name) == PROVISIONER_ROLE:
                rules = [rule for rule in obj.get("rules") or () if rule != PROVISIONER_RULE]
                yield obj | {"kind": row.kind, "rules": rules}
            elif not _is_maintained(row.kind, obj):
                yield _without_assigned_values(obj | {"kind": row.kind})


def snapshot_of(cluster: VirtualCluster, opened: float | None = None, format_number: int = FORMAT) -> Snapshot:
    """Return the fields that the cluster has now. Certificates are judged at `opened`, so their age is no change."""
    now = cluster.now() if opened is None else opened
    objects = [*api_objects(cluster, format_number), *machine_objects(cluster, now)]
    return {"/".join((obj["kind"], *key_of(obj))): fields_of(obj) for obj in objects}


def fields_of(obj: Obj) -> FieldValues:
    """Return the fields that a snapshot has for an object."""
    return field_values(_content(obj))


def encode_versions(before_setup: Snapshot, opened: Snapshot) -> str:
    """Return the text that a run stores. A learner may undo what the set-up has changed or deleted."""
    versions: Versions = {key: [opened.get(key)] for key in before_setup | opened}
    for key, fields in before_setup.items():
        if fields not in versions[key]:
            versions[key].append(fields)
    for key, fields in opened.items():
        if any(path.endswith(f".{DELETION}") for path in fields):
            versions[key].append(None)
    return f"{FORMAT}:{base64.b64encode(zlib.compress(orjson.dumps(versions))).decode()}"


def decode_versions(text: str) -> Versions:
    """Read the result of `encode_versions`."""
    return dict(orjson.loads(zlib.decompress(base64.b64decode(text.rpartition(":")[2]))))


def format_of(text: str) -> int:
    """Return the format of stored versions. Format 1 has no number."""
    return int(text.rpartition(":")[0] or 1)


def _is_maintained(kind: str, obj: Obj) -> bool:
    if kind in DEPENDENTS and controller_of(obj):
        return True
    if kind == "ConfigMap" and key_of(obj) == (SHARED_NAMESPACE, KIT):
        return True  # it follows the kit of the class, and `tampering` undoes a learner's edit
    if kind == "ConfigMap" and is_class_record(obj):
        return True
    if kind == "Secret":
        return obj.get("type") in TOKENS
    return (kind, key_of(obj).name) in MAINTAINED or MAINTAINED_IF_LABELLED.get(kind) in labels_of(obj)


def _without_assigned_values(obj: Obj) -> Obj:
    """Drop the values that the cluster writes into fields that users also write."""
    if obj["kind"] == "Node":
        spec = obj.get("spec") or {}
        taints = [each for each in spec.get("taints") or () if not _is_condition(each)]
        return obj | {"spec": spec | {"taints": taints}}
    if obj["kind"] == "Service" and obj["spec"].get("clusterIP") != "None":
        return obj | {"spec": obj["spec"] | {"clusterIP": None}}
    if obj["kind"] == "ClusterRole" and obj.get("aggregationRule"):
        return obj | {"rules": None}
    return obj


def _is_condition(taint: Obj) -> bool:
    return taint["key"] in AUTOMATIC_TAINTS and taint["key"].startswith("node.")


def _content(obj: Obj) -> Obj:
    content = {key: value for key, value in obj.items() if key not in ("apiVersion", "metadata", "status")}
    if obj["kind"] == "ClusterRole" and BUILT_IN_RBAC in labels_of(obj):  # one field keeps the snapshot small
        content["rules"] = orjson.dumps(obj.get("rules"), option=orjson.OPT_SORT_KEYS).decode()
    metadata = {"labels": labels_of(obj), "annotations": annotations_of(obj), DELETION: is_deleting(obj) or None}
    metadata |= _lifetime_fields(obj)
    if obj["kind"] == "ConfigMap" and key_of(obj) == KUBEADM_CONFIG:  # each setting is a field
        with suppress(ValueError):
            content["data"] = {name: documents.load(text) for name, text in (obj.get("data") or {}).items()}
    return content | {"metadata": metadata}


def _lifetime_fields(obj: Obj) -> Obj:
    """Return what can block an object's deletion, and the short-lived owners with which it would disappear."""
    finalizers = obj["metadata"].get("finalizers") or ()
    owners = () if obj["kind"] in DEPENDENTS else obj["metadata"].get("ownerReferences") or ()
    return {
        "finalizers": sorted(each for each in finalizers if not BUILT_IN_FINALIZER.search(each)),
        "ownerReferences": sorted(each["kind"] for each in owners if each["kind"] in DEPENDENTS),
    }
