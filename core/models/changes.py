"""Notifies open WebSockets, in every process, that a class, a demo or a visitor's access has changed.

A notification names only a subject, such as `class/7`. It can be lost, so each listener also reads the database on a timer.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import partial
from hashlib import sha256
from typing import Any

from django.db import transaction
from django.db.models.signals import post_delete, post_save

publishers: list[Callable[[str], None]] = []
"""Each passes a subject to the other processes, without waiting."""

_listeners: dict[Callable[[], object], frozenset[str]] = {}


def session_subject(key: str) -> str:
    """Return the subject of a browser session. Its key is a secret."""
    return f"session/{sha256(key.encode(errors='replace')).hexdigest()}"


SUBJECTS: dict[str, Callable[[Any], str]] = {
    "core.Course": lambda row: f"class/{row.pk}",
    "core.Assignment": lambda row: f"class/{row.course_id}",
    "core.OwnPoll": lambda row: f"class/{row.course_id}",
    "core.Enrollment": lambda row: f"student/{row.pk}",
    "core.TeamMember": lambda row: f"student/{row.enrollment_id}",
    "core.DemoRun": lambda row: f"demo/{row.cluster_id}",
    "core.ViewLink": lambda row: f"link/{row.pk}",
    "auth.User": lambda row: f"user/{row.pk}",
    "sessions.Session": lambda row: session_subject(row.pk),
}


def subject_of(row: Any) -> str:
    """Return the subject of a row of one of `SUBJECTS`."""
    return SUBJECTS[row._meta.label](row)


def announce_change(instance: Any, **signal: object) -> None:
    """Notify the listeners of a row's subject after the commit. Call it after `QuerySet.update`, which sends no signal."""
    for send in (deliver, *publishers):
        transaction.on_commit(partial(send, subject_of(instance)))


def deliver(subject: str) -> None:
    """Call this process's listeners of a subject."""
    for listener, subjects in _listeners.copy().items():
        if subject in subjects:
            listener()


@contextmanager
def listening(subjects: Iterable[str], listener: Callable[[], object]) -> Iterator[None]:
    """Call `listener` after each change of a subject. Any thread can call it, so it must not wait or raise."""
    _listeners[listener] = frozenset(subjects)
    try:
        yield
    finally:
        del _listeners[listener]


def connect_signals() -> None:
    """Announce each saved or deleted row of `SUBJECTS`, and the start of a class exam."""
    for model in SUBJECTS:
        post_save.connect(announce_change, sender=model)
        post_delete.connect(announce_change, sender=model)
    post_save.connect(_announce_exam, sender="core.Exam")


def _announce_exam(instance: Any, created: bool, raw: bool, **signal: object) -> None:
    if created and not raw and instance.student:
        announce_change(instance.student.enrollment)
