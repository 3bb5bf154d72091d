"""Says what became of an object or a file that a step needs and that does not exist."""

import posixpath
import re
from collections.abc import Sequence
from typing import NamedTuple

from core.analysis.references.model import Address
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import WORKLOADS
from core.lib.language import noted
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE, Tree
from core.teaching.labs.advice.spelling import is_misspelling
from core.teaching.labs.advice.targets import Target
from core.teaching.labs.cel_context import CelContext

OTHER_NAMESPACE = noted("The {kind} {name} is in the namespace {found}, but this goal needs it in {target}.")
OTHER_NAME = noted("The {kind} {name} does not exist, but {found} does. Check the name.")
OTHER_KIND = noted("The object {name} is a {found}, but this goal needs a {kind}.")
WRONG_NAMESPACE = noted("The {kind} {name} is in the namespace {found}, which does not meet this goal.")
WRONG_KIND = noted("The object {name} is a {found}, which does not meet this goal.")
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

    Until the lesson states the value `expected`, the student gets the sentence `fallback`, or nothing.
    """

    text: str
    reveals: tuple[str, ...] = ()
    is_mistake: bool = True
    expected: str = ""
    fallback: str = ""

    def limited_to(self, lesson: str) -> "Advice | None":
        """Return the advice for a student who has read `lesson`."""
        values = filter(None, map(str.strip, re.split(r"[…|≥≤<>=,\[\]]", self.expected)))
        if all(is_stated(each, lesson) for each in values):
            return self
        return self._replace(text=self.fallback) if self.fallback else None

    def is_stated_in(self, text: str) -> bool:
        """Return whether a text has all the words that this advice reveals."""
        return all(is_stated(word, text) for word in self.reveals)


def is_stated(value: str, text: str) -> bool:
    """Return whether a text has a value as a whole word."""
    return bool(re.search(rf"(?i)(?<![\w-]){re.escape(value)}(?![\w-])", text))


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
