"""The ServiceAccount and the role that a binding passes over, because it has another namespace or kind for them."""

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.mismatches import field_text, with_correction, with_new_object, wrong_field
from core.analysis.why.shared_sentences import SAME_NAMESPACE
from core.analysis.why.view import View
from core.kubernetes.apiserver.access.authorization import BINDINGS, CLUSTER_BINDINGS, CLUSTER_ROLES, ROLES, role_key
from core.lib.kube.manifests import manifest_of
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.language import marked, tr

ACCOUNTS = "serviceaccounts"
OTHER_NAMESPACE = marked(
    "The {binding} is for the ServiceAccount {name} in the namespace {written}, not for the one in {namespace}"
)
OTHER_KIND = marked("The {binding} is for the {kind} {written}, not for the ServiceAccount {name} in {namespace}")
MISPLACED = marked(
    "The {binding} is in the namespace {written}, so it applies only there, and not to the ServiceAccount {name} "
    "in {namespace}"
)
NOT_YET = marked("The namespace {written} has no such account yet. If the binding is meant for that one, create it.")
MOVE_SUBJECT = marked("Otherwise, set the subject's namespace to {namespace}.")
MOVE_BINDING = marked("Otherwise, create the binding and its Role in {namespace}.")
IF_ACCOUNT = marked(
    "If the binding is meant for that ServiceAccount, give the subject the kind ServiceAccount, the name {name} "
    "and the namespace {namespace}."
)
OTHER_ROLE_KIND = marked("The {binding} names the {kind} {name}, which does not exist. A {other} has that name")
ROLE_ELSEWHERE = marked("The {binding} names the Role {name}, but that Role is in the namespace {other}")


def binding_field(binding: Obj, *path: str | int) -> Field:
    """Return a field of a RoleBinding or a ClusterRoleBinding."""
    return Field.of(BINDINGS if key_of(binding).namespace else CLUSTER_BINDINGS, binding, path)


def account_in(binding: Obj, subject: Obj) -> Key:
    """Return the ServiceAccount that a subject of that kind names."""
    return Key(subject.get("namespace") or key_of(binding).namespace, subject["name"])


def wrong_subject(view: View, binding: Obj, number: int, account: Key) -> Clause:
    """Return the clause for a subject that has the name of a ServiceAccount, but another kind or namespace."""
    subject, home = binding["subjects"][number], key_of(binding).namespace
    field = binding_field(binding, "subjects", number)._replace(value=subject["name"])
    values = {"binding": field_text(view, binding_field(binding)), "name": account.name, "namespace": account.namespace}
    others = binding_field(binding, "subjects"), Field(ACCOUNTS, *account)
    if subject["kind"] != "ServiceAccount":
        text = tr(OTHER_KIND, kind=subject["kind"], written=subject["name"], **values)
        advice = tr(
            "Give the subject the kind ServiceAccount, the name {name} and the namespace {namespace}.", **values
        )
    elif (written := account_in(binding, subject).namespace) == home:
        advice = tr("Create the binding and its Role in {namespace}, or set the subject's namespace.", **values)
        return wrong_field(view, tr(MISPLACED, written=home, **values), advice, field, *others, found=str(account))
    else:
        text = tr(OTHER_NAMESPACE, written=written, **values)
        advice = tr("If the binding is meant for this account, set the subject's namespace to {namespace}.", **values)
    clause = wrong_field(view, text, advice, field, *others, found=str(account))
    if subject["kind"] == "ServiceAccount" and view.objects.get(ACCOUNTS, *account_in(binding, subject)):
        return clause  # the correction would take the role away from that account
    return with_correction(clause, field, {"kind": "ServiceAccount", **account._asdict()})


def unmatched_subject(view: View, binding: Obj, number: int, account: Key) -> Clause:
    """Like `wrong_subject`, but without a denied request. The subject may be meant as it is, so there is no correction."""
    subject, clause = binding["subjects"][number], wrong_subject(view, binding, number, account)
    written = account_in(binding, subject).namespace
    if subject["kind"] != "ServiceAccount":
        advice = tr(IF_ACCOUNT, name=account.name, namespace=account.namespace)
    else:
        otherwise = MOVE_BINDING if written == key_of(binding).namespace else MOVE_SUBJECT
        advice = f"{tr(NOT_YET, written=written)} {tr(otherwise, namespace=account.namespace)}"
    return clause._replace(mismatch=clause.mismatch and clause.mismatch._replace(advice=advice, correction=None))


def misplaced_role(view: View, binding: Obj) -> Clause | None:
    """Return the clause for a missing role whose name a role of the other kind, or an unused one elsewhere, has."""
    kind, name, home = binding["roleRef"]["kind"], binding["roleRef"]["name"], key_of(binding).namespace
    field = binding_field(binding, "roleRef")._replace(value=f"{kind} {name}")
    values = {"binding": field_text(view, binding_field(binding)), "name": name}
    other, address = ("ClusterRole", (CLUSTER_ROLES, "", name)) if kind == "Role" else ("Role", (ROLES, home, name))
    if view.objects.get(*address):
        advice = tr("Recreate the binding with the kind {kind} in roleRef.", kind=other)
        text = tr(OTHER_ROLE_KIND, kind=kind, other=other, **values)
        clause = wrong_field(view, text, advice, field, Field(*address), found=f"{other} {name}")
        return with_correction(clause, binding_field(binding, "roleRef", "kind"), other)
    bound = {role_key(each["roleRef"], key_of(each).namespace) for each in view.objects.all(BINDINGS)}
    namesakes = (Field.of(ROLES, each) for each in view.objects.all(ROLES) if key_of(each).name == name)
    role = next((each for each in namesakes if each.address not in bound), None)
    if role and kind == "Role":
        text, advice = (
            tr(ROLE_ELSEWHERE, other=role.namespace, **values),
            tr(SAME_NAMESPACE),
        )
        clause = wrong_field(view, text, advice, field, role, role._replace(namespace=home), found=role.namespace)
        if role.namespace != "default" or view.versions(ROLES, home, name):
            return clause  # only `default` shows that a namespace was forgotten
        manifest = manifest_of(view.find(*role.address))
        manifest["metadata"]["namespace"] = home
        return with_new_object(clause, ROLES, manifest)
    if role and not home:
        text = tr(OTHER_ROLE_KIND, kind=kind, other=other, **values)
        advice = tr("A ClusterRoleBinding needs a ClusterRole. Create one, or bind the Role with a RoleBinding.")
        return wrong_field(view, text, advice, field, role, Field(CLUSTER_ROLES, "", name), found=f"{other} {name}")
    return None
