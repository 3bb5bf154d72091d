"""Says what became of an object or a file that a step needs and that does not exist."""

import posixpath
import re
from collections.abc import Sequence
from typing import NamedTuple

from core.analysis.references.model import Address
from core.lib.kube.objects import Obj, controller_of, is_deleting, key_of
from core.lib.kube.resources import WORKLOADS
from core.lib.language import noted, translate_noted
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE, Tree
from core.teaching.expressions.cel_context import CelContext
from core.teaching.goals.advice.spelling import is_misspelling
from core.teaching.goals.advice.targets import Target

OTHER_NAMESPACE = noted("The {kind} {name} is in the namespace {found}, but this goal needs it in {target}.")
OTHER_NAME = noted("The {kind} {name} does not exist, but {found} does. Check the name.")
OTHER_KIND = noted("The object {name} is a {found}, but this goal needs a {kind}.")
WRONG_NAMESPACE = noted("The {kind} {name} is in the namespace {found}, which does not meet this goal.")
WRONG_KIND = noted("The object {name} is a {found}, which does not meet this goal.")
OTHER_OBJECT = noted("You changed the {kind} {found}, but this goal is about {name}.")
OTHER_CHANGED = noted("You changed the {kind} {found}, but this goal is about the {target} {name}.")
NOT_STATIC = noted(
    "You created the Pod {found} through the API server, so it is an ordinary Pod, and not a static one."
)
OTHER_DELETED = noted("You deleted the {kind} {found}, but this goal is about the {target} {name}.")
BARE_POD = noted("You created the Pod {found} directly, so no controller manages it. There is no {target} {name}.")
CREATED_OTHER = noted("You created the {kind} {found}, but there is no {target} {name}.")
CREATED_IN_VAIN = noted("You created the {kind} {found}, but this goal is about another kind of object.")
RBAC = ".rbac.authorization.k8s.io"
SIMILAR_KINDS = (
    ("pods", *WORKLOADS),
    ("configmaps", "secrets"),
    ("persistentvolumeclaims", "persistentvolumes"),
    (f"roles{RBAC}", f"clusterroles{RBAC}"),
    (f"rolebindings{RBAC}", f"clusterrolebindings{RBAC}"),
)


class Advice(NamedTuple):
    """A `noted` sentence, and the words of the goal that it reveals. `is_mistake` means that waiting does not help.

    Until the lesson states the value `expected`, the student gets the sentence `fallback`, or nothing. `subject` is the
    object that the sentence describes, and `is_status` means that it reports only that object's status.
    """

    text: str
    reveals: tuple[str, ...] = ()
    is_mistake: bool = True
    expected: str = ""
    fallback: str = ""
    subject: Address | None = None
    is_status: bool = False

    def limited_to(self, lesson: str) -> Advice | None:
        """Return the advice for a student who has read `lesson`."""
        values = filter(None, map(str.strip, re.split(r"[…|≥≤<>=,\[\]]", self.expected)))
        if all(is_stated(each, lesson) for each in values):
            return self
        return self._replace(text=self.fallback) if self.fallback else None

    def is_stated_in(self, text: str) -> bool:
        """Return whether a text has all the words that this advice reveals."""
        return all(is_stated(word, text) for word in self.reveals)


def joined(parts: Sequence[Advice]) -> Advice | None:
    """Combine sentences. No message matches several of them, so they are translated now."""
    if len(parts) < 2:
        return next(iter(parts), None)
    reveals = tuple(word for each in parts for word in each.reveals)
    return Advice(
        " ".join(translate_noted(each.text) for each in parts), reveals, any(each.is_mistake for each in parts)
    )


def is_stated(value: str, text: str) -> bool:
    """Return whether a text has a value as a whole word. A part of a version number is none."""
    return bool(re.search(rf"(?i)(?<![\w-])(?<!\d\.){re.escape(value)}(?![\w-]|\.\d)", text))


def find(context: CelContext, target: Target) -> Obj | None:
    """Return the target. For the Pods of a workload, return one of them, or else the workload."""
    resources = SIMILAR_KINDS[0] if target.is_owner else (target.resource,)
    found = (obj for each in resources for obj in context.list_objects(each) if target.names((each, *key_of(obj))))
    return next(found, None)


