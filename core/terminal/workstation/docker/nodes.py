"""Copies an image from the workstation to the nodes without a registry, as minikube and kind do."""

from contextlib import closing

from core.lib.kube.errors import ApiError
from core.lib.kube.streams import CONTROL, End, Login
from core.models import Component
from core.terminal.workstation.docker.client import Client
from core.terminal.workstation.docker.errors import DockerError

DOCKER_ENV = "MINIKUBE_ACTIVE_DOCKERD"
"""While this variable is set, each image that docker builds, tags or loads also goes to the nodes."""


async def node_names(client: Client) -> list[str]:
    """Return the names of the cluster's machines."""
    targets = Component.objects.filter(cluster=client.process.cluster, kind="node").values_list("target", flat=True)
    return await client.call(lambda: sorted(target.removeprefix("node/") for target in targets))


async def load_on_nodes(client: Client, names: list[str], nodes: list[str] | None = None) -> None:
    """Load the images with these full names, by default on every node. Raises DockerError after it has tried all."""
    errors = []
    for node in nodes or await node_names(client):
        try:
            await run_on_node(client, node, f"load-image {' '.join(names)}")
        except DockerError as error:
            errors.append(f"failed to load the image on {node}: {error}")
    if errors:
        raise DockerError("\n".join(errors))


async def share_with_nodes(client: Client, names: list[str]) -> None:
    """Load new images on the nodes if the shell has run `minikube docker-env`."""
    if names and client.process.env.get(DOCKER_ENV):
        await load_on_nodes(client, names)


async def run_on_node(client: Client, node: str, line: str) -> str:
    """Return the output of a command. Raises DockerError if it fails."""
    output = b""
    try:
        with closing(await client.host.open_stream(Login(node, line))) as connection:
            while not isinstance(item := await connection.read(), End):
                output = (output + item.data)[-(1 << 20) :] if item.channel != CONTROL else output
    except ApiError as error:
        raise DockerError(error.message) from None
    if item.code != 0:
        raise DockerError(output.decode(errors="replace").strip() or item.error)
    return output.decode(errors="replace")
