"""The state of a running shell.

The shell runs a stack of *frames*, and commits after each command. A `Shell` is a working copy of `system.state`. If a
system call blocks, the copy is dropped, and the command is replayed from the stored state. The copy shares its values with
the stored state, so replace a dictionary, list or frame instead of changing it. Only `stack` itself is copied.

A frame is a list that starts with its kind. This is a storage format:

    [kind of a node, unit, offset, step, …]     a command in progress (`syntax/tree.py`); `unit` is a key of `units`
    ["script", text, offset, line, label]       the rest of a script; `text` is an index for an argument of the shell
    ["input", text, line]                       commands from standard input, and an incomplete one
    ["wait", pids, statuses, text, number]      the foreground processes; only an interactive shell adds the job
    ["jobs", numbers, mode]                     the builtin `wait`;  ["detach"]  starts a background job
    ["restore", descriptors, variables]         undoes the redirections and assignments of a command
    ["call", name, arguments, variables]        returns from a function, or from `.` if `variables` is None
    ["trap", status, condition]                 returns from a trap
"""

from contextlib import suppress
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.state import LOG
from core.linux.programs.shell.flavors import ASH, BASH, DASH, LimitError
from core.linux.programs.shell.limits import FRAMES_MAX
from core.linux.programs.shell.syntax.tree import Node
from core.linux.programs.shell.syntax.units import Unit, parse_unit

Frame = list[Any]
Value = str | dict[str, str] | None
"""A string, an array by subscript, or None for a variable that is not set."""


class Invocation:
    """What `echo`, `printf`, `test` and `kill` need, whether they run as builtins or as executables."""

    def __init__(self, system: System, flavor: str) -> None:
        self.system, self.flavor = system, flavor
        self.builtin = ""

    def write(self, text: str) -> None:
        """Write to standard output."""
        self.system.write(text)

    def write_error(self, text: str) -> None:
        """Write to standard error, if it is open."""
        with suppress(SystemCallError):
            self.system.write(text, 2)

    def complain(self, message: str) -> None:
        """Report an error."""
        self.system.error(message)

    def complain_as_applet(self, message: str) -> None:
        """Report an error of a command that BusyBox shares between its shell and its executables."""
        self.complain(message)


class Stored:
    """The fields of the stored state, with the defaults that it leaves out."""

    name = ""  # $0
    arguments: list[str] = []
    status = 0
    options: list[str] = []  # by their long names
    source = ""  # `c` for -c, `s` for standard input, or empty for a file
    interactive = False
    variables: dict[str, Value] = {}  # that differ from the environment
    attributes: dict[str, str] = {}  # the letters of `declare`; a variable of the environment has `x` by default
    functions: dict[str, list[Any]] = {}  # name → unit and offset of its definition
    aliases: dict[str, str] = {}
    traps: dict[str, str] = {}  # by the number of a signal, `0` for EXIT, or `ERR`
    units: dict[str, list[Any]] = {}  # key → text, first line and label
    jobs: list[list[Any]] = []  # number, pids, statuses and text
    last_job = 0  # $!
    pid = 0  # $$
    started = 0  # for $SECONDS
    seed: int | None = None  # of $RANDOM
    statuses: list[int] = []  # of the last pipeline, if it had several commands
    option_offset = 0  # of `getopts` in the current argument
    directories: list[str] = []  # of `pushd`
    descriptors: list[int] = []  # from 10 up, which children inherit
    reads = 0  # how often `read` ran
    subshell = ""  # why this process was forked: `subshell`, `pipe` or `background`
    is_tested = False  # a subshell is part of a condition, so `set -e` does not apply
    in_function = False  # a subshell was forked inside a function
    is_exiting = False
    printed: int | None = (
        None  # twice the log lines of a lazy loop's iteration, plus 1 for half a line; -1 after an error
    )
    has_sampled = False


FIELDS = frozenset(name for name in vars(Stored) if not name.startswith("_"))


