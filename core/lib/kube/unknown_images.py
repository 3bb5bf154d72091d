"""The condition with which the kubelet marks a Pod that has a container of an image that the simulator does not know."""

from collections.abc import Iterable

from core.lib.kube.objects import Obj, condition

UNKNOWN_IMAGE, STAND_IN = "cluster-viz.dev/UnknownImage", "StandIn"
PREFIX = "containers whose image is neither in the catalog nor described: "


def message_for(containers: Iterable[str]) -> str:
    """Return the condition's message."""
    return f"{PREFIX}[{' '.join(containers)}]"


def unknown_containers(pod: Obj) -> list[str]:
    """Return the names of the containers that the condition lists."""
    message: str = (condition(pod, UNKNOWN_IMAGE) or {}).get("message", "")
    return message.removeprefix(PREFIX).strip("[]").split()
