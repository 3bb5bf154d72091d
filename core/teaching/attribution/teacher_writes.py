"""Which writes are due to an instructor, and what the objects would be without them. Pure.

A client's write records its sender in its cause, and a component's write names the revision that it reacted to. A
component's write belongs to whoever started that chain. It also belongs to the instructor if it concerns a node or a Pod
under an instructor's fault, or an object that the instructor affected last.

A field that the instructor set keeps its earlier value until the student changes it. Status and dependent objects keep
theirs until the student next affects the workload, because the student's action applies to the Pods that really exist.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from math import inf
from typing import Any, NamedTuple

from core.lib.kube.objects import Obj, controller_of, is_deleting
from core.lib.kube.pods import is_ready
from core.lib.kube.podsummary import summary
from core.lib.kube.requests import BY_CLIENT, BY_INSTRUCTOR, NODE
from core.teaching.attribution.teacher_faults import SERVICE, Override, TeacherFaults, places_of

SYSTEM = "system:"  # the prefix of every component's user name
MISSING: Any = object()

Name = tuple[str, str, str]
"""The kind or resource of an object, its namespace and its name."""


class Write(NamedTuple):
    """One revision. `old` is None for a creation, and `new` for a deletion."""

    revision: int
    time: float
    resource: str
    actor: str
    cause: int
    old: Obj | None
    new: Obj | None

    @property
    def obj(self) -> Obj:
        """The newest version that exists."""
        return self.new or self.old or {"metadata": {}}

    @property
    def name(self) -> Name:
        """The resource, namespace and name of the object."""
        metadata = self.obj["metadata"]
        return self.resource, metadata.get("namespace", ""), metadata.get("name", "")


class Origin(NamedTuple):
    """The action that a write follows from."""

    is_teachers: bool
    time: float


def is_client(actor: str, cause: int) -> bool:
    """Return whether a person sent a write, under whatever user name."""
    return cause in (BY_CLIENT, BY_INSTRUCTOR) or not actor.startswith(SYSTEM)


@dataclass(slots=True)
class TeacherWrites:
    """The writes that are due to the instructor. Build it with `of`.

    revisions  their numbers
    direct     those that the instructor sent, oldest first
    own        the objects that they changed, as the student left them; None if the object did not exist
    edited     the objects without a controller that the instructor wrote directly
    """

    revisions: set[int] = field(default_factory=set)
    direct: list[Write] = field(default_factory=list)
    own: dict[Name, Obj | None] = field(default_factory=dict)
    edited: set[Name] = field(default_factory=set)
    _frozen: dict[Name, tuple[Name, float]] = field(default_factory=dict)  # the workload, and when it was affected
    _origins: dict[int, Origin] = field(default_factory=dict)
    _student_touched: dict[Name, float] = field(default_factory=dict)
    _controllers: dict[Name, Name] = field(default_factory=dict)

    @classmethod
    def of(cls, writes: Iterable[Write], faults: TeacherFaults, owners: Iterable[Obj] = ()) -> TeacherWrites:
        """Read writes, oldest first. `owners` are objects that control Pods, and may have a controller themselves."""
        result = cls()
        for owner in owners:
            result._workload_of(owner)
        overrides = [each for each in faults.overrides if each.causes_writes and each.is_outage]
        for write in writes:
            result._add(write, result._origin_of(write, overrides, faults.student_times))
        return result

    def objects(self, resource: str, real: Iterable[Obj]) -> list[Obj]:
        """Return the objects of a resource as the student left them."""
        objects: dict[Name, Obj | None] = {
            (resource, obj["metadata"].get("namespace", ""), obj["metadata"]["name"]): obj for obj in real
        }
        for name, own in self.own.items():
            if name[0] == resource:
                objects[name] = own if name in self._frozen else _with_status(own, objects.get(name))
        return [obj for obj in objects.values() if obj is not None]

    def _origin_of(self, write: Write, overrides: Sequence[Override], student_times: Sequence[float]) -> Origin | None:
        if is_client(write.actor, write.cause):
            return Origin(write.cause == BY_INSTRUCTOR, write.time)
        origin = self._origins.get(write.cause)
        student_fault = max((time for time in student_times if time <= write.time), default=-inf)
        student_write = origin.time if origin and not origin.is_teachers else -inf
        for override in overrides:
            if student_write <= override.time and self._is_under(write, override, has_origin=origin is not None):
                return Origin(True, override.time)
        if origin is not None and origin.is_teachers and origin.time >= student_fault:
            return origin
        if write.name not in self._frozen:
            return origin
        affected = self._frozen[write.name][1]
        latest = max(student_fault, student_write)
        return Origin(False, latest) if latest > affected else Origin(True, affected)

    def _is_under(self, write: Write, override: Override, *, has_origin: bool) -> bool:
        """Whether a component's write concerns what an instructor's fault affects."""
        if not override.lasts_at(write.time) or write.time >= override.shared:
            return False
        places, (resource, namespace, name) = places_of(override.effect), write.name
        if any(place.startswith(SERVICE) for place in places):  # it reaches objects through metrics and probes
            return not has_origin and write.time <= override.acted and resource != "nodes"
        if resource == "nodes":
            return f"node/{name}" in places
        if resource != "pods" or self._student_touched.get(write.name, -inf) > override.time:
            return False
        if write.actor.startswith(NODE) and write.name in self._student_touched and _is_starting(write):
            return False
        return not places.isdisjoint((f"pod/{namespace}/{name}", f"node/{write.obj['spec'].get('nodeName')}"))

    def _add(self, write: Write, origin: Origin | None) -> None:
        name, workload = write.name, self._workload_of(write.obj)
        if origin is not None:
            self._origins[write.revision] = origin
        if origin is not None and origin.is_teachers:
            self.revisions.add(write.revision)
            self.own.setdefault(name, write.old)
            self._frozen[name] = workload, origin.time
            if write.cause == BY_INSTRUCTOR:
                self.direct.append(write)
                if controller_of(write.obj) is None:
                    self.edited.add(name)
            return
        is_edit = is_client(write.actor, write.cause) and _changes_more_than_metadata(write)
        if name in self.own:
            own = self.own[name]
            if write.old is None or write.new is None or (own is None and is_edit):
                self._forget(name)
            elif own is not None:
                self.own[name] = merge(own, write.old, write.new)
        if origin is None:
            return
        if is_edit or write.old is None:
            self._student_touched[name] = write.time
        if is_edit or write.old is None or write.new is None:
            self._release(lambda owner, _: owner == workload)
        elif not is_client(write.actor, write.cause) and name in self._frozen:
            self._release(lambda owner, affected: owner == workload and affected < origin.time)

    def _release(self, is_released: Callable[[Name, float], bool]) -> None:
        """Show the real status and dependent objects again."""
        for name in [name for name, frozen in self._frozen.items() if is_released(*frozen)]:
            del self._frozen[name]
            if name not in self.edited:
                del self.own[name]

    def _forget(self, name: Name) -> None:
        del self.own[name]
        self._frozen.pop(name, None)
        self.edited.discard(name)

    def _workload_of(self, obj: Obj) -> Name:
        """Return the object at the top of the chain of controllers, such as a Pod's Deployment."""
        namespace = obj["metadata"].get("namespace", "")
        name = obj.get("kind", ""), namespace, obj["metadata"].get("name", "")
        if (controller := controller_of(obj)) is None:
            return name
        self._controllers[name] = parent = controller["kind"], namespace, controller["name"]
        return self._controllers.get(parent, parent)


