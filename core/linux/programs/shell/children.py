"""Starts subshells and commands, and waits for them."""

from collections.abc import Sequence
from typing import Any

from core.linux.kernel.calls.processes import Descriptors
from core.linux.kernel.errors import SIGNALED, Errno, Signal, SystemCallError
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.programs.omitted_files import explain_missing_program
from core.linux.programs.shell import variables
from core.linux.programs.shell.flavors import BASH, CANNOT_FORK, DASH, NOT_FOUND, ShellError
from core.linux.programs.shell.limits import JOBS_MAX
from core.linux.programs.shell.state import Frame, Shell
from core.linux.programs.shell.syntax.tree import Node, Substitution

CANNOT_EXECUTE, MISSING = 126, 127
SUBSTITUTED_FD = 63  # the descriptor of the first `<(…)`
PRUNE_EVERY = 64  # new jobs, after which the oldest ended ones are forgotten


def is_tested(shell: Shell) -> bool:
    """Return whether the current command is part of a condition, where a failure does not count for `set -e`."""
    shell.system.work(len(shell.stack) >> 6)
    for frame in reversed(shell.stack):
        kind = frame[0]
        if kind == "trap":
            return False
        if kind in ("and-or", "not", "if") or (kind in ("while", "until") and frame[3] == 1):
            return True
    return shell.is_tested


def fork(shell: Shell, frame: Frame, why: str, fds: Descriptors | None = None, **changes: Any) -> int:
    """Start a subshell that runs one frame."""
    used = {shell.unit * (frame[0] != "script"), *(unit for unit, _ in shell.functions.values())}
    state = shell.snapshot() | {
        "stack": [frame, ["detach"]] if why == "background" else [frame],
        "jobs": [] if why == "background" else shell.jobs,
        "units": {key: unit for key, unit in shell.units.items() if key in used},
        "subshell": "pipe" if shell.subshell == "pipe" else why,
        "is_tested": is_tested(shell),
        "in_function": shell.in_function or any(each[0] == "call" for each in shell.stack),
        "traps": {
            name: action
            for name, action in shell.traps.items()
            if not action or (name == "ERR" and "errtrace" in shell.options)
        },
    }
    for name in ("interactive", "jobs", "seed", "is_exiting", "printed"):
        state.pop(name, None)
    try:
        return shell.system.fork(state | changes, {fd: fd for fd in shell.descriptors} | dict(fds or {}))
    except SystemCallError as error:
        raise ShellError(CANNOT_FORK.of(shell.flavor, error), 254 if shell.flavor == BASH else 2) from None


def fork_pipeline(shell: Shell, nodes: Sequence[Node], why: str, stdin: int | None = None) -> list[int]:
    """Start a subshell for each command, connected by pipes. This closes `stdin`, the input of the first."""
    system, pids = shell.system, []
    for node in nodes:
        reader, writer = (None, None) if node is nodes[-1] else system.pipe()
        fds = {fd: end for fd, end in ((0, stdin), (1, writer)) if end is not None}
        changes = {"subshell": "pipe"} if writer is not None else {}
        pids.append(fork(shell, [node.kind, shell.unit, node.start, 0], why, fds, **changes))
        for end in fds.values():
            system.close(end)
        stdin = reader
    return pids


def await_foreground(shell: Shell, pids: list[int], text: str) -> None:
    """Wait for the processes of a command next. It gets a job number only if Ctrl-Z stops it."""
    job = [text[:200], 0] if shell.interactive else []
    shell.stack.append(["wait", pids, [None] * len(pids), *job])


def start_job(shell: Shell, node: Node) -> None:
    """Run a command in the background."""
    stdin = None
    if not shell.interactive:
        stdin, writer = (
            (shell.system.open("/dev/null"), None) if shell.system.kind_of("/dev/null") else shell.system.pipe()
        )
        if writer is not None:
            shell.system.close(writer)
    pids = fork_pipeline(shell, node.children if node.kind == "pipeline" else [node], "background", stdin)
    jobs = shell.jobs
    number = next_job_number(shell)
    if number % PRUNE_EVERY == 0:
        shell.system.work(len(jobs) >> 4)
        ended = {job[0] for job in [job for job in jobs if None not in job[2]][:-JOBS_MAX]}
        jobs = [job for job in jobs if job[0] not in ended]
    shell.jobs = [*jobs, [number, pids, [None] * len(pids), node.text[:200]]]
    shell.last_job = pids[-1]
    if shell.interactive and shell.flavor == BASH:
        shell.write_error(f"[{number}] {pids[-1]}\n")


def next_job_number(shell: Shell) -> int:
    """Return a free job number. Only in an interactive shell can the jobs be out of order."""
    candidates = shell.jobs if shell.interactive else shell.jobs[-1:]
    return max((int(job[0]) for job in candidates), default=0) + 1


def note_exit(shell: Shell, pid: int, status: int) -> None:
    """Record the status of a process, if it belongs to a job."""
    shell.system.work(len(shell.jobs) >> 5)
    for index, (number, pids, statuses, text) in enumerate(shell.jobs):
        if pid in pids:
            job = [number, pids, with_status(pids, statuses, pid, status), text]
            shell.jobs = [*shell.jobs[:index], job, *shell.jobs[index + 1 :]]


