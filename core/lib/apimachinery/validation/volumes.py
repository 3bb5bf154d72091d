"""PersistentVolumes: a piece of storage, where it is, and from which nodes it can be reached.

Reference: kubernetes `pkg/apis/core/validation`, ValidatePersistentVolume.
"""

from collections.abc import Iterator

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, forbidden, invalid_value, not_supported, required
from core.lib.apimachinery.validation.claims import VOLUME_MODES, access_modes, class_kept
from core.lib.apimachinery.validation.common import (
    ABOVE_ZERO,
    BAD_AMOUNT,
    checked,
    formatted,
    immutable,
    optional_one_of,
    required_names,
)
from core.lib.apimachinery.validation.pods.scheduling import node_selector
from core.lib.apimachinery.validation.volumesources import MANY_SOURCES, NO_SOURCE, csi_driver_name, shared_source
from core.lib.kube.objects import Obj
from core.lib.kube.quantities import parse

SOURCES = (
    "hostPath",
    "gcePersistentDisk",
    "awsElasticBlockStore",
    "glusterfs",
    "flocker",
    "nfs",
    "rbd",
    "quobyte",
    "cephfs",
    "iscsi",
    "cinder",
    "fc",
    "flexVolume",
    "azureFile",
    "vsphereVolume",
    "photonPersistentDisk",
    "portworxVolume",
    "azureDisk",
    "scaleIO",
    "local",
    "storageos",
    "csi",
)
RECLAIM_POLICIES = ("Delete", "Recycle", "Retain")
SECRETS = (
    "controllerPublishSecretRef",
    "nodeStageSecretRef",
    "nodePublishSecretRef",
    "controllerExpandSecretRef",
    "nodeExpandSecretRef",
)

NO_CONSTRAINTS = "must specify required node constraints"
LOCAL_NEEDS_NODES = "Local volume requires node affinity"
NO_RECYCLING_ROOT = "may not be 'recycle' for a hostPath mount of '/'"
CLASS_EMPTY = "an empty string is disallowed"
CLASS_NEEDS_CSI = "has to be specified when using volumeAttributesClassName"
SOURCE_FIXED = "spec.persistentvolumesource is immutable after creation"
AFFINITY_FIXED = "field is immutable, except for updating from beta label to GA"


def volume(obj: Obj) -> Iterator[Cause]:
    """One source, its size, and how it can be mounted."""
    spec: Obj = obj.get("spec") or {}
    if not spec.get("accessModes"):
        yield required("spec.accessModes")
    yield from access_modes(spec, "spec")
    yield from _capacity(spec.get("capacity") or {})
    policy = spec.get("persistentVolumeReclaimPolicy")
    yield from optional_one_of("spec.persistentVolumeReclaimPolicy", policy or None, RECLAIM_POLICIES)
    if "nodeAffinity" in spec:
        needed = spec["nodeAffinity"].get("required")
        if needed is None:
            yield required("spec.nodeAffinity.required", NO_CONSTRAINTS)
        else:
            yield from node_selector(needed, "spec.nodeAffinity.required")
    yield from _sources(spec)
    if (spec.get("hostPath") or {}).get("path") == "/" and policy == "Recycle":
        yield forbidden("spec.persistentVolumeReclaimPolicy", NO_RECYCLING_ROOT)
    if spec.get("storageClassName"):
        yield from checked("spec.storageClassName", spec["storageClassName"], formats.dns_subdomain)
    yield from optional_one_of("spec.volumeMode", spec.get("volumeMode"), VOLUME_MODES)
    name = spec.get("volumeAttributesClassName")
    if name is not None:
        if not name:
            yield required("spec.volumeAttributesClassName", CLASS_EMPTY)
        else:
            yield from checked("spec.volumeAttributesClassName", name, formats.dns_subdomain)
        if "csi" not in spec:
            yield required("spec.csi", CLASS_NEEDS_CSI)


def _capacity(capacity: Obj) -> Iterator[Cause]:
    if not capacity:
        yield required("spec.capacity")
    if "storage" not in capacity or len(capacity) > 1:
        yield not_supported("spec.capacity", capacity, ("storage",))
    for name, quantity in capacity.items():
        value = parse(quantity)
        if value < 0:
            yield invalid_value(f"spec.capacity[{name}]", int(value), BAD_AMOUNT)
        elif value == 0:
            yield invalid_value(f"spec.capacity[{name}]", str(quantity), ABOVE_ZERO)


def _sources(spec: Obj) -> Iterator[Cause]:
    kinds = [kind for kind in SOURCES if kind in spec]
    if not kinds:
        yield required("spec", NO_SOURCE)
    elif kinds[0] == "local":
        yield from _local(spec["local"], spec)
    elif kinds[0] == "csi":
        yield from _csi(spec["csi"], "spec.csi")
    else:
        yield from shared_source(kinds[0], spec[kinds[0]], "spec")
    for kind in kinds[1:]:
        yield forbidden(f"spec.{kind}", MANY_SOURCES)


def _local(source: Obj, spec: Obj) -> Iterator[Cause]:
    """A disk of one node: everybody must know which."""
    yield from formatted("spec.local.path", source.get("path"), formats.no_backsteps)
    if "nodeAffinity" not in spec:
        yield required("spec.nodeAffinity", LOCAL_NEEDS_NODES)


def _csi(source: Obj, field: str) -> Iterator[Cause]:
    yield from csi_driver_name(f"{field}.driver", source.get("driver", ""))
    yield from required_names(field, source, ("volumeHandle",))
    for name in SECRETS:
        if name in source:
            yield from required_names(f"{field}.{name}", source[name], ("name", "namespace"))


def volume_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """Its source is where the data is."""
    after, before = new["spec"], old["spec"]
    if any(after.get(kind) != before.get(kind) for kind in SOURCES):
        yield forbidden("spec.persistentvolumesource", SOURCE_FIXED)
    yield from immutable("volumeMode", after.get("volumeMode"), before.get("volumeMode"))
    if "nodeAffinity" in before and after.get("nodeAffinity") != before["nodeAffinity"]:
        yield invalid_value("nodeAffinity", after.get("nodeAffinity"), AFFINITY_FIXED)
    yield from class_kept(new, old)
