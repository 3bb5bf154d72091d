"""The addresses that a node's pods hold, out of the node's range; what is held is read from the node's disk at the start."""

from collections.abc import Callable

from core.kubernetes.kubelet.node import internal_ip, pod_cidr
from core.kubernetes.runtime.disk import Disk
from core.lib.kube.objects import Obj
from core.linux.network.addresses import allocate


class IPAllocator:
    """Gives each pod an address in turn, and a pod on the host's network the host's. `node` answers the Node, which has the
    range: a controller gives it one after it has registered."""

    def __init__(self, disk: Disk, node: Callable[[], Obj | None]) -> None:
        self.host = internal_ip(disk.node)
        self.node = node
        sandboxes = sorted(disk.sandboxes, key=lambda sandbox: sandbox.created_at)
        of_pods = [sandbox for sandbox in sandboxes if sandbox.ip != self.host]
        self.held = {sandbox.ip for sandbox in of_pods if sandbox.stopped_at is None}
        self.latest = of_pods[-1].ip if of_pods else ""

    @property
    def range(self) -> str:
        """Of the pods of this node; empty while it has none."""
        return pod_cidr(self.node())

    def take(self, pod: Obj) -> str:
        """An address for a new sandbox of the pod, which can be served."""
        if pod["spec"].get("hostNetwork"):
            return self.host
        self.latest = allocate(self.range, self.held, self.latest)
        self.held.add(self.latest)
        return self.latest

    def release(self, address: str) -> None:
        """The sandbox that had it is stopped."""
        self.held.discard(address)
