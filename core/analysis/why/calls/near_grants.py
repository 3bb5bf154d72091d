"""The one field of a binding, a role or a Pod that keeps RBAC from allowing a request."""

from collections.abc import Sequence

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.bindings import ACCOUNTS, account_in, binding_field, misplaced_role, wrong_subject
from core.analysis.why.calls.misplaced_grants import (
    PRIVILEGED_SUBRESOURCES,
    READ_VERBS,
    bound_default,
    out_of_scope,
    with_own_grant,
)
from core.analysis.why.corrections.owners import pods_and_templates
from core.analysis.why.mismatches import editable_field, field_text, with_correction, wrong_field
from core.analysis.why.role_rules import mistake_clause, rule_mistakes
from core.analysis.why.view import View
from core.kubernetes.apiserver.access.authorization import BINDINGS, CLUSTER_BINDINGS, Rule, compiled, role_key
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.kubernetes.apiserver.access.near_misses import NearMiss, excluding_fields
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.language import marked, tr

PRIVILEGED_VERBS = frozenset({"bind", "escalate", "impersonate"})
NO_VERB = marked("In the {role}, rules[{number}] covers this resource, but its verbs ({verbs}) lack “{verb}”")
NO_SUBRESOURCE = marked(
    "In the {role}, rules[{number}] covers {parent}, but a subresource such as {entry} needs its own entry"
)
ONLY_NAMES = marked("In the {role}, rules[{number}] applies only to requests for one of its resourceNames")
UNUSED_ACCOUNT = marked(
    "The {binding} grants that to the ServiceAccount {name}, but the Pod runs as default, "
    "because its serviceAccountName does not name that account"
)
ALLOW = marked("This may be intended. If it is not, allow “{permission}” in the role {name}.")


def excluding_field(
    view: View, call: FailedCall, caller: Obj, account: Key, misses: Sequence[NearMiss], permission: str
) -> Clause | None:
    """Return the clause for the nearest of these bindings, if one field keeps it from allowing the request."""
    for miss in (each for each in misses if each.has_caller and each.has_permission):
        return out_of_scope(view, call, caller, account, miss)
    for miss in (each for each in misses if each.has_caller and each.is_in_scope):
        clause = misplaced_role(view, miss.binding) if miss.rules is None else _at_rules(view, call, miss, permission)
        if clause:
            return clause
    granting = [each for each in misses if each.has_permission]
    for miss in granting:
        if miss.namesake is not None:
            return with_own_grant(view, wrong_subject(view, miss.binding, miss.namesake, account), call, account, miss)
    if call.client and account == Key(key_of(caller).namespace, "default"):
        return _unused_account(view, caller, [each.binding for each in granting if each.is_in_scope])
    if call.client and account.namespace == key_of(caller).namespace and not any(each.has_caller for each in misses):
        return bound_default(view, call, account, [each for each in granting if each.is_in_scope])
    return None


def _unused_account(view: View, caller: Obj, bindings: list[Obj]) -> Clause | None:
    """An account that another workload uses was not prepared for this one."""
    prepared = {}
    for binding in bindings:
        for subject in (each for each in binding.get("subjects") or () if each["kind"] == "ServiceAccount"):
            account = account_in(binding, subject)
            if account.namespace == key_of(caller).namespace and view.objects.get(ACCOUNTS, *account):
                prepared[account] = binding
    used = {pod["spec"].get("serviceAccountName") for pod in pods_and_templates(view, key_of(caller).namespace)}
    unused = [account for account in prepared if account.name not in used]
    if len(unused) != 1:
        return None
    name, binding = unused[0].name, prepared[unused[0]]
    field = Field.of("pods", caller, ("spec", "serviceAccountName"), "default")
    text = tr(UNUSED_ACCOUNT, binding=field_text(view, binding_field(binding)), name=name)
    advice = tr("This may be intended. If it is not, set the Pod's serviceAccountName to {name}.", name=name)
    clause = wrong_field(view, text, advice, field, binding_field(binding, "subjects"), found=str(unused[0]))
    return with_correction(clause, editable_field(view, field), name)


