"""scp: copies files between the workstation and the nodes, and between nodes."""

import asyncio
import posixpath
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, closing
from fnmatch import fnmatchcase
from typing import NamedTuple

from core.lib.kube.streams import Login
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.inodes import DIRECTORY, FILE
from core.linux.kernel.limits import INODES_MAX
from core.terminal.workstation.process import Program
from core.terminal.workstation.ssh.client import FAILED, Arguments, node_of, parse_arguments
from core.terminal.workstation.ssh.node_process import NodeProcess
from core.terminal.workstation.ssh.session import SshError, connect

USAGE = "usage: scp [-qr] [-i identity_file] [-o option] [-P port] source ... target"
TOO_MANY = f"cluster-viz: scp copies at most {INODES_MAX} files in the simulator"


class Place(NamedTuple):
    """A path, as a byte string, on the machine of `process`."""

    process: Program
    path: str

    def __truediv__(self, name: str) -> Place:
        return Place(self.process, posixpath.join(self.path, name))


async def scp(process: Program) -> int:
    """Copy each source, and return 1 if any failed."""
    try:
        arguments = parse_arguments(list(process.args), "qri:o:P:", "P", USAGE)
        if len(arguments.operands) < 2:
            raise SshError(USAGE)
        async with AsyncExitStack() as stack:
            servers: dict[str, Program] = {"": process}
            *sources, target = [await _place(each, arguments, servers, stack) for each in arguments.operands]
            return await _copy_all(process, sources, target, is_recursive="r" in arguments.flags)
    except SshError as error:
        await process.write_error(f"{error}\n".encode())
        return FAILED


async def _place(operand: str, arguments: Arguments, servers: dict[str, Program], stack: AsyncExitStack) -> Place:
    host, colon, path = operand.partition(":")
    if not colon or not host or "/" in host:
        return Place(servers[""], from_text(operand))
    if (node := node_of(host, arguments)) not in servers:
        servers[node] = await stack.enter_async_context(_server(servers[""], node))
    return Place(servers[node], from_text(path.removeprefix("~").removeprefix("/") if path[:1] == "~" else path) or ".")


@asynccontextmanager
async def _server(process: Program, node: str) -> AsyncIterator[NodeProcess]:
    """Start the process that reads and writes a node's files."""
    with closing(await connect(process, Login(node, stdin=True, origin=process.node, is_copy=True))) as connection:
        server = NodeProcess(process, node, connection)
        if not await server.start():
            raise SshError("scp: Connection closed")
        receiving = asyncio.create_task(server.receive())
        try:
            yield server
        finally:
            receiving.cancel()
            await asyncio.gather(receiving, return_exceptions=True)


async def _copy_all(process: Program, sources: list[Place], target: Place, *, is_recursive: bool) -> int:
    sources = [match for each in sources for match in await _matches(each, is_remote=each.process is not process)]
    is_into = await _kind(target) == DIRECTORY
    if not is_into and (len(sources) > 1 or target.path.endswith("/")):
        await process.write_error(f"scp: {to_text(target.path)}: No such directory\n".encode())
        return 1
    waiting = [(each, target / posixpath.basename(each.path.rstrip("/")) if is_into else target) for each in sources]
    status = 0
    for _ in range(INODES_MAX):
        if not waiting:
            return status
        source, destination = failed, _ = waiting.pop(0)
        try:
            kind, mode = await source.process.perform("stat", source.path)
            if kind == DIRECTORY and is_recursive:
                names, failed = await source.process.perform("list", source.path), destination
                await destination.process.perform("make_directories", destination.path)
                waiting += [(source / name, destination / name) for name in names]
            elif kind == FILE:
                content, failed = await source.process.perform("read_file", source.path), destination
                await destination.process.perform("replace", destination.path, content, mode & 0o777)
            else:
                raise OSError(0, "not a regular file")
        except BrokenPipeError:
            raise SshError("scp: Connection closed") from None
        except OSError as error:
            await process.write_error(f"scp: {to_text(failed.path)}: {error.strerror}\n".encode())
            status = 1
    raise SshError(TOO_MANY)


async def _matches(source: Place, *, is_remote: bool) -> list[Place]:
    """Expand a pattern in the last name of a remote path. The shell has expanded those of local paths."""
    directory, pattern = posixpath.split(source.path)
    parent = Place(source.process, directory or ".")
    if not is_remote or not set("*?[") & set(pattern) or await _kind(parent) != DIRECTORY:
        return [source]
    names = await source.process.perform("list", parent.path)
    return [parent / name for name in names if fnmatchcase(name, pattern) and name[0] != "."] or [source]


async def _kind(place: Place) -> str:
    try:
        return str((await place.process.perform("stat", place.path))[0])
    except OSError:
        return ""
