"""The builtins that also exist as executables, such as /bin/echo."""

from collections.abc import Callable

from core.linux.kernel.calls import System
from core.linux.kernel.spec import DEBIAN
from core.linux.programs.options import parse
from core.linux.programs.shell.builtins import conditions, printing, signals
from core.linux.programs.shell.flavors import ASH, GNU, LimitError, NotSimulatedError, ShellError
from core.linux.programs.shell.state import Invocation


def _pwd(invocation: Invocation, arguments: list[str]) -> int:
    parse(invocation.system, "LP")
    invocation.write(f"{invocation.system.getcwd()}\n")
    return 0


COMMANDS: dict[str, Callable[[Invocation, list[str]], int]] = {
    "echo": printing.echo,
    "printf": printing.printf,
    "test": conditions.test,
    "[": conditions.test,
    "[[": conditions.test,
    "true": lambda invocation, arguments: 0,
    "false": lambda invocation, arguments: 1,
    "pwd": _pwd,
    "kill": signals.kill,
}


def main(system: System) -> int:
    """Run the command that the program is registered as."""
    invocation = Invocation(system, GNU if system.spec.family == DEBIAN else ASH)
    invocation.builtin = system.process.program
    try:
        return COMMANDS[invocation.builtin](invocation, list(system.argv[1:]))
    except ShellError as error:
        system.error(error.message)
        return error.status or 1
    except LimitError as error:
        system.write_notice(f"{error} in the simulator")
        return 1
    except NotSimulatedError as error:
        system.not_simulated(str(error))
