"""Why the API server denies a Pod's request: the role or binding that comes closest to allowing it."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.references.calls import permission_text
from core.analysis.references.model import Field, Path
from core.analysis.why.answer import Answer, Mismatch, answer, fails
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import editable_field
from core.analysis.why.policies import caller_name
from core.analysis.why.subjects import address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.kubernetes.apiserver.access.authorization import (
    BINDINGS,
    CLUSTER_BINDINGS,
    Rule,
    compiled,
    role_key,
    subjects_of,
)
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.kube.requests import SERVICE_ACCOUNT, service_account
from core.lib.language import marked, tr

DENIED = Symptom(marked("Why are its API requests denied?"), marked("{subject} lacks a permission"))


class Binding(NamedTuple):
    """A binding, as it relates to a denied request. `rules` is None if its role does not exist."""

    resource: str
    obj: Obj
    rules: tuple[Rule, ...] | None
    accounts: list[str]
    has_caller: bool
    is_in_scope: bool
    has_permission: bool

    def field(self, path: Path, value: str) -> Field:
        """Return one of its fields."""
        return Field.of(self.resource, self.obj, path, value)


def explain(view: View, call: FailedCall, caller: Obj) -> Answer | None:
    """Name the permission and the account, unless a binding has granted the permission since."""
    if not call.user.startswith(SERVICE_ACCOUNT):
        return None
    account = Key(*call.user.removeprefix(SERVICE_ACCOUNT).partition(":")[::2])
    bindings = list(_bindings(view, call, account))
    if any(each.has_caller and each.is_in_scope and each.has_permission for each in bindings):
        return None
    permission = permission_text(view, call)
    values = {"caller": caller_name(caller), "account": account.name, "permission": permission}
    if call.namespace:
        text = tr(
            "{caller} uses the ServiceAccount {account}, which may not {permission} in the namespace {namespace}",
            namespace=view.secrets.masked(caller, call.namespace),
            **values,
        )
    else:
        text = tr(
            "{caller} uses the ServiceAccount {account}, which may not {permission} at the cluster scope", **values
        )
    own = editable_field(view, Field.of("pods", caller, ("spec", "serviceAccountName"), account.name))
    field, detail = next(_near_misses(bindings, call, account), (own, _unbound_text(bindings)))
    advice = tr(
        "This may be intended. If it is not, bind a role that allows “{permission}” to the ServiceAccount of {caller}.",
        **values,
    )
    if field.path[0] == "rules":
        advice = tr(
            "This may be intended. If it is not, allow “{permission}” in the role {name}.", name=field.name, **values
        )
    elif field.path[0] == "roleRef":
        advice = tr("Create that role, or recreate the binding with the right roleRef.")
    elif field.path[0] == "subjects":
        advice = tr(
            "This may be intended. If it is not, correct the Pod's serviceAccountName or the binding's subjects."
        )
    found = {"subjects": str(account), "metadata": view.secrets.masked(caller, call.namespace), "rules": permission}
    mismatch = Mismatch(field, field.value, found.get(str(field.path[0]), ""), advice=advice)
    subject = address_of(field.resource, Key(field.namespace, field.name))
    return answer(
        DENIED, fails(f"{text}. {detail}", subject, str(field.path[0]), cited=[field.address], mismatch=mismatch)
    )


def _bindings(view: View, call: FailedCall, account: Key) -> Iterator[Binding]:
    """Yield the bindings that the cluster did not come with."""
    user, (target, _, subresource) = service_account(*account), call.target.partition("/")
    identities = {("User", user.name), *(("Group", group) for group in user.groups)}
    name, _, group = target.partition(".")
    for resource in (BINDINGS, CLUSTER_BINDINGS):
        for obj in (each for each in view.objects.all(resource) if BOOTSTRAPPING.keys().isdisjoint(labels_of(each))):
            home, subjects = key_of(obj).namespace, [subject for subject, _ in subjects_of(obj)]
            role = view.objects.get(*role_key(obj["roleRef"], home))
            rules = compiled(role.get("rules")) if role else None
            accounts = [
                each.removeprefix(SERVICE_ACCOUNT).replace(":", "/")
                if each.startswith(SERVICE_ACCOUNT)
                else f"{kind} {each}"
                for kind, each in subjects
            ]
            allows = any(
                not rule.names and rule.allows_resource(call.verb, group, name, subresource) for rule in rules or ()
            )
            yield Binding(
                resource,
                obj,
                rules,
                accounts,
                not identities.isdisjoint(subjects),
                home in ("", call.namespace),
                allows,
            )


def _near_misses(bindings: list[Binding], call: FailedCall, account: Key) -> Iterator[tuple[Field, str]]:
    """Yield the field that keeps each related binding from allowing the request, with a sentence. The likeliest is first."""
    for each in sorted(bindings, key=lambda one: (not one.has_caller, not one.has_permission, bool(one.rules))):
        key, role = key_of(each.obj), each.obj["roleRef"]
        kind = "RoleBinding" if key.namespace else "ClusterRoleBinding"
        names = {"binding": f"{kind} {key.name}", "role": f"{role['kind']} {role['name']}"}
        if not each.has_caller:
            is_near = key.namespace or any(set(account) & set(one.split("/")) for one in each.accounts)
            if is_near and each.has_permission and each.is_in_scope:
                subjects = short_list(each.accounts)
                yield (
                    each.field(("subjects",), subjects),
                    tr(
                        "The {binding} grants that to {subjects}, but not to {account}",
                        subjects=subjects,
                        account=account,
                        **names,
                    ),
                )
        elif each.rules is None:
            yield (
                each.field(("roleRef", "name"), role["name"]),
                tr("The {role} does not exist, although the {binding} names it in roleRef", **names),
            )
        elif each.has_permission:
            yield (
                each.field(("metadata", "namespace"), key.namespace),
                tr(
                    "The {binding} grants that only in its own namespace, {namespace}", namespace=key.namespace, **names
                ),
            )
        else:
            rules = sorted(each.rules, key=lambda rule: not any(map(call.target.startswith, rule.resources)))
            text = short_list([_rule_text(rule.source) for rule in rules]) or "[]"
            yield (
                Field(*role_key(role, key.namespace), ("rules",), text),
                tr("Its {role} allows only {rules}", rules=text, **names),
            )


def _unbound_text(bindings: list[Binding]) -> str:
    """The only binding in the namespace may have both the wrong subject and the wrong role."""
    local = [each for each in bindings if each.resource == BINDINGS and each.is_in_scope]
    if len(local) != 1:
        return tr("No binding gives it a role")
    return tr(
        "The RoleBinding {name} is for {subjects}, and its role {role} also lacks this permission",
        name=key_of(local[0].obj).name,
        subjects=short_list(local[0].accounts),
        role=local[0].obj["roleRef"]["name"],
    )


def _rule_text(rule: Obj) -> str:
    fields = [
        field for field in ("verbs", "resources", "apiGroups", "resourceNames", "nonResourceURLs") if rule.get(field)
    ]
    return "[" + "; ".join(f"{field}: " + ", ".join(each or '""' for each in rule[field]) for field in fields) + "]"
