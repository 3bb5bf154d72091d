"""Starts a shell: its options, its variables and the source of its commands."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, Signal, SystemCallError
from core.linux.kernel.inodes import EXECUTABLE, FILE
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.kernel.spec import DEBIAN
from core.linux.kernel.state import CATCH
from core.linux.programs.assumptions import assume_in_image
from core.linux.programs.omitted_files import explain_missing_file
from core.linux.programs.servers import OWN_BINARY
from core.linux.programs.shell import interpreter, prompts, variables
from core.linux.programs.shell.builtins.options import parse_options
from core.linux.programs.shell.flavors import ASH, BASH, DASH, Message, NotSimulatedError, ShellError
from core.linux.programs.shell.state import Shell

NO_COMMAND = Message("-c requires an argument", "-c requires an argument", "-c: option requires an argument")
CANNOT_OPEN = Message("can't open '{}': {}", "cannot open {}: {}", "{}: {}")
LONG_OPTIONS = {"--login": "-l", "--norc": "", "--noprofile": "", "--noediting": ""}
VERSION = "GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)"


def sh(system: System) -> int:
    """Run the image's /bin/sh."""
    return _main(system, DASH if system.spec.family == DEBIAN else ASH)


def ash(system: System) -> int:
    """Run BusyBox's shell."""
    return _main(system, ASH)


def dash(system: System) -> int:
    """Run dash."""
    return _main(system, DASH)


def bash(system: System) -> int:
    """Run bash."""
    if system.argv[1:] == ["--version"]:
        system.print(VERSION)
        return 0
    return _main(system, BASH)


def _main(system: System, flavor: str) -> int:
    shell = Shell(system, flavor)
    if not system.state:
        shell.name, shell.pid = system.argv[0], system.pid
        try:
            _start(shell)
        except ShellError as error:
            shell.write_error(f"{system.argv[0]}: {'0: ' * (flavor == DASH)}{error.message}\n")
            return error.status or 2
        except NotSimulatedError as error:
            system.not_simulated(str(error))
        shell.commit()
    return interpreter.run(shell)


def _start(shell: Shell) -> None:
    system, words = shell.system, list(shell.system.argv[1:])
    if shell.flavor == BASH:
        shell.options, shell.started = ["hashall", "braceexpand"], int(system.time())
        while words and words[0] in LONG_OPTIONS:
            words[:1] = filter(None, [LONG_OPTIONS[words[0]]])
    operands, letters = parse_options(shell, words, "csil")
    operands = operands or []
    _set_variables(shell)
    if "c" in letters:
        if not operands:
            raise ShellError(NO_COMMAND.of(shell.flavor))
        shell.source, shell.name, shell.arguments = "c", (operands[1:] or [shell.name])[0], operands[2:]
        shell.stack = [["script", len(system.argv) - len(operands), 0, int(shell.flavor != ASH), ""]]
    elif operands and "s" not in letters:
        if assume_in_image(system, operands[0]):
            system.exec(operands, program=OWN_BINARY)
        shell.run_text(_read_script(shell, operands[0]), 1)
        shell.name, shell.arguments = operands[0], operands[1:]
    else:
        shell.source, shell.arguments, shell.stack = "s", operands, [["input", "", 1]]
        if "i" in letters or (system.isatty(0) and system.isatty(2)):
            _become_interactive(shell)
    for path in reversed(_startup_files(shell, is_login="l" in letters or system.argv[0].startswith("-"))):
        if system.kind_of(path) == FILE:
            shell.run_text(_read_script(shell, path), 1, path)


def _startup_files(shell: Shell, *, is_login: bool) -> list[str]:
    if shell.system.is_trusted:
        return []
    home = variables.get(shell, "HOME")
    if is_login:
        return ["/etc/profile", f"{home}/.profile"]
    reads_bashrc = shell.flavor == BASH and shell.interactive and "--norc" not in shell.system.argv
    return ["/etc/bash.bashrc", f"{home}/.bashrc"] if reads_bashrc else []


def _set_variables(shell: Shell) -> None:
    env = shell.system.env
    if shell.flavor != DASH:
        level = env.get("SHLVL", "")
        variables.store(shell, "SHLVL", str(int(level[:9]) + 1 if level.isascii() and level.isdecimal() else 1), "x")
    variables.store(shell, "PWD", shell.system.getcwd(), "x")
    if "PATH" not in env:
        variables.store(shell, "PATH", DEFAULT_PATH)
    if "IFS" in env:
        variables.store(shell, "IFS", variables.DEFAULTS["IFS"])


def _read_script(shell: Shell, path: str) -> str:
    try:
        text = shell.system.read_file(path)
    except SystemCallError as error:
        explain_missing_file(shell.system)
        is_missing = error.errno == Errno.ENOENT
        reason = "No such file" if is_missing and shell.flavor == DASH else error
        status = (127 if is_missing else 126) if shell.flavor == BASH else 2
        raise ShellError(CANNOT_OPEN.of(shell.flavor, path, reason), status) from None
    if text.startswith(EXECUTABLE):
        raise ShellError(f"{path}: cannot execute binary file", 126)
    return text.replace("\0", "")


def _become_interactive(shell: Shell) -> None:
    shell.interactive = True
    for signal in (Signal.INT, Signal.QUIT, Signal.TERM):
        shell.system.signal(signal, CATCH)
    if "PS1" not in shell.system.env:
        variables.store(shell, "PS1", prompts.default_prompt(shell))
