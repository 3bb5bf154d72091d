"""df, mount, umount, mountpoint, findmnt and sync: show the mounted file systems."""

from collections.abc import Sequence

from core.linux.kernel.calls import System
from core.linux.kernel.calls.files import MountInfo
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.options import parse
from core.linux.programs.sizes import human_size
from core.linux.programs.tool import NOT_ROOT, Tool, program

DF_OPTIONS = {"human-readable": "h", "print-type": "T", "portability": "P", "all": "a", "type": "t:"}
PSEUDO_TYPES = ("logs", "proc", "sysfs", "devpts", "mqueue", "cgroup2")  # they have no size
FINDMNT_COLUMNS = "TARGET,SOURCE,FSTYPE,OPTIONS"


def mount_of(system: System, mounts: Sequence[MountInfo], path: str) -> MountInfo:
    """Return the innermost mount that holds a path."""
    real = f"{system.realpath(path)}/"
    return max(
        (each for each in mounts if real.startswith(f"{each.path.rstrip('/')}/")), key=lambda each: len(each.path)
    )


def _mounts(system: System) -> list[MountInfo]:
    """A node also has the mounts of its Pods' volumes."""
    own = system.mounts()
    of_pods = system.host_call("machine/mounts") if system.spec.root is not None else ()
    return [*own, *(MountInfo(*row) for row in of_pods)]


