"""`minikube image`, `minikube docker-env` and `kind load`, which bring an image to the nodes without a registry."""

from collections.abc import Sequence

from core.linux.programs.options import Options
from core.terminal.workstation.docker.client import Client
from core.terminal.workstation.docker.commands.archives import load_archive
from core.terminal.workstation.docker.commands.build import build
from core.terminal.workstation.docker.commands.registry import pull_image
from core.terminal.workstation.docker.errors import DockerError
from core.terminal.workstation.docker.main import Command, overview, run_command
from core.terminal.workstation.docker.nodes import DOCKER_ENV, load_on_nodes, node_names, run_on_node
from core.terminal.workstation.process import ClientProcess

EXPORTS = f"""export {DOCKER_ENV}="minikube"

# cluster-viz: with this variable, each image that you build or tag is also loaded on every node. To set it, run:
# eval $(minikube docker-env)"""


async def minikube_image(process: ClientProcess, args: Sequence[str]) -> int:
    """Run `minikube image`."""
    return await _dispatch(process, "minikube image", MINIKUBE_IMAGE, args)


async def docker_env(process: ClientProcess, args: Sequence[str]) -> int:
    """Run `minikube docker-env`."""
    command = Command(_print_env, "Print the variable that makes docker build for the nodes", flags="unset/u")
    return await run_command(process, "minikube docker-env", command, args)


async def kind_load(process: ClientProcess, args: Sequence[str]) -> int:
    """Run `kind load`. Any `--name` stands for the workstation's only cluster."""
    return await _dispatch(process, "kind load", KIND_LOAD, args)


async def _dispatch(process: ClientProcess, program: str, commands: dict[str, Command], args: Sequence[str]) -> int:
    if args and args[0] in commands:
        return await run_command(process, f"{program} {args[0]}", commands[args[0]], args[1:])
    await process.write_error(overview(program, commands).encode())
    return 1


async def _print_env(client: Client, options: Options) -> None:
    await client.print(f"unset {DOCKER_ENV};" if "unset" in options else EXPORTS)


async def _load(client: Client, options: Options) -> None:
    for name in options.operands:
        if name.endswith((".tar", ".tar.gz", ".tgz")):
            images = await load_archive(client, name)
        else:
            images = [await client.find(name) or (await pull_image(client, name))[0]]
        await load_on_nodes(client, [image.name for image in images])


async def _build(client: Client, options: Options) -> None:
    client.process.env = {**client.process.env, DOCKER_ENV: "minikube"}
    await build(client, options)


async def _list(client: Client, options: Options) -> None:
    tables = [await run_on_node(client, node, "crictl images") for node in await node_names(client)]
    await client.print(*sorted({":".join(row.split()[:2]) for table in tables for row in table.splitlines()[1:]}))


async def _load_images(client: Client, options: Options) -> None:
    for name in options.operands:
        if (image := await client.find(name)) is None:
            raise DockerError(f'ERROR: image: "{name}" not present locally')
        await client.print(f'Image: "{name}" with ID "{image.manifest.id}" is loading...')
        await load_on_nodes(client, [image.name], _nodes_in(options))


async def _load_archive(client: Client, options: Options) -> None:
    images = await load_archive(client, options.operands[0])
    await load_on_nodes(client, [image.name for image in images], _nodes_in(options))


def _nodes_in(options: Options) -> list[str]:
    return [node for value in options.all("nodes") for node in value.split(",")]


MINIKUBE_IMAGE = {
    "load": Command(_load, "Load images or archives on every node", "IMAGE...", "overwrite"),
    "build": Command(_build, "Build an image, and load it on every node", "PATH", "tag/t=NAME file/f=PATH push all"),
    **dict.fromkeys(("ls", "list"), Command(_list, "List the images on the nodes")),
}
KIND_LOAD = {
    "docker-image": Command(_load_images, "Load images on the nodes", "IMAGE...", "name/n=NAME nodes=NAMES"),
    "image-archive": Command(_load_archive, "Load an archive on the nodes", "PATH", "name/n=NAME nodes=NAMES"),
}
