"""clear and tty: tools for a terminal."""

from core.linux.kernel.calls import System
from core.linux.programs.options import parse


def clear(system: System) -> None:
    """Clear the screen."""
    parse(system, "")
    system.write_screen("")


def tty(system: System) -> int:
    """Print the name of the terminal on standard input."""
    is_silent, is_terminal = "s" in parse(system, "s", {"silent": "s"}), system.isatty(0)
    if not is_silent:
        system.print("/dev/pts/0" if is_terminal else "not a tty")
    return int(not is_terminal)
