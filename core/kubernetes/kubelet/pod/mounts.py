"""Turns a container's `volumeMounts` and `volumeDevices` into the mounts of its config.

Upstream: kubelet `kubelet_pods.go` (makeMounts), `volume/{emptydir,hostpath,local,nfs}`.
"""

from collections.abc import Mapping
from dataclasses import replace
from posixpath import normpath

from core.kubernetes.kubelet.environment import expand
from core.kubernetes.kubelet.eviction.thresholds import allocatable
from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.image_volumes import image_mount
from core.kubernetes.kubelet.pod.projected import ON_DISK, is_service_account, key_in, kind_of
from core.kubernetes.kubelet.pod.sizes import size_of
from core.kubernetes.kubelet.pod.validation import Refused
from core.kubernetes.runtime.machine import capacity
from core.kubernetes.runtime.systemd.records import SOCKET
from core.kubernetes.runtime.trees import is_below_file, real_path
from core.kubernetes.runtime.volume_mounts import (
    BLOCK,
    DISK,
    EMPTY_DIR,
    EXPORT,
    HOST_PATH,
    IMAGE,
    LOCAL,
    NFS,
    NODE,
    SERVICE_ACCOUNT,
    VolumeMount,
    key_of,
)
from core.lib.kube.hostpaths import provisioned_directory
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.quantities import whole
from core.lib.kube.storage import CLAIMS, DISK_DRIVER, VOLUMES, claims_of, driver_of, is_reachable
from core.linux.kernel.encoding import from_text
from core.linux.kernel.inodes import DEVICE, DIRECTORY, FILE, Tree, parent_of

MEMORY = "Memory"
BAD_SUB_PATH = 'failed to prepare subPath for volumeMount "{volume}" of container "{container}"'
NO_VOLUME = 'cannot find volume "{volume}" to mount into container "{container}"'
NO_DRIVER = (
    "kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: "
    "driver name {driver} not found in the list of registered CSI drivers"
)
NOT_SIMULATED = "cluster-viz: {kind} volumes are not simulated"
TYPE_CHECK = "hostPath type check failed: {path} is not a {what}"
HOST_PATH_TYPES = {
    "Directory": (DIRECTORY, "directory"),
    "DirectoryOrCreate": (DIRECTORY, "directory"),
    "File": (FILE, "file"),
    "FileOrCreate": (FILE, "file"),
    "Socket": ("socket", "socket file"),
    "CharDevice": (DEVICE, "character device"),
    "BlockDevice": ("block", "block device"),
}
NOT_SOURCES = frozenset(
    {"name", "accessModes", "capacity", "claimRef", "mountOptions", "nodeAffinity", "persistentVolumeReclaimPolicy"}
    | {"storageClassName", "volumeAttributesClassName", "volumeMode"}
)


def mounts_of(sync: SyncContext, container: Obj, variables: Mapping[str, str]) -> tuple[VolumeMount, ...]:
    """Return a container's mounts. `variables` is its environment, for a `subPathExpr`. Raises Refused."""
    volumes = {volume["name"]: volume for volume in sync.pod["spec"].get("volumes") or ()}
    mounts = []
    for asked in (*(container.get("volumeMounts") or ()), *(container.get("volumeDevices") or ())):
        names = {"volume": asked["name"], "container": container["name"]}
        path = normpath("/" + (asked.get("mountPath") or asked["devicePath"]).lstrip("/"))
        mount = _mount(sync, volumes[asked["name"]], path) if asked["name"] in volumes else None
        if mount is None or (mount.kind == BLOCK) != ("devicePath" in asked):
            raise Refused(NO_VOLUME.format(**names))
        if asked.get("readOnly") and not mount.read_only:
            mount = replace(mount, read_only=True)
        expression = asked.get("subPathExpr")
        if sub_path := expand(expression, variables) if expression else asked.get("subPath"):
            if (folder := _below(_files(sync, mount.key), mount.folder, from_text(sub_path))) is None:
                raise Refused(BAD_SUB_PATH.format(**names))
            mount = replace(mount, folder=folder, is_file=False)
        mounts.append(mount)
    return tuple(mounts)


def why_unmountable(sync: SyncContext, volume: Obj) -> str:
    """Return why the node cannot mount a volume, such as a failed hostPath check, or else an empty string."""
    source, medium = _source(sync, volume), (volume.get(EMPTY_DIR) or {}).get("medium")
    if medium and medium != MEMORY and not medium.startswith("HugePages"):
        return f'unknown storage medium "{medium}"'
    if source is None or source.keys() & {EMPTY_DIR, IMAGE, LOCAL, NFS} or kind_of(source):
        return ""
    if "hostPath" in source:
        return _check_type(_files(sync, NODE + sync.node), source["hostPath"])
    if "csi" not in source:
        return NOT_SIMULATED.format(kind=next((kind for kind in source if kind not in NOT_SOURCES), "such"))
    if source["csi"]["driver"] != DISK_DRIVER:
        return NO_DRIVER.format(driver=source["csi"]["driver"])
    return NOT_SIMULATED.format(kind="inline CSI") if source is volume else ""


