"""`kubectl run`: creates a Pod, and optionally attaches to it and deletes it afterwards."""

from collections.abc import Callable, Generator
from contextlib import suppress

from core.journal.events import CallTyped
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_finished, is_ready, phase_of
from core.lib.kube.requests import RUN_COMMAND
from core.lib.kube.resources import resource
from core.linux.kernel.calls.processes import NOT_SIMULATED
from core.terminal.kubectl.cli.grammar import Command
from core.terminal.kubectl.cli.invocation import TIMED_OUT, Failed, Invocation, Notice, Output, UsageError
from core.terminal.kubectl.cli.output import dry_run, report
from core.terminal.kubectl.cli.verbs.creating import create_object
from core.terminal.kubectl.cli.verbs.deleting import await_deletion
from core.terminal.kubectl.cli.verbs.executing import attach_to
from core.terminal.kubectl.cli.verbs.generators import workloads
from core.terminal.kubectl.cli.verbs.generators.common import new_object
from core.terminal.kubectl.cli.verbs.logs import print_logs
from core.terminal.kubectl.cli.verbs.pods import PODS
from core.terminal.kubectl.cli.verbs.wait import find
from core.terminal.kubectl.object_actions import delete
from core.terminal.kubectl.target import Target

NO_NAME = "error: NAME is required for run"
TTY_NEEDS_STDIN = "error: -i/--stdin is required for containers with -t/--tty=true"
RM_NEEDS_ATTACH = "error: --rm should only be used for attached containers"
NO_DRY_RUN = (
    "error: --dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)"
)
EXPOSE_NEEDS_PORT = "error: --port must be set when exposing a service"
FALLBACK = "warning: couldn't attach to pod/{name}, falling back to streaming logs: {why}\n"
TERMINATED = "pod {key} terminated ({reason}){message}"


def attaches(command: Command) -> bool:
    """Report whether `run` or `debug` attaches to the container. `-i` implies it."""
    return command.has("attach") if "attach" in command.flags else command.has("stdin")


def run(call: Invocation) -> Output:
    """Create the Pod. With `--rm`, delete it however the command ends, also after Ctrl-C."""
    command = call.command
    check_flags(call)
    manifest = workloads.pod(command.names[0], call)
    pod = create_object(call, manifest)
    created = [Target.of(PODS, pod)]
    try:
        if command.has("expose"):
            service = create_object(call, service_for(manifest, call.integer("port", 0)))
            created.append(Target(resource("services"), call.namespace, command.names[0]))
            yield report(call, service, "created") + "---\n" * (command.value("output") == "yaml")
        if attaches(command):
            yield from run_attached(call, pod)
        else:
            yield report(call, pod, "created")
    except Failed, ApiError:
        yield from remove(call, created)
        raise
    except GeneratorExit:
        for target in created if command.has("rm") else ():
            with suppress(ApiError):
                delete(call.client, target, command=RUN_COMMAND)
        raise
    yield from remove(call, created)


def check_flags(call: Invocation) -> None:
    """Raise Failed for a combination of flags that kubectl rejects."""
    command = call.command
    for is_wrong, message in (
        (not command.names, NO_NAME),
        (command.has("tty") and not command.has("stdin"), TTY_NEEDS_STDIN),
        (command.has("expose") and not command.value("port"), EXPOSE_NEEDS_PORT),
        (command.has("rm") and not attaches(command), RM_NEEDS_ATTACH),
        (attaches(command) and dry_run(call), NO_DRY_RUN),
    ):
        if is_wrong:
            raise UsageError("run", message)
    call.seconds("pod-running-timeout")


def service_for(pod: Obj, port: int) -> Obj:
    """Return the Service of `--expose`."""
    spec = {"ports": [{"port": port, "protocol": "TCP", "targetPort": port}], "selector": labels_of(pod)}
    return new_object("services", key_of(pod).name, spec=spec, status={"loadBalancer": {}})


def run_attached(call: Invocation, pod: Obj) -> Output:
    """Attach once the Pod runs. If it is not restarted, exit with the status of its container."""
    target, seconds = Target.of(PODS, pod), call.seconds("pod-running-timeout", "1m")
    pod = yield from await_pod(call, target, lambda pod: is_finished(pod) or is_ready(pod) or is_refused(pod), seconds)
    if is_refused(pod) and not is_finished(pod):  # the log says why, and --rm would delete it unread
        yield from print_logs(call, [(pod, pod["spec"]["containers"][0]["name"])])
        raise Failed("", NOT_SIMULATED)
    yield from attach_or_log(call, pod, pod["spec"]["containers"][0]["name"], has_ended=is_finished(pod))
    if pod["spec"]["restartPolicy"] == "Always" or call.command.has("leave-stdin-open"):
        return
    pod = yield from await_pod(call, target, is_finished, seconds)
    if phase_of(pod) == "Failed":
        states = [each["state"].get("terminated") or {} for each in pod["status"].get("containerStatuses") or ()]
        state = states[0] if states else {}
        message = f"\n{state['message']}" if state.get("message") else ""
        reason = state.get("reason") or pod["status"].get("reason", "")
        raise Failed(TERMINATED.format(key=key_of(pod), reason=reason, message=message), state.get("exitCode") or 1)


def is_refused(pod: Obj) -> bool:
    """Return whether a container waits for a restart after a command that the simulator cannot run."""
    waiting = (each for each in pod["status"].get("containerStatuses") or () if "waiting" in each["state"])
    ends = ((each.get("lastState") or {}).get("terminated") or {} for each in waiting)
    return any(each.get("exitCode") == NOT_SIMULATED for each in ends)


def await_pod(
    call: Invocation, target: Target, is_reached: Callable[[Obj], bool], seconds: float
) -> Generator[None, None, Obj]:
    """Return the Pod once it has reached a state. Raises Failed after the time-out, and ApiError."""
    is_late = call.timer(seconds)
    while not is_reached(pod := call.get(target)):
        if is_late():
            if phase_of(pod) == "Pending":  # its command has made no call, so do not offer an earlier one
                call.client.entry.server.record_typed(CallTyped())
            raise Failed(TIMED_OUT)
        yield None
    return pod


def attach_or_log(call: Invocation, pod: Obj, container: str, *, has_ended: bool) -> Output:
    """Attach to a container, or print its log if it has already ended."""
    if not has_ended:
        try:
            yield from attach_to(call, pod, container)
        except (Failed, ApiError) as error:
            yield Notice(FALLBACK.format(name=key_of(pod).name, why=str(error).removeprefix("error: ")))
        else:
            return
    yield from print_logs(call, [(pod, container)])


def remove(call: Invocation, targets: list[Target]) -> Output:
    """For `--rm`, delete the objects and wait until they are gone."""
    if not call.command.has("rm"):
        return
    existing = {target: obj for target in targets if (obj := find(call, target))}
    lines = [f"{delete(call.client, target, command=RUN_COMMAND)}\n" for target in existing]
    yield "" if call.command.has("quiet") else "".join(lines)
    yield from await_deletion(call, existing)
