"""Image volumes: the files of an image, mounted read-only. The kubelet pulls one as it pulls a container's image."""

from collections.abc import Iterator
from dataclasses import replace

from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
from core.kubernetes.kubelet.pod.rules.images import ensure_image
from core.kubernetes.kubelet.pod.validation import CREATE_ERROR, Refused
from core.kubernetes.runtime.built.images import find_image
from core.kubernetes.runtime.images import PullError, find_description, full_name
from core.kubernetes.runtime.volume_mounts import IMAGE, VolumeMount
from core.lib.kube.objects import Obj

UNKNOWN = "cluster-viz: the files of the image {image} are unknown; build or describe it to use it as a volume"


def pull_volumes(sync: SyncContext, info: ContainerInfo, why: str) -> Iterator[Action]:
    """Yield the actions that pull a container's image volumes, or nothing once they are all on the node."""
    mounted = {each["name"] for each in info.spec.get("volumeMounts") or ()}
    for volume in sync.pod["spec"].get("volumes") or ():
        if IMAGE not in volume or volume["name"] not in mounted:
            continue
        source = volume[IMAGE]
        spec = {"image": source.get("reference", ""), "imagePullPolicy": source.get("pullPolicy")}
        if actions := list(
            ensure_image(sync, ContainerInfo({"name": f"{info.name}/{volume['name']}", **spec}, info.kind), why)
        ):
            yield from (_about(action, info.name) for action in actions)
            return


def image_mount(sync: SyncContext, volume: Obj, path: str) -> VolumeMount:
    """Return the mount of a pulled image. Raises Refused."""
    reference = volume[IMAGE].get("reference", "")
    try:
        stored = sync.images.get(full_name(reference))
        description = find_description(reference, sync.find, sync.find_shared)
        source = {"reference": reference, "description": description, "manifest": stored.manifest if stored else ""}
        is_known = find_image(**source).known
    except PullError as error:
        raise Refused(error.message) from None
    if not (is_known or description):
        raise Refused(UNKNOWN.format(image=reference), CREATE_ERROR)
    return VolumeMount(path, volume["name"], IMAGE, read_only=True, image=source)


def _about(action: Action, container: str) -> Action:
    """Attribute an image volume's Event or wait to the container that mounts the volume."""
    return replace(action, container=container) if isinstance(action, EmitEvent | Wait) and action.container else action
