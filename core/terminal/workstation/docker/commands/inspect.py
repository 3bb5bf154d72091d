"""`docker inspect`, for images and containers."""

import json
from datetime import UTC, datetime
from functools import partial
from typing import Any

from core.kubernetes.runtime.built.images import layer_blobs
from core.kubernetes.runtime.built.manifest import ImageConfig
from core.kubernetes.runtime.signals import NUMBERS
from core.linux.programs.options import Options
from core.terminal.workstation.docker.client import Client, LocalImage
from core.terminal.workstation.docker.commands.containers import find_container
from core.terminal.workstation.docker.commands.images import repo_digest
from core.terminal.workstation.docker.containers import LocalContainer
from core.terminal.workstation.docker.formatting import render


async def inspect(client: Client, options: Options) -> None:
    """Show the details of images or containers."""
    found = []
    for name in options.operands:
        container = None if options.get("type") == "image" else find_container(client, name)
        if container is not None:
            found.append(_container(container))
        else:
            manifest = (await client.get(name)).manifest
            same = [each for each in await client.images() if each.manifest == manifest]
            found.append(await client.call(partial(_image, client, same)))
    template = options.get("format")
    await client.print(*([render(template, each) for each in found] if template else [json.dumps(found, indent=4)]))


async def inspect_image(client: Client, options: Options) -> None:
    """Show the details of images."""
    await inspect(client, Options([*options.given, ("type", "image")], options.operands))


def oci_config(config: ImageConfig) -> dict[str, Any]:
    """Return a configuration with the field names of the OCI image specification."""
    return {
        "User": config.user,
        "ExposedPorts": {port: {} for port in config.exposed_ports},
        "Env": [f"{name}={value}" for name, value in config.env.items()],
        "Entrypoint": config.entrypoint or None,
        "Cmd": config.cmd or None,
        "Volumes": {path: {} for path in config.volumes} or None,
        "WorkingDir": config.working_dir,
        "Labels": config.labels or None,
        "StopSignal": next(f"SIG{name}" for name, number in NUMBERS.items() if number == config.stop_signal),
        "OnBuild": config.on_build or None,
        "Healthcheck": {"Test": config.healthcheck} if config.healthcheck else None,
    }


def time_text(seconds: float) -> str:
    """Return a time in the format of RFC 3339."""
    return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%dT%H:%M:%SZ}"


def _image(client: Client, same: list[LocalImage]) -> dict[str, Any]:
    manifest, named = same[0].manifest, [each for each in same if not each.is_dangling]
    return {
        "Id": manifest.id,
        "RepoTags": [client.display_name(each.name) for each in named if "@" not in each.name],
        "RepoDigests": sorted({client.display_name(repo_digest(client, each)) for each in named} - {""}),
        "Created": time_text(manifest.created),
        "Author": manifest.config.author,
        "Config": oci_config(manifest.config),
        "Architecture": "amd64",
        "Os": "linux",
        "Size": sum(layer.size for layer in layer_blobs(manifest)),
        "RootFS": {"Type": "layers", "Layers": [layer.digest for layer in layer_blobs(manifest)]},
    }


def _container(container: LocalContainer) -> dict[str, Any]:
    config, is_running = container.config, container.status is None
    env = [f"{name}={value}" for name, value in (dict(container.image.env) | config.env).items()]
    ports = {f"{own}/tcp": [{"HostIp": "0.0.0.0", "HostPort": str(port)}] for port, own in container.ports.items()}
    return {
        "Id": container.id,
        "Name": f"/{container.name}",
        "Created": time_text(container.created),
        "Path": container.command[0],
        "Args": list(container.command[1:]),
        "State": {
            "Status": "running" if is_running else "exited",
            "Running": is_running,
            "ExitCode": container.status or 0,
        },
        "Config": {"Hostname": config.hostname, "Image": config.image, "User": container.image.user, "Env": env},
        "NetworkSettings": {"Ports": ports},
    }
