"""The process table with the figures that ps, top and pgrep show."""

from typing import NamedTuple

from core.linux.kernel.calls import System
from core.linux.kernel.calls.processes import ProcessInfo
from core.linux.kernel.jobs import SHELLS
from core.linux.programs.accounts import read_accounts

COMM_MAX = 15  # bytes of a command's name that Linux keeps
RESIDENT_KIB, MAPPED_KIB = 1024, 3456  # the least memory of a process, and what it has mapped besides


class Row(NamedTuple):
    """A process. `cpu` is in percent of a core. `seconds` of CPU time assume that it has always used as much."""

    info: ProcessInfo
    user: str
    name: str
    command: str
    elapsed: float
    cpu: float
    seconds: float
    resident: int
    virtual: int

    @property
    def terminal(self) -> str:
        """The name of its terminal."""
        return "pts/0" if self.info.tty else "?"


def read_table(system: System) -> list[Row]:
    """Return the processes of the PID namespace, by pid. A node's includes those of its containers."""
    accounts, now, processes = read_accounts(system), system.time(), system.processes()
    if system.spec.root is not None:
        processes = sorted([*processes, *(ProcessInfo(*row) for row in system.host_call("machine/processes"))])
    booted = min((each.started for each in processes if each.started), default=now)
    limit = system.spec.cpu_limit
    loads = [1000.0 if each.state == "R" and each.pid != system.pid else each.cpu_millis for each in processes]
    scale = min(limit / sum(loads), 1.0) if limit and any(loads) else 1.0
    rows = []
    for each, load in zip(processes, loads, strict=True):
        info, is_dead = each._replace(started=each.started or booted), each.state == "Z"
        name, elapsed, cpu = command_name(info), now - info.started, load * scale / 10
        command = (info.title or " ".join(info.argv)).replace("\n", " ")
        system.work(1 + len(command) // 512)
        resident = 0 if is_dead else max(round(info.memory_mib * 1024), RESIDENT_KIB)
        memory = resident, resident and resident + MAPPED_KIB
        user = accounts.user_name(info.uid)
        rows.append(
            Row(info, user, name, f"[{name}]" if is_dead else command, elapsed, cpu, elapsed * cpu / 100, *memory)
        )
    return rows


def command_name(process: ProcessInfo) -> str:
    """Return the name that Linux shows: that of the program's file, or of a script that was run by its path."""
    first, *rest = process.argv
    name = first.partition(" ")[0].rpartition("/")[2].strip("-:")
    if name in SHELLS and first.startswith("/") and rest and "/" in rest[0] and not rest[0].startswith("-"):
        name = rest[0].rpartition("/")[2]
    return name[:COMM_MAX]
