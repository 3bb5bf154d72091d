"""The snapshotter: an image's layers as read-only directories under one writable directory a container, joined by overlayfs.

Each unpacked layer is a snapshot, known by its chain id (the digest of the layers up to it), so containers of one image,
and images on one base, share directories. A container adds an empty `upper` directory: writing a file that comes from
below copies it up first, and the lower one stays as it was; deleting one leaves a whiteout. Computed from the records on
demand; nothing of it is stored.
"""

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass

from core.kubernetes.runtime.records import Container, StoredImage

ROOT = "/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots"
RUN = "/run/containerd/io.containerd.runtime.v2.task/k8s.io"


@dataclass(frozen=True, slots=True)
class Mount:
    """The overlay mount of one container: `lower` from the topmost layer down, as the kernel wants it."""

    lower: tuple[str, ...]
    upper: str
    work: str
    merged: str

    @property
    def options(self) -> str:
        """As `mount -o` takes them, and as `/proc/mounts` shows them."""
        return f"index=off,lowerdir={':'.join(self.lower)},upperdir={self.upper},workdir={self.work}"

    @property
    def command(self) -> str:
        """What one would type to make the same mount."""
        return f"mount -t overlay overlay -o {self.options} {self.merged}"


def chain_ids(digests: Sequence[str]) -> list[str]:
    """The chain id of each layer, from the bottom up (OCI image spec, *Layer ChainID*)."""
    chain: list[str] = []
    for digest in digests:
        chain.append(digest if not chain else f"sha256:{hashlib.sha256(f'{chain[-1]} {digest}'.encode()).hexdigest()}")
    return chain


def mount_of(container: Container, image: StoredImage) -> Mount:
    """The container's root filesystem over the layers of its image."""
    layers = [f"{ROOT}/{chain[7:19]}/fs" for chain in chain_ids([layer.digest for layer in image.layers])]
    own = f"{ROOT}/{container.id[:12]}"
    return Mount(tuple(reversed(layers)), f"{own}/fs", f"{own}/work", f"{RUN}/{container.id}/rootfs")
