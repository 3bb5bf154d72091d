"""Calls that read and write file descriptors: files, devices, pipes, sockets and the log."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from core.linux.kernel import processes, streams, terminal
from core.linux.kernel.calls.pacing import PacingCalls
from core.linux.kernel.encoding import from_bytes, from_text, is_byte_string
from core.linux.kernel.errors import Errno, Signal, SystemCallError
from core.linux.kernel.limits import BYTES_PER_UNIT, OPEN_FILES_MAX, PIPE_CAPACITY, STRING_MAX
from core.linux.kernel.load_state import NO_TIMEOUT, UNLOGGED
from core.linux.kernel.processes import SIGNALS
from core.linux.kernel.state import DEVICE, FILE, LOG, PIPE, OpenFile
from core.linux.kernel.tables import FILES

STDIN, STDOUT, STDERR = 0, 1, 2
FIRST_FREE = 10  # new descriptors start here, so that they never collide with the redirections of a script
TOO_LONG = f"a program can hold {STRING_MAX >> 20} MiB of input in the simulator"


class Description(NamedTuple):
    """What a descriptor leads to: a kind of `core.linux.kernel.state`, and the path of a file or the name of a device."""

    kind: str
    path: str
    tty: bool


class DescriptorCalls(PacingCalls):
    """Reading, writing and waiting. A read with a timeout raises ETIMEDOUT."""

    def read(self, fd: int = STDIN, size: int = PIPE_CAPACITY, *, timeout: float | None = None) -> str:
        """Return up to `size` bytes as soon as there are any, or nothing at the end of the file."""
        return self.once(lambda: self._read(fd, size, timeout), "read")

    def read_line(self, fd: int = STDIN, *, timeout: float | None = None, end: str = "\n") -> str:
        """Return everything up to and including `end`, and leave the rest for the next reader."""
        return self.once(lambda: self._read_until(fd, end, timeout, last=False), "read line")

    def read_lines(self, fd: int = STDIN) -> list[str]:
        """Return the whole lines that are available, with their newlines, or nothing at the end of the file."""
        *whole, rest = self.once(lambda: self._read_until(fd, "\n", None, last=True), "read lines").split("\n")
        self.work(len(whole) // 16)
        return [f"{line}\n" for line in whole] + [rest] * bool(rest)

    def read_all(self, fd: int = STDIN, *, timeout: float | None = None) -> str:
        """Return everything up to the end of the file. Raises EFBIG past the simulator's limit."""
        pieces: list[str] = []
        size = 0
        while piece := self.read(fd, STRING_MAX + 1, timeout=timeout):
            pieces.append(piece)
            if (size := size + len(piece)) > STRING_MAX:
                self.once(_refuse_input, "too long")
        return "".join(pieces)

    def chunks(self, fd: int = STDIN) -> Iterator[str]:
        """Yield the input as it arrives. This is a `loop` without state."""
        for _ in self.loop():
            if not (data := self.read(fd)):
                return
            yield data

    def write(self, data: str, fd: int = STDOUT) -> None:
        """Write all of `data`. Writing to a closed pipe sends SIGPIPE."""
        if data:
            self.once(lambda: self._write(fd, data, may_block=True), "write")

    def print(self, line: str = "", fd: int = STDOUT) -> None:
        """Write a line."""
        self.write(f"{line}\n", fd)

    def error(self, message: str) -> None:
        """Write `name: message` to standard error, if it is open."""
        with suppress(SystemCallError):
            self.write(f"{self.name}: {message}\n", STDERR)

    def write_last_words(self, text: str) -> None:
        """Write to standard error without blocking, failing or recording."""
        if self.process.status is None:
            with suppress(SystemCallError):
                self._write(STDERR, text, may_block=False)

    def write_prompt(self, text: str, *, is_continuation: bool) -> None:
        """Ask for a command, or for its next line. A terminal that has its own line editor draws the prompt itself."""
        self.task.prompts[self.pid] = is_continuation
        with suppress(SystemCallError):
            self.write(text, STDERR)

    def read_command(self) -> str:
        """Return the next line of a shell's input. A terminal with its own line editor can add a whole here-document."""
        line = self.read_line()
        self.task.prompts.pop(self.pid, None)
        return line

    def write_screen(self, data: str) -> None:
        """Clear the screen, and write `data`."""
        self.write(terminal.CLEAR + data)

    def poll(self, fds: Sequence[int], timeout: float | None = None, *, or_file_change: bool = False) -> Sequence[int]:
        """Return the descriptors that can be read without waiting. None can after the timeout or a caught signal.

        With `or_file_change`, also return when a file of the container may have changed.
        """
        seen = self.once(lambda: self.task.state.changes, "changes") if or_file_change else None

        def wait() -> list[int]:
            files = {fd: self._file(fd) for fd in fds}
            ready = [
                fd
                for fd, file in files.items()
                if file.kind in (FILE, DEVICE) or streams.is_readable(self.kernel, file)
            ]
            is_interrupted = self.process.pending or seen not in (None, self.task.state.changes)
            if not (ready or is_interrupted or self._has_passed(deadline := self._deadline(timeout))):
                wake = streams.first_of(deadline, *(streams.arrival(self.kernel, file) for file in files.values()))
                self._block(SIGNALS, *[FILES] * or_file_change, *(self.process.fds[str(fd)] for fd in fds), wake=wake)
            return ready

        return self.once(wait, "poll")

    def pipe(self, content: str | None = None) -> tuple[int, int]:
        """Return the reading and the writing end of a new pipe, which already holds `content`."""

        def create() -> list[int]:
            self._free_fd(spare=1)
            self.work(len(content or "") // BYTES_PER_UNIT)
            ends = OpenFile(PIPE, readable=True, buffer=content or ""), OpenFile(PIPE, writable=True)
            reader, writer = map(self.task.add_file, ends)
            streams.join(self.task, reader, self.task, writer)
            return [self._install(reader), self._install(writer)]

        reader, writer = self.once(create, "pipe")
        return reader, writer

    def dup(self, fd: int, target: int | None = None) -> int:
        """Make `target`, or a free descriptor, lead where `fd` does. Return it."""
        return self.once(lambda: self._install(self._key(fd), target), "dup")

    def close(self, fd: int) -> None:
        """Close a descriptor, if it is open."""

        def close() -> None:
            if (key := self.process.fds.pop(str(fd), None)) is not None:
                streams.release(self.kernel, self.task, key)

        self.once(close, "close")

    def seek(self, fd: int, offset: int) -> None:
        """Set the position in a file."""
        self.once(lambda: setattr(self._file(fd), "offset", max(offset, 0)), "seek")

    def describe(self, fd: int) -> Description | None:
        """Return what a descriptor leads to, or None if it is closed."""

        def describe() -> list[str | bool] | None:
            file = self._file(fd) if str(fd) in self.process.fds else None
            return None if file is None else [file.kind, file.path, file.tty]

        found = self.once(describe, "describe")
        return None if found is None else Description(str(found[0]), str(found[1]), bool(found[2]))

    def isatty(self, fd: int) -> bool:
        """Return whether a descriptor is a terminal."""
        found = self.describe(fd)
        return found is not None and found.tty

    def _key(self, fd: int) -> str:
        if (key := self.process.fds.get(str(fd))) is None:
            raise SystemCallError(Errno.EBADF)
        return key

    def _file(self, fd: int) -> OpenFile:
        return self.task.state.open_files[self._key(fd)]

    def _free_fd(self, spare: int = 0) -> int:
        fds, fd = self.process.fds, FIRST_FREE
        if len(fds) + spare >= OPEN_FILES_MAX:
            raise SystemCallError(Errno.EMFILE)
        while str(fd) in fds:
            fd += 1
        return fd

    def _install(self, key: str, fd: int | None = None) -> int:
        fd = self._free_fd() if fd is None else fd
        if not 0 <= fd < OPEN_FILES_MAX + FIRST_FREE:
            raise SystemCallError(Errno.EBADF)
        self.task.state.open_files[key].references += 1
        replaced, self.process.fds[str(fd)] = self.process.fds.get(str(fd)), key
        if replaced is not None:
            streams.release(self.kernel, self.task, replaced)
        return fd

    def _peek(self, file: OpenFile, size: int) -> tuple[str, bool]:
        """Return up to `size` bytes that can be read now, and whether waiting could bring no more."""
        if not file.readable:
            raise SystemCallError(Errno.EBADF)
        if file.kind == DEVICE:
            size = min(size, PIPE_CAPACITY)
            if file.path in ("random", "urandom"):
                return from_bytes(self.task.random().randbytes(size)), True
            return "\0" * size if file.path in ("zero", "full") else "", True
        if file.tty:
            line, is_ended = terminal.next_line(file.buffer)
            return line[:size], is_ended or file.eof
        if file.kind != FILE:
            return ("", False) if streams.arrival(self.kernel, file) else (file.buffer[:size], file.eof)
        inode = self.task.overlay_at(file.root).get(file.path)
        if inode is None:
            return "", True
        if inode.kind != FILE:
            raise SystemCallError(Errno.EISDIR)
        return inode.data[file.offset : file.offset + size].ljust(min(size, inode.size - file.offset), "\0"), True

    def _consume(self, file: OpenFile, data: str) -> str:
        self.work(len(data) // BYTES_PER_UNIT)
        if file.kind == FILE:
            file.offset += len(data)
        elif file.kind != DEVICE:
            is_ended = file.tty and terminal.next_line(file.buffer) == (data, True)
            streams.take(self.kernel, file, len(data) + is_ended)
            if (connection := file.connection) is not None and connection.delay:
                self._add_delay(connection.delay)
                connection.spent, connection.delay = connection.spent + connection.delay, 0
        return data

    def _await_input(self, fd: int, timeout: float | None) -> None:
        file = self._file(fd)
        if file.connection is not None and timeout is not None and file.connection.answered is None:
            file.connection.timeout = round(min(max(timeout, 0.001), NO_TIMEOUT), 3)
        if not self._has_passed(deadline := self._deadline(timeout)):
            self._block(self._key(fd), wake=streams.first_of(deadline, streams.arrival(self.kernel, file)))
        if file.connection is not None:
            file.connection.timed_out = True
        raise SystemCallError(Errno.ETIMEDOUT)

    def _read(self, fd: int, size: int, timeout: float | None) -> str:
        file = self._file(fd)
        data, is_final = self._peek(file, size)
        if not data and not is_final and size:
            self._await_input(fd, timeout)
        return self._consume(file, data)

    def _read_until(self, fd: int, end: str, timeout: float | None, *, last: bool) -> str:
        """A line that fills the pipe is returned in pieces, because its writer waits."""
        file = self._file(fd)
        for size in (PIPE_CAPACITY if last else 512, STRING_MAX):
            data, is_final = self._peek(file, size)
            found = data.rfind(end) if last else data.find(end)
            if found >= 0:
                return self._consume(file, data[: found + len(end)])
            if len(data) < size:
                break
        if not is_final and len(data) < PIPE_CAPACITY:
            self._await_input(fd, timeout)
        return self._consume(file, data)

    def _write(self, fd: int, data: str, *, may_block: bool) -> None:
        file, kernel = self._file(fd), self.kernel
        if not file.writable:
            raise SystemCallError(Errno.EBADF)
        if not is_byte_string(data):
            data = from_text(data)
        if may_block and streams.is_full(kernel, file):
            self._block(self._key(fd))
        self._units += len(data) // BYTES_PER_UNIT
        if file.kind == LOG:
            if self.process.mode not in UNLOGGED:  # a restart repeats a profile, and a preview leaves no trace
                kernel.write_log(self.task, int(file.path), data)
            self._units += data.count("\n") // 16
        elif file.kind == FILE:
            files = self.task.files_of(self.process, kernel.now, file)
            file.offset = files.write_at(file.path, None if file.append else file.offset, data)
            self.uses_more_memory = True
        elif file.kind == DEVICE:
            if file.path == "full":
                raise SystemCallError(Errno.ENOSPC)
        else:
            try:
                streams.send(kernel, self.task, self._key(fd), data)
            except SystemCallError:
                if file.kind == PIPE and may_block:
                    processes.send_signal(kernel, self.task, self.process, Signal.PIPE)
                raise


def _refuse_input() -> None:
    raise SystemCallError(Errno.EFBIG, TOO_LONG)
