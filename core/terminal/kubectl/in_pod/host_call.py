"""The host call `kubectl/step`, which advances the command of the calling process."""

from collections.abc import Coroutine
from contextvars import Context
from dataclasses import dataclass
from typing import Any

from core.linux.kernel.errors import HostCallError
from core.linux.kernel.state import Json, Process
from core.simulator.engine.host_calls.call import Call
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.in_pod.command import PodBackend
from core.terminal.kubectl.in_pod.process import Operation, PodProcess
from core.terminal.kubectl.threads import IS_INLINE

COMMANDS_MAX = 64  # that run at once in the Pods of a cluster
TOO_MANY = f"cluster-viz: the Pods of a cluster can run kubectl {COMMANDS_MAX} times at once"
LOST = "error: http2: client connection lost\ncluster-viz: the cluster was restarted or copied while this command ran"


@dataclass(frozen=True, slots=True)
class Running:
    """A command that waits for the result of an operation."""

    caller: Process
    process: PodProcess
    coroutine: Coroutine[Operation, Any, int]


def step(call: Call, response: list[Json] | None) -> Json:
    """Return the output so far, the units of work, and the next operation. Raises HostCallError.

    `response` has the errno and the result of the previous operation, if there was one.
    """
    commands: dict[tuple[str, int], Running] = call.engine.api.kubectl_commands
    _close_ended(call, commands)
    key = call.task.id, call.process.pid
    if (running := commands.pop(key, None)) is None:
        if len(commands) >= COMMANDS_MAX:
            raise HostCallError(TOO_MANY)
        running, response = _start(call, is_repeated=response is not None), None
    context = Context()
    context.run(IS_INLINE.set, True)
    try:
        words = context.run(running.coroutine.send, response).words
        commands[key] = running
    except StopIteration as ended:
        words = "exit", ended.value
    process = running.process
    result = [process.output, process.units, *words]
    process.output, process.units = [], 0
    return result


def _start(call: Call, *, is_repeated: bool) -> Running:
    caller = call.process
    env = call.task.spec.env if caller.env is None else caller.env
    process = PodProcess(call.engine.cluster, call.node, list(caller.argv), dict(env), caller.cwd)
    if is_repeated and not _only_reads(process):
        raise HostCallError(LOST)
    backend = PodBackend(process, call.engine, call.task.pod.name, is_exec=call.task.is_exec(caller))
    return Running(caller, process, backend.run())


def _only_reads(process: PodProcess) -> bool:
    command = parse_command(process.args)
    return command.verb in ("describe", "events", "get", "logs", "wait") or command.words[:2] == ("rollout", "status")


def _close_ended(call: Call, commands: dict[tuple[str, int], Running]) -> None:
    for (task_id, pid), running in list(commands.items()):
        task = call.engine.tasks.kernel.tasks.get(task_id)
        if task is None or task.processes.get(pid) is not running.caller or running.caller.status is not None:
            commands.pop((task_id, pid)).coroutine.close()
