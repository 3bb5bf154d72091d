"""`kubectl cp`: copies files between the workstation and a container, by running `tar` there as kubectl does."""

import asyncio
import io
import posixpath
import tarfile
from collections.abc import AsyncIterator
from contextlib import closing
from dataclasses import replace
from functools import partial

from core.lib.apimachinery.logoptions import container_meant
from core.lib.kube.objects import key_of
from core.lib.kube.pods import is_finished, phase_of
from core.lib.kube.streams import STDERR, End, Exec, Open, connect_options
from core.lib.language import marked, tr
from core.simulator.engine.tar_archives import tar_members
from core.terminal.kubectl.cli.files import failure
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.verbs.executing import COMPLETED
from core.terminal.kubectl.cli.verbs.pods import PODS, admit, choose_container
from core.terminal.kubectl.cli.verbs.relay import check_end, connect
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.target import Target

ARCHIVE_MAX = 8 << 20  # bytes
PACK, UNPACK = ("tar", "cf", "-"), ("tar", "-xmf", "-", "-C")
USAGE = "error: source and destination are required"
ONE_REMOTE = "error: one of src or dest must be a remote file specification"
ONE_LOCAL = "error: one of src or dest must be a local file specification"
EMPTY_PATH = "error: filepath can not be empty"
NO_FILE = "error: {path} doesn't exist in local filesystem"
CORRUPTED = "error: tar contents corrupted"
OUTSIDE = 'warning: file "{name}" is outside target destination, skipping\n'
SYMLINK = 'warning: skipping symlink: "{name}" -> "{link}"\n'
TOO_LARGE = marked("kubectl cp can copy at most {most} MiB at a time")


def copy(call: Invocation) -> Output:
    """Copy `[NAMESPACE/]POD:PATH` to a local path, or the reverse."""
    if len(call.command.names) != 2:
        raise Failed(USAGE)
    source, destination = call.command.names
    if (":" in source) == (":" in destination):
        raise Failed(ONE_LOCAL if ":" in source else ONE_REMOTE)
    local, remote = (destination, source) if ":" in source else (source, destination)
    owner, _, path = remote.partition(":")
    if not local or not path:
        raise Failed(EMPTY_PATH)
    namespace, _, name = owner.rpartition("/")
    pod = call.get(Target(PODS, namespace or call.namespace, name))
    if is_finished(pod):
        raise Failed(COMPLETED.format(action="exec into", phase=phase_of(pod)))
    container = yield from choose_container(call, pod)
    tar = (*PACK, path) if ":" in source else (*UNPACK, posixpath.dirname(path) or ".")
    admit(call, "create", pod, "exec", connect_options(Exec(*key_of(pod), container, tar, stdin=":" not in source)))
    target = Exec(*key_of(pod), container_meant(pod, container), ())
    yield partial(download if ":" in source else upload, target, path, local)


async def download(target: Exec, path: str, local: str, process: Process, open_stream: Open) -> None:
    """Copy a file or a directory from the container. Symbolic links are skipped, as in kubectl."""
    data, end = await capture(replace(target, command=(*PACK, path)), b"", process, open_stream)
    root = member_path(path)
    try:
        for member, content in tar_members(data or bytes(tarfile.RECORDSIZE)):
            relative = posixpath.relpath(f"/{member_path(member.name)}", f"/{root}")
            name = posixpath.normpath(posixpath.join(local, relative))
            if relative.partition("/")[0] == "..":
                await process.write_error(OUTSIDE.format(name=member.name).encode(errors="replace"))
            elif member.issym():
                await process.write_error(SYMLINK.format(name=name, link=member.linkname).encode(errors="replace"))
            elif member.isdir():
                await process.make_directory(name)
            elif member.isreg():
                await process.write_file(name, content)
    except tarfile.TarError:
        raise Failed(CORRUPTED) from None
    except OSError as error:
        raise failure("open", local, error) from None
    check_end(end)


def member_path(path: str) -> str:
    """Return a path as tar stores it: relative, and without leading `..`."""
    return posixpath.normpath(f"/{path.lstrip('/')}").lstrip("/")


async def upload(target: Exec, path: str, local: str, process: Process, open_stream: Open) -> None:
    """Copy a file or a directory into the container. If `path` is a directory there, the copy goes inside it."""
    _, end = await capture(replace(target, command=("test", "-d", path)), b"", process, open_stream)
    if end.code == 0:
        path = posixpath.join(path, posixpath.basename(posixpath.normpath(local)))
    directory, name = posixpath.split(posixpath.normpath(path))
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", format=tarfile.GNU_FORMAT) as archive:
        try:
            async for member, content in members_of(process, local, name):
                archive.addfile(member, io.BytesIO(content))
                check_size(buffer.tell())
        except OSError:
            raise Failed(NO_FILE.format(path=local)) from None
    command = (*UNPACK, directory or ".")
    _, end = await capture(replace(target, command=command, stdin=True), buffer.getvalue(), process, open_stream)
    check_end(end)


async def members_of(process: Process, path: str, name: str) -> AsyncIterator[tuple[tarfile.TarInfo, bytes]]:
    """Yield the archive members for a local file or directory, with their contents. Raises OSError."""
    member = tarfile.TarInfo(name)
    try:
        children = await process.list_directory(path)
    except NotADirectoryError:
        content = await process.read_file(path)
        member.size = len(content)
        yield member, content
        return
    member.type, member.mode = tarfile.DIRTYPE, 0o755
    yield member, b""
    for child in children:
        async for found in members_of(process, posixpath.join(path, child), posixpath.join(name, child)):
            yield found


async def capture(target: Exec, stdin: bytes, process: Process, open_stream: Open) -> tuple[bytes, End]:
    """Run a command, pass its standard error on, and return its standard output and its end."""
    output = bytearray()
    with closing(await connect(target, open_stream)) as connection:

        async def send() -> None:
            await connection.write(stdin)
            connection.close_input()

        sending = asyncio.create_task(send())
        try:
            while not isinstance(item := await connection.read(), End):
                if item.channel == STDERR:
                    await process.write_error(item.data)
                else:
                    output += item.data
                    check_size(len(output))
        finally:
            sending.cancel()
    return bytes(output), item


def check_size(size: int) -> None:
    """Raises Refused."""
    if size > ARCHIVE_MAX:
        raise Refused(tr(TOO_LARGE, most=ARCHIVE_MAX >> 20))
