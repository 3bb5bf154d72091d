"""ls: lists directories."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from core.linux.kernel.calls import System
from core.linux.kernel.calls.files import Stat
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import DEVICE, DIRECTORY, SYMLINK
from core.linux.programs.accounts import Accounts, read_accounts
from core.linux.programs.files.details import device_numbers, inode_number, link_count
from core.linux.programs.files.modes import mode_text
from core.linux.programs.files.paths import join
from core.linux.programs.options import parse
from core.linux.programs.sizes import human_size
from core.linux.programs.times import format_time
from core.linux.programs.tool import Tool, program

LONG_OPTIONS = {
    "all": "a",
    "almost-all": "A",
    "directory": "d",
    "human-readable": "h",
    "recursive": "R",
    "reverse": "r",
    "classify": "F",
    "dereference": "L",
    "inode": "i",
    "size": "s",
    "numeric-uid-gid": "n",
    "full-time": "full-time",
    "group-directories-first": "directories-first",
}
COLORS = ("--color", "--color=auto", "--color=never", "--color=none", "--color=tty")  # these allow plain output
WIDTH = 80
HALF_A_YEAR = 15_778_476


class Row(NamedTuple):
    """What is shown of a file."""

    name: str
    stat: Stat
    links: int
    inode: int
    target: str


@program
def main(tool: Tool, system: System) -> None:
    """List the files among the operands, and then each directory."""
    listing = Listing(tool)
    options, operands = listing.options, listing.options.operands or ["."]
    follows = "L" in options or "H" in options or not (listing.is_long or "d" in options or "F" in options)
    found = listing.read("", operands, follow=follows)
    folders = [row.name for row in found if row.stat.kind == DIRECTORY and "d" not in options]
    files = [row for row in found if row.stat.kind != DIRECTORY or "d" in options]
    system.write(listing.text(files))
    for state in tool.loop(waiting=folders[::-1], is_first=not files):
        if not state["waiting"]:
            return
        path = state["waiting"].pop()
        title = "\n" * (not state["is_first"]) + f"{path}:\n" if len(operands) > 1 or "R" in options else ""
        try:
            names = system.listdir(path)
        except SystemCallError as error:
            system.write(tool.choose(title + "total 0\n" * listing.is_long, ""))
            status = tool.choose(1, 2 if path in operands else 1)
            tool.complain(f"can't open '{path}': {error}", f"cannot open directory '{path}': {error}", status)
            continue
        shown = [name for name in names if name[0] != "." or "a" in options or "A" in options]
        rows = listing.read(path, [".", ".."] * ("a" in options) + shown, follow="L" in options)
        system.write(title + listing.total(rows) + listing.text(rows))
        state["is_first"] = False
        if "R" in options:
            below = (row.name for row in reversed(rows) if row.stat.kind == DIRECTORY and row.name not in (".", ".."))
            state["waiting"] += [join(path, name) for name in below]


class Listing:
    """Reads, sorts and formats files as the options say."""

    def __init__(self, tool: Tool) -> None:
        self.tool, self.system = tool, tool.system
        words = [word for word in self.system.argv[1:] if word not in COLORS]
        self.options = options = parse(self.system, "1aACdFghHiklLnopRrsStxX", LONG_OPTIONS, arguments=words)
        self.is_long = any(name in options for name in ("l", "n", "g", "o", "full-time"))
        default = "C" if self.system.isatty(1) else "1"
        self.layout = next((name for name, _ in reversed(options.given) if name in ("1", "C", "x")), default)
        self.accounts = read_accounts(self.system) if self.is_long and "n" not in options else Accounts((), ())
        self.now = self.system.time() if self.is_long else 0.0

    def read(self, directory: str, names: Sequence[str], *, follow: bool) -> list[Row]:
        """Return the sorted rows for names in a directory, or for the operands. Report those that are missing."""
        paths = [join(directory, name) if directory else name for name in names]
        found = self.system.once(lambda: [self._inspect(path, follow) for path in paths], "inspect")
        self.system.work(len(found) // 2)
        status = 1 if directory else self.tool.choose(1, 2)
        for path, error in self.tool.each(
            [pair for pair in zip(paths, found, strict=True) if isinstance(pair[1], str)]
        ):
            self.system.kind_of(path)  # a notice is about the last path that failed
            self.tool.complain(f"{path}: {error}", f"cannot access '{path}': {error}", status)
        pairs = zip(names, found, strict=True)
        rows = [Row(name, Stat(*each[0]), *each[1:]) for name, each in pairs if not isinstance(each, str)]
        rows.sort(key=self._order, reverse="r" in self.options)
        if "directories-first" in self.options:
            rows.sort(key=lambda row: self.system.kind_of(join(directory or ".", row.name)) != DIRECTORY)
        return rows

    def total(self, rows: Sequence[Row]) -> str:
        """Return the first line of a directory's listing."""
        if not (self.is_long or "s" in self.options):
            return ""
        size = sum(row.stat.disk_bytes for row in rows)
        if self.tool.is_busybox and "h" in self.options:
            text = f"{size >> 20}M" if size >= 1 << 20 else f"{size >> 10}K" if size else "0"
            return f"total {text:<7}\n"
        return f"total {self._blocks(size)}\n"

    def text(self, rows: Sequence[Row]) -> str:
        """Return the lines for some files."""
        table = [self._cells(row) for row in rows]
        widths = [max(len(text) for text, _ in column) for column in zip(*table, strict=True)]
        lines = []
        for row, cells in zip(rows, table, strict=True):
            fields = [
                format(text, spec if self.tool.is_busybox else f"{spec[0]}{width}") + " "
                for (text, spec), width in zip(cells, widths, strict=True)
            ]
            lines.append("".join(fields) + row.name + (f" -> {row.target}" if row.target else self._mark(row.stat)))
        if not self.is_long and self.layout != "1" and lines:
            lines = _columns(lines, across=self.layout == "x", is_even=self.tool.is_busybox)
        return "".join(f"{line}\n" for line in lines)

    def _inspect(self, path: str, follow: bool) -> Any:
        system = self.system
        try:
            stat = system.stat(path, follow=follow and self.tool.is_busybox)
        except SystemCallError as error:
            return str(error)
        if follow and stat.kind == SYMLINK:
            with suppress(SystemCallError):
                stat = system.stat(path)
        links = link_count(system, path, stat) if self.is_long else 1
        inode = inode_number(system, path, stat) if "i" in self.options else 0
        return [list(stat), links, inode, system.readlink(path) if self.is_long and stat.kind == SYMLINK else ""]

    def _order(self, row: Row) -> tuple[float, str, str]:
        first = -row.stat.size if "S" in self.options else -row.stat.mtime if "t" in self.options else 0
        return first, row.name.rpartition(".")[2] if "X" in self.options and "." in row.name else "", row.name

    def _cells(self, row: Row) -> list[tuple[str, str]]:
        """Return the columns before the name, each with its format in BusyBox. GNU fits the widths to the text."""
        options, stat = self.options, row.stat
        cells = [(str(row.inode), ">7")] if "i" in options else []
        if "s" in options:
            cells.append((self.tool.choose(str(stat.disk_bytes >> 10), self._blocks(stat.disk_bytes)), ">6"))
        if not self.is_long:
            return cells
        cells += [(mode_text(stat), "<10"), (str(row.links), ">4")]
        cells += [(self.accounts.user_name(stat.uid), "<8.8")] * ("g" not in options)
        cells += [(self.accounts.group_name(stat.gid), "<8.8")] * ("o" not in options)
        size = human_size(stat.size, is_busybox=self.tool.is_busybox) if "h" in options else str(stat.size)
        if stat.kind == DEVICE:
            size = self.tool.choose("{:4}, {:3}", "{}, {}").format(*device_numbers(row.name))
        pattern = "%b %e %H:%M" if -900 < self.now - stat.mtime < HALF_A_YEAR else "%b %e  %Y"
        if "full-time" in options:
            pattern = self.tool.choose("%F %T %z", "%F %T.%N %z")
        return [*cells, (size, ">7" if "h" in options else ">9"), (format_time(pattern, stat.mtime), "<")]

    def _blocks(self, size: int) -> str:
        return human_size(size, is_busybox=False) if "h" in self.options else str(size >> 10)

    def _mark(self, stat: Stat) -> str:
        if stat.kind == DIRECTORY:
            return "/" * ("F" in self.options or "p" in self.options)
        return ("@" if stat.kind == SYMLINK else "*" if stat.mode & 0o111 else "") * ("F" in self.options)


def _columns(names: list[str], *, across: bool, is_even: bool) -> list[str]:
    """Return the names in as many columns as fit. BusyBox makes all columns equally wide."""
    widest = max(map(len, names)) + 2
    for count in range(max(WIDTH // widest, 1) if is_even else min(len(names), WIDTH // 3), 0, -1):
        height = -(-len(names) // count)
        if across:
            columns = [names[start::count] for start in range(min(count, len(names)))]
        else:
            columns = [names[start : start + height] for start in range(0, len(names), height)]
        widths = [widest if is_even else max(map(len, column)) + 2 for column in columns]
        if is_even or sum(widths) - 2 < WIDTH:
            break
    pairs = list(zip(columns, widths, strict=True))
    return [
        "".join(column[line].ljust(width) for column, width in pairs if line < len(column)).rstrip(" ")
        for line in range(height)
    ]
