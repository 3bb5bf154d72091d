"""Describes a container to the kernel, from its record and its image."""

from functools import partial
from typing import NamedTuple

from core.kubernetes.runtime.accounts import accounts_of
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.built.layers import image_layers, published_layers
from core.kubernetes.runtime.capabilities import DEFAULT_CAPABILITIES
from core.kubernetes.runtime.descriptions.variables import with_variables
from core.kubernetes.runtime.devices import PRIVILEGED_LAYER, RUNTIME_LAYER
from core.kubernetes.runtime.images import Image
from core.kubernetes.runtime.mounts import MountTable
from core.kubernetes.runtime.records import DEFAULT_SECURITY, ROOT, Config, Container, User
from core.kubernetes.runtime.rootfs import fallback_program
from core.kubernetes.runtime.seccomp import blocked_calls
from core.kubernetes.runtime.service_links import service_variables
from core.kubernetes.runtime.stand_ins import with_stand_in
from core.kubernetes.runtime.sysctls import Parameters
from core.kubernetes.runtime.volume_mounts import PROJECTIONS
from core.kubernetes.runtime.volumes import Volumes
from core.linux.kernel.encoding import from_text
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.spec import Spec
from core.linux.kernel.task import Task


class Process(NamedTuple):
    """How a container's processes start. The kernel, `config.json` and `crictl inspect` all read it from here."""

    args: tuple[str, ...]
    env: dict[str, str]
    cwd: str
    user: User
    hostname: str


def process_of(container: Container) -> Process:
    """Return what the container's stored configuration and its image make of its process."""
    config, image = container.config, container_image(container.config)
    user, hostname = config.user or ROOT, config.hostname or container.pod.partition("/")[2]
    env = {"PATH": DEFAULT_PATH, "HOSTNAME": hostname, **dict(image.env)}
    env |= {**service_variables(config.services), **config.env}
    env.setdefault("HOME", listed.home if (listed := accounts_of(image).user(user.uid)) else "/")
    return Process(command_line(image, config), env, config.cwd or image.working_dir, user, hostname)


def spec_of(container: Container, task: Task, volumes: Volumes, kernel: Kernel) -> Spec:
    """Return the container's spec."""
    config, image = container.config, container_image(container.config)
    _, env, cwd, user, hostname = process_of(container)
    security = config.security or DEFAULT_SECURITY
    projected = [mount.path.rstrip("/") for mount in config.volume_mounts if mount.kind in PROJECTIONS]
    disk = volumes.disks[task.pod.node]
    layers = image_layers(image, disk.registry)
    return Spec(
        name=container.name,
        image=image.name,
        family=image.family,
        hostname=hostname,
        env={from_text(name): from_text(value) for name, value in env.items()},
        layers=(*layers, PRIVILEGED_LAYER if security.is_privileged else RUNTIME_LAYER),
        mounts=MountTable(container, task, volumes, kernel).mounts(layers, hostname),
        read_only=config.read_only,
        writable=("/dev", *image.volumes),
        capacity=disk.capacity["ephemeral-storage"],
        cwd=from_text(cwd),
        uid=user.uid,
        gid=user.gid,
        groups=user.groups,
        capabilities=frozenset(DEFAULT_CAPABILITIES).difference(user.lacks).union(security.added),
        blocked_calls=blocked_calls(security.seccomp),
        unreadable=security.unreadable,
        unwritable=security.unwritable,
        unprivileged_port_start=lambda: Parameters(
            task, volumes.disks[task.pod.node], kernel, security.sysctls
        ).unprivileged_port_start(),
        cpu_limit=config.cpu_limit,
        memory_limit=config.memory_limit,
        ports=config.ports,
        any_port_except=config.any_port_except,
        completes=config.completes,
        is_batch=config.is_batch,
        fallback=partial(fallback_program, image, complete=projected),
        application=with_stand_in(with_variables(image.application, env), config.stand_in),
        reserve=volumes.quota.reserve,
        settings=config.settings,
        options=disk.options,
        published_layers=published_layers(image),
    )


def command_line(image: Image, config: Config) -> tuple[str, ...]:
    """Return a container's command. The Pod's `command` replaces ENTRYPOINT and CMD, and its `args` replace CMD."""
    if config.command:
        return config.command + config.args
    return image.entrypoint + (config.args or image.cmd)
