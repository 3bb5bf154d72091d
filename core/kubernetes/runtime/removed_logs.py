"""Keeps the end of a removed container's log for its followers, which poll. On a real node, they hold the file open."""

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import RemovedLogs
from core.linux.kernel.clock import microseconds
from core.linux.kernel.log import Line

KEEP_SECONDS = 180  # three polls at the highest speed
LINES_MAX, BYTES_MAX = 1000, 64 << 10  # for all containers of a node


def keep_end_of_log(disk: Disk, container_id: str, lines: list[Line], total: int, now: float) -> None:
    """Store the recent lines of a container that is being removed. They displace those of earlier containers."""
    before, after = disk.note(RemovedLogs) or RemovedLogs(), RemovedLogs()
    since, count, size = microseconds(now - KEEP_SECONDS), 0, 0
    for id, written in ({container_id: lines} | before.lines).items():
        kept: list[Line] = []
        for at, text in reversed(written):
            if at < since or count >= LINES_MAX or size >= BYTES_MAX:
                break
            kept.append([at, text])
            count, size = count + 1, size + len(text)
        if kept:
            after.lines[id], after.totals[id] = kept[::-1], before.totals.get(id, total)
    if after != before:
        disk.notes.put(after)
