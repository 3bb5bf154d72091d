"""A volume as a container's config names it, and the keys under which the files of volumes are stored."""

from dataclasses import dataclass
from typing import Any, Self

OWN, IN_MEMORY = "pod/", "memory/"
"""The key of a volume that is deleted with its Pod starts with one of these. A cloud disk's key is its handle."""
NODE, EXPORT = "node/", "nfs/"
"""The keys of a node's file system and of an NFS server's start with these."""

EMPTY_DIR, DISK, BLOCK, HOST_PATH, LOCAL, NFS = "emptyDir", "disk", "block", "hostPath", "local", "nfs"
IMAGE = "image"
PROJECTIONS = ("configMap", "secret", "downwardAPI", "projected")
"""The kinds of volumes whose files the kubelet writes."""
SERVICE_ACCOUNT = "serviceAccount"
"""The projected volume that admission adds to every Pod. Its files are generated when they are read."""
PLUGINS = {EMPTY_DIR: "empty-dir", "downwardAPI": "downward-api", SERVICE_ACCOUNT: "projected", DISK: "csi"}


@dataclass(frozen=True, slots=True)
class VolumeMount:
    """The volume `name` of a Pod, mounted at `path`. This is a storage format: give a new field a default.

    key        of the stored files;  folder  the path in them that is mounted
    capacity   in bytes, or 0 for that of the node's disk
    group      the fsGroup that gets the files;  group_if_mismatch  only if the volume's root does not have it yet
    is_file    a missing `folder` is created as a file, not as a directory
    is_public  a missing `folder` is created with mode 0777, as a provisioner creates it
    image      of an image volume: its `reference`, `description` and `manifest`, as `find_image` takes them
    """

    path: str
    name: str
    kind: str
    key: str = ""
    folder: str = "/"
    read_only: bool = False
    capacity: int = 0
    group: int | None = None
    group_if_mismatch: bool = False
    is_file: bool = False
    is_public: bool = False
    image: dict[str, str] | None = None

    @classmethod
    def from_row(cls, row: dict[str, Any]) -> Self:
        """Return the value that was stored as `row`."""
        return cls(**row)


def key_of(uid: str, name: str, *, in_memory: bool = False) -> str:
    """Return the key of a Pod's own volume."""
    return f"{IN_MEMORY if in_memory else OWN}{uid}/{name}"


def directory_of(mount: VolumeMount) -> str:
    """Return where the kubelet keeps a volume, below its Pod's directory."""
    return f"volumes/kubernetes.io~{PLUGINS.get(mount.kind, mount.kind.lower())}/{mount.name}"


def is_own(key: str) -> bool:
    """Return whether a volume is deleted with its Pod."""
    return key.startswith((OWN, IN_MEMORY))
