"""Allocates Pod IP addresses from a node's Pod CIDR, like the CNI plugin `host-local`."""

from collections.abc import Callable

from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import LastAddress
from core.lib.kube.objects import Obj
from core.lib.kube.pods import pod_cidr
from core.linux.network.addresses import Exhausted, allocate

NO_ADDRESS = 'plugin type="bridge" failed (add): failed to allocate for range 0'


class IPAllocator:
    """The Pod IP allocator of one node, which restores its state from the node's disk. `node` returns the Node."""

    def __init__(self, disk: Disk, node: Callable[[], Obj | None]) -> None:
        self.host = internal_ip(disk.node)
        self.disk = disk
        self.node = node
        sandboxes = sorted(disk.sandboxes, key=lambda sandbox: sandbox.created_at)
        of_pods = [sandbox for sandbox in sandboxes if sandbox.ip != self.host]
        self.held = {sandbox.ip for sandbox in of_pods if sandbox.stopped_at is None}
        self.latest = (disk.note(LastAddress) or LastAddress(of_pods[-1].ip if of_pods else "")).ip

    @property
    def range(self) -> str:
        """The node's Pod CIDR, or an empty string until it has one."""
        return pod_cidr(self.node())

    def error(self) -> str:
        """Return the CNI plugin's error if no address is free, or else an empty string."""
        try:
            allocate(self.range, self.held, self.latest)
        except Exhausted as error:
            return f"{NO_ADDRESS}: {error}"
        return ""

    def take(self, pod: Obj) -> str:
        """Allocate the next free IP address for a Pod's sandbox. A `hostNetwork` Pod gets the node's address."""
        if pod["spec"].get("hostNetwork"):
            return self.host
        self.latest = allocate(self.range, self.held, self.latest)
        self.held.add(self.latest)
        self.disk.notes.put(LastAddress(self.latest))
        return self.latest

    def release(self, address: str) -> None:
        """Free the IP address of a stopped sandbox."""
        self.held.discard(address)
