"""SSH sessions on nodes. They depend only on the machine, so they outlast the API server, the kubelet and containerd."""

from typing import TypeVar

from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.runtime.node_edits import record_login
from core.kubernetes.runtime.node_spec import HOME
from core.kubernetes.runtime.tasks import Tasks
from core.lib.kube.errors import ApiError, TooManyRequests
from core.lib.kube.streams import READING, TYPED, Channel, Login
from core.linux.kernel import outside
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.kernel.inodes import DIRECTORY
from core.linux.kernel.state import Process
from core.linux.kernel.task import Task
from core.models import State
from core.simulator.engine.nodes.network import ClusterNetwork
from core.simulator.engine.streams.kinds import SocketStream
from core.simulator.engine.streams.page_sessions import PageExecStream, PageSession, offer_channel

UNKNOWN_HOST = "Could not resolve hostname {node}: Name or service not known"
CANNOT_CONNECT = "connect to host {node} port 22: {why}"
OBSTACLES: dict[str, str] = {State.STOPPED: "No route to host", State.PAUSED: "Connection timed out"}
FILE_SERVER = "node/file-server"
Session = TypeVar("Session", bound=PageSession)


class ChannelStream(SocketStream):
    """The channel of a program that the ssh client runs (`core.linux.programs.node.forwarding`)."""

    needs_api_server = False


class LoginStream(PageExecStream):
    """A shell on a node."""

    needs_api_server = False

    def __init__(self, command: outside.Command, *, tty: bool) -> None:
        super().__init__(command, tty=tty)
        self.node = ""
        self._is_reading = tty

    def transfer(self) -> bool:
        """Also tell the client when a process first waits for input."""
        if not self._is_reading and self._readers():
            self._is_reading = True
            self._report(READING)
        return super().transfer()

    def _deliver(self, key: str, data: str) -> None:
        if data.endswith("\n"):
            self._report(TYPED, to_text(data[:-1]))
        super()._deliver(key, data)

    def _release(self) -> None:
        if self.terminal is None and self.command.status is None:
            outside.signal_session(self.kernel, self.task, self.leader.session, Signal.HUP)
        super()._release()


class Logins:
    """The open SSH sessions of a cluster, and the other sessions of the page's terminal."""

    def __init__(self, tasks: Tasks, network: ClusterNetwork) -> None:
        self.tasks, self.network = tasks, network
        self._open: list[PageSession] = []

    def log_in(self, target: Login, now: float) -> LoginStream:
        """Start root's shell on a node. Raises ApiError."""
        node, tasks = self._reach(target), self.tasks
        task = tasks.node_task(tasks.disks[node], internal_ip(node), now)
        argv = ["bash", "-c", from_text(target.line)] if target.line else ["-bash"]
        program, argv = (FILE_SERVER, ["sftp-server"]) if target.is_copy else ("bash", argv)
        try:
            command = outside.Command(tasks.kernel, task, argv, stdin=target.stdin, tty=target.tty, program=program)
        except SystemCallError as error:
            raise TooManyRequests(f"cluster-viz: {error.notice or error}") from None
        record_login(tasks.disks[node], task, command.process.session, target.user)
        if (home := task.overlay.get(HOME)) is None or home.kind != DIRECTORY:
            command.process.cwd = "/"
        return self.add(LoginStream(command, tty=target.tty))

    def add(self, stream: Session) -> Session:
        """Let the processes of a stream open channels, and return it."""
        self._open = [*(each for each in self._open if each.end is None), stream]
        return stream

    def offer_channel(self, task: Task, process: Process, fd: int) -> bool:
        """Connect a process to the client of its session. Return False if it has none."""
        return offer_channel(self._open, task, process, fd)

    def accept_channel(self, target: Channel) -> ChannelStream:
        """Return the client's end of a channel. Raises ApiError."""
        for each in self._open:
            if target.key in each.channels:
                return ChannelStream("", each.channels.pop(target.key))
        raise ApiError("the session has ended")

    def _reach(self, target: Login) -> str:
        states = self.network.sources.states
        nodes = (each.removeprefix("node/") for each in states if each.startswith("node/"))
        node = next((each for each in nodes if target.node in (each, internal_ip(each))), None)
        if node is None:
            raise ApiError(UNKNOWN_HOST.format(node=target.node))
        why = OBSTACLES.get(states[f"node/{node}"], "")
        if not why and target.origin and not self.network.is_linked(target.origin, node):
            why = OBSTACLES[State.PAUSED]
        if why:
            raise ApiError(CANNOT_CONNECT.format(node=target.node, why=why))
        return node
