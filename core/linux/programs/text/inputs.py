"""What the text tools share: opening their operands, splitting lines and reading numbers."""

import re
from collections.abc import Callable, Iterator, Sequence

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SIGNALED, Signal, SystemCallError
from core.linux.kernel.inodes import DIRECTORY
from core.linux.kernel.limits import STRING_MAX
from core.linux.kernel.spec import BUSYBOX
from core.linux.programs.omitted_files import explain_missing_file
from core.linux.programs.options import fail
from core.linux.programs.tool import NO_SUCH_FILE

COUNT = re.compile(r"(\d{1,18})([bkKmMG]?)", re.ASCII)
MULTIPLIERS = {"": 1, "b": 512, "k": 1024, "K": 1024, "m": 1 << 20, "M": 1 << 20, "G": 1 << 30}
CANNOT_OPEN = {
    # tool → its message in BusyBox, and in GNU's version
    "head": ("{path}: {error}", "cannot open '{path}' for reading: {error}"),
    "tail": ("can't open '{path}': {error}", "cannot open '{path}' for reading: {error}"),
    "sort": ("{path}: {error}", "cannot read: {path}: {error}"),
    "sed": ("{path}: {error}", "can't read {path}: {error}"),
    "uniq": ("can't open '{path}': {error}", "{path}: {error}"),
    "md5sum": ("can't open '{path}': {error}", "{path}: {error}"),
    "sha256sum": ("can't open '{path}': {error}", "{path}: {error}"),
}
ESCAPES = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v", "\\": "\\"}
ESCAPE = re.compile(r"\\([0-7]{1,3}|.)", re.DOTALL)


class Inputs:
    """Iterates over the paths and descriptors of the operands. `-` is standard input. `failed`: one was missing."""

    def __init__(self, system: System, paths: Sequence[str], *, quiet: bool = False) -> None:
        self.system = system
        self.paths = paths or ["-"]
        self.quiet = quiet
        self.failed = False

    def __iter__(self) -> Iterator[tuple[str, int]]:
        for path in self.paths:
            if (fd := self.open(path)) is not None:
                yield path, fd
                if fd:
                    self.system.close(fd)

    def open(self, path: str) -> int | None:
        """Return a descriptor, or report why there is none."""
        system, error = self.system, "Is a directory"
        try:
            if path == "-":
                return 0
            if system.kind_of(path) != DIRECTORY:
                return system.open(path)
        except SystemCallError as refused:
            error = str(refused)
        self.failed = True
        if not self.quiet:
            formats = CANNOT_OPEN.get(system.name, ("{path}: {error}",) * 2)
            system.error(formats[not is_busybox(system)].format(path=path, error=error))
            if error == NO_SUCH_FILE:
                explain_missing_file(system)
        return None

    def all_lines(self) -> list[str]:
        """Return the lines of all operands, without their newlines."""
        lines: list[str] = []
        size = 0
        for _, fd in self:
            text = self.system.read_all(fd)
            check_size(self.system, size := size + len(text))
            lines += split_lines(text)
        self.system.work(len(lines) // 8)
        return lines

    def map_lines(self, change: Callable[[str], str | None]) -> int:
        """Print `change` of each line as the lines arrive, unless it is None. Return the exit status."""
        for _, fd in self:
            for _ in self.system.loop():
                if not (lines := self.system.read_lines(fd)):
                    break
                self.system.work(len(lines) // 4)
                changed = (change(line.removesuffix("\n")) for line in lines)
                self.system.write(join_lines([line for line in changed if line is not None]))
        return int(self.failed)


def is_busybox(system: System) -> bool:
    """Return whether the image has BusyBox's tools."""
    return system.spec.family == BUSYBOX


def split_lines(text: str) -> list[str]:
    """Return the lines of a text without their newlines."""
    return text.removesuffix("\n").split("\n") if text else []


def join_lines(lines: Sequence[str]) -> str:
    """Return the lines with a newline after each."""
    return "\n".join(lines) + "\n" if lines else ""


def count_of(system: System, text: str) -> int:
    """Return a count such as `10` or `4k`, or end the process."""
    if (found := COUNT.fullmatch(text)) is None:
        fail(system, f"invalid number '{text}'")
    return int(found[1]) * MULTIPLIERS[found[2]]


def unescape(text: str) -> str:
    """Replace C's backslash escapes."""
    return ESCAPE.sub(lambda m: chr(int(m[1], 8) & 0xFF) if m[1][0] in "01234567" else ESCAPES.get(m[1], m[1]), text)


def check_size(system: System, size: int) -> None:
    """End the process if a value has grown past the simulator's limit."""
    if size > STRING_MAX:
        system.write_notice(f"{system.name} can hold {STRING_MAX >> 20} MiB of text in the simulator")
        system.exit(SIGNALED + Signal.ABRT)
