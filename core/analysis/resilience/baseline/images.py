"""Finds out what the simulator knows of an image."""

from core.analysis.resilience.baseline.plan import Template
from core.kubernetes.runtime.images import (
    Image,
    PullError,
    description_for,
    image_of,
    is_stand_in,
)
from core.kubernetes.runtime.references import parse_reference
from core.lib.kube.objects import Obj
from core.simulator.jobs.runner import Runner

REGISTRY = "stand-in.local"


def description_of(runner: Runner, namespace: str, reference: str) -> str:
    """Return the description that applies to an image, if any."""
    return description_for(reference, namespace, runner.host.server.cache.get)


def image_in(runner: Runner, namespace: str, container: Obj) -> Image | None:
    """Return the image of a container, unless its name is invalid."""
    reference = container.get("image", "")
    try:
        return image_of(reference, description_of(runner, namespace, reference))
    except PullError:
        return None


def stand_ins_of(runner: Runner, template: Template) -> list[Obj]:
    """Return the containers whose own program is neither simulated nor described."""
    namespace = template.document.namespace
    found = []
    for container in template.spec.get("containers", ()):
        image = image_in(runner, namespace, container)
        if image is None or (is_stand_in(image) and not description_of(runner, namespace, container["image"])):
            found.append(container)
    return found


def stand_in_for(container: Obj) -> str:
    """Return an unknown image with the same last part of the name, so that a description can apply to it."""
    parsed = parse_reference(container["image"])
    name = parsed.repository.rpartition("/")[2].replace("private", "own")  # such a name would need a pull Secret
    return f"{REGISTRY}/{name}:{parsed.tag or 1}"
