"""Says how the cluster has reacted to the student's last write: it replaced the object, or undid or ignored the change."""

from core.analysis.readmodel.history import Version
from core.analysis.references.model import Address
from core.lib.kube.conditions import is_disrupted
from core.lib.kube.objects import Obj, controller_of, is_deleting, key_of
from core.lib.kube.pods import is_mirror, workload_of
from core.lib.language import noted
from core.teaching.attribution.teacher_writes import SYSTEM
from core.teaching.expressions.cel_context import CelContext
from core.teaching.goals.advice.changes import Write, as_settings
from core.web.dashboard.history.diffs import diff_of

CREATED_AGAIN = noted("You deleted the {kind} {name}, and the {found} {target} created it again.")
REPLACED = noted("You deleted the {kind} {name}, and the {found} {target} created {verbatim} in its place.")
BACK = noted("You deleted the {kind} {name}, and the cluster created it again.")
MIRRORED = noted("You deleted the Pod {name}, but that object only mirrors a static Pod. The kubelet created it again.")
GONE = noted("You deleted the {kind} {name}, and nothing has created it again.")
ORPHANED = noted("You deleted the {kind} {name}, but the {found} {target} that it created still exists.")
REVERTED = noted("You set “{verbatim}” in the {kind} {name}, but {target} has changed that to “{found}”.")
ONLY_POD = noted("You changed only the Pod {name}. The template of the {kind} {target} is unchanged.")
RELEASED = noted("The Pod {name} no longer matches the selector of the {kind} {target}, and now runs without an owner.")
RESTARTED = noted("A restart replaces the Pods of the {kind} {name} with new ones from the same template.")
DEPENDENTS = ("replicasets.apps", "jobs.batch", "pods")


def reaction(context: CelContext, write: Write, *, is_visitor: bool) -> str:
    """Return a `noted` sentence, or "" if the write has simply taken effect."""
    if write.is_deletion:
        return _after_deletion(context, write) if write.old else ""
    current = context.view.objects.get(*write.address)
    if not (current and write.old and write.new):
        return ""
    context.inputs.resources.add(write.address[0])
    return _reverted(write, current, is_visitor) or _pod_change(write, current) or _restart(write, current)


def _after_deletion(context: CelContext, write: Write) -> str:
    old, (resource, _, name) = write.old or {}, write.address
    if is_disrupted(write.new or old):  # a drain has evicted it
        return ""
    words, owner = {"kind": old["kind"], "name": name}, controller_of(old) or {}
    later = [each for each in context.list_objects(resource) if each["metadata"]["uid"] != old["metadata"]["uid"]]
    owned = {"found": owner.get("kind"), "target": owner.get("name")}
    if again := next((each for each in later if key_of(each) == key_of(old)), None):
        if is_mirror(again):
            return MIRRORED.format(name=name)
        return CREATED_AGAIN.format(**words, **owned) if owner else BACK.format(**words)
    siblings = [each for each in later if owner and (controller_of(each) or {}).get("uid") == owner["uid"]]
    newest = max(siblings, key=lambda each: each["metadata"]["creationTimestamp"], default=None)
    if newest and _created(context, (resource, *key_of(newest))) > write.revision:
        return REPLACED.format(verbatim=key_of(newest).name, **words, **owned)
    if context.view.objects.get(*write.address):
        return ""
    if orphan := _orphan(context, write):
        return ORPHANED.format(found=orphan["kind"], target=key_of(orphan).name, **words)
    return GONE.format(**words) if owner else ""


def _created(context: CelContext, address: Address) -> int:
    return next((version.created for version in context.view.versions(*address)), 0)


def _orphan(context: CelContext, write: Write) -> Obj | None:
    """Return a former dependent of an object that was deleted with `--cascade=orphan`."""
    if "orphan" not in (write.new or {}).get("metadata", {}).get("finalizers", ()):
        return None
    _, namespace, name = write.address
    objects = (each for resource in DEPENDENTS for each in context.list_objects(resource) if not controller_of(each))
    return next((each for each in objects if str(key_of(each)).startswith(f"{namespace}/{name}-")), None)


def _reverted(write: Write, current: Obj, is_visitor: bool) -> str:
    resource, _, name = write.address
    own = write.fields(is_visitor=is_visitor)
    for path, _, value in diff_of(resource, write.new, current, is_visitor):
        if path in own and value is not None and (author := _author(write, path)).startswith(SYSTEM):
            words = {"kind": current["kind"], "name": name, "target": author.rpartition(":")[2]}
            return REVERTED.format(verbatim=as_settings({path: own[path]}), found=value, **words)
    return ""


def _author(write: Write, path: str) -> str:
    """Return who has first changed a field after the write."""

    def differs(version: Version) -> bool:
        return any(each[0] == path for each in diff_of(write.address[0], write.new, version.obj or {}, False))

    return next((version.actor for version in write.later if differs(version)), "")


def _restart(write: Write, current: Obj) -> str:
    paths = [path for path, _, _ in diff_of(write.address[0], write.old, write.new, False) if path.startswith("spec.")]
    is_restart = paths and all(path.endswith("/restartedAt") for path in paths)
    return RESTARTED.format(kind=current["kind"], name=write.address[2]) if is_restart else ""


def _pod_change(write: Write, current: Obj) -> str:
    old = write.old or {}
    if old["kind"] != "Pod" or not controller_of(old) or is_mirror(old) or is_deleting(current):
        return ""
    kind, _, owner = workload_of(old).split("/", 2)
    words = {"name": key_of(old).name, "kind": kind, "target": owner}
    if not controller_of(current):
        return RELEASED.format(**words)
    is_edited = any(path.startswith(("spec.containers", "metadata.labels")) for path in write.fields(is_visitor=False))
    return ONLY_POD.format(**words) if is_edited else ""
