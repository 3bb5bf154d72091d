"""kill and trap."""

import re

from core.linux.kernel.errors import SIGNALED, Signal, SystemCallError
from core.linux.kernel.state import CATCH, DEFAULT, IGNORE
from core.linux.programs.shell import control
from core.linux.programs.shell.flavors import ASH, BASH, DASH, Message, NotSimulatedError, ShellError
from core.linux.programs.shell.state import Invocation, Shell
from core.linux.programs.shell.syntax.escapes import single_quoted

_NAMES = """EXIT HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU
    URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS"""
NAMES = _NAMES.split()
BAD_SIGNAL = Message("bad signal name '{}'", "invalid signal number or name: {}", "{}: invalid signal specification")
BAD_TRAP = Message("{}: invalid signal specification", "{}: bad trap", "{}: invalid signal specification")
BAD_PID = Message("invalid number '{}'", "Illegal number: {}", "{}: arguments must be process or job IDs")
NOT_SENT = Message("can't kill pid {0}: {1}", "{1}\n", "({0}) - {1}")
USAGE = Message(
    "you need to specify whom to kill",
    "Usage: kill [-s sigspec | -signum | -sigspec] [pid | job]... or\nkill -l [exitstatus]",
    "usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]",
)


def signal_number(text: str, flavor: str) -> int | None:
    """Return the number of a signal. Only dash does not accept the prefix SIG."""
    if re.fullmatch(r"[0-9]{1,2}", text):
        return int(text) if int(text) < len(NAMES) else None
    name = text.upper() if flavor == DASH else text.upper().removeprefix("SIG")
    return NAMES.index(name) if name in NAMES else None


def kill(invocation: Invocation, arguments: list[str]) -> int:
    """Send a signal to processes."""
    flavor, name = invocation.flavor, "TERM"
    if arguments[:1] in (["-l"], ["-L"]):
        return _list(invocation, arguments[1:])
    if len(arguments) > 1 and arguments[0] in ("-s", "-n"):
        name, arguments = arguments[1], arguments[2:]
    elif arguments and arguments[0].startswith("-") and arguments[0] != "--":
        name, arguments = arguments[0][1:], arguments[1:]
    if (signal := signal_number(name, flavor)) is None or not (arguments := arguments[arguments[:1] == ["--"] :]):
        invocation.complain_as_applet(USAGE.of(flavor) if signal is not None else BAD_SIGNAL.of(flavor, name))
        return 2 if flavor == DASH or (flavor == BASH and signal is not None) else 1
    status = 0
    for target in arguments:
        if not re.fullmatch(r"-?[0-9]{1,9}", target):
            invocation.complain_as_applet(BAD_PID.of(flavor, target))
            status = 2 if flavor == DASH else 1
            continue
        try:
            for pid in _processes(invocation, int(target)):
                invocation.system.kill(pid, signal)
        except SystemCallError as error:
            invocation.complain_as_applet(NOT_SENT.of(flavor, target, error))
            status = 1
    return status


def _processes(invocation: Invocation, target: int) -> list[int]:
    """Return the processes that a number stands for. Each session is one process group, and the caller comes last."""
    system = invocation.system
    if target > 0:
        return [target]

    def find() -> list[int]:
        alive = [each for each in system.task.state.processes if not each.hidden]
        if target == -1:
            return [each.pid for each in alive if each.pid not in (1, system.pid)]
        return [each.pid for each in alive if each.session == (-target or system.process.session)]

    return sorted(system.once(find, "group"), key=lambda pid: pid == system.pid) or [target]


def _list(invocation: Invocation, arguments: list[str]) -> int:
    if not arguments:
        row = {DASH: "{1}\n", ASH: "{0:2}) {1}\n"}.get(invocation.flavor, "{0:2}) SIG{1}\n")
        invocation.write("".join(row.format(number, name) for number, name in enumerate(NAMES) if number))
    for text in arguments:
        is_number = re.fullmatch(r"[0-9]{1,3}", text)
        if (number := signal_number(str(int(text) % SIGNALED) if is_number else text, invocation.flavor)) is None:
            raise ShellError(BAD_SIGNAL.of(invocation.flavor, text))
        invocation.write(f"{NAMES[number] if is_number else number}\n")
    return 0


def trap(shell: Shell, arguments: list[str]) -> int:
    """Set what the shell does on a signal, on an error or when it ends."""
    arguments = arguments[arguments[:1] == ["--"] :]
    if not arguments or (arguments[0] == "-p" and shell.flavor == BASH):
        return _list_traps(shell, [_condition(shell, text) for text in arguments[1:]])
    resets = len(arguments) == 1 or re.fullmatch(r"[0-9]+", arguments[0])
    action, status = "-" if resets else arguments[0], 0
    for text in arguments[not resets :]:
        if (condition := _condition(shell, text)) is None:
            if shell.flavor == DASH:
                shell.write_error(f"trap: {BAD_TRAP.of(DASH, text)}\n")
                return 1
            shell.complain(BAD_TRAP.of(shell.flavor, text))
            status = 1
            continue
        shell.traps = {name: each for name, each in shell.traps.items() if name != condition}
        if action != "-":
            shell.traps[condition] = action
        if condition != control.ERR:
            _install(shell, int(condition))
    return status


def _condition(shell: Shell, text: str) -> str | None:
    if text in ("DEBUG", "RETURN") and shell.flavor == BASH:
        raise NotSimulatedError(f"the {text} trap of bash")
    if text.upper() == control.ERR and shell.flavor != DASH:
        return control.ERR
    number = signal_number(text, shell.flavor)
    return None if number is None else str(number)


def _install(shell: Shell, number: int) -> None:
    for signal in [number] if number else control.FATAL_SIGNALS * (shell.flavor == BASH):
        action = shell.traps.get(str(int(signal)))
        runs_exit_trap = shell.flavor == BASH and shell.traps.get(control.EXIT) and signal in control.FATAL_SIGNALS
        survives = shell.interactive and signal in (Signal.INT, Signal.QUIT, Signal.TERM)
        if signal not in (Signal.KILL, Signal.STOP):
            shell.system.signal(
                signal, IGNORE if action == "" else CATCH if action or runs_exit_trap or survives else DEFAULT
            )


def _list_traps(shell: Shell, wanted: list[str | None]) -> int:
    for condition in sorted(shell.traps, key=lambda name: name.zfill(3)):
        if condition in wanted or not wanted:
            is_signal = condition not in (control.EXIT, control.ERR)
            name = "SIG" * (is_signal and shell.flavor == BASH) + (
                NAMES[int(condition)] if condition.isdecimal() else condition
            )
            shell.write(f"trap -- {single_quoted(shell.traps[condition])} {name}\n")
    return 0
