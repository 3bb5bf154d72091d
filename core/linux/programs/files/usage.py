"""du and tree: show what a directory holds."""

from core.linux.kernel.calls import System
from core.linux.kernel.filesystem import READ
from core.linux.kernel.inodes import DIRECTORY, SYMLINK
from core.linux.programs.files.filesystems import mount_of
from core.linux.programs.files.paths import base_name
from core.linux.programs.files.walk import ANY_DEPTH, NEVER, OPERANDS, walk
from core.linux.programs.options import parse
from core.linux.programs.sizes import human_size
from core.linux.programs.tool import Tool, program

DU_OPTIONS = {"all": "a", "summarize": "s", "human-readable": "h", "total": "c", "max-depth": "d:", "bytes": "b"}


@program
def du(tool: Tool, system: System) -> None:
    """Print the space that each directory takes. `sums` in `kept` has one for each directory that is being read."""
    options, kept = parse(system, "ashckmbxLHd:", DU_OPTIONS), tool.kept
    limit = options.get("d", "0" if "s" in options else str(ANY_DEPTH))
    depth = tool.integer(limit, f"invalid maximum depth '{limit}'")
    mounts = system.mounts() if "x" in options else []

    def report(size: int, path: str) -> None:
        unit = 1 if "b" in options else 1 << 20 if "m" in options else 1 << 10
        system.print(f"{human_size(size, is_busybox=tool.is_busybox) if 'h' in options else -(-size // unit)}\t{path}")

    kept["sums"] = [0]
    for root in tool.each(options.operands or ["."]):
        for entry in walk(tool, root, ANY_DEPTH if "L" in options else OPERANDS if "H" in options else NEVER):
            path, size = entry.path, entry.stat.size if "b" in options else entry.stat.disk_bytes
            if entry.error:
                action = "read directory" if entry.is_leaving else "access"
                busybox = f"can't open '{path}'" if entry.is_leaving else path
                tool.complain(f"{busybox}: {entry.error}", f"cannot {action} '{path}': {entry.error}")
            if entry.is_entering:
                entry.descend = not mounts or mount_of(system, mounts, path) == mount_of(system, mounts, root)
                kept["sums"] += [0] * entry.descend
            elif entry.stat.kind:
                size += kept["sums"].pop() if entry.is_leaving else 0
                kept["sums"][-1] += size
                if entry.depth <= depth and (entry.is_leaving or "a" in options or not entry.depth):
                    report(size, path)
    if "c" in options:
        report(kept["sums"][0], "total")


@program
def tree(tool: Tool, system: System) -> None:
    """Draw directory trees. `left` in `kept` counts the names still to come in each directory that is being read."""
    options, kept = parse(system, "aL:"), tool.kept
    depth = tool.integer(options.get("L", str(ANY_DEPTH)), "Invalid level, must be greater than 0.", least=1)
    kept.update(directories=0, files=0)
    for root in tool.each(options.operands or ["."]):
        kept["left"] = []
        for entry in walk(tool, root, OPERANDS):
            name, left = base_name(entry.path) if entry.depth else root, kept["left"]
            if entry.is_leaving or (entry.depth and name[0] == "." and "a" not in options):
                entry.descend = False
                continue
            del left[entry.depth :]
            branches = ""
            if left:
                left[-1] -= 1
                branches = "".join("|   " if more else "    " for more in left[:-1]) + ("|-- " if left[-1] else "`-- ")
            is_closed = bool(entry.error) or (entry.is_entering and not system.access(entry.path, READ))
            target = f" -> {system.readlink(entry.path)}" if entry.stat.kind == SYMLINK else ""
            system.print(f"{branches}{name}{target}{'  [error opening dir]' * is_closed}")
            kept["directories" if system.kind_of(entry.path) == DIRECTORY else "files"] += not entry.error
            kept["status"] |= 2 * (is_closed and not tool.is_busybox)
            entry.descend = entry.depth < depth and not is_closed
            if entry.is_entering and entry.descend:
                left.append(sum(each[0] != "." or "a" in options for each in system.listdir(entry.path)))
    directories, files = kept["directories"], kept["files"]
    system.print(f"\n{directories} director{'y' if directories == 1 else 'ies'}, {files} file{'s' * (files != 1)}")
