"""Builds the NotSimulated warnings for a container that works only because the simulator guesses or skips a check."""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.assumed_ports import undeclared_probe_ports
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
from core.kubernetes.kubelet.pod.mounts import unreachable_volumes
from core.kubernetes.kubelet.pod.pull_secrets import logins_for
from core.kubernetes.kubelet.pod.security import APPARMOR_ANNOTATION, lacks_runtime_handler
from core.kubernetes.kubelet.sysctls import refuse_sysctls, value_error
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.images import is_refused_by_name
from core.kubernetes.runtime.records import DEFAULT_SECURITY, Config
from core.kubernetes.runtime.unknown_images import may_have_command
from core.lib.kube.leniencies import (
    APPARMOR_ANNOTATIONS,
    CLOSED_PROBE_PORTS,
    CONTAINER_SETUP,
    IMAGE_CONTENTS,
    IMAGE_NAMES,
    RUNTIME_HANDLERS,
    SYSCTLS,
    VOLUME_NODE_AFFINITY,
)
from core.lib.kube.objects import annotations_of

UNDECLARED_PORT = (
    "a probe or hook uses port {port}, which the container does not declare; cluster-viz does not know the ports of "
    "the image {image}, and assumes that it listens there"
)


def assumptions(sync: SyncContext, info: ContainerInfo, config: Config) -> Iterator[str]:
    """Yield an Event message for each guess or skipped check of the simulator that a new container depends on."""
    image = container_image(config)
    probed = [] if "ports" in image.application else undeclared_probe_ports(info.spec, config.env)
    yield from (UNDECLARED_PORT.format(port=port, image=config.image) for port in probed if port in config.ports)
    profile = annotations_of(sync.pod).get(APPARMOR_ANNOTATION + info.name, "")
    is_needed = {
        CLOSED_PROBE_PORTS: any(port not in config.ports for port in probed),
        CONTAINER_SETUP: config.cwd and not info.spec["workingDir"].startswith("/"),
        SYSCTLS: refuse_sysctls(sync.pod, sync.settings.unsafe_sysctls) or value_error(sync.pod),
        RUNTIME_HANDLERS: lacks_runtime_handler(sync),
        VOLUME_NODE_AFFINITY: bool(unreachable_volumes(sync)),
        APPARMOR_ANNOTATIONS: profile.startswith("localhost/") and not (config.security or DEFAULT_SECURITY).apparmor,
        IMAGE_CONTENTS: not image.known
        and not all(may_have_command(each, image.program) for each in config.command[:1]),
        IMAGE_NAMES: not image.known
        and is_refused_by_name(config.image, logins_for(config.image, sync.pod, sync.find)),
    }
    yield from (leniency.notice for leniency, needed in is_needed.items() if needed and sync.allows(leniency))
