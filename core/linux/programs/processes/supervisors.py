"""timeout, time, tini and dumb-init: run a command as a child, and wait for it."""

from collections.abc import Sequence
from contextlib import suppress

from core.linux.kernel.calls import System
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import SIGNALED, Errno, Signal, SystemCallError
from core.linux.kernel.state import CATCH, DEFAULT
from core.linux.programs.options import parse
from core.linux.programs.processes.sleep import seconds_of
from core.linux.programs.shell.builtins.signals import signal_number
from core.linux.programs.shell.flavors import BASH
from core.linux.programs.tool import CANNOT_EXECUTE, NOT_FOUND, Tool, program, with_fallback

FORWARDED = (Signal.HUP, Signal.INT, Signal.QUIT, Signal.USR1, Signal.USR2, Signal.TERM)
TIMED_OUT, OWN_FAILURE = 124, 125
TIMEOUT_OPTIONS = {"signal": "s:", "kill-after": "k:", "preserve-status": "preserve", "foreground": "foreground"}
TIMEOUT_SYNOPSIS = "[-s SIG] [-k KILL_SECS] SECS PROG ARGS"


@program
def timeout(tool: Tool, system: System) -> int:
    """Signal a command that takes too long. BusyBox then ends as the command does, and GNU with 124."""
    options = parse(system, "s:k:", TIMEOUT_OPTIONS, permute=False, status=OWN_FAILURE)
    if len(options.operands) < 2:
        tool.usage(TIMEOUT_SYNOPSIS, status=OWN_FAILURE)
    limit, grace = (_duration(tool, text) for text in (options.operands[0], options.get("k", "0")))
    if (signal := signal_number(name := options.get("s", "TERM"), BASH)) is None:
        tool.fail(f"unknown signal '{name}'", f"'{name}': invalid signal", OWN_FAILURE)
    try:
        pid = _start(system, options.operands[1:])
    except SystemCallError as error:
        tool.cannot_run(options.operands[1], error)
    to_group = not (tool.is_busybox or "foreground" in options)
    if (status := _supervise(system, pid, limit, to_group=to_group)) is not None:
        return status
    _signal(system, pid, signal, to_group=to_group)
    if (status := _supervise(system, pid, grace, to_group=to_group)) is None:
        _signal(system, pid, Signal.KILL, to_group=to_group)
        status = _supervise(system, pid, None, to_group=to_group) or 0
    if tool.is_busybox and status - SIGNALED in (Signal.TERM, Signal.KILL):
        system.signal(Signal.TERM, DEFAULT)
        system.kill(system.pid, status - SIGNALED)
    return status if tool.is_busybox or "preserve" in options or status == SIGNALED + Signal.KILL else TIMED_OUT


@program
def time(tool: Tool, system: System) -> int:
    """Print how long a command takes. The kernel keeps no CPU time for a single process."""
    options = parse(system, "p", permute=False)
    if not options.operands:
        tool.usage("[-vpa] [-o FILE] PROG ARGS", "missing program to run")
    started = system.monotonic()
    try:
        status = with_fallback(system.run, options.operands)
    except SystemCallError as error:
        tool.cannot_run(options.operands[0], error, "cannot run ")
    if status:
        reason = (
            f"terminated by signal {status - SIGNALED}"
            if status > SIGNALED
            else f"exited with non-zero status {status}"
        )
        system.print(f"Command {reason}", 2)
    for name, seconds in (("real", (system.monotonic() - started) / SECOND), ("user", 0.0), ("sys", 0.0)):
        system.print(
            f"{name} {seconds:.2f}" if "p" in options else f"{name}\t{seconds // 60:.0f}m {seconds % 60:.2f}s", 2
        )
    return status


def tini(system: System) -> int:
    """Be PID 1 for a command. The kernel already reaps orphans, which `-s` asks for."""
    options = parse(system, "sg", permute=False)
    if not options.operands:
        system.print(f"Usage: {system.name} [OPTIONS] PROGRAM -- [ARGS] | --version", 2)
        return 1
    try:
        pid = _start(system, options.operands)
    except SystemCallError as error:
        system.print(f"[FATAL tini ({system.pid + 1})] exec {options.operands[0]} failed: {error}", 2)
        return NOT_FOUND if error.errno == Errno.ENOENT else CANNOT_EXECUTE
    return _supervise(system, pid, None, to_group="g" in options) or 0


def dumb_init(system: System) -> int:
    """Be PID 1 for a command and its descendants."""
    options = parse(system, "c", {"single-child": "c"}, permute=False)
    if not options.operands:
        system.print(f"Usage: {system.name} [option] program [args]\nTry {system.name} --help for full usage.", 2)
        return 1
    try:
        pid = _start(system, options.operands)
    except SystemCallError as error:
        system.print(f"[dumb-init] {options.operands[0]}: {error}", 2)
        return 2
    return _supervise(system, pid, None, to_group="c" not in options) or 0


def _duration(tool: Tool, text: str) -> float | None:
    """Zero means no limit."""
    if (seconds := seconds_of(text)) is None:
        if tool.is_busybox:
            tool.fail(f"invalid number '{text}'")
        tool.usage("", f"invalid time interval '{text}'", OWN_FAILURE)
    return min(seconds, 1e9) or None


def _start(system: System, argv: Sequence[str]) -> int:
    pid = with_fallback(system.spawn, argv)
    for signal in FORWARDED:
        system.signal(signal, CATCH)
    return pid


def _supervise(system: System, pid: int, seconds: float | None, *, to_group: bool) -> int | None:
    """Return the child's exit status, or None after `seconds`."""
    started = system.monotonic()
    for state in system.loop(left=seconds):
        if (ended := system.wait(pid, timeout=state["left"], interruptible=True)) is not None:
            return ended[1]
        if not (signals := system.take_signals()):
            break
        for signal in signals:
            _signal(system, pid, signal, to_group=to_group)
        state["left"] = seconds and seconds - (system.monotonic() - started) / SECOND
    return None


def _signal(system: System, pid: int, signal: int, *, to_group: bool) -> None:
    """The child's descendants stand for its process group."""

    def send() -> None:
        group = {pid: None}
        for process in system.processes() if to_group else ():
            if process.parent in group:
                group[process.pid] = None
        for member in group:
            with suppress(SystemCallError):
                system.kill(member, signal)

    system.once(send, "signal group")
