"""Records the commands that a check runs in containers and on nodes, with their output."""

from dataclasses import dataclass

from core.lib.kube.objects import Obj, controller_of
from core.lib.kube.streams import CONTROL, Connection, End, Exec, Login, Output, Target
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.loop.drive import Driver
from core.teaching.drills.mutants.mutant import target_of
from core.terminal.workstation.virtual_shell import VirtualShell

OWNERS = ("ReplicaSet", "Deployment", "StatefulSet", "DaemonSet")


@dataclass(slots=True)
class Call:
    """`place` is a node's name, or a workload such as `deployment/web -n shop`. On a node, `container` is empty."""

    place: str
    container: str
    command: tuple[str, ...]
    output: bytes = b""
    status: int = 0


class RecordingShell(VirtualShell):
    """Appends each command of `kubectl exec` and `ssh` to `calls`."""

    def __init__(self, calls: list[Call], driver: Driver, clock: ManualClock) -> None:
        super().__init__(driver, clock)
        self.calls = calls

    async def open_stream(self, target: Target) -> Connection:
        """Open a stream into the cluster. Raises ApiError."""
        connection = await super().open_stream(target)
        if isinstance(target, Exec):
            call = self._container_call(target)
        elif isinstance(target, Login) and target.line:
            call = Call(target.node, "", ("bash", "-c", target.line))
        else:
            return connection
        self.calls.append(call)
        return RecordingConnection(connection, call)

    def _container_call(self, target: Exec) -> Call:
        """A Pod has another name in each copy of the cluster, so the call names its workload."""
        cache = self.driver.host.server.cache
        workload: Obj = {"kind": "Pod", **(cache.get("pods", target.namespace, target.pod) or {})}
        container = target.container or workload["spec"]["containers"][0]["name"]
        while (owner := controller_of(workload)) and owner["kind"] in OWNERS:
            found = cache.get(f"{owner['kind'].lower()}s.apps", target.namespace, owner["name"])
            if found is None:
                break
            workload = {"kind": owner["kind"], **found}
        return Call(target_of(workload), container, target.command)


class RecordingConnection:
    """A `Connection` that copies its output and exit status to a call."""

    def __init__(self, connection: Connection, call: Call) -> None:
        self._connection, self._call = connection, call

    async def write(self, data: bytes) -> None:
        """Send input."""
        await self._connection.write(data)

    def close_input(self) -> None:
        """Send the end of file."""
        self._connection.close_input()

    def close(self) -> None:
        """Disconnect."""
        self._connection.close()

    async def read(self) -> Output | End:
        """Wait for the next output, or for the end."""
        item = await self._connection.read()
        if isinstance(item, End):
            self._call.status = item.code or 0
        elif item.channel != CONTROL:
            self._call.output += item.data
        return item
