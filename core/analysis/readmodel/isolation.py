"""Runs a reader of the whole cluster again without the objects that it cannot read.

A view such as the Application view has too many loops to guard each. When it raises an exception, the traceback shows
which object it was reading. That object is first left out of lists, and if that does not help, out of look-ups too.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from enum import IntEnum
from functools import wraps
from typing import Concatenate, NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import Objects
from core.analysis.readmodel.tracebacks import dicts_in
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, key_of

ATTEMPTS_MAX = 40
VERIFIED_MAX = 8  # suspects; with more, each counts as unreadable without a test of its own
SIBLINGS_MAX = 3  # unreadable objects of one owner, from which its template counts as the cause
GAVE_UP = "cluster-viz has left out too many objects without avoiding this error"

Address = tuple[str, str, str]  # resource, namespace and name


class Absence(IntEnum):
    """Where an object is left out."""

    LISTS = 1
    EVERYWHERE = 2


class Suspect(NamedTuple):
    """An object that a reader was reading when it raised `error`."""

    obj: Obj
    error: Exception
    absence: Absence


Suspects = dict[Address, Suspect]


class ObjectsWithout:
    """The objects of a view, except the suspects."""

    def __init__(self, objects: Objects, suspects: Mapping[Address, Suspect]) -> None:
        self._objects, self._suspects = objects, suspects

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return one object."""
        suspect = self._suspects.get((resource, namespace, name))
        is_absent = suspect is not None and suspect.absence is Absence.EVERYWHERE
        return None if is_absent else self._objects.get(resource, namespace, name)

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        """Return the objects of a resource."""
        return [obj for obj in self._objects.all(resource, namespace) if (resource, *key_of(obj)) not in self._suspects]


def isolating[**P, T](reader: Callable[Concatenate[ClusterView, P], T]) -> Callable[Concatenate[ClusterView, P], T]:
    """Decorate a function that reads a view and has no side effect, so that it leaves out what it cannot read."""

    @wraps(reader)
    def isolated(view: ClusterView, *args: P.args, **kwargs: P.kwargs) -> T:
        try:
            return reader(view, *args, **kwargs)
        except Exception as error:
            return _read_again(view, lambda reduced: reader(reduced, *args, **kwargs), error)

    return isolated  # type: ignore[return-value]  # `view` is a keyword too, as in the reader


def _read_again[T](view: ClusterView, read: Callable[[ClusterView], T], first: Exception) -> T:
    """Raises `first` if no set of objects explains it."""
    unreadable.raise_unless_guarded(first)
    if GAVE_UP in getattr(first, "__notes__", ()):  # a reader that this one calls has used up the attempts
        raise first
    suspects: Suspects = {}
    error = first
    for _ in range(ATTEMPTS_MAX):
        if not _add_suspect(view, suspects, error):
            raise first
        try:
            result = read(_without(view, suspects))
        except unreadable.ControlFlow:  # such as "not found", about an object that exists
            raise first from None
        except Exception as later:
            unreadable.raise_unless_guarded(later)
            error = later
        else:
            return _verified(view, read, suspects, result)
    first.add_note(GAVE_UP)
    raise first


def _verified[T](view: ClusterView, read: Callable[[ClusterView], T], suspects: Suspects, result: T) -> T:
    """Put back each suspect that turns out to be readable, and report the others."""
    for address in list(suspects) if 1 < len(suspects) <= VERIFIED_MAX else ():
        others = {each: suspect for each, suspect in suspects.items() if each != address}
        try:
            result = read(_without(view, others))
        except unreadable.ControlFlow:
            continue
        except Exception as error:
            unreadable.raise_unless_guarded(error)
        else:
            suspects = others
    for suspect in suspects.values():
        unreadable.report(suspect.error, suspect.obj)
    return result


def _add_suspect(view: ClusterView, suspects: Suspects, error: Exception) -> bool:
    """Leave out the innermost object of the traceback that the reader can still see. Return whether there is one."""
    for address, obj in _objects_in(view, error):
        if address not in suspects:
            suspects[address] = Suspect(obj, error, Absence.LISTS)
            _add_siblings(view, suspects, address)
            return True
        if suspects[address].absence is Absence.LISTS:
            suspects[address] = suspects[address]._replace(absence=Absence.EVERYWHERE)
            return True
    return False


def _add_siblings(view: ClusterView, suspects: Suspects, address: Address) -> None:
    """Otherwise, each replica of a workload would take an attempt."""
    suspect = suspects[address]
    owners = _owners(suspect.obj)
    if not owners or sum(_owners(each.obj) == owners for each in suspects.values()) < SIBLINGS_MAX:
        return
    resource, namespace, _ = address
    for obj in (view.unfiltered or view).objects.all(resource, namespace):
        if _owners(obj) == owners:
            suspects.setdefault((resource, *key_of(obj)), suspect._replace(obj=obj))


def _owners(obj: Obj) -> object:
    """Use no helper of the readers, because it could be the one that fails."""
    return obj["metadata"].get("ownerReferences")


def _objects_in(view: ClusterView, error: Exception) -> Iterator[tuple[Address, Obj]]:
    """Yield the view's objects among the local variables of a traceback, from the innermost call outward."""
    original = view.unfiltered or view
    steps, step = [], error.__traceback__
    while step is not None:
        if step.tb_frame.f_globals is not globals():
            steps.append(step)
        step = step.tb_next
    for step in reversed(steps):
        for obj in dicts_in(step):
            if (address := address_in(view, obj)) and original.objects.get(*address):
                yield address, obj


def address_in(view: ClusterView, value: object) -> Address | None:
    """Return the address of a value that is a stored API object, or else None."""
    if not isinstance(value, dict) or not isinstance(value.get("metadata"), dict) or "uid" not in value["metadata"]:
        return None
    row = view.registry.find_by_kind(value.get("apiVersion", ""), value.get("kind", ""))
    return (row.stored_as or row.name, *key_of(value)) if row else None


def _without(view: ClusterView, suspects: Suspects) -> ClusterView:
    unfiltered = view.unfiltered and _without(view.unfiltered, suspects)
    return replace(view, objects=ObjectsWithout(view.objects, dict(suspects)), unfiltered=unfiltered)
