"""Finds a write that has put a setting into the wrong field, the wrong object or the wrong tool."""

import re

from core.lib.kube.objects import annotations_of, labels_of
from core.lib.kube.resources import WORKLOADS
from core.lib.language import noted
from core.teaching.goals.advice.changes import Write, as_settings

HELM_OWNER = "meta.helm.sh/release-name"
OWN_FIELD = re.compile(r"metadata\.(labels|annotations)(?!.*(cluster-viz\.dev|kubernetes\.io)/)")
ASKS_FOR_METADATA = re.compile(r"kubectl (label|annotate) (?!(pods?|po|nodes?|no)\b)|annotations")

OWN_METADATA = noted("The labels and annotations of the {kind} {name} itself affect neither its selector nor any Pod.")
AS_ANNOTATION = noted("You set “{verbatim}” as an annotation. An annotation is not a label, and no selector reads it.")
AS_LABEL = noted("You set “{verbatim}” as a label, but this goal reads an annotation.")
OTHER_OBJECT = noted("You set “{verbatim}” in the {kind} {name}, but this goal is about another object.")
BYPASSED_HELM = noted("You changed the {kind} {name} without Helm, so its release has no new revision.")


def in_other_metadata(write: Write, goal: str) -> str:
    """Report a key of the goal that the write has added as an annotation in place of a label, or the reverse."""
    old, new = write.old or {"metadata": {}}, write.new or {"metadata": {}}
    for read, own, other, sentence in (
        (annotations_of, "annotations", "labels", AS_ANNOTATION),
        (labels_of, "labels", "annotations", AS_LABEL),
    ):
        for key in sorted(read(new).keys() - read(old).keys()) if own not in goal else ():
            if re.search(rf"{other}\W{{1,3}}{re.escape(key)}\b", goal):
                return sentence.format(verbatim=key)
    return ""


def in_own_metadata(write: Write, requested: str) -> str:
    """Report a change to only the labels or annotations of a Service or a workload, unless the step asks for one."""
    old, new = write.old or {}, write.new or {}
    keeps_spec = write.address[0] in ("services", *WORKLOADS) and old.get("spec") == new.get("spec")
    is_changed = keeps_spec and any(map(OWN_FIELD.match, write.fields(is_visitor=False)))
    is_mistaken = is_changed and not ASKS_FOR_METADATA.search(requested)
    return OWN_METADATA.format(kind=new["kind"], name=write.address[2]) if is_mistaken else ""


def in_other_object(write: Write, goal: str, *, is_visitor: bool) -> str:
    """Report a value of the goal in an update of an object that the goal does not depend on."""
    if not (write.old and write.new) or write.is_deletion:
        return ""
    fields = {path: value for path, value in write.fields(is_visitor=is_visitor).items() if f"'{value}'" in goal}
    words = {"kind": write.new["kind"], "name": write.address[2]}
    return OTHER_OBJECT.format(verbatim=as_settings(fields), **words) if fields else ""


def without_helm(write: Write, goal: str) -> str:
    """Report a write to an object of a release to a goal that reads the release. Helm has not run in this step."""
    if write.old and HELM_OWNER in annotations_of(write.old) and re.search(r"helm\.(sh/)?release", goal):
        return BYPASSED_HELM.format(kind=write.old["kind"], name=write.address[2])
    return ""