def merge(own: Any, old: Any, new: Any) -> Any:
    """Return `own` with the changes from `old` to `new`. Items of a list are matched by name, if they have one."""
    if old == new:
        return own
    if all(isinstance(each, dict) for each in (own, old, new)):
        merged = {key: merge(*(each.get(key, MISSING) for each in (own, old, new))) for key in own | new}
        return {key: value for key, value in merged.items() if value is not MISSING}
    if own is MISSING and isinstance(old, dict) and isinstance(new, dict):
        return merge({}, old, new)
    named = [_by_name(each) for each in (own, old, new)]
    return new if None in named else list(merge(*named).values())


def _by_name(items: Any) -> dict[str, Obj] | None:
    if not isinstance(items, list):
        return None
    named = {item["name"]: item for item in items if isinstance(item, dict) and isinstance(item.get("name"), str)}
    return named if len(named) == len(items) else None


def _changes_more_than_metadata(write: Write) -> bool:
    if write.old is None or write.new is None or is_deleting(write.new):
        return True
    return write.old | {"metadata": None} != write.new | {"metadata": None}


def _is_starting(write: Write) -> bool:
    """Whether a kubelet reports a Pod's progress toward being ready for the first time."""
    return write.old is not None and not is_ready(write.old) and not summary(write.obj).restarts


def _with_status(own: Obj | None, real: Obj | None) -> Obj | None:
    if own is None or real is None or "status" not in real:
        return own
    generation = {key: value for key, value in real["metadata"].items() if key == "generation"}
    return own | {"metadata": own["metadata"] | generation, "status": real["status"]}
