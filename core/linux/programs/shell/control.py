"""Leaves commands early: on `exit`, `return`, `break`, an error or a signal."""

from core.linux.kernel.errors import SIGNALED, Signal
from core.linux.programs.shell import children, redirection, variables
from core.linux.programs.shell.flavors import BASH
from core.linux.programs.shell.state import Frame, Shell

EXIT, ERR = "0", "ERR"
LOOPS = ("while", "until", "for", "for-arithmetic")
FATAL_SIGNALS = (Signal.HUP, Signal.INT, Signal.TERM)
"""Before one of these ends bash, it runs its EXIT trap."""


def pop(shell: Shell) -> Frame:
    """Remove the top frame, and undo what it changed for the commands inside it."""
    frame = shell.stack.pop()
    if frame[0] == "restore":
        redirection.restore(shell, frame[1])
        variables.restore(shell, frame[2])
    elif frame[0] == "call":
        if frame[2] is not None:
            shell.arguments = frame[2]
        variables.restore(shell, frame[3] or {})
    elif frame[0] in LOOPS and frame[0] != "for" and len(frame) > 5 and frame[5].get("paced"):
        stop_pacing(shell)
    return frame


def stop_pacing(shell: Shell) -> None:
    """Run at the usual pace after a lazy or sampled loop."""
    shell.printed = None
    shell.system.set_lazy(False)
    shell.system.set_weight(1)
    shell.system.repeat((), 0)
    shell.system.use(cpu_millis=0)


def unwind(shell: Shell, height: int) -> None:
    """Remove frames until `height` are left."""
    while len(shell.stack) > height:
        pop(shell)


def leave(shell: Shell, status: int) -> None:
    """End the shell, after its EXIT trap."""
    if shell.traps.get(EXIT) and not shell.is_exiting:
        shell.stack = [frame for frame in shell.stack if frame[0] != "call" or shell.flavor != BASH]
        unwind(shell, 0)
    shell.stack, shell.status = [], status


def finish(shell: Shell, status: int) -> None:
    """Set the status of a command. A failure runs the ERR trap, and with `set -e` ends the shell."""
    shell.status = status
    if status and ("errexit" in shell.options or ERR in shell.traps) and not children.is_tested(shell):
        is_hidden = "errtrace" not in shell.options and any(
            frame[0] == "call" and frame[3] is not None for frame in shell.stack
        )
        if shell.traps.get(ERR) and not is_hidden and not any(frame[0] == "trap" for frame in shell.stack):
            run_trap(shell, ERR)
        elif "errexit" in shell.options:
            leave(shell, status)


def run_trap(shell: Shell, condition: str) -> None:
    """Run the action of a trap next."""
    shell.push(["trap", shell.status, condition])
    shell.run_text(shell.traps[condition], shell.line if condition == ERR else 1)


def catches_signals(shell: Shell) -> bool:
    """Return whether a signal can be pending."""
    return shell.interactive or any(
        action and name != ERR and (name != EXIT or shell.flavor == BASH) for name, action in shell.traps.items()
    )


def handle_signals(shell: Shell) -> int:
    """Start the traps of the signals that have arrived. Return the status of a command that they interrupted, or 0."""
    signals = shell.system.take_signals()
    status = SIGNALED + signals[0] if signals else 0
    for signal in reversed(signals):
        if shell.traps.get(str(signal)):
            run_trap(shell, str(signal))
        elif shell.interactive and signal == Signal.INT:
            return_to_prompt(shell, status)
            shell.write_error("\n")
        elif not shell.interactive and signal in FATAL_SIGNALS:
            leave(shell, SIGNALED + signal)
    return status


def return_to_prompt(shell: Shell, status: int) -> None:
    """Drop the commands that an interactive shell is running or reading."""
    unwind(shell, 1)
    if shell.stack and shell.stack[0][0] == "input":
        shell.stack[0] = ["input", "", shell.stack[0][2]]
    shell.status = status
