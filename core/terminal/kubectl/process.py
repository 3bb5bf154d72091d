"""What kubectl and Helm see of the workstation that runs them: arguments, standard streams and files.

The workstation implements `Process`. Every path is a path in the workstation, absolute or relative to the working
directory, and never a path on the host. The file methods raise OSError with an `errno`.
"""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Protocol

from core.lib.kube.streams import Attach, Connection, Exec, Open
from core.models import Cluster
from core.terminal.kubectl.downloads import Downloads

Connect = Callable[[str], Awaitable[Connection]]
"""Opens the far end of one forwarded connection, given the encoded `TypedRequest` of its client. Raises ApiError."""


class Process(Protocol):
    """One run of a client program. Ctrl-C cancels the task that runs it."""

    cluster: Cluster
    login: str  # of the person at the terminal; `client.user_of` gives the Kubernetes user
    args: Sequence[str]  # without the program's name
    env: Mapping[str, str]
    cwd: str
    downloads: Downloads
    is_stdin_terminal: bool
    is_stdout_terminal: bool

    async def read(self) -> bytes:
        """Wait for standard input. Return b"" at its end."""

    async def write(self, data: bytes) -> None:
        """Write to standard output, and wait while it is full. Raises BrokenPipeError."""

    async def write_error(self, data: bytes) -> None:
        """Write to standard error."""

    async def set_raw(self, is_raw: bool) -> None:
        """Pass every key to `read` without echo, including Ctrl-C and Ctrl-D. This ends with the process."""

    async def read_file(self, path: str) -> bytes:
        """Return the content of a file."""

    async def write_file(self, path: str, content: bytes) -> None:
        """Create or replace a file, and create its missing directories."""

    async def remove_file(self, path: str) -> None:
        """Delete a file."""

    async def make_directory(self, path: str) -> None:
        """Create a directory and its parents, unless it exists."""

    async def list_directory(self, path: str) -> list[str]:
        """Return the sorted names in a directory. Raises NotADirectoryError for a file."""

    async def edit(self, editor: str, path: str, subject: str = "") -> int | None:
        """Run the command line `editor` on a file, and return its exit status.

        Return None if the client opens the object `subject` in a panel instead.
        """

    async def open_session(self, target: Exec | Attach, open_stream: Open) -> Connection:
        """Connect the terminal to one in a container. Raises ApiError."""

    async def listen(self, port: int, connect: Connect, *, is_proxy: bool = False) -> int:
        """Accept connections on the workstation's simulated loopback interface until the process ends.

        Port 0 selects a free port. Returns the port. Raises OSError if it is in use.
        """
