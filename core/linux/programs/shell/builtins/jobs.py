"""wait, jobs, fg, bg and disown, and the job numbers of kill."""

from typing import Any

from core.linux.kernel.jobs import STOPPED
from core.linux.programs.shell import children, control
from core.linux.programs.shell.builtins import signals
from core.linux.programs.shell.builtins.arguments import natural, split_options
from core.linux.programs.shell.flavors import BASH, DASH, Message, ShellError
from core.linux.programs.shell.state import Frame, Shell

NO_CONTROL = Message("job not created under job control", "job not created under job control", "no job control")
NO_CURRENT = Message("No current job", "No current job", "current: no such job")
NO_JOB = Message("{}: no such job", "No such job: {}", "{}: no such job")


def _find(shell: Shell, text: str) -> list[Any] | None:
    """Return the job with a pid, or the one that `%…` names."""
    if not text.startswith("%"):
        pid = natural(shell, text)
        return next((job for job in shell.jobs if pid in job[1]), None)
    by_order = {"%": shell.jobs[-1:], "%%": shell.jobs[-1:], "%+": shell.jobs[-1:], "%-": shell.jobs[-2:-1]}
    found = by_order.get(text, [job for job in shell.jobs if text[1:] == str(job[0]) or job[3].startswith(text[1:])])
    if not found:
        raise ShellError(NO_JOB.of(shell.flavor, text))
    return found[0]


def wait(shell: Shell, arguments: list[str]) -> int | None:
    """Push the frame `["jobs", numbers, mode]`, which waits for `all` jobs, the `last` one's status, or `any`."""
    options, operands = split_options(
        shell, arguments, "" if shell.flavor == DASH else "n", "fp" * (shell.flavor == BASH)
    )
    found = [_find(shell, operand) for operand in operands] or shell.jobs
    if found and found[-1] is None:
        if shell.flavor == BASH:
            shell.complain(f"pid {operands[-1]} is not a child of this shell")
        return children.MISSING
    if not found:
        return children.MISSING * ("n" in options)
    shell.push(["jobs", [job[0] for job in found if job], "any" if "n" in options else "last" if operands else "all"])
    return None


def step_wait_for_jobs(shell: Shell, frame: Frame) -> None:
    """Wait for one process, or finish the builtin `wait`. A trapped signal interrupts it."""
    _, numbers, mode = frame
    wanted = set(numbers)
    shell.system.work(len(shell.jobs) >> 4)
    ended = {job[0]: job for job in shell.jobs if job[0] in wanted and None not in job[2]}
    if len(ended) == len(wanted) or (mode == "any" and ended):
        shell.stack.pop()
        chosen = next(iter(ended)) if mode == "any" else numbers[-1]
        shell.jobs = [job for job in shell.jobs if job[0] not in ({chosen} if mode == "any" else wanted)]
        control.finish(shell, 0 if mode == "all" else children.pipeline_status(shell, ended[chosen][2]))
    elif found := shell.system.wait_for_cause(interruptible=True):
        pid, status, is_signaled = found
        children.note_exit(shell, pid, status)
        is_named = mode == "last" and any(pid in job[1] for job in shell.jobs if job[0] in wanted)
        if is_signaled and is_named and shell.flavor != BASH and status in children.STATUS_MESSAGES:
            shell.write_error(f"{children.STATUS_MESSAGES[status]}\n")
    else:
        shell.stack.pop()
        control.finish(shell, 128 + shell.system.once(lambda: shell.system.process.pending[0]))


def jobs(shell: Shell, arguments: list[str]) -> int:
    """List the background jobs, and forget those that have ended."""
    options, operands = split_options(shell, arguments, "lpr" if shell.flavor == BASH else "lp")
    children.reap(shell)
    marks = dict(zip((job[0] for job in reversed(shell.jobs)), "+-", strict=False))
    lines = []
    for number, pids, statuses, text in filter(None, [_find(shell, each) for each in operands] or shell.jobs):
        status = statuses[-1]
        failed = f"Exit {status}" if shell.flavor == BASH else f"Done({status})"
        state = "Running" if None in statuses else children.STATUS_MESSAGES.get(status, failed if status else "Done")
        pid, suffix = f"{pids[0]} " * ("l" in options), " &" * (None in statuses and shell.flavor == BASH)
        if shell.interactive and None in statuses and _is_stopped(shell, pids):
            state, suffix = "Stopped", ""
        if "r" not in options or state == "Running":
            lines.append(
                pids[0] if "p" in options else f"[{number}]{marks.get(number, ' ')}  {pid}{state:24}{text}{suffix}"
            )
    shell.write("".join(f"{line}\n" for line in lines))
    if "p" not in options:
        shell.jobs = [job for job in shell.jobs if None in job[2]]
    return 0


def _is_stopped(shell: Shell, pids: list[int]) -> bool:
    running = shell.system.task.processes
    return shell.system.once(lambda: any(running[pid].stopped for pid in pids if pid in running))


def note_stopped(shell: Shell) -> None:
    """Turn the foreground command, which has stopped, into the current job."""
    _, pids, statuses, text, number = shell.stack.pop()
    number = number or children.next_job_number(shell)
    shell.jobs = [*shell.jobs, [number, pids, statuses, text]]
    shell.write_error(f"\n[{number}]+  {'Stopped':24}{text}\n")
    if any(frame[0] in control.LOOPS for frame in shell.stack):
        control.return_to_prompt(shell, STOPPED)
    else:
        control.finish(shell, STOPPED)


def resume(shell: Shell, arguments: list[str]) -> int | None:
    """`fg` and `bg`."""
    job = _job_to_resume(shell, arguments)
    number, pids, statuses, text = job
    shell.write(f"[{number}]+ {text} &\n" if shell.builtin == "bg" else f"{text}\n")
    shell.system.resume_job(pids, in_background=shell.builtin == "bg")
    if shell.builtin == "bg":
        shell.last_job = pids[-1]
        return 0
    shell.jobs = [each for each in shell.jobs if each != job]
    shell.stack.append(["wait", pids, statuses, text, number])
    return None


def _job_to_resume(shell: Shell, arguments: list[str]) -> list[Any]:
    if not shell.interactive:
        raise ShellError(NO_CONTROL.of(shell.flavor))
    children.reap(shell)
    shell.jobs = [job for job in shell.jobs if None in job[2]]
    job = _find(shell, "%" + arguments[0].removeprefix("%")) if arguments else next(reversed(shell.jobs), None)
    if job is None:
        raise ShellError(NO_CURRENT.of(shell.flavor))
    return job


def disown(shell: Shell, arguments: list[str]) -> int:
    """Forget jobs."""
    options, operands = split_options(shell, arguments, "a", "hr")
    dropped = shell.jobs if "a" in options else [_find(shell, each) for each in operands or ["%"]]
    shell.jobs = [job for job in shell.jobs if job not in dropped]
    return 0


def kill(shell: Shell, arguments: list[str]) -> int:
    """Send a signal to processes or jobs."""
    words: list[str] = []
    for word in arguments:
        job = _find(shell, word) if word.startswith("%") else None
        words += [str(pid) for pid, status in zip(job[1], job[2], strict=True) if status is None] if job else [word]
    children.reap(shell)
    return signals.kill(shell, words)
