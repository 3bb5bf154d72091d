"""The commands for containers that `docker run` has created."""

import asyncio
import shlex
from collections.abc import Sequence
from contextlib import suppress
from functools import partial

from core.linux.kernel import outside
from core.linux.kernel.encoding import from_text, to_bytes
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.options import Options
from core.simulator.engine.streams.kinds import AttachStream, ExecStream
from core.simulator.engine.streams.page_sessions import PageExecStream
from core.terminal.workstation.docker.client import Client
from core.terminal.workstation.docker.commands.images import is_confirmed
from core.terminal.workstation.docker.connection import LocalConnection, relay
from core.terminal.workstation.docker.containers import LocalContainer, remove_stopped, start_error
from core.terminal.workstation.docker.errors import daemon_error
from core.terminal.workstation.docker.formatting import age_text, listing, short_id, truncated
from core.terminal.workstation.docker.nodes import node_names
from core.terminal.workstation.ssh.client import ssh

IS_NODE = (
    "\ncluster-viz: {name} is a node, for which only docker exec works. "
    "To stop, start or inspect it, use its panel on the dashboard"
)
NODES_NOT_LISTED = (
    "cluster-viz: nodes are not containers here. List them with kubectl get nodes, and stop them on the dashboard"
)
HEADINGS = {
    "ID": "CONTAINER ID",
    "Image": "IMAGE",
    "Command": "COMMAND",
    "RunningFor": "CREATED",
    "Status": "STATUS",
    "Ports": "PORTS",
    "Names": "NAMES",
}


def find_container(client: Client, name: str) -> LocalContainer | None:
    """Return the container with a name, or with an ID that starts so."""
    containers: dict[str, LocalContainer] = dict(client.host.kernel.containers)
    return containers.get(name) or next(
        (each for each in containers.values() if name and each.id.startswith(name)), None
    )


async def node_hint(client: Client, arguments: Sequence[str]) -> str:
    """Return a line to add to an error if the command treats a node as a container, as kind and k3d allow."""
    nodes = await node_names(client)
    for argument in arguments:
        name = argument.partition(":")[0]  # docker cp takes NAME:PATH
        if name in nodes and find_container(client, name) is None:
            return IS_NODE.format(name=name)
    return ""


def _get(client: Client, name: str) -> LocalContainer:
    if (container := find_container(client, name)) is None:
        raise daemon_error(f"No such container: {name}")
    return container


async def list_containers(client: Client, options: Options) -> None:
    """List containers."""
    containers = list(client.host.kernel.containers.values())[::-1]
    rows = [
        _row(each, client.now) for each in containers if each.status is None or "all" in options or "latest" in options
    ]
    template = "{{.ID}}" if "quiet" in options else options.get("format")
    await client.print(*listing(rows[:1] if "latest" in options else rows, HEADINGS, template))
    if not rows and not template:
        await client.warn(NODES_NOT_LISTED)


def _row(container: LocalContainer, now: float) -> dict[str, str]:
    age, is_running = age_text(now - container.changed), container.status is None
    return {
        "ID": short_id(container.id),
        "Image": container.config.image,
        "Command": f'"{truncated(" ".join(container.command), 20)}"',
        "RunningFor": f"{age_text(now - container.created)} ago",
        "Status": f"Up {age}" if is_running else f"Exited ({container.status}) {age} ago",
        "Ports": ", ".join(f"0.0.0.0:{port}->{own}/tcp" for port, own in container.ports.items() if is_running),
        "Names": container.name,
    }


async def logs(client: Client, options: Options) -> None:
    """Show the output of a container."""
    container, tail = _get(client, options.operands[0]), int(options.get("tail", "-1"))

    def read() -> tuple[str, AttachStream | None]:
        if "follow" not in options or container.status is not None:
            return container.log, None
        return container.log, AttachStream(container.kernel, container.task, container.config, stdin=False)

    log, stream = await client.call(read)
    lines = to_bytes(log).splitlines(keepends=True)
    await client.process.write(b"".join(lines if tail < 0 else lines[max(len(lines) - tail, 0) :]))
    if stream is not None:
        await relay(client.process, LocalConnection(container.runner, stream), stdin=False, tty=False)


async def execute(client: Client, options: Options) -> int:
    """Run a command in a running container, or on a node."""
    name, *command = options.operands
    stdin, tty = "interactive" in options, "tty" in options
    if find_container(client, name) is None and name in await node_names(client):  # as with kind and k3d
        flags = ("-qt" if tty else "-qT") + ("" if stdin else "n")
        client.process.args = [flags, name, "--", shlex.join(command)]
        return await ssh(client.process)
    container = _get(client, name)

    def start_command() -> ExecStream:
        if container.status is not None:
            raise daemon_error(f"container {container.id} is not running")
        argv = [from_text(word) for word in command]
        try:
            session = PageExecStream(
                outside.Command(container.kernel, container.task, argv, stdin=stdin, tty=tty), tty=tty
            )
        except SystemCallError as error:
            raise start_error(command[0], error) from None
        container.kernel.add_container_session(session)
        return session

    connection = LocalConnection(container.runner, await client.call(start_command))
    return (await relay(client.process, connection, stdin=stdin, tty=tty)).code or 0


async def start(client: Client, options: Options) -> None:
    """Start stopped containers."""
    for name in options.operands:
        if (container := _get(client, name)).status is not None:
            await client.call(container.start)
        await client.print(name)


async def stop(client: Client, options: Options) -> None:
    """Stop containers."""
    for name in options.operands:
        container = _get(client, name)
        await client.call(partial(container.signal, container.image.stop_signal))
        with suppress(TimeoutError):
            async with asyncio.timeout(int(options.get("timeout", "10"))):
                await client.host.runner.call(container.wait)
        await client.call(container.kill)
        await client.print(name)


async def kill(client: Client, options: Options) -> None:
    """Kill containers."""
    for name in options.operands:
        container = _get(client, name)
        await client.call(container.kill)
        await client.print(name)


async def remove(client: Client, options: Options) -> None:
    """Remove containers."""
    for name in options.operands:
        container = _get(client, name)
        if container.status is None and "force" not in options:
            raise daemon_error(
                f'cannot remove container "{name}": container is running: stop the container before removing or force remove'
            )
        await client.call(container.kill)
        await client.call(partial(container.kernel.containers.pop, container.name, None))
        await client.print(name)


async def prune(client: Client, options: Options) -> None:
    """Remove stopped containers."""
    if await is_confirmed(client, options, "stopped containers"):
        await client.print("Deleted Containers:", *await client.call(partial(remove_stopped, client.host.kernel)))
