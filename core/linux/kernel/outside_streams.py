"""The ends of pipes and sockets that are outside the cluster. They live only in memory."""

from contextlib import suppress

from core.linux.kernel import sockets, streams
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.interfaces import TCP, Route
from core.linux.kernel.limits import STRING_MAX
from core.linux.kernel.state import SOCKET, Connection, OpenFile
from core.linux.kernel.tables import KernelTables


class Stream:
    """The outside end of a pipe or socket. With its own `key`, it does not shift the source ports of later ones."""

    def __init__(self, kernel: KernelTables, file: OpenFile, key: str = "") -> None:
        self.kernel = kernel
        self.file = file
        self.key = key or kernel.outside.add_file(file)
        kernel.outside.state.open_files[self.key] = file

    @property
    def at_end(self) -> bool:
        """Whether the other end has closed, and everything was read."""
        return self.file.eof and not self.file.buffer

    @property
    def is_open(self) -> bool:
        """Whether this end has not been closed."""
        return self.key in self.kernel.outside.state.open_files

    @property
    def is_full(self) -> bool:
        """Whether you should wait before you write more."""
        return streams.is_full(self.kernel, self.file)

    def read(self, size: int = STRING_MAX) -> str:
        """Return what has arrived."""
        return streams.take(self.kernel, self.file, size)

    def write(self, data: str) -> None:
        """Send data. It is dropped if the other end has closed."""
        if self.is_open:
            with suppress(SystemCallError):
                streams.send(self.kernel, self.kernel.outside, self.key, data)

    def shut_down(self) -> bool:
        """Send the end of file, and keep reading. Return whether the other end had not got it yet."""
        peer = streams.peer_of(self.kernel, self.file)
        if is_news := peer is not None and not peer[2].eof:
            streams.shut_down(self.kernel, self.kernel.outside, self.file)
        return is_news

    def close(self) -> None:
        """Close both directions."""
        if self.is_open:
            streams.close(self.kernel, self.kernel.outside, self.key)


def connect(
    kernel: KernelTables,
    route: Route,
    protocol: str = TCP,
    *,
    tls: str | None = None,
    weight: int = 1,
    mode: str = "",
    is_exec: bool = False,
    typed: str = "",
    is_kept: bool = False,
) -> Stream:
    """Open a connection along `route`, as for `kubectl port-forward`. Raises SystemCallError."""
    local = f"{route.source}:{32768 + kernel.outside.state.last_key % 28000}"
    connection = Connection(protocol, local, f"{route.address}:{route.port}", kernel.now, True, weight, tls)
    connection.mode, connection.is_exec, connection.typed = mode, is_exec, typed
    connection.is_kept = is_kept
    kernel.catch_up(kernel.pods.get(route.pod, kernel.outside.pod))
    stream = Stream(kernel, OpenFile(SOCKET, connection=connection))
    try:
        sockets.establish(kernel, kernel.outside, stream.key, route)
    except sockets.ConnectError as error:
        if is_exec:
            sockets.count_failure(kernel, kernel.outside, connection, error, weight)
        del kernel.outside.state.open_files[stream.key]
        raise
    return stream
