"""The kinds of streams. Each moves data between its buffers and the kernel."""

from collections import deque
from collections.abc import Iterable

import orjson

from core.kubernetes.runtime.records import Config
from core.lib.kube.streams import STDERR, STDOUT, WINDOW, DialResult, End, Output, PreviewResult
from core.linux.kernel import jobs, outside, streams
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.errors import Signal
from core.linux.kernel.limits import PIPE_CAPACITY
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.state import Process
from core.linux.kernel.task import Task
from core.linux.kernel.terminal import Terminal, Typed, to_screen

KEYS_AT_ONCE = 64  # each can redraw a whole line, so the room for output is checked in between
ATTACHED_MAX = 8 * WINDOW
SKIPPED = "\ncluster-viz: output was skipped, because the client reads it too slowly\n"


class Stream:
    """A connection to a kubelet that carries no data, and the base of the others.

    node    whose kubelet serves it; empty if it does not pass through one
    input   what was written and has not reached the container yet;  end  is set when no more output will arrive
    """

    needs_api_server = True

    def __init__(self, node: str) -> None:
        self.node = node
        self.input = bytearray()
        self.end: End | None = None
        self._is_input_closed = False
        self._output: deque[Output] = deque()
        self._size = 0
        self._window = self._window_max = WINDOW
        self._is_draining = False
        self.unanswered = 0  # bytes of input since the last output

    def write(self, data: bytes) -> None:
        """Add input. `Streams.exchange` passes it on."""
        if self.end is None and not self._is_input_closed:
            self.input += data
            self.unanswered += len(data)

    def close_input(self) -> None:
        """Send the end of file after the input."""
        self._is_input_closed = True

    def read(self, size: int = ATTACHED_MAX) -> list[Output]:
        """Remove and return up to `size` bytes of output."""
        found = []
        self._is_draining = self.is_full and self._window_max > WINDOW
        while self._output and size > 0:
            channel, data = self._output.popleft()
            if len(data) > size:
                self._output.appendleft(Output(channel, data[size:]))
            found.append(Output(channel, data := data[:size]))
            size, self._size = size - len(data), self._size - len(data)
        if self._is_draining and not self._output:
            self._is_draining = False
            self._window = min(2 * self._window, self._window_max)
        return found

    @property
    def has_output(self) -> bool:
        """Whether `read` would return something."""
        return bool(self._output)

    @property
    def is_full(self) -> bool:
        """Whether further output waits in the container until you read."""
        return self._is_draining or self._size >= self._window

    def finish(self, end: End) -> None:
        """End the stream, and release what it holds in the container."""
        if self.end is None:
            self.end = end
            self.input.clear()
            self._release()

    def close(self) -> None:
        """The client has left."""
        self.finish(End())

    def transfer(self) -> bool:
        """Pass input on and collect output. Return whether anything happened."""
        return False

    def processes(self) -> Iterable[Process]:
        """Return the processes whose output the client waits for."""
        return ()

    @property
    def is_orphaned(self) -> bool:
        """Whether the other end's node has lost power, so that it could not end the stream."""
        return False

    def _release(self) -> None:
        """There is nothing to release."""

    def _add_output(self, channel: int, data: str) -> bool:
        if data:
            earlier = self._output.pop().data if self._can_join(channel) else b""
            self._output.append(Output(channel, earlier + to_bytes(data)))
            self._size += len(data)
            self.unanswered = 0
        return bool(data)

    def _can_join(self, channel: int) -> bool:
        return bool(self._output) and self._output[-1].channel == channel and len(self._output[-1].data) < 4096

    def _take_input(self, size: int) -> str:
        data = from_bytes(bytes(self.input[:size]))
        del self.input[:size]
        return data

    def _feed(self, pipe: outside.Stream) -> bool:
        if self.input and not pipe.is_full:
            pipe.write(self._take_input(PIPE_CAPACITY))
            return True
        return self._is_input_closed and not self.input and pipe.shut_down()

    def _collect(self, channel: int, pipe: outside.Stream, *, tty: bool = False) -> bool:
        data = "" if self.is_full else pipe.read(self._window - self._size)
        return self._add_output(channel, to_screen(data) if tty else data)


class SocketStream(Stream):
    """A TCP connection to a server in a Pod."""

    def __init__(self, node: str, socket: outside.Stream) -> None:
        super().__init__(node)
        self.socket = socket

    def transfer(self) -> bool:
        """The stream ends when the server closes the connection."""
        has_moved = self._feed(self.socket) | self._collect(STDOUT, self.socket)
        if self.socket.at_end:
            self.finish(End())
        return has_moved

    def processes(self) -> Iterable[Process]:
        """Return the thread that serves the connection."""
        found = streams.peer_of(self.socket.kernel, self.socket.file)
        return [each for each in found[0].state.processes if found[1] in each.fds.values()] if found else ()

    @property
    def is_orphaned(self) -> bool:
        """Whether the server is gone without closing the connection."""
        file = self.socket.file
        return not file.eof and file.peer is not None and streams.peer_of(self.socket.kernel, file) is None

    def _release(self) -> None:
        self.socket.close()


class ExternalStream(SocketStream):
    """A TCP connection from outside the cluster."""

    needs_api_server = False

    def __init__(self, socket: outside.Stream, result: DialResult) -> None:
        super().__init__("", socket)
        self._add_output(STDERR, from_bytes(orjson.dumps(list(result))))


class FailedDial(Stream):
    """A connection from outside the cluster that was not established."""

    def __init__(self, result: DialResult | PreviewResult) -> None:
        super().__init__("")
        self._add_output(STDERR, from_bytes(orjson.dumps(list(result))))
        self.finish(End())