class Shell(Invocation, Stored):
    """`unit`, `line` and `builtin` describe the current command, and `substituted` is the status of its last `$(…)`."""

    def __init__(self, system: System, flavor: str) -> None:
        super().__init__(system, flavor)
        self.__dict__.update(system.state)
        self.stack: list[Frame] = list(system.state.get("stack", ()))
        self.env = system.env
        self.unit, self.line = "", 0
        self.substituted: int | None = None
        self.temporary: list[int] = []  # descriptors of `<(…)`, to close after the current command
        self._trees: dict[str, Unit] = {}

    def snapshot(self) -> dict[str, Any]:
        """Return the fields that have been set."""
        fields = self.__dict__
        return {name: fields[name] for name in fields if name in FIELDS}

    def commit(self) -> None:
        """Store the working copy."""
        state = self.system.state
        state.update(self.snapshot())
        state["stack"] = self.stack.copy()
        self.system.commit()

    def push(self, frame: Frame) -> None:
        """Add a frame that can recur without end."""
        if len(self.stack) >= FRAMES_MAX:
            raise LimitError(f"the stack of the shell can hold {FRAMES_MAX} nested commands and function calls")
        self.system.work(len(self.stack) >> 7)
        self.stack.append(frame)

    def begin(self, node: Node) -> None:
        """Run a node of the current unit next."""
        self.stack.append([node.kind, self.unit, node.start, 0])

    def run_text(self, text: str, line: int | None = None, label: str = "") -> None:
        """Run a script next. Its errors name `label`, and count lines from `line`."""
        self.system.work(len(text) >> 9)
        self.push(["script", text, 0, self.line if line is None else line, label])

    def tree(self, key: str) -> Unit:
        """Return a parsed unit."""
        if (unit := self._trees.get(key)) is None:
            unit = self._trees[key] = parse_unit(self.units[key][0], self.flavor)
        return unit

    def run_unit(self, text: str, line: int, label: str) -> None:
        """Run a unit next, and forget those that nothing refers to."""
        used = {frame[1] for frame in self.stack if len(frame) > 3 and isinstance(frame[1], str)}
        used.update(unit for unit, _ in self.functions.values())
        self.system.work(len(used) >> 4)
        self.unit = next(key for key in map(str, range(len(used) + 1)) if key not in used)
        self.units = {key: unit for key, unit in self.units.items() if key in used} | {self.unit: [text, line, label]}
        self._trees.pop(self.unit, None)
        self.begin(self.tree(self.unit).root)

    def set_option(self, name: str, is_on: bool) -> None:
        """Turn an option on or off."""
        self.options = [each for each in self.options if each != name] + [name] * is_on

    def write(self, text: str) -> None:
        """Write to standard output."""
        self.system.write(text)
        if self.printed is not None and text:
            self.count_printed(text.count("\n"), ends_line=text.endswith("\n"))

    def count_printed(self, lines: int, *, ends_line: bool = True) -> None:
        """Note output of a lazy loop. Half a line counts only if the iteration also prints a whole one."""
        if (
            self.printed is not None
            and self.printed >= 0
            and (output := self.system.describe(1))
            and output.kind == LOG
        ):
            self.printed = (self.printed | (not ends_line)) + 2 * lines

    def complain(self, message: str, label: str | None = None) -> None:
        """Report an error, after the name of the shell, the line and the builtin."""
        if label is None:
            label = self.units[self.unit][2] if self.unit in self.units else ""
        builtin = f"{self.builtin}: " if self.builtin else ""
        if self.flavor == DASH:
            place = f"{self.name}: {self.line}: {f'{label}: ' if label and not builtin else ''}{builtin}"
        elif self.flavor == BASH:
            in_function = self.source == "c" and any(frame[0] == "call" for frame in self.stack)
            name = label if label not in ("", "eval") else "environment" if in_function else self.name
            place = f"{name.rpartition('/')[2]}: " if self.interactive else f"{name}: line {self.line}: "
            place += builtin
        else:
            command = builtin or (f"{label}: " if label else "")
            has_line = (command or not self.source) and not self.interactive
            place = f"{self.name}: {command}{f'line {self.line}: ' if has_line else ''}"
        if self.printed is not None:
            self.printed = -1
        self.write_error(f"{place}{message}\n")

    def complain_as_applet(self, message: str) -> None:
        """Report an error of a command that BusyBox shares between its shell and its executables."""
        if self.flavor == ASH:
            self.printed = None if self.printed is None else -1
            self.system.error(message)
        else:
            self.complain(message)
