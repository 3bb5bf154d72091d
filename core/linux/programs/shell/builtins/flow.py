"""exit, return, break, continue, eval, `.` and exec."""

from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import FILE
from core.linux.programs.assumptions import assume_in_image
from core.linux.programs.omitted_files import explain_missing_file
from core.linux.programs.shell import children, control, redirection
from core.linux.programs.shell.builtins.arguments import natural, split_options
from core.linux.programs.shell.flavors import ASH, BAD_NUMBER, BASH, DASH, Message, ShellError
from core.linux.programs.shell.state import Shell

CANNOT_OPEN = Message("can't open '{}': {}", "cannot open {}: {}", "{}: {}")


def _status(shell: Shell, arguments: list[str]) -> int:
    if not arguments:
        return shell.status
    sign = -1 if arguments[0].startswith("-") and shell.flavor == BASH else 1
    return sign * natural(shell, arguments[0][sign < 0 :])


def exit_(shell: Shell, arguments: list[str]) -> None:
    """End the shell. In a trap, the default status is that from before the trap."""
    if shell.interactive and shell.flavor == BASH:
        shell.write_error("exit\n")
    traps = [frame for frame in shell.stack if frame[0] == "trap" and frame[2] == control.EXIT]
    try:
        status = traps[-1][1] if traps and not arguments else _status(shell, arguments)
    except ShellError as error:
        shell.complain(error.message)
        status = 2
    control.leave(shell, status & 0xFF)


def return_(shell: Shell, arguments: list[str]) -> None:
    """Leave a function or a file that `.` runs."""
    status = _status(shell, arguments)
    calls = [index for index, frame in enumerate(shell.stack) if frame[0] == "call"]
    shell.system.work(len(shell.stack) >> 7)
    if calls:
        control.unwind(shell, calls[-1] + 1)
        shell.status = status if shell.flavor == DASH else status & 0xFF
    elif shell.flavor == BASH and not shell.in_function:
        raise ShellError("can only `return' from a function or sourced script", 2)
    elif not shell.interactive:
        control.leave(shell, status & 0xFF)


def break_(shell: Shell, arguments: list[str]) -> int:
    """Leave loops, or as `continue`, start the next iteration."""
    if not (count := natural(shell, arguments[0]) if arguments else 1):
        raise ShellError(BAD_NUMBER.of(shell.flavor, arguments[0]))
    loops: list[int] = []
    for index in reversed(range(len(shell.stack))):
        kind = shell.stack[index][0]
        if len(loops) == count or (kind == "call" and shell.flavor != ASH):
            break
        loops += [index] * (kind in control.LOOPS)
    if loops:
        control.unwind(shell, loops[-1] + (shell.builtin == "continue"))
        if shell.builtin == "continue" and (frame := shell.stack[-1])[0] != "for":
            shell.stack[-1] = [*frame[:3], 2, *frame[4:]]
    elif shell.flavor == BASH and not shell.subshell:
        shell.complain("only meaningful in a `for', `while', or `until' loop")
    return 0


def eval_(shell: Shell, arguments: list[str]) -> None:
    """Run the arguments as a script."""
    shell.run_text(" ".join(arguments), 1 if shell.flavor == DASH else None, "eval")


def dot(shell: Shell, arguments: list[str]) -> int | None:
    """Run a file in this shell."""
    if not arguments:
        return 0 if shell.flavor == DASH else 2
    path = name = arguments[0]
    if "/" not in name:
        candidates = (f"{folder or '.'}/{name}" for folder in children.search_path(shell).split(":"))
        path = next((each for each in candidates if shell.system.kind_of(each) == FILE), "")
        if not path and shell.flavor == DASH:
            raise ShellError(f"{name}: not found")
    try:
        text = shell.system.read_file(path or name)
    except SystemCallError as error:
        if assume_in_image(shell.system, name):
            return 0
        explain_missing_file(shell.system)
        reason = "No such file" if shell.flavor == DASH and error.errno == Errno.ENOENT else error
        shell.builtin = "" if shell.flavor == BASH else shell.builtin
        raise ShellError(CANNOT_OPEN.of(shell.flavor, name, reason)) from None
    has_arguments = len(arguments) > 1 and shell.flavor != DASH
    shell.push(["call", name, shell.arguments if has_arguments else None, None])
    if has_arguments:
        shell.arguments = arguments[1:]
    shell.run_text(text.replace("\0", ""), 1, path or name)
    return None


def exec_(shell: Shell, arguments: list[str]) -> int | None:
    """Replace the shell with a command, or keep the redirections."""
    if shell.flavor != DASH:
        arguments = split_options(shell, arguments, "", "acl")[1]
    if not arguments:
        redirection.keep(shell)
        return 0
    try:
        children.launch(shell, arguments, replaces=True)
    except SystemCallError as error:
        control.leave(shell, children.report_launch_error(shell, arguments[0], error))
    return None