def mistaken_object(context: CelContext, target: Target, strays: Sequence[Address]) -> Advice | None:
    """Describe what the student created in place of the target. `strays` are their objects that no goal names."""
    similar = next((each for each in SIMILAR_KINDS if target.resource in each), (target.resource,))
    context.inputs.resources.update(similar)
    for resource, namespace, name in strays:
        if resource not in similar or (obj := context.view.objects.get(resource, namespace, name)) is None:
            continue
        kind = obj["kind"]
        if target.names((resource, "", name)):
            text = OTHER_NAMESPACE.format(kind=kind, name=name, found=namespace, target=target.namespace)
            if target.namespace == "default":
                return Advice(text, (name,))
            fallback = WRONG_NAMESPACE.format(kind=kind, name=name, found=namespace)
            return Advice(text, (name, target.namespace), expected=target.namespace, fallback=fallback)
        if target.names((resource, "", target.name)) and is_misspelling(name, target.name):
            return Advice(
                OTHER_NAME.format(kind=kind, name=target.name, found=name), (target.name,), expected=target.name
            )
        if name == target.name and not target.is_owner:
            expected = context.view.registry.by_name[target.resource].kind
            text = OTHER_KIND.format(kind=expected, name=name, found=kind)
            return Advice(text, (name, expected), expected=expected, fallback=WRONG_KIND.format(name=name, found=kind))
    return None


def created_instead(context: CelContext, target: Target, strays: Sequence[Address]) -> Advice | None:
    """Report an object of the target's kind that the student has created in this step, whatever its name."""
    for address in (each for each in strays if each[0] == target.resource):
        if obj := _new_object(context, address):
            words = {"kind": obj["kind"], "name": target.name, "found": address[2]}
            node = context.view.objects.get("nodes", "", target.name.removeprefix(f"{address[2]}-"))
            sentence = NOT_STATIC if node and obj["kind"] == "Pod" else OTHER_NAME
            return Advice(sentence.format(**words), (obj["kind"], target.name), False, target.name)
    return None


def created_other_kind(context: CelContext, target: Target, strays: Sequence[Address]) -> Advice | None:
    """Report a new object of a kind that is similar to the target's, whatever its name."""
    similar = next((each for each in SIMILAR_KINDS if target.resource in each and not target.is_owner), ())
    for address in (each for each in strays if each[0] in similar and each[0] != target.resource):
        if obj := _new_object(context, address):
            expected = context.view.registry.by_name[target.resource].kind
            words = {"kind": obj["kind"], "found": address[2], "target": expected, "name": target.name}
            text = (BARE_POD if obj["kind"] == "Pod" else CREATED_OTHER).format(**words)
            reveals = expected, target.name
            return Advice(text, reveals, False, ",".join(reveals), CREATED_IN_VAIN.format(**words))
    return None


def _new_object(context: CelContext, address: Address) -> Obj | None:
    """Return an object if it was created in this step, and has no controller."""
    obj, versions = context.view.objects.get(*address), context.view.versions(*address)
    is_new = versions and versions[0].created > context.since.revision
    return obj if obj and is_new and not controller_of(obj) else None


def other_object(
    context: CelContext, targets: Sequence[Target], strays: Sequence[Address], *, of_any_kind: bool
) -> Advice | None:
    """Report that the student has written another object than a target. Unless `of_any_kind`, its kind must be similar."""
    rows = context.view.registry.by_name
    for target in (each for each in targets if each.resource in rows and not each.is_owner and find(context, each)):
        similar = next((each for each in SIMILAR_KINDS if target.resource in each), (target.resource,))
        for resource, namespace, name in (each for each in strays if each[0] in (rows if of_any_kind else similar)):
            obj = context.view.objects.get(resource, namespace, name)
            is_deleted = obj is None or is_deleting(obj)
            is_other = (resource, name) != (target.resource, target.name)
            if is_other and (of_any_kind or is_deleted == target.is_to_delete):
                words = {"kind": rows[resource].kind, "found": name, "target": rows[target.resource].kind}
                text = (OTHER_DELETED if is_deleted else OTHER_CHANGED).format(name=target.name, **words)
                return Advice(text, (target.name,), False, target.name)
    return None


def deletion(context: CelContext, target: Target) -> tuple[str, int]:
    """Return the resource of a target that does not exist, and the revision of its deletion, or 0."""
    for resource in WORKLOADS[:3] if target.is_owner else (target.resource,):
        row = context.view.registry.by_name[resource]
        namespace = (target.namespace or "default") if row.namespaced else ""
        if (versions := context.view.versions(resource, namespace, target.name)) and versions[0].value is None:
            return resource, versions[0].revision
    return target.resource, 0


def similar_file(files: Tree, path: str) -> str:
    """Return a file that differs from `path` in its directory, its extension or its spelling, or ""."""
    for other in sorted(to_text(each) for each, inode in files.items() if inode.kind == FILE):
        has_name = posixpath.basename(other) == posixpath.basename(path)
        has_stem = posixpath.splitext(other)[0] == posixpath.splitext(path)[0]
        if has_name or has_stem or is_misspelling(other, path):
            return other
    return ""
