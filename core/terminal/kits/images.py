"""What an image's name stands for in a cluster that has a kit. Pure."""

from typing import NamedTuple

from core.kubernetes.runtime.descriptions.configmaps import KIT, nothing_found, shared_configmaps
from core.kubernetes.runtime.images import Image, find_description, image_of
from core.lib.kube import aliases
from core.lib.kube.objects import Obj
from core.simulator.engine.nodes.image_warnings import match_warning
from core.terminal.kits.config import Config


class KitImage(NamedTuple):
    """`alias` is what the image behaves as. `warning` reports a description that is ignored, or meant for another image."""

    image: Image
    description: str
    alias: str
    warning: str


def resolve_in_kit(config: Config, reference: str) -> KitImage:
    """Return what a kubelet would run. Raises PullError for an invalid reference."""
    [configmap] = shared_configmaps(KIT, config.images, more={aliases.KEY: config.aliases.encode()})

    def find_shared(resource: str, name: str) -> Obj | None:
        return configmap if name == KIT else None

    description = find_description(reference, nothing_found, find_shared)
    image = image_of(reference, description)
    warning = match_warning(reference, nothing_found, find_shared)
    return KitImage(image, description, image.application.get("behaves_as", ""), warning)
