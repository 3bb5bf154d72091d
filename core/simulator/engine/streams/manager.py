"""The open streams of one cluster, in the process that drives its nodes."""

from collections.abc import Callable
from typing import NamedTuple

from core.lib.kube.errors import API_SERVER_DOWN, TooManyRequests, Unavailable
from core.lib.kube.streams import (
    CLUSTER_STREAMS_MAX,
    STDERR,
    STDOUT,
    Channel,
    End,
    Exec,
    ExternalDial,
    Login,
    Output,
    Preview,
    Target,
)
from core.linux.kernel.clock import SECOND
from core.simulator.engine.clock import wall_time
from core.simulator.engine.streams.kinds import Stream
from core.simulator.engine.streams.opening import Opener

TOO_MANY = f"cluster-viz: a cluster can have {CLUSTER_STREAMS_MAX} open streams"
KUBELET_LOST = "error reading from error stream: connection reset by peer"
SERVER_LOST = "read: connection timed out"
RESULT_MAX = 8 << 20  # bytes of output after which `run` gives up
UPLOAD_MIN = 32 << 10  # bytes of input without any output, from which a stream counts as an upload
UPLOAD_SAVE_EVERY = 1.0  # wall seconds


class Result(NamedTuple):
    """What a command printed. `end` is None if the command did not finish."""

    stdout: bytes
    stderr: bytes
    end: End | None


class Streams:
    """`save` stores the containers' changes. Read from a stream only after `exchange`, so that no client sees the
    output of work that a crash could still undo.
    """

    def __init__(self, opener: Opener, save: Callable[[], object], wall: Callable[[], float] = wall_time) -> None:
        self.opener = opener
        self._save = save
        self._open: list[Stream] = []
        self._has_api_server = True
        self._wall = wall
        self._save_due = 0.0

    @property
    def save_delay(self) -> float:
        """The wall seconds for which an upload postpones saving. Each save writes all that has arrived again."""
        delay = self._save_due - self._wall()
        return delay if 0 < delay <= UPLOAD_SAVE_EVERY else 0.0

    @property
    def are_open(self) -> bool:
        """Whether any stream has not ended."""
        return any(each.end is None for each in self._open)

    def open(self, target: Target) -> Stream:
        """Open a stream. Raises ApiError."""
        if not self._has_api_server and not isinstance(target, ExternalDial | Preview | Login | Channel):
            raise Unavailable(API_SERVER_DOWN)
        self._open = [each for each in self._open if each.end is None]
        if len(self._open) >= CLUSTER_STREAMS_MAX:
            raise TooManyRequests(TOO_MANY)
        self._open.append(stream := self.opener.open(target))
        return stream

    def run_processes(self, should_stop: Callable[[], bool] = lambda: False) -> bool:
        """Run the processes that are due. Return False if `should_stop` ended that early."""
        return self.opener.tasks.kernel.run(self.opener.now(), should_stop)

    def exchange(self, should_stop: Callable[[], bool] = lambda: False) -> bool:
        """Pass input on, run the processes, collect their output, and save. No virtual time passes and no control loop
        runs, so this also works in a paused cluster. Return False if `should_stop` ended it with work left.
        """
        served = list(self._open)
        if not self._save_due and any(each.input and each.unanswered >= UPLOAD_MIN for each in served):
            self._save_due = self._wall() + UPLOAD_SAVE_EVERY
        while True:
            is_done = self.run_processes(should_stop)
            self._open = [each for each in self._open if each.end is None]
            moved = [each.transfer() or each.end is not None for each in self._open]
            if not any(moved):
                break
            if should_stop():
                is_done = False
                break
        if not self.save_delay or any(each.has_output or each.end is not None for each in served):
            self._save_due = 0.0
            if self.opener.tasks.is_dirty:
                self._save()
        return is_done

    def run(self, target: Exec | Login, stdin: bytes = b"") -> Result:
        """Run a command as far as it gets without waiting, and disconnect. Raises ApiError."""
        self.run_processes()
        stream = self.open(target)
        stream.write(stdin)
        stream.close_input()
        pieces: list[Output] = []
        while sum(len(piece.data) for piece in pieces) < RESULT_MAX:
            self.exchange()
            if not stream.has_output:
                break
            pieces += stream.read()
        end = stream.end
        stream.close()
        self.exchange()
        stdout, stderr = (b"".join(data for of, data in pieces if of == channel) for channel in (STDOUT, STDERR))
        return Result(stdout, stderr, end)

    def next_due(self) -> float | None:
        """Return when a process that a client waits for runs next."""
        waited_for = (process for stream in self._open if stream.end is None for process in stream.processes())
        wake_times = (each.wake / SECOND for each in waited_for if each.wake is not None and not each.stopped)
        return min(wake_times, default=None)

    def check_connections(self, *, has_api_server: bool) -> None:
        """End the streams that a fault has broken. Call this when components or the network have changed."""
        self._has_api_server = has_api_server
        lost = {node for node in {each.node for each in self._open} if node and not self.opener.is_reachable(node)}
        for stream in self._open:
            if stream.node in lost or (stream.needs_api_server and not has_api_server):
                stream.finish(End(error=KUBELET_LOST))
            elif stream.is_orphaned:
                stream.finish(End(error=KUBELET_LOST if stream.node else SERVER_LOST))
