"""What the file and process tools share: the messages of BusyBox or GNU, an exit status, and loops that keep it."""

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import wraps
from typing import Any, NoReturn, TypeVar

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.spec import BUSYBOX
from core.linux.programs.omitted_files import explain_missing_file, explain_missing_program

T = TypeVar("T")
BUSYBOX_BANNER = "BusyBox v1.37.0 (2024-09-26 21:31:42 UTC) multi-call binary."
BATCH = 16  # items for each iteration of a loop
CANNOT_EXECUTE, NOT_FOUND = 126, 127
FAILED_TO_RUN, NOT_ROOT = "failed to run command ", "permission denied (are you root?)"
NO_SUCH_FILE = str(SystemCallError(Errno.ENOENT))
INTEGER = re.compile(r"[+-]?[0-9]{1,18}")


class Tool:
    """One run of a tool. A method that takes two messages uses the first for BusyBox and the second for GNU.

    `kept` holds the exit status and whatever else the tool adds up. Unlike a local variable, it survives the iterations
    of `loop` and `each`. Its values must be JSON.
    """

    def __init__(self, system: System) -> None:
        self.system = system
        self.name = system.name
        self.is_busybox = system.spec.family == BUSYBOX
        self.kept: dict[str, Any] = {"status": 0}

    def choose(self, busybox: T, gnu: T) -> T:
        """Return the value for the image's tools."""
        return busybox if self.is_busybox else gnu

    def complain(self, busybox: str, gnu: str = "", status: int = 1) -> None:
        """Write an error message, and set the exit status."""
        with suppress(SystemCallError):
            self.system.print(f"{self.name}: {self.choose(busybox, gnu or busybox)}", 2)
        if busybox.endswith(NO_SUCH_FILE):
            explain_missing_file(self.system)
        self.kept["status"] = status

    def cannot(self, action: str, path: str, error: object) -> None:
        """Complain in the form that most tools use."""
        self.complain(f"can't {action} '{path}': {error}", f"cannot {action} '{path}': {error}")

    def fail(self, busybox: str, gnu: str = "", status: int = 1) -> NoReturn:
        """End with an error message."""
        self.complain(busybox, gnu)
        self.system.exit(status)

    def usage(self, synopsis: str, gnu: str = "missing operand", status: int = 1) -> NoReturn:
        """End because the arguments are wrong. BusyBox's help text is cut after its first line."""
        name = self.system.name
        hint = f"{name}: {gnu}\nTry '{name} --help' for more information."
        self.system.print(self.choose(f"{BUSYBOX_BANNER}\n\nUsage: {name} {synopsis}", hint), 2)
        self.system.exit(self.choose(1, status))

    def integer(self, text: str, gnu: str = "", *, least: int = 0, status: int = 1) -> int:
        """Return the number in an argument, or end."""
        if not INTEGER.fullmatch(text) or int(text) < least:
            self.fail(f"invalid number '{text}'", gnu, self.choose(1, status))
        return int(text)

    def confirm(self, question: str) -> bool:
        """Ask on standard error, and return whether the answer is yes."""
        self.system.write(f"{self.system.name}: {question}? ", 2)
        return self.system.read_line().lstrip(" \t")[:1] in ("y", "Y")

    def cannot_run(self, command: str, error: SystemCallError, gnu: str = FAILED_TO_RUN) -> NoReturn:
        """End because another command did not start."""
        status = NOT_FOUND if error.errno == Errno.ENOENT else CANNOT_EXECUTE
        self.complain(f"can't execute '{command}': {error}", f"{gnu}'{command}': {error}")
        if status == NOT_FOUND:
            explain_missing_program(self.system, command)
        self.system.exit(status)

    def loop(self, **initial: Any) -> Iterator[dict[str, Any]]:
        """Like `System.loop`, and carry `kept` along."""
        for state in self.system.loop(kept=self.kept, **initial):
            self.kept.update(state["kept"])
            state["kept"] = self.kept
            yield state

    def each(self, items: Sequence[T]) -> Iterator[T]:
        """Yield the items, and let other processes run in between."""
        if len(items) <= BATCH:
            yield from items
            return
        for state in self.loop(done=0):
            yield from items[state["done"] : state["done"] + BATCH]
            state["done"] += BATCH
            if state["done"] >= len(items):
                return


def program(main: Callable[[Tool, System], int | None]) -> Callable[[System], int]:
    """Make a program of a function that takes a `Tool`. If it returns None, its complaints decide the exit status."""

    @wraps(main)
    def run(system: System) -> int:
        tool = Tool(system)
        status = main(tool, system)
        return int(tool.kept["status"]) if status is None else status

    return run


def with_fallback[T](start: Callable[[Sequence[str]], T], argv: Sequence[str]) -> T:
    """Start a command as `execvp` does: a file without a `#!` line is a shell script."""
    try:
        return start(argv)
    except SystemCallError as error:
        if error.errno != Errno.ENOEXEC:
            raise
    return start(["/bin/sh", *argv])
