"""Visits a directory tree with an explicit stack, so that neither its depth nor its size is a problem."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from core.linux.kernel.calls.files import Stat
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import DIRECTORY
from core.linux.programs.files.paths import join
from core.linux.programs.tool import BATCH, Tool

NEVER, OPERANDS, ANY_DEPTH = 0, 1, 1 << 30
"""Which symbolic links to follow: those at a smaller depth."""
MISSING = Stat("", 0, 0, 0, 0, 0.0, 0)


@dataclass(slots=True)
class Entry:
    """A path of the tree. A directory comes twice, the second time with `is_leaving` and after its contents.

    error     why `stat` failed or, with `is_leaving`, why the directory could not be read
    descend   set it to False to skip a directory's contents; the directory then does not come again
    """

    path: str
    depth: int
    stat: Stat = MISSING
    error: SystemCallError | None = None
    is_leaving: bool = False
    descend: bool = True

    @property
    def is_entering(self) -> bool:
        """Whether this is a directory whose contents come next."""
        return self.stat.kind == DIRECTORY and not self.is_leaving


def walk(tool: Tool, root: str, follow: int = NEVER) -> Iterator[Entry]:
    """Yield `root` and everything below it, sorted by name. Only `tool.kept` survives from one entry to the next."""
    stack: list[Any] = []
    yield from _visit(tool, stack, root, follow)
    if not stack:
        return
    for state in tool.loop(stack=stack):
        stack = state["stack"]
        for _ in range(BATCH):
            path, stat, names, _ = stack[-1]
            if names:
                yield from _visit(tool, stack, join(path, names.pop()), follow)
                continue
            stack.pop()
            yield Entry(path, len(stack), Stat(*stat), is_leaving=True)
            if not stack:
                return


def _visit(tool: Tool, stack: list[Any], path: str, follow: int) -> Iterator[Entry]:
    system, entry, real = tool.system, Entry(path, len(stack)), ""
    try:
        entry.stat = system.stat(path, follow=entry.depth < follow and bool(system.kind_of(path)))
        if follow == ANY_DEPTH and entry.is_entering and (real := system.realpath(path)) in (row[3] for row in stack):
            raise SystemCallError(Errno.ELOOP)
    except SystemCallError as error:
        entry.stat, entry.error = MISSING, error
    yield entry
    if entry.is_entering and entry.descend:
        try:
            stack.append([path, list(entry.stat), list(reversed(system.listdir(path))), real])
        except SystemCallError as error:
            yield Entry(path, entry.depth, entry.stat, error, is_leaving=True)
