"""free, uptime and nproc: show what /proc says. As on Linux, that describes the node and not the container."""

import re
from typing import NamedTuple

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.options import parse
from core.linux.programs.sizes import human_size
from core.linux.programs.times import format_time
from core.linux.programs.tool import Tool, program

SHIFTS = {"b": 0, "k": 10, "m": 20, "g": 30}


class Memory(NamedTuple):
    """The columns of free, in KiB."""

    total: int
    used: int
    free: int
    shared: int
    cache: int
    available: int


def read_memory(system: System) -> dict[str, int]:
    """Return the KiB of each line of /proc/meminfo."""
    found = re.findall(r"^(\w{1,30}): {1,20}([1-9][0-9]{0,14})\b", _read(system, "meminfo"), re.MULTILINE)
    return {name: int(value) for name, value in found}


def memory_figures(system: System) -> Memory:
    """Return the node's memory."""
    lines = read_memory(system)
    total, free, shared = lines.get("MemTotal", 1), lines.get("MemFree", 0), lines.get("Shmem", 0)
    cache = sum(lines.get(name, 0) for name in ("Buffers", "Cached", "SReclaimable"))
    return Memory(total, max(total - free - cache, 0), free, shared, cache, lines.get("MemAvailable", free))


def processors(system: System) -> int:
    """Return the number of the node's processors."""
    return len(re.findall(r"^processor\b", _read(system, "cpuinfo"), re.MULTILINE)) or 1


def load_average(system: System) -> list[str]:
    """Return the fields of /proc/loadavg."""
    return _read(system, "loadavg").rstrip("\n").split(" ")[:5]


def uptime_line(system: System, *, is_busybox: bool) -> str:
    """Return what uptime prints."""
    days, hours, minutes = _time_up(system)
    since = f"{days} day{'s' * (days != 1)}, " * bool(days) + (f"{hours:2}:{minutes:02}" if hours else f"{minutes} min")
    users, load = "0 users" if is_busybox else "0 user", ", ".join(load_average(system)[:3])
    return f" {format_time('%T', system.time())} up {since},  {users},  load average: {load}"


@program
def free(tool: Tool, system: System) -> None:
    """Print the node's memory. It has no swap."""
    options = parse(system, "bkmgh", {"human": "h", "mebi": "m", "gibi": "g"})
    unit, width = options.given[-1][0] if options.given else "k", tool.choose(7, 8)

    def text(kib: int) -> str:
        if unit != "h":
            return str(kib << 10 >> SHIFTS[unit])
        return human_size(kib << 10, is_busybox=tool.is_busybox) + tool.choose("", "i" if kib else "B")

    titles = "total", "used", "free", "shared", "buff/cache", "available"
    rows = ("", titles), ("Mem:", map(text, memory_figures(system))), ("Swap:", [text(0)] * 3)
    system.write("".join(name.ljust(width) + "".join(cell.rjust(12) for cell in cells) + "\n" for name, cells in rows))


@program
def uptime(tool: Tool, system: System) -> None:
    """Print how long the node has been running."""
    if "p" not in parse(system, "p"):
        system.print(uptime_line(system, is_busybox=tool.is_busybox))
        return
    parts = zip(_time_up(system), ("day", "hour", "minute"), strict=True)
    system.print(
        "up " + (", ".join(f"{count} {name}{'s' * (count > 1)}" for count, name in parts if count) or "0 minutes")
    )


def nproc(system: System) -> None:
    """Print the number of processors. A CPU limit does not change it."""
    parse(system, "", {"all": "all"})
    system.print(str(processors(system)))


def _read(system: System, name: str) -> str:
    """A volume can cover /proc, so nothing about the content is certain."""
    try:
        text = system.read_file(f"/proc/{name}")
    except SystemCallError:
        return ""
    system.work(len(text) // 256)
    return text


def _time_up(system: System) -> tuple[int, int, int]:
    found = re.match("[0-9]{1,12}", _read(system, "uptime"))
    minutes = int(found[0]) // 60 if found else 0
    return minutes // 1440, minutes // 60 % 24, minutes % 60