def with_status(pids: Sequence[int], statuses: Sequence[int | None], pid: int, status: int) -> list[int | None]:
    """Return the statuses of a pipeline after one of its processes has ended."""
    return [status if each == pid else known for each, known in zip(pids, statuses, strict=True)]


def reap(shell: Shell) -> None:
    """Record the jobs that have ended, without waiting."""
    while any(None in job[2] for job in shell.jobs) and (ended := shell.system.wait(timeout=0)):
        note_exit(shell, *ended)


def pipeline_status(shell: Shell, statuses: Sequence[int]) -> int:
    """Return the status of a pipeline."""
    return next((each for each in reversed(statuses) if each), 0) if "pipefail" in shell.options else statuses[-1]


def substitute(shell: Shell, part: Substitution) -> str:
    """Return the output of `$(…)`, or the path for `<(…)` or `>(…)`."""
    system, body = shell.system, part.body
    text = part.text
    if shell.flavor == BASH and not body.words and [each.operator for each in body.redirections] == ["<"]:
        text = f"cat {text}" if body.kind == "simple" else text
    keeps_errexit = shell.flavor == DASH or "inherit_errexit" in shell.options
    options = [each for each in shell.options if keeps_errexit or each != "errexit"]
    options += ["expand_aliases"] * (shell.interactive and shell.flavor == BASH and "expand_aliases" not in options)
    ends = system.pipe()
    own, given = ends[::-1] if part.direction == ">" else ends
    fds = {0 if part.direction == ">" else 1: given}
    pid = fork(shell, ["script", text, 0, shell.line, ""], "pipe", fds, options=options, is_tested=False)
    system.close(given)
    if part.direction:
        fd = next(fd for fd in range(SUBSTITUTED_FD, SUBSTITUTED_FD + 1024) if fd not in shell.descriptors)
        system.dup(own, fd)
        system.close(own)
        shell.descriptors, shell.temporary = [*shell.descriptors, fd], [*shell.temporary, fd]
        return f"/dev/fd/{fd}"
    try:
        output = system.read_all(own)
    except SystemCallError as error:
        system.close(own)
        raise ShellError(f"command substitution: {error}") from None
    system.close(own)
    ended = system.wait(pid)
    shell.substituted = ended[1] if ended else 0
    if shell.substituted > 1 and shell.printed is not None:
        shell.printed = -1
    return output.replace("\0", "").rstrip("\n")


def search_path(shell: Shell) -> str:
    """Return the directories in which the shell looks for commands."""
    path = variables.get(shell, "PATH")
    return path or "."


def launch(shell: Shell, argv: list[str], *, replaces: bool, path: str | None = None) -> int:
    """Start a command and return its pid, or replace the shell with it. Raises SystemCallError."""
    system, env = shell.system, variables.environment(shell)
    path = path or search_path(shell)
    if path != env.get("PATH", DEFAULT_PATH) and "/" not in argv[0]:
        argv = [system.which(argv[0], path) or _raise_missing(), *argv[1:]]

    def start(words: list[str]) -> int:
        if replaces:
            system.exec(words, env)
        return system.spawn(words, env, {fd: fd for fd in shell.descriptors})

    try:
        return start(argv)
    except SystemCallError as error:
        if error.errno != Errno.ENOEXEC:
            raise
    return start(["bash" if shell.flavor == BASH else "/bin/sh", system.which(argv[0], path), *argv[1:]])


def _raise_missing() -> str:
    raise SystemCallError(Errno.ENOENT)


def report_launch_error(shell: Shell, command: str, error: SystemCallError) -> int:
    """Say why a command did not start, and return its status."""
    if error.errno == Errno.EAGAIN:
        raise ShellError(CANNOT_FORK.of(shell.flavor, error), 254 if shell.flavor == BASH else 2)
    is_missing = error.errno in (Errno.ENOENT, Errno.ENOTDIR)
    message = f"{command}: {error}"
    if shell.flavor == BASH and "/" in command:
        kind = shell.system.kind_of(command)
        if kind == "directory" or (kind and is_missing):
            message = f"{command}: {'cannot execute: required file not found' if is_missing else 'Is a directory'}"
    elif is_missing:
        message = f"{command}: not found" if shell.builtin else NOT_FOUND.of(shell.flavor, command)
    shell.complain(message)
    shell.system.report_unsent(command)
    if is_missing:
        explain_missing_program(shell.system, command)
    return MISSING if is_missing else CANNOT_EXECUTE


SIGNAL_MESSAGES = {
    Signal.HUP: "Hangup",
    Signal.QUIT: "Quit",
    Signal.ABRT: "Aborted",
    Signal.KILL: "Killed",
    Signal.USR1: "User defined signal 1",
    Signal.SEGV: "Segmentation fault",
    Signal.USR2: "User defined signal 2",
    Signal.ALRM: "Alarm clock",
    Signal.TERM: "Terminated",
}
STATUS_MESSAGES = {SIGNALED + signal: message for signal, message in SIGNAL_MESSAGES.items()}
