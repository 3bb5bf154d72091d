"""The container runtime of a node, modeled on containerd and runc.

The high level, like containerd, serves CRI calls: it pulls images by layer, and manages snapshots, sandboxes and
containers. The low level, like runc, turns an image configuration and a Pod spec into an OCI `config.json` and a
sequence of system calls. Processes run on the simulated kernel (`tasks.py`). The package does no I/O: all state is
records on the node's `Disk`, which the engine stores.

Upstream: the CRI plugin of containerd, and `libcontainer` of runc. Ours has no gRPC or shim: the kubelet calls it
directly. It downloads no images, and runs simulated programs instead of their binaries.

Start with: `cri.py`.
"""

from core.kubernetes.runtime.context import NodeContext
from core.kubernetes.runtime.disk import Disk

__all__ = ["Disk", "NodeContext"]
