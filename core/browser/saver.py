"""Decides when to save, and holds back what would show an action as done before its save.

A browser can end a page without any event. So the order is always: the save, then `await-save`, and then the messages
that show the result. The page delivers them when it has stored the save. See docs/internals/storage.md.
"""

import logging
import math
import re
from collections.abc import Callable

from django.db import connection
from django.db.models import Model

from core import models
from core.browser import saves
from core.browser.asgi import Head, cookies
from core.browser.loop import Pool, every, loop
from core.models.store import store
from core.terminal.workstation import line_batches

logger = logging.getLogger(__name__)

CHECK_SECONDS, IDLE_SECONDS = 0.5, 30.0
ACTIVE_SECONDS = 3.0  # after an action or a change, in which a terminal's output can be the result
GRACE_SECONDS = 0.03  # so that a command's last output and its prompt share one save
IDLE_SHARE, ACTIVE_SHARE = 0.05, 0.2  # of the thread, apart from the save at the end of each action

TERMINAL_RESULT = re.compile(r'\{"t":"((mode|remote)","mode":"(?!busy)|(saved|transfer|done|end|exit)")')
TERMINAL_OUTPUT = re.compile(r'\{"t":"(out|page)"')

WORK: dict[type[Model], tuple[str, ...]] = {
    models.ChallengeRun: (),
    models.DemoRun: (),
    models.DrillEvent: (),
    models.Exam: ("heartbeat",),
    models.ExamTask: (),
    models.ExperimentRun: (),
    models.HomeFile: (),
    models.LabRun: (),
    models.ResilienceRun: ("progress", "report"),
}
"""The tables that can change long after an action, as when a step passes, each with the columns that need no save."""


class Saver:
    """Passes the server's responses on to the page, and the saves that they depend on."""

    def __init__(self, post: Callable[[Head, bytes], object]) -> None:
        self._post = post
        self._pool = Pool(is_essential=True)  # a wait can depend on the page's answer to a held message
        self._held: list[tuple[Head, bytes]] = []
        self._due = math.inf  # of the save that the messages wait for
        self._saved_changes = -1
        self._saved_cookies: dict[str, str] = {}
        self._saved_at = self._duration = self._active_until = 0.0
        self._is_requested = False

    def start(self) -> None:
        """Watch the restored database."""
        saves.database().create_function("note_work", 0, self.note_work)
        for model, ignored in WORK.items():
            _create_triggers(model, ignored)
        every(CHECK_SECONDS, self.check)

    def note_action(self) -> None:
        """The visitor has entered or selected something."""
        self._active_until = loop.time() + ACTIVE_SECONDS
        self._post({"kind": "action"}, b"")

    def note_work(self) -> None:
        """The visitor's work has changed, so any message can show that."""
        self._active_until = loop.time() + ACTIVE_SECONDS
        self._save_soon()

    def request(self) -> None:
        """Save as soon as no transaction is open, even if nothing has changed."""
        self._is_requested = True
        self.save_now()

    def save_now(self) -> None:
        """Hold all messages until the changes so far are saved."""
        self._save_at(loop.time())

    def send(self, head: Head, body: bytes) -> None:
        """Post a response or a socket's message, in order, as soon as the work that it can show is saved."""
        text = head.get("text", "")
        is_response = head["kind"] == "http"
        if TERMINAL_RESULT.match(text) or (is_response and (self._is_holding or cookies != self._saved_cookies)):
            self.save_now()
        elif TERMINAL_OUTPUT.match(text) and loop.time() < self._active_until:
            self._save_soon()
        if self._is_holding:
            self._held.append((head, body))
        else:
            self._post(head, body)

    def check(self) -> None:
        """Save if that is due, and then post the held messages."""
        if store.in_slice or connection.in_atomic_block:
            return
        if loop.time() >= self._due:
            self._save()
            self._release()
        elif loop.time() >= self._saved_at + IDLE_SECONDS + self._duration / IDLE_SHARE:
            self._save()

    @property
    def _is_holding(self) -> bool:
        return self._due < math.inf

    def _save_soon(self) -> None:
        self._save_at(max(loop.time() + GRACE_SECONDS, self._saved_at + self._duration / ACTIVE_SHARE))

    def _save_at(self, time: float) -> None:
        if time < self._due:
            self._due = time
            loop.call_at(time, self._on_timer, time)

    def _on_timer(self, time: float) -> None:
        if time == self._due:
            self._due = 0  # a timer can fire slightly early
            self._pool.start(self.check)

    def _save(self) -> None:
        started = loop.time()
        try:
            line_batches.store()  # the history and the command log
            has_changed = (saves.database().total_changes, cookies) != (self._saved_changes, self._saved_cookies)
            if not (has_changed or self._is_requested):
                return
            self._post({"kind": "save"}, saves.current())
            self._saved_changes, self._saved_cookies = saves.database().total_changes, dict(cookies)
        except saves.TooLarge:
            self._post({"kind": "save-failed", "is_too_large": True}, b"")
        except Exception:  # such as a MemoryError; the page must not wait for this save
            logger.exception("cannot save")
            self._post({"kind": "save-failed", "is_too_large": False}, b"")
        self._saved_at, self._duration, self._is_requested = started, loop.time() - started, False

    def _release(self) -> None:
        held, self._held, self._due = self._held, [], math.inf
        self._post({"kind": "await-save"}, b"")
        for head, body in held:
            self._post(head, body)


def _create_triggers(model: type[Model], ignored: tuple[str, ...]) -> None:
    """Unlike Django's signals, a trigger also sees bulk writes. A temporary one is not part of the save."""
    table = model._meta.db_table
    columns = ", ".join(f'"{field.column}"' for field in model._meta.concrete_fields if field.name not in ignored)
    for name, event in {"insert": "INSERT", "update": f"UPDATE OF {columns}", "delete": "DELETE"}.items():
        trigger = f"CREATE TEMP TRIGGER {table}_{name} AFTER {event} ON {table} BEGIN SELECT note_work(); END"
        saves.database().execute(trigger)
