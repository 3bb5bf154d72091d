"""mkdir, touch, ln and mktemp: create directories, empty files and links."""

import string
from contextlib import suppress

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import DIRECTORY
from core.linux.kernel.limits import PATH_MAX
from core.linux.programs.files.modes import apply_mode
from core.linux.programs.files.paths import base_name, join
from core.linux.programs.options import parse
from core.linux.programs.times import BUSYBOX_DATES, GNU_DATES, STAMPS, parse_time
from core.linux.programs.tool import Tool, program


def make_parents(tool: Tool, path: str, *, verbose: bool = False) -> bool:
    """Create a directory and the missing ones above it, or complain. Return whether it exists."""
    system, path = tool.system, path[: PATH_MAX + 1]
    if system.kind_of(path) == DIRECTORY:
        return True
    ends = [end for end, letter in enumerate(path) if letter == "/" and end and path[end - 1] != "/"]
    for end in tool.each([*(end for end in ends if path[end:].strip("/")), len(path)]):
        if (kind := system.kind_of(path[:end])) == DIRECTORY:
            continue
        shown = tool.choose(path.removesuffix(path[end:].lstrip("/")), path[:end])
        try:
            if kind and end < len(path):
                raise SystemCallError(Errno.ENOTDIR)
            system.mkdir(path[:end])
        except SystemCallError as error:
            tool.cannot("create directory", shown, error)
            return False
        if verbose:
            _report_directory(tool, shown)
    return True


@program
def mkdir(tool: Tool, system: System) -> None:
    """Create directories."""
    options = parse(system, "pvm:", {"parents": "p", "verbose": "v", "mode": "m:"})
    if not options.operands:
        tool.usage("[-m MODE] [-p] DIRECTORY...")
    mode = apply_mode(options.get("m", "777"), 0o777, is_directory=True)
    if mode is None:
        tool.fail(f"invalid mode '{options.get('m')}'")
    for path in tool.each(options.operands):
        try:
            if "p" not in options:
                system.mkdir(path)
                if "v" in options:
                    _report_directory(tool, path)
            elif system.kind_of(path) == DIRECTORY or not make_parents(tool, path, verbose="v" in options):
                continue
            if "m" in options:
                system.chmod(path, mode)
        except SystemCallError as error:
            tool.cannot("create directory", path, error)


@program
def touch(tool: Tool, system: System) -> None:
    """Create files, or set their modification time. Files have no access time, so `-a` alone only creates."""
    options = parse(system, "acmd:t:r:", {"no-create": "c", "date": "d:", "reference": "r:"})
    if not options.operands:
        tool.usage("[-cham] [-d DATE] [-t DATE] [-r FILE] FILE...", "missing file operand")
    mtime = None
    if "r" in options:
        try:
            mtime = system.stat(path := options.get("r")).mtime
        except SystemCallError as error:
            tool.fail(f"can't stat '{path}': {error}", f"failed to get attributes of '{path}': {error}")
    if "d" in options or "t" in options:
        text, forms = options.get("d", options.get("t")), GNU_DATES if "d" in options else STAMPS
        if (mtime := parse_time(text, mtime or system.time(), tool.choose(BUSYBOX_DATES, forms))) is None:
            tool.fail(f"invalid date '{text}'", f"invalid date format '{text}'")
    for path in tool.each(options.operands):
        try:
            is_new = not system.kind_of(path)
            if is_new and "c" in options:
                continue
            if is_new:
                system.close(system.open(path, "a"))
            if ("m" in options or "a" not in options) and not (is_new and mtime is None):
                system.utime(path, mtime)
        except SystemCallError as error:
            tool.complain(f"{path}: {error}", f"cannot touch '{path}': {error}")


@program
def ln(tool: Tool, system: System) -> None:
    """Create symbolic links."""
    long = {"symbolic": "s", "force": "f", "no-dereference": "n", "verbose": "v", "no-target-directory": "T"}
    options = parse(system, "sfnvT", long)
    if not options.operands:
        tool.usage("[-sfnbtv] [-S SUF] TARGET... LINK|DIR", "missing file operand")
    if "s" not in options:
        system.not_simulated("a hard link (ln without -s)")
    *targets, last = options.operands if len(options.operands) > 1 else [*options.operands, "."]
    is_directory = "T" not in options and system.kind_of(last, follow="n" not in options) == DIRECTORY
    for target in tool.each(targets):
        path = join(last, base_name(target)) if is_directory else last
        try:
            if "f" in options:
                with suppress(SystemCallError):
                    system.unlink(path)
            system.symlink(target, path)
        except SystemCallError as error:
            tool.complain(f"{path}: {error}", f"failed to create symbolic link '{path}': {error}")
        else:
            system.write(f"'{path}' -> '{target}'\n" * ("v" in options))


@program
def mktemp(tool: Tool, system: System) -> int:
    """Create a file or directory with a random name, and print it."""
    options = parse(system, "dqtup:", {"directory": "d", "quiet": "q", "dry-run": "u", "suffix": "suffix:"})
    if len(options.operands) > 1:
        tool.usage("[-dt] [-p DIR] [TEMPLATE]", "too many templates")
    template = options.operands[0] if options.operands else "tmp." + "X" * tool.choose(6, 10)
    if "p" in options or "t" in options or not options.operands:
        template = join(options.get("p") or system.env.get("TMPDIR") or "/tmp", template)
    end = len(template) if tool.is_busybox else template.rfind("X") + 1
    count = min(end - len(template[:end].rstrip("X")), tool.choose(6, PATH_MAX))
    if count < tool.choose(6, 3):
        tool.fail(": Invalid argument", f"too few X's in template '{template}'")
    letters = "".join(system.random().choices(string.ascii_letters + string.digits, k=count))
    path = template[: end - count] + letters + template[end:] + options.get("suffix")
    try:
        if "u" not in options and "d" in options:
            system.mkdir(path, 0o700)
        elif "u" not in options:
            system.close(system.open(path, "x", 0o600))
    except SystemCallError as error:
        if "q" not in options:
            kind = "directory" if "d" in options else "file"
            tool.complain(f": {error}", f"failed to create {kind} via template '{template}': {error}")
        return 1
    system.print(path)
    return 0


def _report_directory(tool: Tool, path: str) -> None:
    tool.system.print(tool.choose(f"created directory: '{path}'", f"{tool.system.name}: created directory '{path}'"))
