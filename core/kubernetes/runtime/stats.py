"""What a container uses at a moment: what its processes have declared and written, and the growth of its annotations.

For a later moment, the result assumes that only that growth goes on.
"""

from dataclasses import dataclass

from core.kubernetes.runtime.cgroups import PIDS_MAX
from core.kubernetes.runtime.processor import allowed
from core.kubernetes.runtime.records import Container, State
from core.linux.kernel import usage as kernel_usage
from core.linux.kernel.inodes import FILE
from core.linux.kernel.state import Log

MIB, PAGE = 1 << 20, 4096
SMALL_PROCESS = 868 / 1024  # MiB of a container whose programs declare no memory, such as a shell
LOG_MAX = 50 * MIB  # containerLogMaxSize times containerLogMaxFiles
LINE_PREFIX = 40  # bytes of the time, the stream and the tag before each line of a log file


@dataclass(frozen=True, slots=True)
class Usage:
    """Millicores; bytes of memory (its working set), of its writable layer and of its log; and the number of processes."""

    cpu_millis: float = 0.0
    memory_bytes: int = 0
    layer_bytes: int = 0
    log_bytes: int = 0
    processes: int = 0

    @property
    def disk_bytes(self) -> int:
        """What would be freed with the container."""
        return self.layer_bytes + self.log_bytes


NOTHING = Usage()


def usage(container: Container, now: float) -> Usage:
    """Return the usage. A container that has exited uses only the disk, until it is removed."""
    started, state, task = container.started_at, container.state(now), container.task
    if started is None or task is None or state is State.CREATED:
        return NOTHING
    age = (now if container.exits_at is None else min(now, container.exits_at)) - started
    settings, limit = container.config.settings, container.config.memory_limit
    written = sum(max(inode.size, PAGE) for inode in task.files.values() if inode.kind == FILE)
    layer, log = written + int(settings.get("disk-growth", 0) * age * MIB), log_bytes(task.log)
    if state is State.EXITED:
        return Usage(layer_bytes=layer, log_bytes=log)
    declared = kernel_usage.memory_mib(task) or SMALL_PROCESS
    memory = int((declared + settings.get("memory-growth", 0) * age) * MIB) // PAGE * PAGE
    processes = sum(not each.hidden for each in task.processes) + int(settings.get("process-growth", 0) * age)
    return Usage(
        cpu_millis=round(allowed(container, now), 3),
        memory_bytes=memory if limit is None else min(memory, limit),
        layer_bytes=layer,
        log_bytes=log,
        processes=min(processes, PIDS_MAX),
    )


def log_bytes(log: Log) -> int:
    """Return the size of the log files. The lines that are no longer kept count with the average size of the others."""
    lines = len(log.lines) + sum(count for _, count, _ in log.chunks)
    size = sum(len(text) for _, text in log.lines) + sum(size for _, _, size in log.chunks)
    return min(log.total * (size + LINE_PREFIX * lines) // max(lines, 1), LOG_MAX)
