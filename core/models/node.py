"""A worker node's local state: what its container runtime keeps on the node. The API server cannot see it. And what lies in
volumes, which are no node's own.

The columns are what is looked up; `data` is the record itself as `core.kubernetes.runtime` defines it (JSON).
"""

from hashlib import sha256

from django.db import models

from core.models.cluster import Cluster
from core.models.fields import JSONField

KEY_MAX = 253


class Sandbox(models.Model):
    """A pod sandbox (CRI PodSandbox): the pause container and the namespaces that a pod's containers share."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE)
    node = models.CharField(max_length=63)
    sandbox_id = models.CharField(max_length=64)
    pod_uid = models.CharField(max_length=36)
    data = JSONField(default=dict)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "node", "sandbox_id"], name="one_sandbox_per_id")]
        verbose_name_plural = "sandboxes"

    def __str__(self) -> str:
        return f"{self.node}/{self.sandbox_id[:12]}"


class Container(models.Model):
    """A container (CRI Container) in a sandbox."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE)
    node = models.CharField(max_length=63)
    container_id = models.CharField(max_length=64)
    sandbox_id = models.CharField(max_length=64)
    name = models.CharField(max_length=63)
    data = JSONField(default=dict)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "node", "container_id"], name="one_container_per_id")]

    def __str__(self) -> str:
        return f"{self.node}/{self.name}/{self.container_id[:12]}"


class Image(models.Model):
    """An image in a node's store, or one being pulled."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE)
    node = models.CharField(max_length=63)
    reference = models.CharField(max_length=512)
    data = JSONField(default=dict)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "node", "reference"], name="one_image_per_reference")]

    def __str__(self) -> str:
        return f"{self.node}/{self.reference}"


class LogChunk(models.Model):
    """Earlier lines of a container's log. The newest lines are in the container's own record."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE)
    node = models.CharField(max_length=63)
    key = models.CharField(max_length=80, help_text="the container's id and the chunk's number")
    container_id = models.CharField(max_length=64)
    data = JSONField(default=dict)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "node", "key"], name="one_log_chunk_per_key")]

    def __str__(self) -> str:
        return f"{self.node}/{self.key}"


class KernelTable(models.Model):
    """What a node keeps besides pods: its kernel's iptables rules, and what its daemons note for themselves."""

    RULES = "iptables"  # the name of the one that a reboot forgets

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE)
    node = models.CharField(max_length=63)
    name = models.CharField(max_length=63, help_text="iptables, kubelet …")
    data = JSONField(default=dict)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "node", "name"], name="one_kernel_table_per_name")]

    def __str__(self) -> str:
        return f"{self.node}/{self.name}"


class VolumeContent(models.Model):
    """What lies in a volume: a pod's own, or a disk that goes from node to node."""

    ON_MACHINE = (
        "^(pod|memory|node)/"  # the keys of those that are lost with their machine, unlike disks and NFS servers
    )

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE)
    key = models.CharField(max_length=KEY_MAX, help_text="the pod's uid and the volume's name, or the disk's handle")
    node = models.CharField(max_length=63, help_text="the node that has it mounted, or had it last")
    data = JSONField(default=dict)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "key"], name="one_content_per_volume")]

    def __str__(self) -> str:
        return self.key

    @staticmethod
    def row_key(key: str) -> str:
        """Return a volume's key as it fits the column. A user chooses a disk's handle, and it can have any length."""
        return key if len(key) <= KEY_MAX else sha256(key.encode()).hexdigest()


NODE_DISK: tuple[type[models.Model], ...] = (Sandbox, Container, Image, KernelTable, LogChunk)
"""What goes with a machine's disk."""