class ProcessStream(Stream):
    """The standard streams of the process `leader`. With a `terminal`, the input is typed."""

    _stdin_key: str

    def __init__(self, kernel: Kernel, task: Task, leader: Process, *, tty: bool) -> None:
        super().__init__(task.pod.node)
        self.kernel, self.task, self.leader = kernel, task, leader
        self.terminal = Terminal() if tty else None

    def processes(self) -> Iterable[Process]:
        """Return the leader's session."""
        return [each for each in self.task.state.processes if each.session == self.leader.session]

    @property
    def is_orphaned(self) -> bool:
        """Whether the container is gone, although its processes have not ended."""
        return self.task.id not in self.kernel.tasks and self.leader.status is None

    def _type(self, terminal: Terminal, key: str) -> bool:
        """Pass keys through the terminal to the open file `key`."""
        waiting = len(self.input)
        while self.input and not self.is_full and self._has_room(key):
            if (typed := self._take_keys(terminal)) is None:
                break
            echo, events = typed
            self._echo(echo)
            for event in events:
                if isinstance(event, Signal):
                    self._interrupt(key, event)
                else:
                    self._deliver(key, event)
                    outside.forgive(self.kernel, self.task, self.leader.session)
        return len(self.input) < waiting

    def _take_keys(self, terminal: Terminal) -> Typed | None:
        """Return the effect of the next keys, or None if more input has to arrive first."""
        return terminal.type(self._take_input(KEYS_AT_ONCE))

    def _has_room(self, key: str) -> bool:
        file = self.task.state.open_files.get(key)
        return file is None or len(file.buffer) < PIPE_CAPACITY

    def _deliver(self, key: str, data: str) -> None:
        if key in self.task.state.open_files:
            streams.deliver(self.kernel, self.task, key, data)

    def _interrupt(self, key: str, signal: Signal) -> None:
        if (file := self.task.state.open_files.get(key)) is not None:
            file.buffer = ""
        jobs.signal_foreground(self.kernel, self.task, self.leader.session, signal)

    def _echo(self, data: str) -> None:
        self._add_output(STDOUT, to_screen(data))


class ExecStream(ProcessStream):
    """A command that the client has started."""

    def __init__(self, command: outside.Command, *, tty: bool) -> None:
        super().__init__(command.kernel, command.task, command.process, tty=tty)
        self.command = command
        self._stdin_key = command.process.fds["0"]
        if not tty:  # each batch of output saves the whole container, so a long download gets larger batches
            self._window_max = ATTACHED_MAX

    def transfer(self) -> bool:
        """Without a terminal, the stream also waits for children that keep the output open, as containerd does."""
        command, stdout, stderr = self.command, self.command.stdout, self.command.stderr
        has_moved = self._collect(STDOUT, stdout, tty=self.terminal is not None)
        if stderr is not None:
            has_moved |= self._collect(STDERR, stderr)
        if self.terminal is not None and self.input:
            has_moved |= self._type(self.terminal, self._stdin_key)
        elif self._feed(command.stdin):
            outside.forgive(self.kernel, self.task, self.leader.session)
            has_moved = True
        is_drained = not stdout.file.buffer if stderr is None else stdout.at_end and stderr.at_end
        if command.status is not None and is_drained:
            self.finish(End(command.status))
        return has_moved

    def _release(self) -> None:
        if self.terminal is not None and self.command.status is None:
            outside.signal_session(self.kernel, self.task, self.leader.session, Signal.HUP)
        self.command.close()


class AttachStream(ProcessStream):
    """The container's own process. It never waits for the client, so a slow client loses output."""

    def __init__(self, kernel: Kernel, task: Task, config: Config, *, stdin: bool) -> None:
        super().__init__(kernel, task, task.processes[task.state.init], tty=config.tty)
        self._has_stdin = stdin and bool(task.state.stdin)
        self._closes_stdin = self._has_stdin and config.stdin_once and not config.tty
        self._stdin_key = task.state.stdin
        self._is_skipping = False
        self._detach = outside.attach(kernel, task, self._receive)

    def transfer(self) -> bool:
        """The end of the input detaches the client, unless it closes the container's input (`stdinOnce`)."""
        key, waiting = self.task.state.stdin, len(self.input)
        if not self._has_stdin:
            self.input.clear()
        elif self.terminal is not None:
            self._type(self.terminal, key)
        elif self.input and self._has_room(key):
            self._deliver(key, self._take_input(PIPE_CAPACITY))
            outside.forgive(self.kernel, self.task, self.leader.session)
        if len(self.input) < waiting:
            return True
        is_input_over = self._has_stdin and self._is_input_closed and not self.input
        if self.task.id not in self.kernel.tasks or (is_input_over and not self._closes_stdin):
            self.finish(End(0))
        return is_input_over and self._close_stdin()

    def _close_stdin(self) -> bool:
        file = self.task.state.open_files.get(self.task.state.stdin)
        if not self._closes_stdin or file is None or file.eof:
            return False
        file.eof = True
        self.kernel.notify(self.task, self.task.state.stdin)
        return True

    def _receive(self, channel: int, data: str) -> None:
        was_skipping, self._is_skipping = self._is_skipping, self._size + len(data) > ATTACHED_MAX
        if self._is_skipping:
            channel, data = STDERR, "" if was_skipping or self._size > ATTACHED_MAX else SKIPPED
        self._add_output(*((channel, data) if self.terminal is None else (STDOUT, to_screen(data))))

    def _echo(self, data: str) -> None:
        if data:
            self.kernel.write_log(self.task, STDOUT, data)

    def _release(self) -> None:
        self._detach()
        self._close_stdin()
