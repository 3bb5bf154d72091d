"""The containers' kernel, adapted to a workstation.

Three things differ. The clock is the wall clock, and `runner.py` limits the processor time in place of the sessions'
budgets. The terminal has a line editor in the browser. Client programs and connections leave the kernel: they wait in
`new_clients` and `new_connections` until the workstation starts a coroutine for each.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple, NoReturn, TypeVar

from core.lib.kube.failed_calls import Cause
from core.lib.kube.stops import Stop
from core.lib.kube.streams import NO_FAILURE, ExternalDial
from core.linux.kernel import outside, sockets, streams, terminal
from core.linux.kernel.calls import System
from core.linux.kernel.calls.descriptors import STDIN, STDOUT
from core.linux.kernel.calls.network import FIRST_PORT, PORTS, SYN_RETRIES
from core.linux.kernel.calls.processes import Descriptors
from core.linux.kernel.calls.replay import Blocked
from core.linux.kernel.clock import microseconds
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import Tree
from core.linux.kernel.interfaces import TCP, Certificate, Route
from core.linux.kernel.load_state import Call, Flow
from core.linux.kernel.scheduler import Kernel, Program
from core.linux.kernel.spec import Spec
from core.linux.kernel.state import SOCKET, Connection, Json, OpenFile, Process, TaskState
from core.linux.kernel.task import Pod, Task
from core.linux.network.addresses import OUTSIDE_CLIENT, WEB_HOST
from core.linux.programs.registry import find_program
from core.simulator.engine.streams.page_sessions import PageSession, offer_channel
from core.terminal.kubectl.process import Connect
from core.terminal.workstation.image import CLIENT, HOSTNAME, NAME_SERVER, SUDO
from core.terminal.workstation.limits import PROCESSES_MAX, RUN_UNITS_MAX, SLICE_UNITS
from core.terminal.workstation.screen import CLEAR_SCREEN

T = TypeVar("T")
NO_NAMES = (
    "the workstation is outside the cluster: it resolves the names of nodes, but not those of Services. "
    "For the host of an Ingress, add a line to /etc/hosts, or use a nip.io name."
)
ONLY_TCP = "the workstation reaches the cluster only over TCP"
TOO_MANY_PROCESSES = f"a workstation can run {PROCESSES_MAX} processes"


class Prompt(NamedTuple):
    """The shell `pid` asks for a command, or for its next line."""

    pid: int
    text: str
    is_continuation: bool


@dataclass(slots=True, eq=False)
class Outgoing(Connection):
    """A connection that leaves the kernel. `result` has the fields of a `DialResult`, once there is one.

    With a `report`, nothing connects: it tells the cluster about a call that has ended on the workstation.
    """

    result: list[Any] | None = None
    report: ExternalDial | None = None
    seed: int | None = None  # that of its `ExternalDial`


class NewConnection(NamedTuple):
    """`key` names the program's socket, and `stream` is its other end."""

    key: str
    connection: Outgoing
    stream: outside.Stream
    process: Process
    task: Task


class LimitedSystem(System):
    """System calls within a workstation's limits."""

    run_units_max = RUN_UNITS_MAX

    def _create_child(self, program: str, argv: list[str], fds: Descriptors) -> Process:
        if len(self.task.processes) >= PROCESSES_MAX:
            raise SystemCallError(Errno.EAGAIN, TOO_MANY_PROCESSES)
        return super()._create_child(program, argv, fds)

    def _share_processor(self) -> None:
        self.settle()
        self._session.delay = 0
        if self._run_units > SLICE_UNITS:
            self._block(wake=self.kernel.now)