@program
def df(tool: Tool, system: System) -> None:
    """Print the size and the free space of file systems."""
    options, mounts = parse(system, "hkmPTat:", DF_OPTIONS), _mounts(system)
    if system.spec.root is not None:
        mounts[0] = mounts[0]._replace(used=mounts[0].used + system.host_call("machine/disk"))
    chosen = [] if options.operands else [each for each in mounts if "a" in options or each.type not in PSEUDO_TYPES]
    tool.kept["found"] = []
    for path in tool.each(options.operands):
        try:
            system.stat(path)
            tool.kept["found"].append(mounts.index(mount_of(system, mounts, path)))
        except SystemCallError as error:
            tool.complain(f"{path}: can't find mount point", f"{path}: {error}")
    chosen += [mounts[index] for index in tool.kept["found"]]
    is_human, is_posix, unit = "h" in options, "P" in options, 1 << 20 if "m" in options else 1 << 10
    blocks = "Size" if is_human else f"{unit}-blocks" if is_posix else "1M-blocks" if "m" in options else "1K-blocks"
    share = "Capacity" if is_posix and (tool.is_busybox or not is_human) else "Use%"
    rows = [["Filesystem", "Type", blocks, "Used", "Avail" if is_human and not tool.is_busybox else "Available", share]]
    rows[0].append("Mounted on")
    for each in chosen:
        if each.type in (options.all("t") or [each.type]):
            used, total = (0, 0) if each.type in PSEUDO_TYPES else (each.used, each.capacity)
            sizes = total, used, max(total - used, 0)
            texts = [
                human_size(size, is_busybox=tool.is_busybox) if is_human else str(-(-size // unit)) for size in sizes
            ]
            percent = (used * 100 + tool.choose(total // 2, total - 1)) // total if total else 0
            rows.append([each.device, each.type, *texts, f"{percent}%" if total or tool.is_busybox else "-", each.path])
    if tool.is_busybox or len(rows) > 1:
        system.write(_df_table(tool, rows, has_type="T" in options, is_posix=is_posix))


@program
def mount(tool: Tool, system: System) -> None:
    """List the mounts. A container without CAP_SYS_ADMIN cannot change them."""
    options = parse(system, "rwvt:o:", {"bind": "bind", "types": "t:"})
    if not options.operands:
        chosen = (each for each in _mounts(system) if each.type in options.get("t", each.type).split(","))
        system.write("".join(f"{each.device} on {each.path} type {each.type} ({_options(each)})\n" for each in chosen))
    elif system.has_capability("CAP_SYS_ADMIN"):
        system.not_simulated("mounting a file system from inside a container")
    else:
        gnu = f"{options.operands[-1]}: permission denied."
        tool.fail(NOT_ROOT, gnu, tool.choose(1, 32))


@program
def umount(tool: Tool, system: System) -> None:
    """Refuse, as for a container without CAP_SYS_ADMIN."""
    if not (paths := parse(system, "lf").operands):
        tool.usage("[-rlfda] [-t FSTYPE] FILESYSTEM|DIRECTORY", "bad usage")
    if system.has_capability("CAP_SYS_ADMIN"):
        system.not_simulated("unmounting a file system from inside a container")
    gnu = f"{paths[0]}: must be superuser to unmount."
    tool.fail(f"can't unmount {paths[0]}: Operation not permitted", gnu, tool.choose(1, 32))


@program
def mountpoint(tool: Tool, system: System) -> int:
    """Say whether a file system is mounted at a path."""
    options = parse(system, "q", {"quiet": "q"})
    if len(options.operands) != 1:
        tool.usage("[-q] { [-dn] DIR | -x DEVICE }", "bad usage")
    try:
        system.stat(path := options.operands[0])
    except SystemCallError as error:
        if "q" not in options:
            tool.complain(f"{path}: {error}")
        return 1
    is_mounted = mount_of(system, _mounts(system), path).path == system.realpath(path)
    system.write(f"{path} is {'' if is_mounted else 'not '}a mountpoint\n" * ("q" not in options))
    return 0 if is_mounted else tool.choose(1, 32)


def findmnt(system: System) -> int:
    """List mounts, as `findmnt --list` does."""
    options = parse(system, "lnTt:o:", {"list": "l", "noheadings": "n", "target": "T", "types": "t:", "output": "o:"})
    mounts, columns = _mounts(system), options.get("o", FINDMNT_COLUMNS).upper().split(",")
    for path in options.operands[:1]:
        holder = mount_of(system, mounts, path) if system.kind_of(path) else None
        is_found = holder is not None and ("T" in options or holder.path == system.realpath(path))
        mounts = [each for each in mounts if each.device == path or (is_found and each == holder)]
    if not set(columns) <= set(known := FINDMNT_COLUMNS.split(",")) or len(columns) > len(known):
        system.not_simulated(f"findmnt with other columns than {FINDMNT_COLUMNS}")
    mounts = [each for each in mounts if each.type in options.get("t", each.type).split(",")]
    table = [known] * ("n" not in options) + [[each.path, each.device, each.type, _options(each)] for each in mounts]
    rows = [[row[known.index(name)] for name in columns] for row in table] if mounts else []
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    system.write("".join(" ".join(map(str.ljust, row, widths, strict=False)).rstrip(" ") + "\n" for row in rows))
    return int(not mounts)


def sync(system: System) -> None:
    """Do nothing: every write is already stored."""
    parse(system, "df")


def _options(each: MountInfo) -> str:
    return f"{'ro' if each.read_only else 'rw'},relatime"


def _df_table(tool: Tool, rows: list[list[str]], *, has_type: bool, is_posix: bool) -> str:
    """BusyBox has fixed widths, and puts a long name on a line of its own. GNU has minimum widths."""
    widths = [20, 10, 9, 9, 9, 4]
    if not tool.is_busybox:
        least = [14, 4, 5, 5, 5, 4]
        widths = [max(width, *(len(row[index]) for row in rows)) for index, width in enumerate(least)]
    lines = []
    for device, kind, *numbers, path in rows:
        is_long = tool.is_busybox and len(device) > widths[0] and not is_posix
        cells = [f"{device}\n{'':20}" if is_long else device.ljust(widths[0]), *[kind.ljust(widths[1])] * has_type]
        right = list(map(str.rjust, numbers, widths[2:], strict=False))
        if tool.is_busybox and len(numbers[0]) > widths[2]:  # a long title takes its room from the next column
            right[1] = right[1][len(numbers[0]) - widths[2] :] if numbers[1] == "Used" else right[1]
        lines.append(" ".join([*cells, *right, path]) + "\n")
    return "".join(lines)
