"""Describes the student's last change to an object, and the changes that need a new object."""

import re

from core.analysis.references.model import Address
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.language import noted
from core.teaching.labs.advice.differences import Path, as_text
from core.teaching.labs.advice.near_misses import Advice
from core.teaching.labs.attribution import last_student_write
from core.teaching.labs.cel_context import CelContext
from core.terminal.kubectl.field_diff import differences
from core.web.dashboard.history.diffs import Diff, diff_of, diffs_of

FIELDS_MAX = 2
INDEX = re.compile(r"\[\d+\]")
LAST_SET = noted("You last set “{verbatim}” in the {kind} {name}. This goal is still open.")
LAST_WRITE = noted("You created or changed the {kind} {name}. This goal is still open.")
LAST_DELETED = noted("You deleted the {kind} {name}. This goal is still open.")
IN_NAMESPACE = noted("{reason} You made that change in the namespace {found}.")
RECREATE = noted("{reason} To change this, delete the object and create it again. Delete it with: {verbatim}")
OUTDATED = noted("The {kind} {name} is older than your change to the template of {target}, and keeps its old settings.")
IMMUTABLE = re.compile(
    r"Pod\.spec\.(?!tolerations|activeDeadline|schedulingGates)|PersistentVolumeClaim\.spec\.(?!resources|volumeAttr)"
    r"|Job\.spec\.(template|completion)|(Job|Deployment|\w+Set)\.spec\.selector|\w*RoleBinding\.roleRef"
)


def last_change(context: CelContext, address: Address, goal: str, *, is_visitor: bool) -> Advice:
    """Report the fields of the student's last write, or only those that the expression `goal` reads."""
    resource, namespace, name = address
    cluster, obj = context.view.cluster, context.view.objects.get(*address)
    revision = last_student_write(cluster, context.since.revision, address)
    fields: dict[str, str] = {}
    if obj is None or cluster.revisions.filter(revision=revision, value__isnull=True).exists():
        sentence = LAST_DELETED
    else:
        update = diffs_of(cluster, [revision], is_shared=is_visitor).get(str(revision))
        if update is None:
            fields = _read_by(goal, _fields(diff_of(resource, {}, {"spec": obj.get("spec")}, is_visitor)))
        else:
            fields = _read_by(goal, _fields(update)) or _fields(update)
        sentence = LAST_SET if fields else LAST_WRITE
    settings = [f"{INDEX.sub('', path.rpartition('spec.')[2])}: {value}" for path, value in fields.items()]
    kind = context.view.registry.by_name[resource].kind
    text = sentence.format(verbatim=as_text(settings[:FIELDS_MAX]), kind=kind, name=name)
    if namespace not in ("", context.namespace or "default"):
        text = IN_NAMESPACE.format(reason=text, found=namespace)
    return Advice(text, (name, *(path.rpartition(".")[2] for path in _read_by(goal, fields))), False)


def _fields(diff: Diff) -> dict[str, str]:
    """Return the fields that were set or, if there are none, those that were removed."""
    values = {path: value for path, _, value in diff if path != "metadata.generation"}
    return {path: value for path, value in values.items() if value is not None} or dict.fromkeys(values, "null")


def _read_by(goal: str, fields: dict[str, str]) -> dict[str, str]:
    keys = set(re.findall(r"\.\??(\w+)", goal)) - {"name"}
    return {path: value for path, value in fields.items() if path.rpartition(".")[2] in keys}


def with_remedy(text: str, obj: Obj, path: Path) -> str:
    """Add the command that deletes an object whose field at `path` is immutable, or is a bare Pod's image."""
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
