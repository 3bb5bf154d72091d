"""The guard that makes one object the unit of failure.

Code that reads many objects catches the exception of each, and passes it to `report`. If that returns, the caller marks
the object and continues with the others. Code that decides on access or hides Secrets must refuse instead of continuing.
"""

import logging
import traceback
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from itertools import chain, islice
from pathlib import Path

from core.lib.kube.objects import Obj
from core.lib.language import marked, tr, trn

logger = logging.getLogger(__name__)


MARK = marked("cluster-viz cannot read this object")
EXPLANATION = marked("cluster-viz cannot read this object. This is a gap in the simulator, not your mistake.")
STATUS = marked("simulator gap")  # where the mark does not fit
REASON = "SimulatorGap"  # of the Event
UNINDEXED = "\0unreadable"  # no field of an object has this value

NOTICES_MAX = 3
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
    last       the object on which a reader failed last
    """

    is_strict: bool = False
    logged: dict[str, set[str]] = field(default_factory=dict)
    count: int = 0
    last: str = ""


guard = Guard()
_met: ContextVar[dict[str, Obj] | None] = ContextVar("unreadable objects", default=None)
_mark: ContextVar[Callable[[Obj], None] | None] = ContextVar("marks an unreadable object", default=None)


def report(error: Exception, obj: Obj | str) -> None:
    """Log once that a reader has failed on an object, or on the object of that name.

    Raises `error` if it is a database error or control flow, or if the guard is strict.
    """
    raise_unless_guarded(error)
    name = obj if isinstance(obj, str) else name_of(obj)
    note(name, None if isinstance(obj, str) else obj)
    if (mark := _mark.get()) and not isinstance(obj, str):
        mark(obj)
    logged = guard.logged.setdefault(_location(error), set())
    if name not in logged and len(logged) < LOGGED_MAX:
        logged.add(name)
        logger.error("cluster-viz cannot read %r: %r", name, format_error(error))
        logger.debug("cluster-viz cannot read %r", name, exc_info=error)


def raise_unless_guarded(error: Exception) -> None:
    """Raise `error` if the guard is strict, or if the error is not about the object that was being read."""
    is_infrastructure = any(cls.__module__.startswith(INFRASTRUCTURE) for cls in type(error).__mro__)
    if guard.is_strict or is_infrastructure or isinstance(error, ControlFlow | MemoryError):
        raise error


def read_each[T](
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


def select(is_selected: Callable[[Obj], object], objects: Iterable[Obj]) -> list[Obj]:
    """Return the objects that pass a test. Leave out those for which it raises an exception."""
    selected = []
    for obj in objects:
        try:
            if is_selected(obj):
                selected.append(obj)
        except Exception as error:
            report(error, obj)
    return selected


def chain_each[T](read: Callable[[Obj], Iterable[T]], objects: Iterable[Obj]) -> Iterator[T]:
    """Yield the items of `read(obj)` for each object. An object for which that fails contributes none."""
    return chain.from_iterable(read_each(lambda obj: list(read(obj)), objects))


def fails(read: Callable[[], object]) -> bool:
    """Return whether `read` raises an exception. After a reader of two objects has failed, try one with a plain partner."""
    try:
        read()
    except Exception as error:
        raise_unless_guarded(error)
        return True
    return False


def index_values(index: Callable[[Obj], Iterable[str]], obj: Obj) -> list[str]:
    """Return the values under which an index has an object. An unreadable object is under `UNINDEXED`."""
    try:
        return list(index(obj))
    except Exception as error:
        report(error, obj)
        return [UNINDEXED]


def note(name: str, obj: Obj | None = None) -> None:
    """Record that a result lacks an object. Call it again whenever you take such a result from a cache."""
    guard.count += 1
    guard.last = name
    met = _met.get()
    if met is not None:
        met.setdefault(name, obj or {})


@contextmanager
def collecting() -> Iterator[dict[str, Obj]]:
    """Yield a dict that gets the unreadable objects that this thread meets in the block, by name.

    They have passed no filter for Secrets, so show only their names. One that was reported by its name is empty.
    """
    met: dict[str, Obj] = {}
    token = _met.set(met)
    try:
        yield met
    finally:
        _met.reset(token)
        for name, obj in met.items():
            note(name, obj)  # for an enclosing block


@contextmanager
def marking(mark: Callable[[Obj], None]) -> Iterator[None]:
    """Call `mark` for every report in the block, also for an object that is already logged."""
    token = _mark.set(mark)
    try:
        yield
    finally:
        _mark.reset(token)


def notices(names: Collection[str]) -> list[str]:
    """Return the translated lines that mark these objects."""
    lines = [f"{name}: {tr(EXPLANATION)}" for name in islice(names, NOTICES_MAX)]
    if len(names) > NOTICES_MAX:
        rest = len(names) - NOTICES_MAX
        lines.append(trn("It cannot read {count} more object.", "It cannot read {count} more objects.", rest))
    return lines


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
