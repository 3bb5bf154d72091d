"""What a container finds in its volumes, as far as it is known: what others wrote there before it. Pure.

Followed are the files of emptyDirs, of the cloud's disks, and what the kubelet writes itself (`given.py`).
"""

from collections.abc import Iterable, Iterator
from posixpath import normpath

from core.kube.objects import Obj
from core.kube.pods import containers_of, resources_of
from core.kube.quantities import whole
from core.kube.storage import CLAIMS, DISK_DRIVER, VOLUMES, claims_of, driver_of
from core.kubelet.eviction.thresholds import allocatable
from core.kubelet.machine import capacity
from core.kubelet.pod.given import key_in, read_in
from core.kubelet.pod.look import Look
from core.runtime.cgroups import limits_of
from core.runtime.records import Container
from core.runtime.volumes import found_at, is_own, key_of
from core.runtime.world import Entry, File

WRITABLE = frozenset({"emptyDir", "hostPath", "persistentVolumeClaim", "ephemeral", "nfs", "csi", "iscsi"})
TEXT_MAX = 1 << 17  # characters of all files that a container is told of
MEMORY = "Memory"

Followed = tuple[tuple[str, str, str], ...]
"""Where, which volume, which folder of it."""


def mounts_of(pod: Obj, container: Obj) -> tuple[tuple[str, bool], ...]:
    """The paths at which a container has volumes, and whether it can write there."""
    volumes = {volume["name"]: volume for volume in pod["spec"].get("volumes") or ()}
    return tuple(
        (normpath(mount["mountPath"]), not mount.get("readOnly") and bool(WRITABLE & volumes[mount["name"]].keys()))
        for mount in container.get("volumeMounts") or ()
        if mount["name"] in volumes
    )


def followed(look: Look, container: Obj) -> Followed:
    """Those of them whose files are known."""
    keys = dict(_keys(look))
    return tuple(
        (normpath(mount["mountPath"]), keys[mount["name"]], mount.get("subPath") or "")
        for mount in container.get("volumeMounts") or ()
        if mount["name"] in keys and not mount.get("subPathExpr")
    )


def files_at_start(look: Look, volumes: Followed) -> tuple[tuple[str, Entry], ...]:
    """What is in them now."""
    found: dict[str, Entry] = {}
    for path, key, folder in volumes:
        content = look.content(key)
        if content is not None:
            found |= found_at(content, path, folder, TEXT_MAX)
    return tuple(found.items())


def scripts_in(files: Iterable[tuple[str, Entry]]) -> tuple[str, ...]:
    """What of it may be run, and then reads variables."""
    return tuple(entry.text for _, entry in files if isinstance(entry, File) and "$" in entry.text)


def rooms_of(look: Look, container: Obj) -> tuple[tuple[str, int], ...]:
    """Where the container has volumes that are kept in memory, and how many bytes fit: as many as the volume may have, or
    the pod, or all pods of the node. Reference: kubelet `volume/emptydir` (calculateEmptyDirMemorySize)."""
    spec = look.pod["spec"]
    sizes = {volume["name"]: volume["emptyDir"] for volume in spec.get("volumes") or () if is_in_memory(volume)}
    if not sizes:
        return ()
    limits = [limits_of(each).memory_limit for each in containers_of(spec)]
    most = [whole(allocatable(capacity(look.node))["memory"])]
    if None not in limits:
        most.append(whole(resources_of(spec, "limits")["memory"]))
    return tuple(
        (normpath(mount["mountPath"]), min(*most, whole(sizes[mount["name"]].get("sizeLimit") or "0") or most[0]))
        for mount in container.get("volumeMounts") or ()
        if mount["name"] in sizes
    )


def is_in_memory(volume: Obj) -> bool:
    """Whether it is an emptyDir of memory."""
    return (volume.get("emptyDir") or {}).get("medium") == MEMORY


def own_volumes(container: Container) -> Iterator[str]:
    """The keys of the volumes that end with the container's pod."""
    return (key for _, key, _ in container.config.volumes if is_own(key))


def _keys(look: Look) -> Iterator[tuple[str, str]]:
    """By the pod's name for it, the key under which a volume's files are kept."""
    for volume in look.pod["spec"].get("volumes") or ():
        if "emptyDir" in volume:
            yield volume["name"], key_of(look.uid, volume["name"], in_memory=is_in_memory(volume))
    for volume in read_in(look.pod):
        yield volume["name"], key_in(look.uid, volume)
    for name, claimed in claims_of(look.pod).items():
        claim = look.find(CLAIMS, claimed)
        volume = look.find(VOLUMES, claim["spec"].get("volumeName", "")) if claim is not None else None
        if volume is not None and driver_of(volume) == DISK_DRIVER:
            yield name, volume["spec"]["csi"]["volumeHandle"]
