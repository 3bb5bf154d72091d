"""`kubectl exec` and `attach`."""

from dataclasses import replace
from functools import partial

from core.lib.apimachinery.logoptions import container_meant
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_finished, phase_of
from core.lib.kube.streams import Attach, Exec, connect_options
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output, UsageError
from core.terminal.kubectl.cli.verbs.pods import admit, all_containers, choose_container, find_pods, target_named
from core.terminal.kubectl.cli.verbs.relay import relay

NO_POD = "error: pod, type/name or --filename must be specified"
NO_COMMAND = "error: you must specify at least one command for the container"
NO_DASHES = "error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead"
ONE_POD = "error: expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw {count}"
COMPLETED = "error: cannot {action} a container in a completed pod; current phase is {phase}"
NO_CONTAINER = "error: cannot attach to the container: container {name} not found in pod {pod}"
NO_TTY = "error: Unable to use a TTY - container {name} did not allocate one\n"
PROMPT = "If you don't see a command prompt, try pressing enter.\n"
RESUME = "Session ended, resume using 'kubectl attach {pod} -c {name} -i -t' command when the pod is running\n"


def execute(call: Invocation) -> Output:
    """Run a command in a container, and exit with its status."""
    command = call.command
    if command.names[1:]:
        raise UsageError("exec", NO_DASHES)
    if not command.names or not command.rest:
        raise Failed(NO_COMMAND if command.names else NO_POD)
    pod, *_ = yield from find_pods(call, target_named(call, command.names[0]))
    if is_finished(pod):
        raise Failed(COMPLETED.format(action="exec into", phase=phase_of(pod)))
    container = yield from choose_container(call, pod)
    stdin = command.has("stdin")
    target = Exec(*key_of(pod), container, command.rest, stdin, stdin and command.has("tty"))
    admit(call, "create", pod, "exec", connect_options(target))
    yield partial(relay, replace(target, container=container_meant(pod, container)))


def attach(call: Invocation) -> Output:
    """Connect to the main process of a container."""
    names = call.command.names
    if len(names) not in (1, 2):
        raise Failed(ONE_POD.format(count=len(names)))
    pod, *_ = yield from find_pods(call, target_named(call, "/".join(names)))
    if is_finished(pod):
        raise Failed(COMPLETED.format(action="attach", phase=phase_of(pod)))
    yield from attach_to(call, pod, (yield from choose_container(call, pod)))


def attach_to(call: Invocation, pod: Obj, name: str) -> Output:
    """Attach to one container. Whether there is a terminal depends on the container. Raises Failed, ApiError."""
    command, key = call.command, key_of(pod)
    container = next((each for each in all_containers(pod) if each["name"] == name), None)
    if container is None:
        raise Failed(NO_CONTAINER.format(name=name, pod=key.name))
    is_quiet, stdin = command.has("quiet"), command.has("stdin")
    if command.has("tty") and not container.get("tty") and not is_quiet:
        yield Notice(NO_TTY.format(name=name))
    target = Attach(*key, name, stdin, stdin and bool(container.get("tty")))
    admit(call, "create", pod, "attach", connect_options(target))
    restarts = pod["spec"]["restartPolicy"] == "Always"
    yield partial(
        relay,
        target,
        opened="" if is_quiet else PROMPT,
        ended=RESUME.format(pod=key.name, name=name) if restarts and not is_quiet else "",
    )
