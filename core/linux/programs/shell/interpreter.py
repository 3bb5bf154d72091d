"""The main loop of the shell, which runs the frame on top of the stack until none is left."""

from collections.abc import Callable

from core.linux.kernel.calls.processes import NOT_SIMULATED
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.kernel.jobs import STOPPED
from core.linux.kernel.state import IGNORE
from core.linux.programs.shell import children, control, scripts
from core.linux.programs.shell.builtins.jobs import note_stopped, step_wait_for_jobs
from core.linux.programs.shell.compounds import STEPS
from core.linux.programs.shell.flavors import BASH, ENDS_COMMAND, ENDS_LINE, LimitError, NotSimulatedError, ShellError
from core.linux.programs.shell.state import Frame, Shell

UNCOMMITTED = frozenset({"list", "group", "and-or", "not", "if", "while", "until", "restore", "call", "script"})
"""These steps are cheap to replay, and no loop consists only of them, so the shell does not commit after them."""
LIMIT_REACHED = 2
LIMIT_UNITS = 5_000  # for the work that led up to a limit, and was not counted yet


def run(shell: Shell) -> int:
    """Run the shell to its end, and return its status."""
    while True:
        if not shell.stack:
            if shell.is_exiting or not shell.traps.get(control.EXIT):
                return shell.status
            shell.is_exiting = True
            control.run_trap(shell, control.EXIT)
        frame = shell.stack[-1]
        try:
            _step(shell, frame)
            if frame[0] in UNCOMMITTED:
                continue
            if (shell.traps or shell.interactive) and _may_handle_signals(shell):
                control.handle_signals(shell)
        except ShellError as error:
            _fail(shell, error)
        except SystemCallError as error:
            _fail(shell, ShellError(str(error)))
        except LimitError as error:
            shell.system.work(LIMIT_UNITS)
            shell.write_error(f"cluster-viz: {error} in the simulator\n")
            _fail(shell, ShellError("", LIMIT_REACHED))
        except NotSimulatedError as error:
            shell.write_error(f"cluster-viz: {error} is not simulated\n")
            shell.system.warn(f"{error} is not simulated")
            _fail(shell, ShellError("", NOT_SIMULATED))
        shell.commit()


def _step(shell: Shell, frame: Frame) -> None:
    kind = frame[0]
    if (step := STEPS.get(kind)) is None:
        OTHER_STEPS[kind](shell, frame)
        return
    unit = shell.unit = frame[1]
    node = shell.tree(unit).nodes[kind, frame[2]]
    shell.line = shell.units[unit][1] + node.line
    step(shell, frame, node)


def _may_handle_signals(shell: Shell) -> bool:
    """A trap waits for the foreground command, and the builtin `wait` has to see the signal first."""
    return control.catches_signals(shell) and not (shell.stack and shell.stack[-1][0] in ("wait", "jobs"))


def _fail(shell: Shell, error: ShellError) -> None:
    if error.message:
        shell.complain(error.message)
    shell.builtin = ""
    status = error.status or (1 if shell.flavor == BASH else 2)
    scripts_at = [index for index, frame in enumerate(shell.stack) if frame[0] in ("script", "input")]
    if error.effect == ENDS_COMMAND:
        control.finish(shell, status)
    elif shell.interactive:
        control.return_to_prompt(shell, status)
    elif error.effect == ENDS_LINE and shell.flavor == BASH and scripts_at and not shell.subshell:
        control.unwind(shell, scripts_at[-1] + 1)
        control.finish(shell, status)
    else:
        control.leave(shell, status)


def _wait(shell: Shell, frame: Frame) -> None:
    """Wait for one process. The shell also collects its background jobs, and as PID 1 the orphans."""
    _, pids, statuses, *job = frame
    ends_at_signal = shell.flavor == BASH and not shell.interactive and list(shell.traps) == [control.EXIT]
    if (found := shell.system.wait_for_cause(interruptible=ends_at_signal, job=pids if job else ())) is None:
        control.handle_signals(shell)
        return
    pid, status, is_signaled = found
    if is_signaled and status == STOPPED:
        note_stopped(shell)
        return
    statuses = children.with_status(pids, statuses, pid, status)
    if pid not in pids:
        children.note_exit(shell, pid, status)
    elif is_signaled and (message := children.STATUS_MESSAGES.get(status)):
        if shell.flavor == BASH and message != "Terminated" and not shell.interactive:
            shell.complain(f"{pid:5} {message}")
        else:
            shell.write_error(f"{message}\n")
    if None in statuses:
        shell.stack[-1] = ["wait", pids, statuses, *job]
        return
    shell.stack.pop()
    known = [each or 0 for each in statuses]
    if len(pids) > 1:
        shell.statuses = known
    if statuses[-1] and shell.printed is not None:
        shell.printed = -1
    control.finish(shell, children.pipeline_status(shell, known))


def _return(shell: Shell, frame: Frame) -> None:
    control.pop(shell)
    if frame[0] == "call":
        control.finish(shell, shell.status)


def _end_trap(shell: Shell, frame: Frame) -> None:
    shell.stack.pop()
    shell.status = frame[1]
    if frame[2] == control.ERR and "errexit" in shell.options:
        control.leave(shell, frame[1])


def _detach(shell: Shell, frame: Frame) -> None:
    """A background job ignores the signals of the keyboard."""
    shell.stack.pop()
    shell.system.signal(Signal.INT, IGNORE)
    shell.system.signal(Signal.QUIT, IGNORE)


OTHER_STEPS: dict[str, Callable[[Shell, Frame], None]] = {
    "script": scripts.step_script,
    "input": scripts.step_input,
    "wait": _wait,
    "jobs": step_wait_for_jobs,
    "restore": _return,
    "call": _return,
    "trap": _end_trap,
    "detach": _detach,
}