class OutgoingSystem(LimitedSystem):
    """System calls for connections that leave the kernel."""

    kernel: WorkstationKernel
    has_pools = False
    _seed: int | None = None  # of the kept connection that is being opened

    def public_address(self, name: str) -> str:
        """Resolve the hosts of the course kit, and those that the browser may fetch from."""
        return self.once(lambda: WEB_HOST if self.kernel.has_web_host(name) else "", "resolve")

    def handshake(self, fd: int) -> Certificate | None:
        """Return the certificate that the cluster has reported."""

        def read() -> Json:
            found = self._file(fd).connection
            return found.result[2] if isinstance(found, Outgoing) and found.result else None

        fields = self.once(read, "handshake")
        return super().handshake(fd) if fields is None else Certificate(*fields)

    def try_request(self, call: Call, request: Sequence[int]) -> tuple[int, int]:
        """Wait for the connection, which the relay opens."""
        return self.connect(call.address, call.port, timeout=call.timeout, tls=call.tls), 0

    def connect_kept(self, call: Call, request: Sequence[int]) -> int:
        """The cluster has no pool for the workstation, but chooses the same endpoint for the same seed."""
        self._seed = request[1]
        try:
            return self.connect(call.address, call.port, timeout=call.timeout, tls=call.tls)
        finally:
            self._seed = None

    def is_still_open(self, call: Call) -> bool:
        """Only a response tells the workstation that a connection has ended."""
        return True

    def report_unexplained(self, address: str) -> None:
        """Pass the report to the cluster."""
        if self._is_watched():
            self._report(ExternalDial(address, 0, failure=NO_FAILURE))

    def _connect_outside(self, address: str, port: int, timeout: float | None, tls: str | None) -> int:
        self.process.has_called = True
        self.note_request(self._request._replace(address=address))  # for a certificate that the client then rejects
        fd = self.once(lambda: self._open_outgoing(address, port, tls), "socket")
        try:
            self.once(lambda: self._await_connection(fd, min(timeout or SYN_RETRIES[-1], SYN_RETRIES[-1])), "connect")
        except SystemCallError:
            self.close(fd)
            raise
        return fd

    def _open_outgoing(self, address: str, port: int, tls: str | None) -> int:
        fd, local = self._free_fd(), f"{self.address}:{FIRST_PORT + self.task.state.last_key % PORTS}"
        connection = Outgoing(TCP, local, f"{address}:{port}", self.kernel.now, True, tls=tls, seed=self._seed)
        connection.typed = self.typed_request(address, port)
        key = self.task.add_file(OpenFile(SOCKET, readable=True, writable=True, connection=connection))
        stream = outside.Stream(self.kernel, OpenFile(SOCKET))
        streams.join(self.task, key, self.kernel.outside, stream.key)
        self.kernel.new_connections.append(NewConnection(key, connection, stream, self.process, self.task))
        self.kernel.note_change(self.task)  # so that a loop of requests is never sampled
        return self._install(key, fd)

    def _report(self, report: ExternalDial) -> None:
        self.process.has_called = True
        if self._next >= len(self.process.results):
            connection = Outgoing(TCP, "", f"{report.address}:{report.port}", self.kernel.now, True, report=report)
            stream = outside.Stream(self.kernel, OpenFile(SOCKET))
            self.kernel.new_connections.append(NewConnection("", connection, stream, self.process, self.task))

    def _report_unseen(self, address: str, port: int) -> None:
        """Report a typed call whose result the cluster never learns, so that it stops explaining an earlier one."""
        caller = self.task.id, self.pid
        if self._is_watched() and self.kernel.last_unseen_caller != caller:  # once for all requests of a load test
            self.kernel.last_unseen_caller = caller
            self._report(ExternalDial(address, port, failure=NO_FAILURE))

    def _is_watched(self) -> bool:
        """Return whether the user sees the result of this process's calls."""
        return self.is_typed

    def _await_connection(self, fd: int, timeout: float) -> None:
        connection = self._file(fd).connection
        assert isinstance(connection, Outgoing)
        if connection.result is None:
            self._await_input(fd, timeout)
        elif connection.result[0]:
            _fail(*connection.result[:2])


class ContainerSystem(OutgoingSystem):
    """The system calls in a container that docker runs."""

    kernel: WorkstationKernel

    def host_call(self, name: str, /, *, timeout: float | None = None, **arguments: Json) -> Json:
        """Connect an editor or a pager to the terminal. There is no cluster for any other call."""
        if name != "ssh/channel":
            return super().host_call(name, timeout=timeout, **arguments)
        sessions = self.kernel.container_sessions
        return self.once(lambda: offer_channel(sessions, self.task, self.process, arguments["fd"]), "host call")

    def connect(self, address: str, port: int, **options: Any) -> int:
        """Connect within the container. A RUN step can also download files."""
        self._report_unseen(address, port)
        if address == WEB_HOST and options.get("protocol", TCP) == TCP and self.task.id in self.kernel.may_download:
            return self._connect_outside(address, port, options.get("timeout"), options.get("tls"))
        if sockets.local_route(self.task.pod, address, port) is None:
            self.not_simulated("network access from a container on the workstation")
        return super().connect(address, port, **options)

    def _is_watched(self) -> bool:
        """A container's own command runs in the background unless a client has attached to it, besides its log."""
        is_own_command = self.process.session == self.task.state.init
        return len(self.task.attached) > 1 if is_own_command else self.is_typed


