"""The CPU time, memory and disk writes of an instance's processes and all their descendants. Linux only."""

import os
import re
import time
from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from tests.support.machine import Machine

ROLE = re.compile(r"--role.([\w-]+)|cluster_viz\.(beat)|(?:redis|valkey)-server")
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")


@dataclass(frozen=True, slots=True)
class Usage:
    """Counters at one moment. Subtract an earlier `Usage` to get the rates in between."""

    time: float
    cpu_seconds: defaultdict[str, float]  # by role
    written_bytes: int

    def __sub__(self, earlier: Usage) -> Rates:
        seconds = self.time - earlier.time
        cpu = {role: 100 * (total - earlier.cpu_seconds[role]) / seconds for role, total in self.cpu_seconds.items()}
        return Rates(seconds, cpu, (self.written_bytes - earlier.written_bytes) / seconds)


@dataclass(frozen=True, slots=True)
class Rates:
    seconds: float
    cpu_percent_by_role: dict[str, float]  # of one core
    written_bytes_per_second: float

    @property
    def cpu_percent(self) -> float:
        return sum(self.cpu_percent_by_role.values())


def processes(machine: Machine) -> dict[int, str]:
    """Return the role of each process. A process that names no role has that of its parent."""
    assert machine.process is not None
    children = defaultdict(list)
    for pid in (int(name) for name in os.listdir("/proc") if name.isdigit()):
        with suppress(OSError):
            children[int(_stat(pid)[1])].append(pid)
    roles, pending = {}, [(machine.process.pid, "supervisor")]
    while pending:
        pid, role = pending.pop()
        with suppress(OSError):
            named = ROLE.search(Path(f"/proc/{pid}/cmdline").read_text(errors="replace"))
            if named and roles:  # the supervisor comes first, and its arguments name its children
                role = named[1] or named[2] or "redis"
            roles[pid] = role
            pending += [(child, role) for child in children[pid]]
    return roles


def usage(machine: Machine) -> Usage:
    cpu: defaultdict[str, float] = defaultdict(float)
    written = 0
    for pid, role in processes(machine).items():
        with suppress(OSError):
            cpu[role] += cpu_seconds(pid)
            written += _field(pid, "io", "write_bytes")
    return Usage(time.monotonic(), cpu, written)


def cpu_percent(machine: Machine, seconds: float) -> float:
    """Wait, and return the CPU use of all processes meanwhile, in percent of one core."""
    before = usage(machine)
    time.sleep(seconds)
    return (usage(machine) - before).cpu_percent


def rss_mib(machine: Machine) -> float:
    """Return the resident memory of all processes. A page that several of them share counts once."""
    return sum(map(_pss_mib, processes(machine)))


def anonymous_mib(pid: int) -> float:
    """Return a process's resident memory without mapped files, whose share depends on what else is running."""
    return _field(pid, "smaps_rollup", "Anonymous") / 1024


def _pss_mib(pid: int) -> float:
    """Return a process's proportional set size (proc_pid_smaps(5)), or 0 if it has ended."""
    try:
        return _field(pid, "smaps_rollup", "Pss") / 1024
    except OSError:
        return 0.0


def cpu_seconds(pid: int) -> float:
    """Include the threads and children that have ended. The kernel counts the children in ticks, the rest in nanoseconds."""
    clock = ~pid << 3 | 2  # what clock_getcpuclockid(3) returns
    return time.clock_gettime(clock) + sum(map(int, _stat(pid)[13:15])) / TICKS_PER_SECOND


def _stat(pid: int) -> list[str]:
    """Return the fields of proc_pid_stat(5) after the command's name."""
    return Path(f"/proc/{pid}/stat").read_text(errors="replace").rsplit(")", 1)[1].split()


def _field(pid: int, file: str, name: str) -> int:
    found = re.search(rf"^{name}: +(\d+)", Path(f"/proc/{pid}/{file}").read_text(), re.MULTILINE)
    return int(found[1]) if found else 0
