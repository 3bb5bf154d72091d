"""Reads a container's log from its node."""

from core.kubernetes.kubelet.serving import container_id
from core.kubernetes.runtime.logs import logs


def printed(world, name="web", container="c0"):
    found = world.get("pods", "default", name)
    disk = world.host.disks[found["spec"]["nodeName"]]
    return logs(disk, container_id(found, container, previous=False), world.now)
