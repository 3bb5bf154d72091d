"""Appends to a container's log, and rotates it."""

from collections.abc import Callable, Iterable

from core.linux.kernel.limits import LOG_BYTES, LOG_LINE_MAX, LOG_LINES
from core.linux.kernel.state import Json, Log

CHUNK_LINES, CHUNK_BYTES = 50, 16 << 10
Line = list[Json]
Store = Callable[[int, list[Line] | None], None]


def append(log: Log, now: int, data: str, store: Store) -> None:
    """Add output. Text without a newline is continued by the next write. Like containerd, store CRLF as LF."""
    lines = log.lines
    now = max(now, lines[-1][0]) if lines else now
    if lines and not lines[-1][1].endswith("\n") and len(lines[-1][1]) < LOG_LINE_MAX:
        data = lines.pop()[1] + data
        log.total -= 1
    *whole, rest = data.replace("\r\n", "\n").split("\n")
    log.total += max(len(whole) - LOG_LINES, 0)
    for text in (*(f"{line}\n" for line in whole[-LOG_LINES:]), rest):
        for start in range(0, len(text), LOG_LINE_MAX):
            if len(lines) >= CHUNK_LINES or (len(text) > CHUNK_BYTES // CHUNK_LINES and _size(lines) > CHUNK_BYTES):
                _rotate(log, store)
            lines.append([now, text[start : start + LOG_LINE_MAX]])
            log.total += 1


def newest(lines: Iterable[Line]) -> list[Line]:
    """Return the lines that are kept, given those of all chunks and of the log's end."""
    kept = list(lines)[-LOG_LINES:]
    size, first = _size(kept), 0
    while size > LOG_BYTES:
        size, first = size - len(kept[first][1]), first + 1
    return kept[first:]


def _rotate(log: Log, store: Store) -> None:
    number = log.chunks[-1][0] + 1 if log.chunks else 0
    store(number, list(log.lines))
    log.chunks.append([number, len(log.lines), _size(log.lines)])
    log.lines.clear()
    while (rest := log.chunks[1:]) and (sum(c[1] for c in rest) >= LOG_LINES or sum(c[2] for c in rest) >= LOG_BYTES):
        store(log.chunks.pop(0)[0], None)


def _size(lines: list[Line]) -> int:
    return sum(len(text) for _, text in lines)