class WorkstationSystem(OutgoingSystem):
    """The system calls of a workstation's programs."""

    kernel: WorkstationKernel

    def write_prompt(self, text: str, *, is_continuation: bool) -> None:
        """Leave the prompt to the terminal."""
        if self.isatty(STDIN):
            prompt = Prompt(self.pid, text, is_continuation)
            self.once(lambda: self.kernel.prompts.update({self._key(STDIN): prompt}), "prompt")
        else:
            super().write_prompt(text, is_continuation=is_continuation)

    def read_command(self) -> str:
        """Take a pasted here-document at once, because the shell parses its command again after each read."""

        def read() -> str:
            file = self._file(STDIN)
            is_whole = file.tty and file.buffer.endswith("\n") and terminal.END_OF_FILE not in file.buffer
            text = streams.take(self.kernel, file, len(file.buffer)) if is_whole else self.read_line()
            self.kernel.prompts.pop(self._key(STDIN), None)
            return text

        return self.once(read, "read line")

    def write_screen(self, data: str) -> None:
        """Clear the terminal with a character that no data can contain."""
        if not self.isatty(STDOUT):
            super().write_screen(data)
            return

        def clear() -> None:
            if streams.is_full(self.kernel, self._file(STDOUT)):
                self._block(self._key(STDOUT))
            streams.send(self.kernel, self.task, self._key(STDOUT), CLEAR_SCREEN)
            self._write(STDOUT, data, may_block=False)

        self.once(clear, "write")

    def set_identity(self, uid: int, gid: int) -> None:
        """Let sudo become any user, as its setuid bit does."""

        def change() -> None:
            self.process.uid, self.process.gid = uid, gid

        if self.process.program == SUDO:
            self.once(change, "setuid")
        else:
            super().set_identity(uid, gid)

    def connect(
        self,
        address: str,
        port: int,
        *,
        protocol: str = TCP,
        timeout: float | None = None,
        tls: str | None = None,
        source: str = "",
    ) -> int:
        """Connect to a program of the workstation, to a forwarded port, or to the cluster."""
        local = sockets.local_route(self.task.pod, address, port)
        if address == NAME_SERVER:
            self.once(lambda: _fail(Errno.ENETUNREACH, NO_NAMES), "connect")
        if protocol != TCP and local is None:
            self._report(ExternalDial(address, port, None, Cause.DROPPED, Stop.NOT_SIMULATED, ONLY_TCP, protocol))
            self.once(lambda: _fail(Errno.ENETUNREACH, ONLY_TCP), "connect")
        if local is not None and not self.once(lambda: protocol == TCP and self._is_forwarded(local), "forwarded"):
            self._report_unseen(address, port)
            return super().connect(address, port, protocol=protocol, timeout=timeout, tls=tls, source=source)
        if address == WEB_HOST:
            self._report_unseen(address, port)
        return self._connect_outside(address, port, timeout, tls)

    def report_failure(self, cause: Cause, host: str, verb: str = "", *, stop: str = "", detail: str = "") -> None:
        """Pass a failure to the cluster, so that you can ask why. No name server is reachable from here."""
        if cause:
            failure = Cause.NO_INTERNET if cause == Cause.DNS_TIMEOUT else cause
            self._report(ExternalDial(host, 0, None, failure, stop, detail, request=self.typed_request()))

    def set_flows(self, flows: Sequence[Flow]) -> None:
        """Send steady load to a program of the workstation. The relay to the cluster carries only single requests."""
        routes = [sockets.local_route(self.task.pod, call.address, call.port) for flow in flows for call in flow.calls]
        if self.once(lambda: any(each is None or self._is_forwarded(each) for each in routes), "forwarded"):
            self.error("run this test in a Pod, for example with the image httpd")
            self.not_simulated("a long load test from the workstation")
        super().set_flows(flows)

    def _is_forwarded(self, local: Route) -> bool:
        """The cluster can publish any port on which no program listens."""
        listener = sockets.find_listener(self.kernel, self.task.pod, TCP, local.address, local.port)
        return listener is None or local.port in self.kernel.forwarded


