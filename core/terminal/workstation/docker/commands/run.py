"""`docker run`: tries an image on the workstation."""

import re
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import count
from posixpath import normpath

from core.kubernetes.runtime.built.images import effective_manifest, manifest_of
from core.kubernetes.runtime.built.manifest import Manifest
from core.kubernetes.runtime.records import Config
from core.linux.kernel.calls.network import FIRST_PORT
from core.linux.kernel.encoding import from_text
from core.linux.kernel.spec import Mount
from core.linux.programs.options import Options
from core.terminal.workstation.docker.client import Client, LocalImage, parsed_name
from core.terminal.workstation.docker.commands.registry import pull_image
from core.terminal.workstation.docker.commands.volumes import ensure_volume
from core.terminal.workstation.docker.connection import relay
from core.terminal.workstation.docker.containers import NAME, VOLUME, LocalContainer
from core.terminal.workstation.docker.dockerfile import lines_of
from core.terminal.workstation.docker.errors import DockerError, daemon_error, not_simulated
from core.terminal.workstation.docker.inputs import read_input, variables_in
from core.terminal.workstation.image import HOME
from core.terminal.workstation.kernel import DirectSystem
from core.terminal.workstation.limits import CONTAINERS_MAX
from core.terminal.workstation.runner import Stopped

PORTS = re.compile(r"(?:(?:127\.0\.0\.1:|0\.0\.0\.0:)?([0-9]{1,5}):)?([0-9]{1,5})(?:/tcp)?")


async def run(client: Client, options: Options) -> int:
    """Create and run a container."""
    reference = options.operands[0]
    if (image := await client.find(reference)) is None:
        await client.warn(f"Unable to find image '{client.display_name(parsed_name(reference))}' locally")
        image, lines = await pull_image(client, reference)
        await client.warn(*lines)
    manifest = await client.call(partial(_manifest, client, image, options))
    if manifest.config.healthcheck[1:]:
        await client.warn("cluster-viz: the image's HEALTHCHECK does not run here. Kubernetes also ignores it")
    ports = _ports(client, options, manifest)
    config = await _config(client, options, manifest, ports)
    mounts = [await client.process.call(partial(_mount, each)) for each in options.all("volume")]
    container = await client.call(partial(_create, client, options, config, mounts))
    container.ports = ports
    if "detach" in options:
        await client.call(container.start)
        await client.print(container.id)
        return 0
    try:
        await relay(client.process, await client.call(container.start_attached), stdin=config.stdin, tty=config.tty)
        return await client.call(container.wait)
    finally:
        with suppress(Stopped):
            await client.call(container.kill)


def _manifest(client: Client, image: LocalImage, options: Options) -> Manifest:
    manifest, description = image.manifest, client.description_of(image.name)
    if not effective_manifest(manifest.text, description):
        manifest = manifest_of(image.name, description)
    config = replace(manifest.config, user=options.get("user", manifest.config.user))
    if "entrypoint" in options:
        config = replace(config, entrypoint=list(filter(None, [options.get("entrypoint")])), cmd=[])
    return replace(manifest, config=config)


async def _config(client: Client, options: Options, manifest: Manifest, ports: dict[int, int]) -> Config:
    reference, *arguments = options.operands
    files = [(await read_input(client, path)).decode(errors="replace") for path in options.all("env-file")]
    lines = [line for text in files for line in lines_of(text) if not line.startswith("#")]
    if not options.get("workdir", "/").startswith("/"):
        raise daemon_error(
            f"the working directory '{options.get('workdir')}' is invalid, it needs to be an absolute path"
        )
    return Config(
        image=reference,
        image_manifest=manifest.text,
        args=tuple(arguments),
        env=variables_in(client, [*lines, *options.all("env")]),
        hostname=options.get("hostname"),
        cwd=normpath(options.get("workdir")) if "workdir" in options else "",
        read_only="read-only" in options,
        stdin="interactive" in options,
        stdin_once=True,
        tty="tty" in options,
        ports=tuple(ports.values()),
    )


def _create(client: Client, options: Options, config: Config, mounts: list[Mount]) -> LocalContainer:
    existing = client.host.kernel.containers
    if len(existing) >= CONTAINERS_MAX:
        raise DockerError(
            f"cluster-viz: a workstation can keep {CONTAINERS_MAX} containers. Run: docker container prune"
        )
    container = LocalContainer(client.host, client.store, config, mounts)
    name = options.get("name") or f"container_{container.id[:6]}"
    if not NAME.fullmatch(name):
        raise daemon_error(f"Invalid container name ({name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed")
    if name in existing:
        raise daemon_error(
            f'Conflict. The container name "/{name}" is already in use by container "{existing[name].id}".'
        )
    container.name, container.is_temporary = name, "rm" in options
    container.populate_volumes()
    return container


def _ports(client: Client, options: Options, manifest: Manifest) -> dict[int, int]:
    exposed = filter(PORTS.fullmatch, manifest.config.exposed_ports if "publish-all" in options else [])
    free = (port for port in count(FIRST_PORT) if port not in client.host.kernel.forwarded)
    ports = {}
    for text in (*options.all("publish"), *exposed):
        if (found := PORTS.fullmatch(text)) is None or any(int(port) > 0xFFFF for port in found.groups("0")):
            raise DockerError(f"cluster-viz: cannot publish {text}. Name one TCP port, as in -p 8080:80")
        ports[int(found[1] or 0) or next(free)] = int(found[2])
    return ports


def _mount(text: str, system: DirectSystem) -> Mount:
    source, _, rest = from_text(text).partition(":")
    target, _, mode = rest.partition(":")
    if not (target.startswith("/") and target.strip("/") and mode in ("", "ro", "rw")):
        raise not_simulated(f"the volume {text}, which is not SOURCE:PATH[:ro],")
    if not source.startswith(("/", ".")):
        files = ensure_volume(system.kernel, source)
        return Mount(normpath(target), VOLUME, lambda: files, source=f"{VOLUME}/{source}", read_only=mode == "ro")
    path = system.realpath(source)
    home = system.task.overlay.mount_of(path)
    if home is None or home.path != HOME:
        raise not_simulated("mounting a path outside your home directory")
    if not system.kind_of(path):
        system.mkdir(path)
    return replace(home, path=normpath(target), root=path.removeprefix(HOME) or "/", read_only=mode == "ro")
