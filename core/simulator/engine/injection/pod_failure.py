"""The `pod-failure` fault. As Chaos Mesh does, it replaces a Pod's images with the pause image.

The kubelet then restarts the containers. An annotation on the Pod keeps the original images until the fault ends.
"""

from dataclasses import replace

from core.lib.impairments import Links
from core.lib.impairments.kinds.pod_failure import POD_FAILURE
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.requests import ADMIN, PatchType, Request

PAUSE_IMAGE = "registry.k8s.io/pause:3.10"
ORIGINAL_IMAGES = "faults.cluster-viz.dev/original-images"  # `CONTAINER=IMAGE`, separated by commas
INJECTOR = replace(ADMIN, name="system:fault-injector")
CONTAINER_LISTS = ("initContainers", "containers")


def image_patch(pod: Obj, links: Links) -> Request | None:
    """Return the request that replaces or restores a Pod's images, or None if they match its faults."""
    faults = [fault for fault in links.faults_at(f"pod/{key_of(pod)}") if fault.kind == POD_FAILURE.kind]
    should_fail = any(fault.settings.uid in ("", pod["metadata"]["uid"]) for fault in faults)
    saved = annotations_of(pod).get(ORIGINAL_IMAGES)
    if should_fail == (saved is not None):
        return None
    images = {each["name"]: each["image"] for field in CONTAINER_LISTS for each in pod["spec"].get(field) or ()}
    if saved is None:
        return _patch(pod, dict.fromkeys(images, PAUSE_IMAGE), ",".join(map("=".join, images.items())))
    entries = (entry.partition("=") for entry in saved.split(","))
    originals = {name: image for name, _, image in entries if image and images.get(name) == PAUSE_IMAGE}
    return _patch(pod, images | originals, None)


def _patch(pod: Obj, images: dict[str, str], saved: str | None) -> Request:
    spec = {
        field: [{"name": each["name"], "image": images[each["name"]]} for each in pod["spec"][field]]
        for field in CONTAINER_LISTS
        if pod["spec"].get(field)
    }
    body = {"metadata": {"uid": pod["metadata"]["uid"], "annotations": {ORIGINAL_IMAGES: saved}}, "spec": spec}
    return Request("patch", "pods", *key_of(pod), body=body, patch_type=PatchType.STRATEGIC, user=INJECTOR)
