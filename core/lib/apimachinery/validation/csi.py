"""What CSI drivers and Kubernetes tell each other: who drives which volumes, on which nodes, and what is attached there.

Reference: kubernetes `pkg/apis/storage/validation`.
"""

from collections.abc import Iterator

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, duplicate, forbidden, invalid_value, not_supported, required
from core.lib.apimachinery.validation.common import (
    IMMUTABLE,
    at_least_zero,
    checked,
    immutable,
    optional_one_of,
)
from core.lib.apimachinery.validation.golang import struct
from core.lib.apimachinery.validation.pods.volumes import TOKEN_SECONDS_MAX, TOKEN_SECONDS_MIN
from core.lib.apimachinery.validation.volumesources import csi_driver_name
from core.lib.kube.objects import Obj

GROUP_POLICIES = ("File", "None", "ReadWriteOnceWithFSType")
LIFECYCLES = ("Persistent", "Ephemeral")
NODE_ID_MAX = 256
UPDATE_SECONDS_MIN = 10
ONE_SOURCE = "must specify exactly one of inlineVolumeSpec and persistentVolumeName"
LONG_NODE_ID = f"must be {NODE_ID_MAX} characters or less"
SHORT_TOKEN = "may not specify a duration less than 10 minutes"
LONG_TOKEN = "may not specify a duration larger than 2^32 seconds"
SHORT_UPDATE = f"must be greater than or equal to {UPDATE_SECONDS_MIN} seconds"


def attachment(obj: Obj) -> Iterator[Cause]:
    """One volume, named or described, to one node."""
    spec: Obj = obj.get("spec") or {}
    yield from csi_driver_name("spec.attacher", spec.get("attacher", ""))
    source = spec.get("source") or {}
    inline, name = source.get("inlineVolumeSpec"), source.get("persistentVolumeName")
    if inline is None and name is None:
        yield required("spec.source", ONE_SOURCE)
    if inline is not None and name is not None:
        yield forbidden("spec.source", ONE_SOURCE)
    if name is not None:
        if not name:
            yield required("spec.source.persistentVolumeName", "must specify non empty persistentVolumeName")
        yield from checked("spec.source.persistentVolumeName", name, formats.dns_subdomain)
    yield from checked("spec.nodeName", spec.get("nodeName", ""), formats.dns_subdomain)


def attachment_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """Another attachment is another object."""
    if new.get("spec") != old.get("spec"):
        yield invalid_value("spec", struct("VolumeAttachment", new.get("spec")), IMMUTABLE)


def csinode(obj: Obj) -> Iterator[Cause]:
    """The drivers of a node, each once."""
    seen: set[str] = set()
    for index, driver in enumerate((obj.get("spec") or {}).get("drivers") or ()):
        path, name, node = f"spec.drivers[{index}]", driver.get("name", ""), driver.get("nodeID", "")
        yield from csi_driver_name(f"{path}.name", name)
        if not node:
            yield required(f"{path}.nodeID")
        if len(node) > NODE_ID_MAX:
            yield invalid_value(f"{path}.nodeID", node, LONG_NODE_ID)
        yield from at_least_zero(f"{path}.allocatable.count", (driver.get("allocatable") or {}).get("count"))
        if name in seen:
            yield duplicate(f"{path}.name", name)
        seen.add(name)
        keys = driver.get("topologyKeys") or []
        for number, key in enumerate(keys):
            if not key:
                yield required(path)
            if key in keys[:number]:
                yield duplicate(path, key)
            yield from checked(path, key, formats.qualified_name)


def csinode_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """A driver that is registered stays as it is, but for how many volumes it takes."""

    def by_name(obj: Obj) -> dict[str, Obj]:
        return {each.get("name", ""): each for each in (obj.get("spec") or {}).get("drivers") or ()}

    present = by_name(new)
    for name, driver in by_name(old).items():
        now = present.get(name, driver)
        if {**now, "allocatable": 0} != {**driver, "allocatable": 0}:
            yield invalid_value("spec.drivers", struct("CSINodeDriver", {**now, "allocatable": None}), IMMUTABLE)


def csidriver(obj: Obj) -> Iterator[Cause]:
    """What Kubernetes must know to call the driver."""
    spec: Obj = obj.get("spec") or {}
    yield from csi_driver_name("metadata.name", obj["metadata"].get("name", ""))
    for name in ("attachRequired", "podInfoOnMount", "storageCapacity", "requiresRepublish", "seLinuxMount"):
        if spec.get(name) is None:
            yield required(f"spec.{'attachedRequired' if name == 'attachRequired' else name}")
    yield from optional_one_of("spec.fsGroupPolicy", spec.get("fsGroupPolicy"), GROUP_POLICIES)
    yield from _token_requests(spec.get("tokenRequests") or [], "spec.tokenRequests")
    for mode in spec.get("volumeLifecycleModes") or ():
        if mode not in LIFECYCLES:
            yield not_supported("spec.volumeLifecycleModes", mode, LIFECYCLES)
    seconds = spec.get("nodeAllocatableUpdatePeriodSeconds")
    if seconds is not None and seconds < UPDATE_SECONDS_MIN:
        yield invalid_value("spec.nodeAllocatableUpdatePeriodSeconds", seconds, SHORT_UPDATE)


def _token_requests(requests: list[Obj], field: str) -> Iterator[Cause]:
    audiences: set[str] = set()
    for index, request in enumerate(requests):
        audience, seconds = request.get("audience", ""), request.get("expirationSeconds")
        if audience in audiences:
            yield duplicate(f"{field}[{index}].audience", audience)
        audiences.add(audience)
        if seconds is None:
            continue
        if seconds < TOKEN_SECONDS_MIN:
            yield invalid_value(f"{field}[{index}].expirationSeconds", seconds, SHORT_TOKEN)
        if seconds > TOKEN_SECONDS_MAX:
            yield invalid_value(f"{field}[{index}].expirationSeconds", seconds, LONG_TOKEN)


def csidriver_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """Volumes are in use that rely on these."""
    for name, name_in_error in (
        ("attachRequired", "attachedRequired"),
        ("volumeLifecycleModes", "volumeLifecycleModes"),
    ):
        yield from immutable(f"spec.{name_in_error}", new["spec"].get(name), old["spec"].get(name))
