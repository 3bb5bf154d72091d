"""basename, dirname, readlink, realpath and which: print paths."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.limits import PATH_MAX
from core.linux.programs.files.paths import base_name, directory_name, join
from core.linux.programs.options import parse
from core.linux.programs.tool import Tool, program


@program
def basename(tool: Tool, system: System) -> None:
    """Print the last name of a path, without a suffix."""
    options = parse(system, "as:", {"multiple": "a", "suffix": "s:"}, permute=False)
    paths, suffix = options.operands, options.get("s")
    if not paths or (not options.given and len(paths) > 2):
        tool.usage(
            "FILE [SUFFIX] | -a FILE... | -s SUFFIX FILE...",
            f"extra operand '{paths[2]}'" if paths else "missing operand",
        )
    if not options.given:
        paths, suffix = paths[:1], "".join(paths[1:])
    system.write("".join(f"{name.removesuffix(suffix) or name}\n" for name in map(base_name, paths)))


@program
def dirname(tool: Tool, system: System) -> None:
    """Print paths without their last name."""
    paths = parse(system, "").operands
    if not paths or (tool.is_busybox and len(paths) > 1):
        tool.usage("FILENAME")
    system.write("".join(f"{directory_name(path)}\n" for path in paths))


@program
def readlink(tool: Tool, system: System) -> None:
    """Print the target of a symbolic link, or the real path."""
    options = parse(system, "femnvsq", {"canonicalize": "f", "no-newline": "n"})
    if not options.operands:
        tool.usage("[-fnv] FILE")
    rule = next((name for name in "fem" if name in options), "")
    for path in tool.each(options.operands):
        try:
            text = _canonical(tool, path, rule) if rule else system.readlink(path)
        except SystemCallError as error:
            tool.kept["status"] = 1
            if "v" in options:
                tool.complain(f"{path}: {error}")
        else:
            system.write(text if "n" in options else f"{text}\n")


@program
def realpath(tool: Tool, system: System) -> None:
    """Print absolute paths without symbolic links."""
    options = parse(system, tool.choose("", "em"))
    if not options.operands:
        tool.usage("FILE...")
    for path in tool.each(options.operands):
        try:
            system.print(_canonical(tool, path, options.given[-1][0] if options.given else "f"))
        except SystemCallError as error:
            tool.complain(f"{path}: {error}")


@program
def which(tool: Tool, system: System) -> None:
    """Print where commands are on the PATH."""
    options, search_path = parse(system, "a"), system.env.get("PATH", "")
    tool.kept["status"] = int(not options.operands)
    for command in tool.each(options.operands):
        places = search_path.split(":")[:100] if "a" in options and "/" not in command else [search_path]
        found = [path for place in places if (path := system.which(command, place))]
        system.write("".join(f"{path}\n" for path in found))
        tool.kept["status"] |= not found


def _canonical(tool: Tool, path: str, rule: str) -> str:
    """The rule `e` needs the whole path to exist, `f` all but its last name, and `m` none of it."""
    system = tool.system
    if rule == "e":
        system.stat(path)
    if rule != "m" or not path:
        return system.realpath(path)
    if len(path) > PATH_MAX:
        raise SystemCallError(Errno.ENAMETOOLONG)
    real = "/" if path.startswith("/") else system.getcwd()
    for name in filter(None, path.split("/")):
        real = directory_name(real) if name == ".." else real if name == "." else join(real, name)
        real = system.realpath(real) if system.kind_of(real) else real
    return real
