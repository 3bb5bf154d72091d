"""Builders of claims, volumes and classes, and what a test of storage looks at."""

from typing import Any

from core.lib.kube.objects import Obj
from tests.support.builders import PodBuilder
from tests.support.world import World

CLAIMS, VOLUMES, CLASSES = "persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io"
ATTACHMENTS = "volumeattachments.storage.k8s.io"


def make_claim(
    name: str = "data", size: str = "1Gi", mode: str = "ReadWriteOnce", meta: Obj | None = None, **spec: Any
) -> Obj:
    """With `storageClassName=""` it is of no class; without one, of the default class."""
    body = {"accessModes": [mode], "resources": {"requests": {"storage": size}}, **spec}
    found = {"name": name, "namespace": "default", **(meta or {})}
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": found, "spec": body}


def make_volume(
    name: str = "disk", size: str = "5Gi", mode: str = "ReadWriteOnce", meta: Obj | None = None, **spec: Any
) -> Obj:
    """A hostPath below /tmp, if `spec` names no other source."""
    source = {} if {"csi", "local", "nfs", "hostPath"} & spec.keys() else {"hostPath": {"path": f"/tmp/{name}"}}
    body = {"capacity": {"storage": size}, "accessModes": [mode], **source, **spec}
    return {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name, **(meta or {})}, "spec": body}


def make_class(name: str = "fast", mode: str = "Immediate", provisioner: str = "example.com/disk", **more: Any) -> Obj:
    body = {"provisioner": provisioner, "volumeBindingMode": mode, **more}
    return {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": name}, **body}


def phase(world: World, resource: str, name: str) -> str:
    found: str = world.get(resource, "default" if resource == CLAIMS else "", name)["status"]["phase"]
    return found


def attachments(world: World) -> dict[str, bool]:
    """By node, whether a volume is attached there already."""
    return {
        each["spec"]["nodeName"]: (each.get("status") or {}).get("attached", False) for each in world.all(ATTACHMENTS)
    }


def claiming(pod: PodBuilder) -> PodBuilder:
    """A pod that mounts the claim `data`."""
    pod.spec["volumes"] = [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]
    return pod
