"""Why the API server denies a Pod's request: the role or binding that comes closest to allowing it."""

from functools import partial

from core.analysis.references.calls import reference_of
from core.analysis.references.model import Field
from core.analysis.why.answer import Answer, answer, fails
from core.analysis.why.calls.misplaced_grants import OWN_NAMESPACE
from core.analysis.why.calls.near_grants import ALLOW, excluding_field
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import wrong_field
from core.analysis.why.policies import caller_name
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.kubernetes.apiserver.access.authorization import BINDINGS, CLUSTER_BINDINGS, role_key
from core.kubernetes.apiserver.access.near_misses import NearMiss, near_misses
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.requests import ANONYMOUS, SERVICE_ACCOUNT
from core.lib.language import marked, tr

DENIED = Symptom(marked("Why are its API requests denied?"), marked("{subject} lacks a permission"))
LOCAL = marked("{caller} uses the ServiceAccount {account}, which may not {permission} in the namespace {namespace}")
GLOBAL = marked("{caller} uses the ServiceAccount {account}, which may not {permission} at the cluster scope")
USER_LOCAL = marked("The account {user} may not {permission} in the namespace {namespace}")
USER_GLOBAL = marked("The account {user} may not {permission} at the cluster scope")
USER_BIND = marked("This may be intended. If it is not, bind a role that allows “{permission}” to {user}.")
BIND = marked(
    "This may be intended. If it is not, bind a role that allows “{permission}” to the ServiceAccount of {caller}."
)
ADVICE = {
    "rules": ALLOW,
    "roleRef": marked("Create that role, or recreate the binding with the right roleRef."),
    "subjects": marked(
        "This may be intended. If it is not, correct the Pod's serviceAccountName or the binding's subjects."
    ),
}


def explain(view: View, call: FailedCall, caller: Obj) -> Answer | None:
    """Name the permission and the account, unless a binding has granted the permission since."""
    if call.user == ANONYMOUS.name:
        text = tr("The request has no token, so the API server treats it as system:anonymous")
        return answer(DENIED, fails(text, "apiserver/"))
    account = Key(*call.user.removeprefix(SERVICE_ACCOUNT).rpartition(":")[::2])
    bindings = [*view.objects.all(BINDINGS), *view.objects.all(CLUSTER_BINDINGS)]
    misses = near_misses(bindings, view.objects.get, call, account)
    if any(each.has_caller and each.is_in_scope and each.has_permission for each in misses):
        return None
    permission, namespace = reference_of(view, call).desired, view.secrets.masked(caller, call.namespace)
    values = {"caller": caller_name(caller), "account": account.name, "user": call.user, "permission": permission}
    is_near = misses and (len(misses) == 1 or misses[0].has_caller or misses[0].has_permission)
    detail, fields = _near_miss(misses[0], account) if is_near else (tr("No binding gives it a role"), [])
    if is_pod := call.client and call.user.startswith(SERVICE_ACCOUNT):
        fields.append(Field.of("pods", caller, ("spec", "serviceAccountName"), account.name))
    in_namespace, in_cluster, bind = (LOCAL, GLOBAL, BIND) if is_pod else (USER_LOCAL, USER_GLOBAL, USER_BIND)
    text = tr(in_namespace if call.namespace else in_cluster, namespace=namespace, **values)
    if near := excluding_field(view, call, caller, account, misses, permission):
        clause = near._replace(text=f"{text}. {near.text}", fields=tuple(dict.fromkeys((*near.fields, *fields))))
        return answer(DENIED, clause)
    if not fields:
        return answer(DENIED, fails(f"{text}. {detail}. {tr(bind, **values)[:-1]}", "apiserver/"))
    part = str(fields[0].path[0])
    advice = tr(ADVICE.get(part, bind) if is_pod or part != "subjects" else bind, name=fields[0].name, **values)
    found = {"subjects": str(account), "metadata": namespace, "rules": permission}.get(part, "")
    if is_pod and part == "subjects" and account.name == "default" and _has_account_beside(view, misses[0], account):
        fields, found = fields[::-1], fields[0].value
    return answer(DENIED, wrong_field(view, f"{text}. {detail}", advice, *fields, found=found))


def _has_account_beside(view: View, miss: NearMiss, account: Key) -> bool:
    """Return whether a binding is for another existing ServiceAccount of this namespace."""
    accounts = {str(key_of(each)) for each in view.objects.all("serviceaccounts", account.namespace)}
    return not accounts.isdisjoint(miss.subjects)


def _near_miss(miss: NearMiss, account: Key) -> tuple[str, list[Field]]:
    """Return what keeps a binding from allowing the request, as a sentence and as fields."""
    (namespace, name), role, subjects = key_of(miss.binding), miss.binding["roleRef"], short_list(miss.subjects)
    field = partial(Field, BINDINGS if namespace else CLUSTER_BINDINGS, namespace, name)
    kind = "RoleBinding" if namespace else "ClusterRoleBinding"
    names = {"binding": f"{kind} {name}", "role": f"{role['kind']} {role['name']}", "subjects": subjects}
    if not (miss.has_caller or miss.has_permission):
        return tr("The {binding} is for {subjects}, and its {role} also lacks this permission", **names), []
    if not miss.has_caller:
        text = tr("The {binding} grants that to {subjects}, but not to {account}", account=account, **names)
        return text, [field(("subjects",), subjects)]
    if miss.rules is None:
        text = tr("The {role} does not exist, although the {binding} names it in roleRef", **names)
        return text, [field(("roleRef", "name"), role["name"]), Field(*role_key(role, namespace))]
    if miss.has_permission:
        text = tr(OWN_NAMESPACE, namespace=namespace, **names)
        return text, [field(("metadata", "namespace"), namespace)]
    rules = short_list([_rule_text(rule.source) for rule in miss.rules]) or "[]"
    text = tr("Its {role} allows only {rules}", rules=rules, **names)
    return text, [Field(*role_key(role, namespace), ("rules",), rules), field(("roleRef",))]


def _rule_text(rule: Obj) -> str:
    fields = filter(rule.get, ("verbs", "resources", "apiGroups", "resourceNames", "nonResourceURLs"))
    return "[" + "; ".join(f"{field}: " + ", ".join(each or '""' for each in rule[field]) for field in fields) + "]"
