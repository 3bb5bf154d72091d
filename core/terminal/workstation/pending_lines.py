"""The lines that shells have read, until `line_batches.py` stores them in the history and the command log.

A process keeps its own lines in memory, and a copy in Redis for the other processes. A reader adds them to what it finds
in the database. It cannot wait for the batch, because a submission already holds the locks that the batch needs.
"""

import os
import secrets
import threading
from collections.abc import Callable
from dataclasses import dataclass, replace

import orjson

from core.models.homes import homes_with_id
from core.simulator.engine.clock import wall_time
from core.simulator.processes.shared_state import shared

LINES_MAX = 400  # of one home directory; at half as many, its terminals wait for the database
SHARED_SECONDS = 3600
HOME_KEY, CLUSTER_KEY = "lines:home:{}", "lines:cluster:{}"


@dataclass(frozen=True, slots=True)
class Line:
    """A line with all that storing it needs, as of the time at which the shell read it."""

    home: int
    cluster: int
    is_continuation: bool
    wall: float
    history_text: str | None = None  # one character for each byte
    log_text: str | None = None
    is_unresolved: bool = False  # a failed read has left open which log, if any, takes the line
    run: int | None = None  # of a drill, whose log has the virtual `time` and the `revision`
    time: float = 0.0
    revision: int = 0
    process: str = ""
    number: int = 0  # wall-clock microseconds, which strictly increase within a process
    user_entry: str = ""  # the fields of a `UserCommand`, or its `result`, as JSON
    watched_entry: str = ""  # a `watched_log.Entry`, as JSON

    @property
    def keys(self) -> tuple[str, str]:
        """The keys under which readers find the line."""
        return HOME_KEY.format(self.home), CLUSTER_KEY.format(self.cluster)

    def is_new(self, stored_lines: dict[str, int]) -> bool:
        """Return whether the line comes after `Home.stored_lines`."""
        return self.number > stored_lines.get(self.process, 0)


_lines: set[Line] = set()
_lock = threading.Lock()
_instance, _number = secrets.token_hex(4), 0


def add(line: Line) -> None:
    """Keep a line, unless the database has refused too many."""
    global _number
    if len(own(line.home)) < LINES_MAX:
        with _lock:
            _number = max(_number + 1, int(wall_time() * 1e6))
            _lines.add(replace(line, process=f"{_instance}-{os.getpid()}", number=_number))


def own(home_id: int | None = None) -> set[Line]:
    """Return the lines of this process, or only those of one home directory."""
    with _lock:
        return {line for line in _lines if home_id in (None, line.home)}


def share(home_id: int) -> bool:
    """Copy all own lines to Redis, which may have lost the earlier ones. Return False if you must store them now."""
    lines = own(home_id)
    return not lines or (len(lines) < LINES_MAX // 2 and shared().add_members(_members(lines), SHARED_SECONDS))


def find(key: str) -> list[Line]:
    """Return the lines of all processes, oldest first. Some may be stored already."""
    lines = {line for line in own() if key in line.keys}
    lines.update(Line(**orjson.loads(member)) for member in shared().members(key))
    return sorted(lines, key=lambda line: line.number)


def forget(lines: set[Line]) -> None:
    """Drop lines after their transaction has committed."""
    with _lock:
        _lines.difference_update(lines)
    shared().remove_members(_members(lines))


def read_with[T](key: str, read: Callable[[], T]) -> tuple[T, list[Line]]:
    """Return what `read` finds in the database, and the lines that this lacks. Repeat it if a batch commits meanwhile."""
    if not (lines := find(key)):
        return read(), []
    while True:
        stored = _stored_lines(lines)
        result = read()
        if stored == _stored_lines(lines):
            return result, [line for line in lines if line.home in stored and line.is_new(stored[line.home])]


def _stored_lines(lines: list[Line]) -> dict[int, dict[str, int]]:
    return {home.pk: home.stored_lines for pk in {line.home for line in lines} for home in homes_with_id(pk)}


def _members(lines: set[Line]) -> list[tuple[str, bytes]]:
    return [(key, orjson.dumps(line)) for line in lines for key in line.keys]
