"""Reads and describes the student's last write to an object, and the changes that need a new object."""

import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from core.analysis.readmodel.history import Version
from core.analysis.references.model import Address
from core.lib.apimachinery.defaults import apply_defaults
from core.lib.kube.objects import Obj, clone, controller_of, is_deleting, key_of
from core.lib.kube.resources import REGISTRY
from core.lib.language import noted
from core.teaching.attribution.authors import last_student_write
from core.teaching.expressions.cel_context import CelContext
from core.teaching.goals.advice.differences import Path, as_text
from core.teaching.goals.advice.near_misses import Advice, is_stated
from core.terminal.kubectl.field_diff import differences
from core.web.dashboard.history.diffs import diff_of

FIELDS_MAX = 2
COMPARED_MAX = 20  # fields that are tested for a default
INDEX = re.compile(r"\[\d+\]")
BOOKKEEPING = re.compile(
    r"status\b|metadata\.(?!labels|annotations|finalizers)|.*kubernetes\.io/(restartedAt|revision)"
)
LAST_SET = noted("You last set “{verbatim}” in the {kind} {name}.")
IN_NAMESPACE = noted("{reason} You made that change in the namespace {found}.")
ELSEWHERE = noted("You wrote the {kind} {name} in the namespace {found}.")
RECREATE = noted("{reason} To change this, delete the object and create it again. Delete it with: {verbatim}")
OUTDATED = noted("The {kind} {name} is older than your change to the template of {target}, and keeps its old settings.")
IMMUTABLE = re.compile(
    r"Pod\.spec\.(?!tolerations|activeDeadline|schedulingGates|\w*ontainers\.image$)"
    r"|PersistentVolumeClaim\.spec\.(?!resources|volumeAttr)"
    r"|Job\.spec\.(template|completion)|(Job|Deployment|\w+Set)\.spec\.selector|\w*RoleBinding\.roleRef"
)


class Write(NamedTuple):
    """`old` is None for a new object, and `new` for a removed one. `later` has the following versions, oldest first."""

    address: Address
    revision: int
    actor: str
    old: Obj | None
    new: Obj | None
    later: Sequence[Version]

    @property
    def is_deletion(self) -> bool:
        """Whether it removed the object, or marked it for deletion."""
        return self.new is None or (is_deleting(self.new) and not (self.old and is_deleting(self.old)))

    def fields(self, *, is_visitor: bool) -> dict[str, str]:
        """Return the fields that it set or, if there are none, those that it removed. They include defaults."""
        new = self.new or {}
        diff = diff_of(self.address[0], self.old or {}, new if self.old else {"spec": new.get("spec")}, is_visitor)
        values = {path: value for path, _, value in diff if not BOOKKEEPING.match(path)}
        kept = {path: value for path, value in values.items() if value not in (None, "{}", "[]")}
        return kept or {path: "null" for path, value in values.items() if value is None}


def last_write(context: CelContext, address: Address) -> Write | None:
    """Return the student's last write to an object in this step, unless the history has lost it."""
    revision = last_student_write(context.view.cluster, context.since.revision, address)
    versions = context.view.versions(*address)
    place = next((place for place, each in enumerate(versions) if each.revision == revision), None)
    if place is None:
        return None
    own, earlier = versions[place], versions[place + 1 : place + 2]
    old = earlier[0].obj if earlier and (own.value is None or own.version > 1) else None
    return Write(address, revision, own.actor, old, own.obj, versions[:place][::-1])


def last_change(context: CelContext, write: Write, goal: str, lesson: str, *, is_visitor: bool) -> Advice | None:
    """Report the fields that the student has set, or only those that the expression `goal` reads."""
    resource, namespace, name = write.address
    written = {} if write.is_deletion else write.fields(is_visitor=is_visitor)
    fields = _chosen(write, _read_by(goal, written)) or (_chosen(write, written) if write.old else {})
    words = {"kind": context.view.registry.by_name[resource].kind, "name": name, "found": namespace}
    text = LAST_SET.format(verbatim=as_settings(fields), **words) if fields else ""
    if namespace not in ("", context.namespace or "default") and not is_stated(namespace, lesson):
        text = IN_NAMESPACE.format(reason=text, found=namespace) if text else ELSEWHERE.format(**words)
    return Advice(text, (name, *(path.rpartition(".")[2] for path in _read_by(goal, fields))), False) if text else None


def as_settings(fields: dict[str, str]) -> str:
    """Return the first fields with their values, on one line."""
    settings = [f"{INDEX.sub('', path.rpartition('spec.')[2])}: {value}" for path, value in fields.items()]
    return as_text(settings[:FIELDS_MAX])


def _chosen(write: Write, fields: dict[str, str]) -> dict[str, str]:
    """Leave out the new fields that the API server would fill in with the same value."""
    resource, new = write.address[0], write.new or {}
    if resource not in REGISTRY:
        return fields
    candidates = list(fields)[:COMPARED_MAX]
    replaced = {path for path, old, _ in diff_of(resource, write.old or {}, new, False) if old is not None}
    bare, keys = clone(new), set(re.findall(r"\w+", " ".join(candidates)))
    for owner in _maps_in(bare.get("spec")):
        for key in sorted(keys & owner.keys()):
            if _is_default(resource, bare, owner, key):
                del owner[key]
    defaults = {path for path, old, _ in diff_of(resource, bare, new, False) if old is None} - replaced
    return {path: fields[path] for path in candidates if path not in defaults}


def _is_default(resource: str, obj: Obj, owner: Obj, key: str) -> bool:
    """`owner` is a map in `obj`."""
    complete = clone(obj)
    value = owner.pop(key)
    reduced = clone(obj)
    owner[key] = value
    try:
        apply_defaults(REGISTRY[resource], complete)
        apply_defaults(REGISTRY[resource], reduced)
    except LookupError, TypeError:  # the field is required
        return False
    return complete == reduced


def _maps_in(value: Any) -> Iterator[Obj]:
    if isinstance(value, dict):
        yield value
    for each in list(value.values()) if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from _maps_in(each)


def _read_by(goal: str, fields: dict[str, str]) -> dict[str, str]:
    keys = set(re.findall(r"\.\??(\w+)", goal)) - {"name"}
    return {path: value for path, value in fields.items() if path.rpartition(".")[2] in keys}


def with_remedy(text: str, obj: Obj, path: Path) -> str:
    """Add the command that deletes an object whose field at `path` is immutable."""
    if not obj or controller_of(obj) or not IMMUTABLE.match(".".join((obj["kind"], *path))):
        return text
    namespace, name = key_of(obj)
    flag = "" if namespace in ("", "default") else f" -n {namespace}"
    return RECREATE.format(reason=text, verbatim=f"kubectl delete {obj['kind'].lower()} {name}{flag}")


def outdated(obj: Obj, owner: Obj, path: Path) -> Advice | None:
    """Report that the owner's template has another value at `path`. Admission can extend a list, so lists do not count."""
    template = owner["spec"].get("jobTemplate") or owner["spec"].get("template", {})
    for field, old, new in differences(obj["spec"], template.get("spec")):
        if field.rpartition(".")[2] in path and new is not None and not isinstance(old, list):
            return Advice(
                OUTDATED.format(kind=obj["kind"], name=key_of(obj).name, target=key_of(owner).name), path[-1:], False
            )
    return None
