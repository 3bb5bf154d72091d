"""rm, rmdir and unlink: remove files and directories."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import DIRECTORY, FILE
from core.linux.programs.files.paths import base_name, directory_name
from core.linux.programs.files.walk import Entry, walk
from core.linux.programs.options import Options, parse
from core.linux.programs.tool import Tool, program

LONG_OPTIONS = {"recursive": "r", "force": "f", "verbose": "v", "dir": "d", "no-preserve-root": "no-preserve-root"}


@program
def rm(tool: Tool, system: System) -> None:
    """Remove files, and with `-r` directories."""
    options = parse(system, "rRfivd", LONG_OPTIONS)
    is_recursive = "r" in options or "R" in options
    if not options.operands and "f" not in options:
        tool.usage("[-irf] FILE...")
    for path in tool.each(options.operands):
        if base_name(path) in (".", "..") and (is_recursive or tool.is_busybox):
            tool.complain("can't remove '.' or '..'", f"refusing to remove '.' or '..' directory: skipping '{path}'")
        elif not is_recursive and "d" not in options and system.kind_of(path, follow=False) == DIRECTORY:
            tool.complain(f"'{path}' is a directory", f"cannot remove '{path}': Is a directory")
        elif base_name(path) == "/" and not (tool.is_busybox or "no-preserve-root" in options):
            tool.complain("it is dangerous to operate recursively on '/'")
            tool.complain("use --no-preserve-root to override this failsafe")
        else:
            remove_tree(tool, path, options, is_recursive=is_recursive)


def remove_tree(tool: Tool, root: str, options: Options, *, is_recursive: bool = True) -> None:
    """Remove a path and everything below it. The directories above a file that stays cause no further messages."""
    system, kept = tool.system, tool.kept
    kept["stays"] = ""
    for entry in walk(tool, root):
        path, is_directory = entry.path, entry.stat.kind == DIRECTORY
        if entry.is_entering and is_recursive:
            continue
        entry.descend = False
        if entry.error and entry.error.errno in (Errno.ENOENT, Errno.ENOTDIR) and "f" in options:
            continue
        if is_directory and kept["stays"].startswith(f"{path.rstrip('/')}/"):
            continue
        if "i" in options and "f" not in options and not entry.error and not tool.confirm(_question(tool, entry)):
            continue
        try:
            (system.rmdir if is_directory else system.unlink)(path)
        except SystemCallError as error:
            tool.cannot("remove", path, entry.error or error)
            kept["stays"] = path
        else:
            kind = tool.choose("directory: ", "directory ") * is_directory
            system.write(f"removed {kind}'{path}'\n" * ("v" in options))


@program
def rmdir(tool: Tool, system: System) -> None:
    """Remove empty directories."""
    options = parse(system, "pv", {"parents": "p", "verbose": "v", "ignore-fail-on-non-empty": "ignore"})
    if not options.operands:
        tool.usage("[-p] DIRECTORY...")
    for path in tool.each(options.operands):
        action = "remove"
        while True:
            system.write(f"rmdir: removing directory, '{path}'\n" * ("v" in options))
            try:
                system.rmdir(path)
            except SystemCallError as error:
                if not ("ignore" in options and error.errno == Errno.ENOTEMPTY):
                    tool.complain(f"'{path}': {error}", f"failed to {action} '{path}': {error}")
                break
            action = "remove directory"
            if "p" not in options or (path := directory_name(path)) in (".", "/"):
                break


@program
def unlink(tool: Tool, system: System) -> None:
    """Remove one file."""
    if len(paths := parse(system, "").operands) != 1:
        tool.usage("FILE", f"extra operand '{paths[1]}'" if paths else "missing operand")
    try:
        system.unlink(paths[0])
    except SystemCallError as error:
        tool.complain(f"can't remove file '{paths[0]}': {error}", f"cannot unlink '{paths[0]}': {error}")


def _question(tool: Tool, entry: Entry) -> str:
    kind = {DIRECTORY: "directory ", FILE: "regular file " if entry.stat.size else "regular empty file "}
    is_named = entry.stat.kind == DIRECTORY or not tool.is_busybox
    return f"remove {kind.get(entry.stat.kind, 'symbolic link ') * is_named}'{entry.path}'"
