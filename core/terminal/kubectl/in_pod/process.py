"""The `Process` of kubectl in a container. Awaiting one of its methods passes an operation to the simulated process."""

import errno
import os
from collections.abc import Generator
from dataclasses import dataclass
from typing import Any

from core.linux.kernel.calls.descriptors import STDERR, STDOUT
from core.linux.kernel.encoding import from_bytes, from_text, to_bytes, to_text
from core.linux.kernel.errors import Errno
from core.linux.programs.node.forwarding import NEW_FILE
from core.models import Cluster
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.downloads import Downloads

INPUT_MAX = 1 << 20  # bytes that one command reads
BYTES_PER_UNIT = 32  # of manifests that are parsed, and of output
TOO_MUCH = f"kubectl in a Pod can read {INPUT_MAX >> 20} MiB in the simulator"


@dataclass(frozen=True, slots=True)
class Operation:
    """The name and the arguments of one of `core.linux.programs.clients.kubectl.OPERATIONS`. Awaiting it raises OSError."""

    words: tuple[Any, ...]

    def __await__(self) -> Generator[Operation, list[Any], Any]:
        error, result = yield self
        if error:
            number = getattr(errno, Errno(error).name)
            raise OSError(number, os.strerror(number))
        return result


class PodProcess:
    """It has no terminal and no ports. `output` and `units` of work wait for the next operation."""

    login = ""
    is_stdin_terminal = is_stdout_terminal = False

    def __init__(self, cluster: Cluster, node: str, argv: list[str], env: dict[str, str], cwd: str) -> None:
        self.cluster, self.node, self.cwd = cluster, node, to_text(cwd)
        self.args = [to_text(word) for word in argv[1:]]
        self.env = {to_text(name): to_text(value) for name, value in env.items()}
        self.downloads = Downloads()
        self.output: list[tuple[str, int]] = []
        self.units = self._size = 0

    async def perform(self, *words: Any) -> Any:
        """Return the result of an operation."""
        return await Operation(words)

    async def read(self) -> bytes:
        """Wait for standard input. Return b"" at its end."""
        return self._counted(await self.perform("read"))

    async def write(self, data: bytes, fd: int = STDOUT) -> None:
        """Write to standard output."""
        self.units += len(data) // BYTES_PER_UNIT
        self.output.append((from_bytes(data), fd))

    async def write_error(self, data: bytes) -> None:
        """Write to standard error."""
        await self.write(data, STDERR)

    async def read_file(self, path: str) -> bytes:
        """Return the content of a file."""
        return self._counted(await self.perform("read_file", from_text(path)))

    async def write_file(self, path: str, content: bytes) -> None:
        """Create or replace a file, and create its missing directories."""
        await self.perform("make_directories", from_text(path.rpartition("/")[0]))
        await self.perform("replace", from_text(path), from_bytes(content), NEW_FILE)

    async def list_directory(self, path: str) -> list[str]:
        """Return the sorted names in a directory."""
        return [to_text(name) for name in await self.perform("list", from_text(path))]

    def _counted(self, data: str) -> bytes:
        self._size += len(data)
        if self._size > INPUT_MAX:
            raise Refused(TOO_MUCH)
        self.units += len(data) // BYTES_PER_UNIT
        return to_bytes(data)