def unreachable_volumes(sync: SyncContext) -> list[str]:
    """Return the names of the Pod's PersistentVolumes whose node affinity excludes this node."""
    volumes = list(filter(None, (_bound(sync, {"name": name}) for name in claims_of(sync.pod))))
    node = sync.find("nodes", sync.node) if volumes else None
    if node is None:
        return []
    return [each["metadata"]["name"] for each in volumes if not is_reachable(each, sync.node, labels_of(node))]


def is_in_memory(volume: Obj) -> bool:
    """Return whether a volume is an emptyDir in memory."""
    return (volume.get("emptyDir") or {}).get("medium") == MEMORY


def _source(sync: SyncContext, volume: Obj) -> Obj | None:
    """Return the volume itself or, for a claim, the spec of its PersistentVolume."""
    if "persistentVolumeClaim" not in volume and "ephemeral" not in volume:
        return volume
    return None if (bound := _bound(sync, volume)) is None else bound["spec"]


def _bound(sync: SyncContext, volume: Obj) -> Obj | None:
    """Return the PersistentVolume of a Pod's volume, if it has one."""
    name = claims_of(sync.pod).get(volume["name"])
    claim = sync.find(CLAIMS, name) if name else None
    return sync.find(VOLUMES, claim["spec"].get("volumeName", "")) if claim is not None else None


def _mount(sync: SyncContext, volume: Obj, path: str) -> VolumeMount | None:
    name = volume["name"]
    if is_service_account(volume):
        return VolumeMount(path, name, SERVICE_ACCOUNT, read_only=True, capacity=size_of(sync.pod["spec"]).memory_limit)
    if IMAGE in volume:
        return image_mount(sync, volume, path)
    if kind := kind_of(volume):
        size = 0 if kind in ON_DISK else size_of(sync.pod["spec"]).memory_limit
        return VolumeMount(path, name, kind, key_in(sync.uid, volume), read_only=True, capacity=size)
    if (source := _source(sync, volume)) is None or (mount := _writable(sync, source, name, path)) is None:
        return None
    if mount.kind == HOST_PATH and (bound := _bound(sync, volume)) is not None and provisioned_directory(bound):
        mount = replace(mount, is_public=True)
    if any(isinstance(part, dict) and part.get("readOnly") for part in (*volume.values(), *source.values())):
        return replace(mount, read_only=True)
    context = sync.pod["spec"].get("securityContext") or {}
    if mount.kind in (HOST_PATH, NFS) or "fsGroup" not in context:
        return mount
    is_lenient = mount.kind != EMPTY_DIR and context.get("fsGroupChangePolicy") == "OnRootMismatch"
    return replace(mount, group=context["fsGroup"], group_if_mismatch=is_lenient)


def _writable(sync: SyncContext, source: Obj, name: str, path: str) -> VolumeMount | None:
    if "emptyDir" in source:
        in_memory = is_in_memory(source)
        room = _memory_for(sync, source["emptyDir"]) if in_memory else 0
        return VolumeMount(path, name, EMPTY_DIR, key_of(sync.uid, name, in_memory=in_memory), capacity=room)
    for kind in (HOST_PATH, LOCAL, NFS):
        if kind in source:
            key = EXPORT + source[NFS]["server"] if kind == NFS else NODE + sync.node
            files = _files(sync, key)
            folder = real_path(files.get, from_text(source[kind]["path"]))
            if folder is None or is_below_file(files, folder):
                return None
            return VolumeMount(path, name, kind, key, folder, is_file=source[kind].get("type") == "FileOrCreate")
    if "capacity" not in source or driver_of({"spec": source}) != DISK_DRIVER:
        return None
    kind, folder = (BLOCK, "/device") if source.get("volumeMode") == "Block" else (DISK, "/")
    return VolumeMount(
        path, name, kind, source["csi"]["volumeHandle"], folder, capacity=whole(source["capacity"]["storage"])
    )


def _memory_for(sync: SyncContext, empty_dir: Obj) -> int:
    """Return the size of a memory-backed emptyDir: the smallest of its own, the Pod's and the node's limit."""
    limits = [
        whole(allocatable(capacity(sync.node, sync.settings.size), sync.settings)["memory"]),
        whole(empty_dir.get("sizeLimit") or "0"),
        size_of(sync.pod["spec"]).memory_limit,
    ]
    return min(filter(None, limits))


def _files(sync: SyncContext, key: str) -> Tree:
    content = sync.content(key) if key else None
    return content.files if content is not None else {}


def _below(files: Tree, folder: str, sub_path: str) -> str | None:
    """Return the real path of a `subPath`, or None if it leads out of the volume."""
    root = folder.removesuffix("/")
    inside = real_path(lambda path: files.get(root + path), sub_path, is_root=False)
    if inside is None or is_below_file(files, root + inside):
        return None
    return folder if inside == "/" else root + inside


def _check_type(files: Tree, host_path: Obj) -> str:
    wanted, path = host_path.get("type"), real_path(files.get, from_text(host_path["path"])) or ""
    if not wanted or not files:
        return ""
    found, (kind, what) = files.get(path), HOST_PATH_TYPES[wanted]
    if found is None and wanted == "FileOrCreate" and parent_of(path) not in files:
        return f"open {host_path['path']}: no such file or directory"
    if found is None and wanted.endswith("OrCreate"):
        return ""
    is_right = found is not None and ("socket" if path == SOCKET else found.kind) == kind
    return "" if is_right else TYPE_CHECK.format(path=host_path["path"], what=what)