class DirectSystem(WorkstationSystem):
    """The system calls of a client program. Nothing is recorded, because its coroutine keeps its own place."""

    def once(self, action: Callable[[], T], name: str = "once") -> T:
        """Run `action`."""
        try:
            return action()
        except SystemCallError as error:
            if error.notice:
                self.write_notice(error.notice)
                error.notice = ""
            raise

    def _block(self, *waits: str, wake: int | None = None) -> NoReturn:
        self.process.waits = list({*self.process.waits, *waits})
        raise Blocked


class WorkstationKernel(Kernel):
    """A kernel with one task, and one more for each container that docker runs.

    containers  those of `docker run`, by name
    volumes     the files of their named volumes
    prompts     by the key of the terminal that they are for
    forwarded   the ports on which client programs listen;  proxy_ports  those of `kubectl proxy` among them
    last_unseen_caller   the task and the pid of the last typed call that did not reach the cluster
    """

    def __init__(self, spec: Spec) -> None:
        super().__init__(self._find_program, NoSupervisor())
        self.prompts: dict[str, Prompt] = {}
        self.forwarded: dict[int, Connect] = {}
        self.proxy_ports: set[int] = set()
        self.has_web_host: Callable[[str], bool] = lambda name: False
        self.may_download: set[str] = set()  # the tasks of RUN steps
        self.containers: dict[str, Any] = {}
        self.container_sessions: list[PageSession] = []
        self.volumes: dict[str, Tree] = {}
        self.new_clients: list[Process] = []
        self.new_connections: list[NewConnection] = []
        self.last_unseen_caller = "", 0
        self._wall_clock = 0
        state = TaskState(last_pid=100)  # PID 1 would ignore signals
        self.task = Task(HOSTNAME, Pod(HOSTNAME, HOSTNAME, "", OUTSIDE_CLIENT), state, lambda task: spec)
        self.add(self.task)

    def run(self, until: float, should_stop: Callable[[], bool] = lambda: False) -> bool:
        """Run what is due at the wall-clock time `until`."""
        self.now = self._wall_clock = microseconds(until)
        return super().run(until, should_stop)

    def add_container_session(self, session: PageSession) -> None:
        """Let the processes of a session with a terminal use the page's editor and pager."""
        if session.terminal is not None:
            self.container_sessions = [*(each for each in self.container_sessions if each.end is None), session]

    def _step(self, task: Task, process: Process) -> None:
        self.now = self._wall_clock  # a process that is always ready queues up behind those that have waited
        self.system_class = WorkstationSystem if task is self.task else ContainerSystem
        super()._step(task, process)

    def _find_program(self, name: str) -> Program:
        return self._start_client if name.startswith(CLIENT) else find_program(name)

    def _start_client(self, system: System) -> None:
        def announce() -> None:
            self.new_clients.append(system.process)
            self.note_change(self.task)  # so that a loop of commands is never sampled

        if system.task is not self.task:
            system.not_simulated(f"the workstation's {system.name} in a container")
        system.once(announce)
        system.sleep(None)


class NoSupervisor:
    """No container runtime watches a workstation, and it has no log."""

    def exited(self, task: Task, code: int, reason: str) -> None:
        """The terminals notice that their shells have ended."""

    def reported(self, task: Task) -> None:
        """Notices have already gone to standard error."""

    def usage_changed(self, task: Task) -> None:
        """Nothing collects metrics."""

    def available_millis(self, task: Task) -> float:
        """A workstation has one core."""
        return 1000.0

    def store_log(self, task: Task, number: int, lines: list[list[Json]] | None) -> None:
        """Nothing is stored."""


def _fail(errno: int, notice: str) -> None:
    raise SystemCallError(errno, notice)
