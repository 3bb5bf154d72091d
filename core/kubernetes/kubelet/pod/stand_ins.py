"""Reads a container's stand-in settings, and whether its image is assumed to exist (`core.lib.kube.stand_ins`).

Upstream has neither. New calls apply to a running container. Any other change restarts it, as a new image would.
"""

from collections.abc import Iterator
from dataclasses import replace

from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.descriptions.configmaps import refuses_unknown_images
from core.kubernetes.runtime.images import Image, PullError, find_description, is_simulated, is_stand_in_server
from core.lib.kube.objects import Obj
from core.lib.kube.pods import containers_of, workload_of
from core.lib.kube.stand_ins import CONFIGMAP, DEFAULT, NAMESPACE, StandIn, from_text, images_in, stand_in_of
from core.lib.language import noted

NEW_SETTINGS = noted("its stand-in has new settings")


def stand_in_for(sync: SyncContext, info: ContainerInfo, image: Image) -> StandIn:
    """Return the settings of a container. They apply only to a main container whose server is a stand-in."""
    if info.kind is not Kind.MAIN or not is_stand_in_server(image):
        return DEFAULT
    return stand_in_of(_configmap(sync), workload_of(sync.pod), info.name) or DEFAULT


def is_assumed(sync: SyncContext, reference: str) -> bool:
    """Return whether the cluster assumes that an image exists. A description, a build or a teacher's rule wins."""
    if reference not in images_in(_configmap(sync)) or refuses_unknown_images(sync.find_shared):
        return False
    try:
        return not (find_description(reference, sync.find, sync.find_shared) or sync.registry.is_own(reference))
    except PullError:
        return False


def has_outdated_stand_in(sync: SyncContext, info: ContainerInfo) -> bool:
    """Return whether a container was created with other ports, another start-up time or another amount of memory.

    That also holds if the cluster no longer assumes that its image exists.
    """
    assert info.record is not None
    if info.record.config.assumed and not is_assumed(sync, info.record.config.image):
        return True
    created = from_text(info.record.config.stand_in)
    desired = stand_in_for(sync, info, container_image(info.record.config))
    return created != desired and replace(created, calls=desired.calls) != desired


def settings_source(pod: Obj) -> Iterator[tuple[str, str]]:
    """Yield the resource and key of the ConfigMap, if a change to it can affect the Pod."""
    if any(map(_may_depend_on_settings, containers_of(pod["spec"]))):
        yield "configmaps", f"{NAMESPACE}/{CONFIGMAP}"


def _may_depend_on_settings(container: Obj) -> bool:
    try:
        return container.get("imagePullPolicy") == "Never" or not is_simulated(container["image"])
    except PullError:
        return False


def _configmap(sync: SyncContext) -> Obj | None:
    return sync.find_shared("configmaps", CONFIGMAP)
