"""cd, pwd, pushd, popd and umask."""

import posixpath
import re

from core.linux.kernel.errors import SystemCallError
from core.linux.programs.assumptions import assume_in_image
from core.linux.programs.omitted_files import explain_missing_file
from core.linux.programs.shell import variables
from core.linux.programs.shell.builtins.arguments import split_options
from core.linux.programs.shell.flavors import Message, NotSimulatedError, ShellError
from core.linux.programs.shell.state import Shell

CANNOT_ENTER = Message("can't cd to {}: {}", "can't cd to {}", "{}: {}")
BAD_MASK = Message("illegal mode: {}", "Illegal number: {}", "{}: octal number out of range")


def _current(shell: Shell) -> str:
    """Return the working directory by the path that led to it."""
    logical, real = variables.get(shell, "PWD") or "", shell.system.getcwd()
    try:
        return (
            logical if logical == real or (logical.startswith("/") and shell.system.realpath(logical) == real) else real
        )
    except SystemCallError:
        return real


def cd(shell: Shell, arguments: list[str]) -> int:
    """Change the working directory."""
    options, operands = split_options(shell, arguments, "LP")
    goes_back = operands[:1] == ["-"]
    target = variables.get(shell, "OLDPWD") if goes_back else operands[0] if operands else variables.get(shell, "HOME")
    before = _current(shell)
    path = "/" + posixpath.normpath(posixpath.join(before, target or ".")).lstrip("/")
    try:
        shell.system.chdir(target or "." if "P" in options else path)
    except SystemCallError as error:
        if assume_in_image(shell.system, path):
            return 0
        explain_missing_file(shell.system)
        raise ShellError(CANNOT_ENTER.of(shell.flavor, target, error)) from None
    variables.store(shell, "OLDPWD", before, "x")
    variables.store(shell, "PWD", shell.system.getcwd() if "P" in options else path, "x")
    if goes_back:
        shell.write(f"{path}\n")
    return 0


def pwd(shell: Shell, arguments: list[str]) -> int:
    """Print the working directory."""
    shell.write(f"{shell.system.getcwd() if 'P' in split_options(shell, arguments, 'LP')[0] else _current(shell)}\n")
    return 0


def directory_stack(shell: Shell, arguments: list[str]) -> int:
    """Run `pushd DIRECTORY`, `popd` or `dirs`."""
    if len(arguments) != (shell.builtin == "pushd") or any(word.startswith(("-", "+")) for word in arguments):
        raise NotSimulatedError(f"this use of {shell.builtin}")
    if shell.builtin == "pushd":
        before = _current(shell)
        cd(shell, arguments)
        shell.directories = [before, *shell.directories]
    elif shell.builtin == "popd":
        if not shell.directories:
            raise ShellError("directory stack empty")
        cd(shell, shell.directories[:1])
        shell.directories = shell.directories[1:]
    shell.write(" ".join([_current(shell), *shell.directories]) + "\n")
    return 0


def umask(shell: Shell, arguments: list[str]) -> int:
    """Show or set the permissions that new files do not get."""
    options, operands = split_options(shell, arguments, "S")
    allowed = ~shell.system.umask() & 0o777
    if not operands:
        rights = (
            "".join(name for name, bit in zip("rwx", (4, 2, 1), strict=True) if allowed >> at & bit) for at in (6, 3, 0)
        )
        shell.write("u={},g={},o={}\n".format(*rights) if "S" in options else f"{~allowed & 0o777:04o}\n")
    elif re.fullmatch(r"[0-7]{1,5}", operands[0]):
        shell.system.umask(int(operands[0], 8))
    else:
        for clause in operands[0].split(","):
            if not (found := re.fullmatch(r"([ugoa]*)([-+=])([rwx]*)", clause)):
                raise ShellError(BAD_MASK.of(shell.flavor, operands[0]))
            who = sum(
                mask
                for name, mask in (("u", 0o700), ("g", 0o70), ("o", 7))
                if name in found[1] or "a" in (found[1] or "a")
            )
            bits = who & sum(mask for name, mask in (("r", 0o444), ("w", 0o222), ("x", 0o111)) if name in found[3])
            allowed = {"+": allowed | bits, "-": allowed & ~bits, "=": allowed & ~who | bits}[found[2]]
        shell.system.umask(~allowed)
    return 0
