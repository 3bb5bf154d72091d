"""Keeps the error of each failed command for a few minutes, so that a lab's feedback can quote it.

kubectl refuses many commands before it sends a write, so the journal has no event for them. A process keeps its own
errors in memory, and a copy in Redis for the other processes. A command is identified by a hash of its first line.
"""

import hashlib
import re
import threading
from typing import NamedTuple

import orjson

from core.models.watched_commands import STOPPED_BY_KEY
from core.simulator.engine.clock import wall_time
from core.simulator.processes.shared_state import RankedMember, shared
from core.terminal.workstation.watched_output import cleaned

KEPT_SECONDS = 600
ENTRIES_MAX = 2000  # in the memory of one process
OUTPUT_MAX = 2000  # characters at the end of a command's output that are searched
ERROR = re.compile(
    r"^(?:(?:error|Error): .+|Error from server \((?:NotFound|AlreadyExists)\): .+|bash: \S+: command not found)$",
    re.MULTILINE,
)
LOGGED_ERROR = re.compile(r'^E\d{4} .*\] "command failed" err="(.*)"$', re.MULTILINE)


class Entry(NamedTuple):
    """An empty `error` means that the command has been entered again since it failed."""

    wall: float
    error: str


_entries: dict[str, Entry] = {}
_lock = threading.Lock()


class CommandErrors:
    """Observes the local commands of one terminal."""

    def __init__(self, home_id: int) -> None:
        self._home_id = home_id
        self._key = self._output = ""

    def read_line(self, text: str, *, is_continuation: bool) -> None:
        """Note a line that the shell has read. An earlier error of the same command no longer holds."""
        if is_continuation or not text.strip():
            return
        self._key, self._output = _key_of(self._home_id, text), ""
        if self._key in _entries:
            _store(self._key, "")

    def see_output(self, text: str) -> None:
        """Keep the end of what the running command prints."""
        if self._key:
            self._output = (self._output + text)[-OUTPUT_MAX:]

    def end(self, status: int) -> None:
        """Note that the shell is back at its prompt."""
        has_failed = self._key and status and status not in STOPPED_BY_KEY
        if has_failed and (error := _last_error(self._output)):
            _store(self._key, error)
        self._key = self._output = ""


def error_of(home_id: int, line: str, since: float) -> str:
    """Return the error with which the command `line` has last ended after the wall time `since`, or ""."""
    key = _key_of(home_id, line)
    from_others = [Entry(*orjson.loads(member)) for member in shared().ranked(key)]
    newest = max([_entries.get(key, Entry(0, "")), *from_others])
    is_current = newest.wall >= max(since, wall_time() - KEPT_SECONDS)
    return newest.error if is_current else ""


def _last_error(output: str) -> str:
    """kubectl prints some errors in the format of its log."""
    text = cleaned(output, is_cut=False)
    logged = [error.replace('\\"', '"') for error in LOGGED_ERROR.findall(text)]
    errors: list[str] = ERROR.findall(text) or logged
    return errors[-1] if errors else ""


def _key_of(home_id: int, line: str) -> str:
    digest = hashlib.sha256(line.strip().encode(errors="replace")).hexdigest()
    return f"command-error:{home_id}:{digest}"


def _store(key: str, error: str) -> None:
    entry = Entry(wall_time(), error)
    with _lock:
        _entries.pop(key, None)
        _entries[key] = entry
        if len(_entries) > ENTRIES_MAX:
            del _entries[next(iter(_entries))]
    shared().put_ranked([RankedMember(key, entry.wall, orjson.dumps(tuple(entry)))], KEPT_SECONDS, 1)
