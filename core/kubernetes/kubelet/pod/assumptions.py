"""Builds the NotSimulated warnings for a container that works only because the simulator guesses its ports."""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.assumed_ports import undeclared_probe_ports
from core.kubernetes.kubelet.pod.context import ContainerInfo
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.records import Config

UNDECLARED_PORT = (
    "a probe or hook uses port {port}, which the container does not declare; cluster-viz does not know the ports of "
    "the image {image}, and assumes that it listens there"
)


def assumptions(info: ContainerInfo, config: Config) -> Iterator[str]:
    """Yield an Event message for each guess of the simulator that a new container depends on."""
    image = container_image(config)
    probed = [] if "ports" in image.application else undeclared_probe_ports(info.spec, config.env)
    yield from (UNDECLARED_PORT.format(port=port, image=config.image) for port in probed if port in config.ports)
