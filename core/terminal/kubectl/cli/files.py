"""Reads and writes the workstation's files for a client program, with limits and with Go's error messages."""

import os
import posixpath
import re
from collections.abc import AsyncIterator
from http import HTTPStatus
from http.client import responses

from core.lib.language import marked, tr, translate_noted
from core.simulator.engine.files import BadText, decode_yaml
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.process import Process

FILES_MAX = 1_000  # files and directories that one command reads
BYTES_MAX = 8 << 20  # of all files that one command reads
URL = re.compile(r"[a-z][a-z0-9+.-]*://", re.IGNORECASE)

NO_URLS = marked("cannot read {path}: the workstation has no internet access, so copy the content into a file")
TOO_MUCH = marked("the command reads too much: the limit is {files} files and {mebibytes} MiB")


class Files:
    """The files as one command sees them. Every method raises Failed or Refused."""

    def __init__(self, process: Process) -> None:
        self.process = process
        self.count = self.size = 0

    def absolute(self, path: str) -> str:
        """Return the normalized absolute path in the workstation."""
        return posixpath.normpath(posixpath.join(self.process.cwd, path))

    def charge(self, size: int = 0, count: int = 1) -> None:
        """Count a file against the limits of the command."""
        self.count, self.size = self.count + count, self.size + size
        if self.count > FILES_MAX or self.size > BYTES_MAX:
            raise Refused(tr(TOO_MUCH, files=FILES_MAX, mebibytes=BYTES_MAX >> 20))

    async def read(self, path: str) -> bytes:
        """Return the content of a file."""
        refuse_url(path)
        try:
            content = await self.process.read_file(path)
        except OSError as error:
            raise failure("open", path, error) from None
        self.charge(len(content))
        return content

    async def download(self, url: str) -> bytes:
        """Return the content of a URL."""
        status, content = await self.process.downloads.get(url)
        if status != HTTPStatus.OK:
            reported = f"{status} {responses.get(status, '')}, status code={status}"
            raise Failed(f'error: unable to read URL "{url}", server reported {reported}')
        self.charge(len(content))
        return content

    async def read_or_download(self, source: str) -> bytes:
        """Return the content of a file or a URL."""
        return await (self.download(source) if URL.match(source) else self.read(source))

    async def read_text(self, path: str) -> str:
        """Return a text file as `as_text` does."""
        return as_text(path, await self.read(path))

    async def read_input(self) -> bytes:
        """Return all of standard input."""
        chunks = []
        while chunk := await self.process.read():
            self.charge(len(chunk), count=0)
            chunks.append(chunk)
        return b"".join(chunks)

    async def write(self, path: str, content: bytes) -> None:
        """Create or replace a file."""
        try:
            await self.process.write_file(path, content)
        except OSError as error:
            raise failure("open", path, error) from None

    async def make_directory(self, path: str) -> None:
        """Create a directory, unless it exists."""
        try:
            await self.process.make_directory(path)
        except OSError as error:
            raise failure("mkdir", path, error) from None

    async def exists(self, path: str) -> bool:
        """Report whether there is a file or a directory at a path."""
        refuse_url(path)
        try:
            await self.process.list_directory(path)
        except NotADirectoryError:
            return True
        except OSError:
            return False
        return True

    async def names(self, path: str) -> list[str] | None:
        """Return the names in a directory, or None if the path is a file."""
        refuse_url(path)
        try:
            return await self.process.list_directory(path)
        except NotADirectoryError:
            return None
        except OSError as error:
            raise failure("stat", path, error) from None

    async def walk(self, directory: str, *, is_recursive: bool) -> AsyncIterator[str]:
        """Yield the paths of the files in a directory, relative to it and in lexical order."""
        pending = list(reversed(await self.names(directory) or ()))
        while pending:
            relative = pending.pop()
            names = await self.names(posixpath.join(directory, relative))
            if names is None:
                yield relative
            elif is_recursive:
                self.charge()
                pending += (f"{relative}/{name}" for name in reversed(names))


def as_text(path: str, content: bytes) -> str:
    """Decode UTF-8 or UTF-16, without byte order marks and with line feeds. Raises Refused."""
    try:
        return decode_yaml(content)
    except BadText as error:
        raise Refused(f"{path}: {translate_noted(str(error))}") from None


def refuse_url(path: str) -> None:
    """Raises Refused for a URL."""
    if URL.match(path):
        raise Refused(tr(NO_URLS, path=path))


def failure(operation: str, path: str, error: OSError) -> Failed:
    """Return the error as Go words it: `open x: no such file or directory`."""
    return Failed(f"error: {operation} {path}: {os.strerror(error.errno or 0).lower()}")
