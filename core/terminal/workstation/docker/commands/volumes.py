"""Named volumes. Like containers, they live in memory and end with the workstation."""

from functools import partial

from core.linux.kernel.inodes import PLAIN_DIRECTORY, Tree
from core.linux.programs.options import Options
from core.terminal.workstation.docker.client import Client
from core.terminal.workstation.docker.containers import NAME
from core.terminal.workstation.docker.errors import DockerError, daemon_error
from core.terminal.workstation.docker.formatting import listing
from core.terminal.workstation.kernel import WorkstationKernel
from core.terminal.workstation.limits import VOLUMES_MAX

HEADINGS = {"Driver": "DRIVER", "Name": "VOLUME NAME"}


def ensure_volume(kernel: WorkstationKernel, name: str) -> Tree:
    """Return the files of a volume, which is created if necessary. Raises DockerError."""
    if not NAME.fullmatch(name):
        raise daemon_error(f'create {name}: "{name}" includes invalid characters for a local volume name')
    if name not in kernel.volumes and len(kernel.volumes) >= VOLUMES_MAX:
        raise DockerError(f"cluster-viz: a workstation can keep {VOLUMES_MAX} volumes. Run: docker volume rm NAME")
    return kernel.volumes.setdefault(name, {"/": PLAIN_DIRECTORY})


async def create(client: Client, options: Options) -> None:
    """Create a volume."""
    name = options.operands[0]
    await client.call(partial(ensure_volume, client.host.kernel, name))
    await client.print(name)


async def list_volumes(client: Client, options: Options) -> None:
    """List volumes."""
    rows = [{"Driver": "local", "Name": name} for name in sorted(client.host.kernel.volumes)]
    await client.print(*listing(rows, HEADINGS, "{{.Name}}" if "quiet" in options else options.get("format")))


async def remove(client: Client, options: Options) -> None:
    """Remove volumes."""
    for name in options.operands:
        if name in client.host.kernel.volumes or "force" not in options:
            await client.call(partial(_remove, client.host.kernel, name))
        await client.print(name)


def _remove(kernel: WorkstationKernel, name: str) -> None:
    if name not in kernel.volumes:
        raise daemon_error(f"get {name}: no such volume")
    if users := [each.id for each in kernel.containers.values() if each.has_mounted(kernel.volumes[name])]:
        raise daemon_error(f"remove {name}: volume is in use - [{', '.join(users)}]")
    del kernel.volumes[name]
