"""The host calls with which `ps`, `kill`, `ss`, `df`, `iptables-save` and `reboot` see the whole node."""

from collections.abc import Iterator

from core.kubernetes.kubelet.stats import node_stats
from core.kubernetes.runtime.oci import host_pid
from core.kubernetes.runtime.pod_directories import PodDirectories
from core.kubernetes.runtime.records import Rules
from core.kubernetes.runtime.systemd.records import KUBELET, UnitStates
from core.linux.kernel.calls.processes import ProcessInfo
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import IGNORED_BY_DEFAULT, Errno, HostCallError, Signal, SystemCallError
from core.linux.kernel.interfaces import TCP
from core.linux.kernel.processes import send_signal
from core.linux.kernel.sockets import namespace_of
from core.linux.kernel.state import Json, Process
from core.linux.kernel.task import ANY_ADDRESS, Task
from core.models import State
from core.simulator.engine.host_calls.call import Call
from core.simulator.engine.nodes.systemd import UNITS
from core.simulator.engine.nodes.topology import DAEMONS, KUBELET_HEALTH_PORT

DAEMON_MIB = 60.0
NO_PAUSE = "to pause a unit, use the button in its panel"


def power(call: Call, *, reboot: bool) -> None:
    """Power the node off, and for a reboot on again."""
    call.act("kill", f"node/{call.node}")
    if reboot:
        call.act("restart", f"node/{call.node}")


def rules(call: Call) -> str:
    """Return the node's iptables rules."""
    found = call.disk.note(Rules)
    return found.text if found is not None and found.boot == call.disk.boot else ""


def disk_usage(call: Call) -> int:
    """Return the bytes in use on the node's disk, as the kubelet counts them."""
    _check_on_node(call)
    return node_stats(call.disk, call.engine.volumes, call.now).disk.used


def memory_mounts(call: Call) -> Json:
    """Return the tmpfs mounts of the node's Pods."""
    _check_on_node(call)
    directories = PodDirectories(call.task, call.engine.volumes, call.engine.tasks.kernel)
    return [list(each) for each in directories.memory_mounts()]


def processes(call: Call) -> Json:
    """Return the processes of the units and of the containers, with their numbers on the node."""
    _check_on_node(call)
    states = call.disk.note(UnitStates)
    rows = [
        ProcessInfo(pid, 1, 0, state.command, "S", state.since, 0.0, DAEMON_MIB, False)
        for pid, unit in _units(call).items()
        if states is not None and (state := states.units[unit]).command
    ]
    for pid, task, each in _in_containers(call):
        parent = host_pid(task.id, each.parent) if each.parent > 0 else 1
        letter = "Z" if each.status is not None else "T" if each.stopped else "R" if each.computing else "S"
        usage = each.started / SECOND, each.cpu_millis, each.memory_mib
        rows.append(ProcessInfo(pid, parent, each.uid, each.argv, letter, *usage, False, each.title))
    return [list(row) for row in rows]


def kill(call: Call, pid: int, signal: int) -> None:
    """Signal one of `processes`. systemd restarts a unit at once. Raises SystemCallError."""
    if (unit := _units(call).get(pid)) is not None:
        if signal in (Signal.STOP, Signal.TSTP):
            raise SystemCallError(Errno.EPERM, NO_PAUSE)
        if signal and signal not in IGNORED_BY_DEFAULT:
            call.engine.systemd.restart(call.node, unit)
        return
    for number, task, process in _in_containers(call):
        if number == pid:
            if signal:
                call.engine.tasks.kernel.note_change(task)
                send_signal(call.engine.tasks.kernel, task, process, signal, from_outside=True)
            return
    raise SystemCallError(Errno.ESRCH)


def listeners(call: Call) -> Json:
    """Return the protocol, address, pid and program of each listening socket that the caller's own task does not own.

    The last field says whether the owner runs in no container.
    """
    _check_on_node(call)
    pids = {unit: pid for pid, unit in _units(call).items()}
    rows: list[list[Json]] = []
    if KUBELET in pids:
        addresses = f"127.0.0.1:{KUBELET_HEALTH_PORT}", f"{ANY_ADDRESS}:{DAEMONS[KUBELET]}"
        rows += [[TCP, address, pids[KUBELET], KUBELET, True] for address in addresses]
    tasks = (task for pod in namespace_of(call.engine.tasks.kernel, call.task.pod) for task in pod.tasks.values())
    for task in tasks:
        if task is call.task or (container := call.disk.containers.get(task.id)) is None:
            continue
        for each in task.state.listeners:
            name = task.processes[each.pid].argv[0].rpartition("/")[2][:15]
            rows.append([each.protocol, f"{each.address}:{each.port}", host_pid(container.id, each.pid), name, False])
    proxy = f"{ANY_ADDRESS}:{DAEMONS['kube-proxy']}"
    is_running = call.engine.network.sources.states.get(f"kube-proxy/{call.node}") == State.RUNNING
    if is_running and all(address != proxy for _, address, *_ in rows):
        rows.append([TCP, proxy, 0, "", True])
    return rows


def _check_on_node(call: Call) -> None:
    if not call.is_on_node:
        raise HostCallError("not on a node")


def _units(call: Call) -> dict[int, str]:
    """Return the running units by pid."""
    return {pid: unit for unit in UNITS if (pid := call.engine.systemd.status(call.node, unit).pid)}


def _in_containers(call: Call) -> Iterator[tuple[int, Task, Process]]:
    for container in call.disk.containers:
        task = call.engine.tasks.kernel.tasks.get(container.id)
        if task is not None and task is not call.task:
            yield from (
                (host_pid(container.id, each.pid), task, each) for each in task.state.processes if not each.hidden
            )
