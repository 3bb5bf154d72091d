"""`kind` and `k3d`, which find the cluster already running."""

from collections.abc import Sequence

from core.lib.language import marked, tr
from core.linux.programs.tool import NOT_FOUND
from core.terminal.workstation.docker.local_clusters import kind_load
from core.terminal.workstation.minikube.main import ALREADY_RUNNING, start
from core.terminal.workstation.process import ClientProcess

FROM_KIT = marked("node names and host ports come from the aliases in the course's kit.toml")
CREATE = (("kind", "create", "cluster"), ("k3d", "cluster", "create"))
LOAD = ("kind", "load")


def is_supported(program: str, args: Sequence[str]) -> bool:
    """Return whether a subcommand of kind or k3d can succeed."""
    return (program, *args[:2]) in CREATE or (program, *args[:1]) == LOAD


async def cluster_tool(process: ClientProcess) -> int:
    """Run kind or k3d."""
    if not is_supported(process.name, process.args):
        await process.write_error(f"{process.name}: {tr(ALREADY_RUNNING)}\n".encode())
        return NOT_FOUND
    if (process.name, process.args[0]) == LOAD:
        return await kind_load(process, process.args[1:])
    options = process.args[2:]
    status = await start(process, options)
    if options:
        await process.write_error(f"cluster-viz: {tr(FROM_KIT)}\n".encode())
    return status
