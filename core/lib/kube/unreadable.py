"""The guard that makes one object the unit of failure.

Code that reads many objects catches the exception of each, and passes it to `report`. If that returns, the caller marks
the object and continues with the others. Code that decides on access or hides Secrets must refuse instead of continuing.
"""

import logging
import traceback
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from pathlib import Path
from typing import TypeVar

from core.lib.kube.objects import Obj
from core.lib.language import marked

logger = logging.getLogger(__name__)

T = TypeVar("T")

MARK = marked("cluster-viz cannot read this object")
EXPLANATION = marked("cluster-viz cannot read this object. This is a gap in the simulator, not your mistake.")
STATUS = marked("simulator gap")  # where the mark does not fit

ERROR_MAX = 500  # characters
LOGGED_MAX = 100  # objects for each line of source code that raises
INFRASTRUCTURE = ("django.db", "django.core.exceptions", "django.http", "sqlite3", "psycopg", "redis")
"""The modules whose exceptions say nothing about an object. They are names, because `core.lib` cannot import Django."""


class ControlFlow(Exception):
    """The base of the exceptions that a caller further up expects. The guard lets them pass."""


@dataclass(slots=True)
class Guard:
    """The guard's state in this process. Only the log and graded checks depend on it, never a cluster.

    is_strict  whether `report` raises every error, as in tests
    logged     the objects that the log has named, by the source location of their error
    count      how often a reader has failed
    """

    is_strict: bool = False
    logged: dict[str, set[str]] = field(default_factory=dict)
    count: int = 0


guard = Guard()
_met: ContextVar[list[str] | None] = ContextVar("unreadable objects", default=None)


def report(error: Exception, obj: Obj | str) -> None:
    """Log once that a reader has failed on an object, or on the object of that name.

    Raises `error` if it is a database error or control flow, or if the guard is strict.
    """
    if guard.is_strict or passes_through(error):
        raise error
    name = obj if isinstance(obj, str) else name_of(obj)
    note(name)
    logged = guard.logged.setdefault(_location(error), set())
    if name not in logged and len(logged) < LOGGED_MAX:
        logged.add(name)
        logger.error("cluster-viz cannot read %r: %r", name, format_error(error))
        logger.debug("cluster-viz cannot read %r", name, exc_info=error)


def passes_through(error: Exception) -> bool:
    """Return whether an exception is about something other than the object that was being read."""
    if isinstance(error, ControlFlow | MemoryError):
        return True
    return any(cls.__module__.startswith(INFRASTRUCTURE) for cls in type(error).__mro__)


def read_each(
    read: Callable[[Obj], T], objects: Iterable[Obj], instead: Callable[[Obj], T] | None = None
) -> Iterator[T]:
    """Yield `read(obj)` for each object. If that fails, yield `instead(obj)`, or else leave the object out."""
    for obj in objects:
        try:
            result = read(obj)
        except Exception as error:
            report(error, obj)
            if instead is None:
                continue
            result = instead(obj)
        yield result


def note(name: str) -> None:
    """Record that a result lacks an object. Call it again whenever you take such a result from a cache."""
    guard.count += 1
    met = _met.get()
    if met is not None and name not in met:
        met.append(name)


@contextmanager
def collecting() -> Iterator[list[str]]:
    """Yield a list that gets the names of the unreadable objects that this thread meets in the block."""
    met: list[str] = []
    token = _met.set(met)
    try:
        yield met
    finally:
        _met.reset(token)
        for name in met:
            note(name)  # for an enclosing block


def name_of(obj: Obj) -> str:
    """Return a name such as `Pod default/web`."""
    metadata = obj.get("metadata") or {}
    key = "/".join(filter(None, (metadata.get("namespace"), metadata.get("name"))))
    return f"{obj.get('kind', 'object')} {key}"


def format_error(error: Exception) -> str:
    """Format an exception on one line, with its source location: `KeyError: 'spec' (deployment.py:97)`."""
    location = _location(error)
    place = f" ({location})" if location else ""
    return f"{type(error).__name__}: {' '.join(str(error).split())}"[: ERROR_MAX - len(place)] + place


def _location(error: Exception) -> str:
    frames = list(traceback.walk_tb(error.__traceback__))
    if not frames:
        return ""
    frame, line = frames[-1]
    return f"{Path(frame.f_code.co_filename).name}:{line}"
