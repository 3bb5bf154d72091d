"""Observes the commands of one terminal for `watched_log.py`, and their output for `watched_output.py`."""

import secrets
from collections.abc import Callable
from contextlib import suppress

from django.db import DatabaseError

from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.terminal.workstation import watched_log
from core.terminal.workstation.watched_log import Entry
from core.terminal.workstation.watched_output import Output

TICK = 1e-5  # wall seconds by which the ranks of two commands differ at least


class WatchedShell:
    """`find_author` returns the enrollment of a student who may be watched now. `report` gets the entries for the log.

    It sees only the lines that a shell reads at its prompt, so the input of a program, such as a password, is never logged.
    """

    def __init__(
        self,
        cluster_id: int = 0,
        find_author: Callable[[], int | None] = lambda: None,
        report: Callable[[Entry], None] = lambda entry: None,
    ) -> None:
        self._cluster_id, self._find_author, self._report = cluster_id, find_author, report
        self._running: dict[bool, Output | None] = {}  # by whether its shell is remote; None if it is not watched
        self._rank = 0.0

    def read_line(self, text: str, place: str, *, is_continuation: bool) -> None:
        """Note a line for the local shell, or for the shell on the node or in the Pod that `place` names."""
        is_remote = bool(place)
        if is_continuation:
            if command := self._running.get(is_remote):
                self._report({"key": command.key, "continuation": watched_log.loggable(text)})
        elif text.strip():
            self._running[is_remote] = self._start(f"{place}# {text}" if is_remote else text)

    def see_output(self, text: str) -> None:
        """Give what the terminal shows to the remote command, or else to the local one."""
        command = self._running.get(True, self._running.get(False))
        if command and text:
            command.append(text)

    def end(self, status: int, *, is_remote: bool) -> None:
        """Note that a shell is back at its prompt. For the local one, that also ends a remote `exit`."""
        for shell in {True, is_remote}:
            if command := self._running.pop(shell, None):
                self._report({"key": command.key, "status": status})

    def _start(self, text: str) -> Output | None:
        """If the database does not respond, it is unknown whether the student may be watched, so nothing is logged."""
        with suppress(DatabaseError, Cluster.DoesNotExist):
            if author := self._find_author():
                key = secrets.token_hex(8)
                self._report(watched_log.new_entry(key, author, self._cluster_id, text))
                self._rank = max(WallClock().wall(), self._rank + TICK)
                return Output(author, key, self._rank)
        return None
