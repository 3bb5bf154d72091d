"""How many processes of each role `up` starts, from the cores and the memory that it may use."""

import os
import sys
from contextlib import suppress
from math import ceil, inf
from pathlib import Path
from typing import NamedTuple

WEB_VARIABLE, WORKER_VARIABLE = "CLUSTER_VIZ_WEB_PROCESSES", "CLUSTER_VIZ_WORKER_PROCESSES"
CAN_SHARE_PORTS = sys.platform == "linux"  # elsewhere, SO_REUSEPORT gives all connections to one process
PROCESS_BYTES = 512 << 20  # of memory for each process, with the caches of its clusters
WEB_FRACTION = 0.5  # of the processes of a shared instance, rounded up
TWO_CORE_PROCESSES = 3  # a class saturates one web process while the worker leaves most of its core unused
HOSTS_MAX = 256  # clusters whose caches one worker keeps; with more, it keeps reloading them
HOSTS_RESERVED = 16  # of those, for staff and for students who skip the line
EMPTY_BYTES, STUDENT_BYTES = 320 << 20, 7 << 20  # of all processes, in a lesson


class Size(NamedTuple):
    """The number of web processes and of workers."""

    web: int
    workers: int


SQLITE_MAX = Size(web=2, workers=4)  # all of them share one write lock
POSTGRESQL_MAX = Size(web=6, workers=12)  # their connections fit into PostgreSQL's default of 100


def size_for(
    cores: int, memory: float, *, is_sqlite: bool, can_share_ports: bool = CAN_SHARE_PORTS, is_shared: bool = True
) -> Size:
    """Return about one process for each core, and at least one of each role. A private instance has one web process."""
    has_several_web = is_shared and can_share_ports
    desired = TWO_CORE_PROCESSES if has_several_web and cores == 2 else cores
    processes = int(min(desired, memory / PROCESS_BYTES))
    most = SQLITE_MAX if is_sqlite else POSTGRESQL_MAX
    web = max(1, min(most.web, ceil(processes * WEB_FRACTION))) if has_several_web else 1
    workers = max(1, min(most.workers, processes - web))
    return Size(web, workers)


def running_max(workers: int, memory: float) -> float:
    """Return the number of running clusters from which students wait, however fast the server responds."""
    cached = max(workers, 1) * (HOSTS_MAX - HOSTS_RESERVED)
    fitting = (max(memory, PROCESS_BYTES) - EMPTY_BYTES) / STUDENT_BYTES
    return min(cached, fitting)


def usable_cores(root: Path = Path("/")) -> int:
    """Return the number of cores that this process may run on, or its cgroup's CPU quota, rounded up, if that is less."""
    cores: float = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    for folder in _cgroups(root, "cpu"):
        quota = _numbers(folder / "cpu.max") or _numbers(folder / "cpu.cfs_quota_us", folder / "cpu.cfs_period_us")
        if len(quota) == 2:
            cores = min(cores, quota[0] / quota[1])
    return ceil(cores)


def usable_memory(root: Path = Path("/")) -> float:
    """Return the bytes of this machine's memory, or the limit of this process's cgroup if that is less."""
    memory = inf
    with suppress(ValueError, OSError):
        memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")
    for folder in _cgroups(root, "memory"):
        memory = min([memory, *_numbers(folder / "memory.max"), *_numbers(folder / "memory.limit_in_bytes")])
    return memory


def _cgroups(root: Path, controller: str) -> list[Path]:
    """Return the folders of this process's cgroup and its ancestors, in version 1 or 2."""
    folders = []
    with suppress(OSError):
        for line in (root / "proc/self/cgroup").read_text().splitlines():
            _, controllers, path = line.split(":", 2)
            if not controllers or controller in controllers.split(","):
                mount, own = root / "sys/fs/cgroup" / (controller if controllers else ""), Path(path.lstrip("/"))
                folders += [mount / each for each in (own, *own.parents)]
    return folders


def _numbers(*paths: Path) -> list[int]:
    """Return the numbers in the files. Return none if a file is missing or says that there is no limit."""
    try:
        words = [word for path in paths for word in path.read_text().split()]
    except OSError:
        return []
    return [int(word) for word in words] if all(map(str.isdecimal, words)) else []
