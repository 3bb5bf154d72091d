"""Reads a container's log for `kubectl logs` and the dashboard."""

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Container, LogChunk, RemovedLogs
from core.kubernetes.runtime.tasks import observe
from core.kubernetes.runtime.volumes import Volumes, volumes_of
from core.lib.kube.podlogs import LogCursor, LogOptions
from core.lib.kube.times import micro_timestamp
from core.linux.kernel.clock import SECOND, microseconds
from core.linux.kernel.encoding import to_text
from core.linux.kernel.limits import LOG_LINES
from core.linux.kernel.log import Line, newest

NOT_FOUND = "unable to retrieve container logs for containerd://{0}"


class NoSuchContainer(LookupError):
    """The node does not have the container; the message is the real one's."""


def logs(
    disk: Disk,
    container_id: str,
    now: float,
    *,
    tail: int | None = None,
    timestamps: bool = False,
    since: float = 0.0,
    clock_offset: int = 0,
    volumes: Volumes | None = None,
) -> str:
    """The text; `tail` its last lines only, `since` a virtual time. Raises NoSuchContainer.

    `clock_offset` is added to the timestamps.
    """
    options = LogOptions(timestamps=timestamps, tail=tail, since=since, clock_offset=clock_offset)
    text = to_text(read(disk, volumes or volumes_of(disk), container_id, options, now)[0])
    return disk.filter_log(disk.containers.records[container_id], text)


def last_lines(disk: Disk, container: Container, now: float, count: int) -> tuple[str, ...]:
    """Return the end of a log. A removed container has none."""
    return () if container.is_removed else tuple(logs(disk, container.id, now, tail=count).splitlines())


def read(disk: Disk, volumes: Volumes, container_id: str, options: LogOptions, now: float) -> tuple[str, LogCursor]:
    """Return the selected part of a log as a byte string, and the cursor at its end.

    Raises NoSuchContainer, unless the reader already follows the log.
    """
    container, after = disk.containers.get(container_id), options.after
    if after is None and (container is None or container.is_removed):
        raise NoSuchContainer(NOT_FOUND.format(container_id))
    tail, since = (options.tail, options.since) if after is None else (None, max(options.since, after.time))
    after = after or LogCursor()
    if container is None:
        removed = disk.note(RemovedLogs) or RemovedLogs()
        lines, total = removed.lines.get(container_id, []), removed.totals.get(container_id, 0)
    else:
        lines, total = _kept(disk, volumes, container, now, tail, since, after.lines - 1)
    first = total - len(lines)
    start = max(after.lines - 1, first, 0 if tail is None else total - tail)
    pieces: list[tuple[float, str, bool]] = []
    for number in range(start, total):
        at, text = lines[number - first]
        is_continued = number > start and not lines[number - first - 1][1].endswith("\n")
        if number == after.lines - 1:
            text, is_continued = text[after.length :], True
        if at / SECOND >= options.since:
            pieces.append((at / SECOND, text, is_continued))
    cursor = LogCursor(total, len(lines[-1][1]), lines[-1][0] / SECOND) if lines else after
    rendered, position = (
        _rendered(disk, container, options.since, after.rendered) if container else ([], after.rendered)
    )
    if rendered:
        pieces = sorted([*pieces, *((at, text, False) for at, text in rendered)], key=lambda piece: piece[0])
        pieces = pieces if tail is None else pieces[max(len(pieces) - tail, 0) :]
    stamped = (
        f"{_timestamp(at + options.clock_offset)} {text}" if options.timestamps and not is_continued else text
        for at, text, is_continued in pieces
    )
    return "".join(stamped), cursor._replace(rendered=position)


def _rendered(
    disk: Disk, container: Container, since: float, after: tuple[float, int]
) -> tuple[list[tuple[float, str]], tuple[float, int]]:
    """Return the lines of a control plane component that follow a position, and the position at their end."""
    lines = disk.read_component_log(container, max(since, after[0]))
    if not lines:
        return [], after
    last = lines[-1][0]
    return lines[after[1] :], (last, sum(at == last for at, _ in lines))


def output(
    disk: Disk, volumes: Volumes, container: Container, now: float, *, tail: int | None = None, since: float = 0.0
) -> list[tuple[float, str]]:
    """Return the kept lines of a container's log with their times. Each has its newline, if the process wrote one.

    `tail` and `since` only save work: earlier lines may or may not be in the result.
    """
    return [(at / SECOND, to_text(text)) for at, text in _kept(disk, volumes, container, now, tail, since, 0)[0]]


def _kept(
    disk: Disk, volumes: Volumes, container: Container, now: float, tail: int | None, since: float, first: int
) -> tuple[list[Line], int]:
    """Return the newest lines, at least from the number `first` on, and how many were ever written."""
    if _has_lazy_work(disk, container.pod, now):
        keep = LOG_LINES if tail is None else min(max(tail, 1), LOG_LINES)
        _, disk = observe(disk, volumes, container.pod, now, keep_lines=keep, keep_from=since)
        container = disk.containers.records[container.id]
    if container.task is None:
        return [], 0
    log = container.task.log
    wanted = log.total - first if tail is None else tail
    stored = disk.log_chunks(container.id) if log.chunks and wanted > len(log.lines) else {}
    chunks = (stored.get(LogChunk.key_of(container.id, number)) for number, _, _ in log.chunks)
    return newest([*(line for chunk in chunks if chunk is not None for line in chunk.lines), *log.lines]), log.total


def _has_lazy_work(disk: Disk, pod: str, now: float) -> bool:
    processes = (process for each in disk.containers.of_pod(pod) if each.task for process in each.task.processes)
    return any(each.lazy and each.wake is not None and each.wake <= microseconds(now) for each in processes)


def _timestamp(seconds: float) -> str:
    """The kubelet writes nine digits after the point."""
    return micro_timestamp(seconds).replace("Z", "000Z")
