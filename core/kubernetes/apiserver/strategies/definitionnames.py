"""Decides which names of a CustomResourceDefinition are accepted, and whether it is established. Pure functions.

Within an API group, a name belongs to the definition that it was first accepted for.
Reference: apiextensions-apiserver `pkg/controller/status`, `pkg/controller/establish`, `pkg/controller/apiapproval`.
"""

from collections.abc import Iterable

from core.lib.apimachinery.validation.definitions import APPROVAL
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.customresources import has_condition
from core.lib.kube.objects import Obj, annotations_of

NAMES = (
    ("plural", "PluralConflict"),
    ("singular", "SingularConflict"),
    ("shortNames", "ShortNamesConflict"),
    ("kind", "KindConflict"),
    ("listKind", "ListKindConflict"),
)
KINDS = ("kind", "listKind")
"""Kinds conflict only with kinds, and the other names only with each other."""
Names = set[tuple[bool, str]]
"""Whether a name is a kind, and the name."""

APPROVED = "KubernetesAPIApprovalPolicyConformant"


def names_in_use(definitions: Iterable[Obj]) -> Names:
    """Return the accepted names of these definitions."""
    return {
        (field in KINDS, name)
        for definition in definitions
        for field, _ in NAMES
        for name in _names(definition["status"].get("acceptedNames") or {}, field)
    }


def status_of(definition: Obj, taken: Names, now: str) -> Obj:
    """Return the definition's status with its accepted names and conditions. `taken` are those of its group."""
    status = definition.get("status") or {}
    accepted, conflict = _accept(definition["spec"]["names"], status.get("acceptedNames") or {}, taken)
    wanted = [("NamesAccepted", *(("False", *conflict) if conflict else ("True", "NoConflicts", "no conflicts found")))]
    if not conflict:
        wanted.append(("Established", "True", "InitialNamesAccepted", "the initial names have been accepted"))
    elif not has_condition(definition, "Established"):
        wanted.append(("Established", "False", "NotAccepted", "not all names are accepted"))
    if approval := _approval(definition):
        wanted.insert(0, (APPROVED, *approval))
    conditions = status.get("conditions")
    for kind, value, reason, message in wanted:
        conditions = with_condition(conditions, new_condition(kind, value, now, reason, message))
    return status | {"acceptedNames": accepted, "conditions": conditions}


def _accept(requested: Obj, before: Obj, taken: Names) -> tuple[Obj, tuple[str, str] | None]:
    """Return the accepted names, and the reason and message of the last conflict."""
    accepted, conflict = dict(before), None
    for field, reason in NAMES:
        new = [name for name in _names(requested, field) if name not in _names(before, field)]
        errors = [f'"{name}" is already in use' for name in new if (field in KINDS, name) in taken]
        if errors:
            conflict = reason, errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]"
        else:
            accepted[field] = requested.get(field)
    accepted["categories"] = requested.get("categories")
    return {"plural": "", "kind": ""} | {field: value for field, value in accepted.items() if value}, conflict


def _names(names: Obj, field: str) -> list[str]:
    value = names.get(field) or []
    return [value] if isinstance(value, str) else value


def _approval(definition: Obj) -> tuple[str, str, str] | None:
    """Return the status, reason and message of the condition that a definition in a group of Kubernetes gets."""
    approval = annotations_of(definition).get(APPROVAL)
    if not approval or not f".{definition['spec']['group']}".endswith((".k8s.io", ".kubernetes.io")):
        return None
    if approval.startswith("unapproved"):
        return "False", "UnapprovedAnnotation", f'not approved: "{approval}"'
    return "True", "ApprovedAnnotation", f"approved in {approval}"