def _at_rules(view: View, call: FailedCall, miss: NearMiss, permission: str) -> Clause | None:
    role = Field(*role_key(miss.binding["roleRef"], key_of(miss.binding).namespace))
    obj = view.find(*role.address)
    if not BOOTSTRAPPING.keys().isdisjoint(labels_of(obj)) or obj.get("aggregationRule"):
        return None
    for mistake in (each for each in rule_mistakes(view, obj) if each.target == call.target):
        return mistake_clause(view, role, mistake)
    if permission != f"{call.verb} {call.target}":  # the resource is unknown, or its name comes from a Secret
        return None
    rules = compiled(obj.get("rules"))
    for number, rule in enumerate(rules):
        if text := _lacking(view, call, role, number, rule):
            field = role._replace(path=("rules", number))
            advice = tr(ALLOW, permission=permission, name=role.name)
            clause = wrong_field(view, text, advice, field, role._replace(path=("rules",)), found=permission)
            may_widen = _is_forgotten(call, rule) and _has_one_holder(view, role)
            return _with_permission(clause, call, field, rule, len(rules)) if may_widen else clause
    return None


def _lacking(view: View, call: FailedCall, role: Field, number: int, rule: Rule) -> str:
    """Return what a rule lacks, if it names the request's resource."""
    fields, values = excluding_fields(rule, call), {"role": field_text(view, role), "number": number}
    if fields == ["verbs"]:
        return tr(NO_VERB, verb=call.verb, verbs=", ".join(rule.source["verbs"]), **values)
    if fields == ["resourceNames"]:
        return tr(ONLY_NAMES, **values)
    parent = call._replace(target=call.target.partition("/")[0])
    if parent != call and set(excluding_fields(rule, parent)) <= {"verbs"}:
        return tr(NO_SUBRESOURCE, parent=parent.target.partition(".")[0], entry=_entry_of(call), **values)
    return ""


def _is_forgotten(call: FailedCall, rule: Rule) -> bool:
    """Return whether a request needs only the kind of access that a rule already gives. Any other may be a limit."""
    resource, _, subresource = call.target.partition("/")
    is_privileged = resource == "secrets" or call.verb in PRIVILEGED_VERBS or subresource in PRIVILEGED_SUBRESOURCES
    if is_privileged or rule.names:
        return False
    if call.verb in READ_VERBS:
        return not (call.is_exec and rule.verbs.isdisjoint(READ_VERBS))
    return not call.is_exec and not rule.verbs <= READ_VERBS


def _has_one_holder(view: View, role: Field) -> bool:
    """Return whether all bindings of a role together give it to one account. The others would gain the access too."""
    bindings = (*view.objects.all(BINDINGS), *view.objects.all(CLUSTER_BINDINGS))
    own = (each for each in bindings if role_key(each["roleRef"], key_of(each).namespace) == role.address)
    subjects = [subject for binding in own for subject in binding.get("subjects") or ()]
    return len(subjects) == 1 and subjects[0]["kind"] != "Group"


def _with_permission(clause: Clause, call: FailedCall, field: Field, rule: Rule, count: int) -> Clause:
    """Grant exactly the denied permission."""
    entry, group = _entry_of(call), call.target.partition("/")[0].partition(".")[2]
    if rule.resources == {entry} and rule.groups == {group}:
        verbs = [verb for verb in rule.source["verbs"] if verb.lower() != call.verb]
        return with_correction(clause, field._replace(path=(*field.path, "verbs")), [*verbs, call.verb])
    added = {"apiGroups": [group], "resources": [entry], "verbs": [call.verb]}
    return with_correction(clause, field._replace(path=("rules", count)), added)


def _entry_of(call: FailedCall) -> str:
    """Return a request's resource as a rule lists it."""
    target, slash, subresource = call.target.partition("/")
    return target.partition(".")[0] + slash + subresource
