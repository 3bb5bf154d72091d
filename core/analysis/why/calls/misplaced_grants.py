"""A binding that has the right permission, but grants it in the wrong place, or to an account that nothing uses."""

from collections.abc import Sequence

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.bindings import ACCOUNTS, account_in, binding_field
from core.analysis.why.corrections.owners import pods_and_templates
from core.analysis.why.mismatches import field_text, with_correction, with_new_object, wrong_field
from core.analysis.why.similarity import is_related
from core.analysis.why.view import View
from core.kubernetes.apiserver.access.authorization import BINDINGS, CLUSTER_BINDINGS, CLUSTER_ROLES, ROLES, role_key
from core.kubernetes.apiserver.access.near_misses import NearMiss
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.times import parse_timestamp
from core.lib.language import marked, tr

READ_VERBS = frozenset({"get", "list", "watch"})
PRIVILEGED_SUBRESOURCES = frozenset({"exec", "attach", "portforward", "proxy", "token", "ephemeralcontainers"})
TOGETHER_SECONDS = 120  # between the creation of an account and of the binding that was made for it
OWN_NAMESPACE = marked("The {binding} grants that only in its own namespace, {namespace}")
BIND_THERE = marked(
    "This may be intended. If it is not, create the RoleBinding in the namespace {namespace}, with the same subject."
)
BIND_EVERYWHERE = marked("This may be intended. If it is not, use a ClusterRole and a ClusterRoleBinding.")
IDLE_DEFAULT = marked(
    "The {binding} grants that to the ServiceAccount default, but the Pod runs as {name}, which has no binding"
)
NAME_ACCOUNT = marked("This may be intended. If it is not, name the ServiceAccount {name} in the binding's subjects.")


def out_of_scope(view: View, call: FailedCall, caller: Obj, account: Key, miss: NearMiss) -> Clause | None:
    """Return the clause for a RoleBinding that would allow the request in another namespace."""
    binding, home = miss.binding, key_of(miss.binding).namespace
    if call.namespace != view.secrets.masked(caller, call.namespace):
        return None
    text = tr(OWN_NAMESPACE, binding=field_text(view, binding_field(binding)), namespace=home)
    advice = tr(BIND_THERE, namespace=call.namespace) if call.namespace else tr(BIND_EVERYWHERE)
    if call.namespace and binding["roleRef"]["kind"] == "Role":
        advice += " " + tr("Its Role must be in that namespace too.")
    field = binding_field(binding, "metadata", "namespace")._replace(value=home)
    clause = wrong_field(view, text, advice, field, found=call.namespace)
    has_namesake = call.namespace != account.namespace and view.objects.get(ACCOUNTS, call.namespace, account.name)
    if has_namesake or not _may_extend(view, call, miss):  # a namesake belongs to another installation
        return clause
    return _with_grant(view, clause, call.namespace, account, binding)


def with_own_grant(view: View, clause: Clause, call: FailedCall, account: Key, miss: NearMiss) -> Clause:
    """Correct a RoleBinding whose subject has the account's name, but the binding's namespace, where no such account is."""
    binding, home = miss.binding, key_of(miss.binding).namespace
    subject = binding["subjects"][miss.namesake]
    is_misplaced = subject["kind"] == "ServiceAccount" and account_in(binding, subject).namespace == home
    if not is_misplaced or view.objects.get(ACCOUNTS, home, account.name) or not _may_extend(view, call, miss):
        return clause
    if miss.is_in_scope:
        return with_correction(clause, binding_field(binding, "subjects", 0, "namespace"), account.namespace)
    return (
        _with_grant(view, clause, call.namespace, account, binding) if call.namespace == account.namespace else clause
    )


def _may_extend(view: View, call: FailedCall, miss: NearMiss) -> bool:
    """Only a workload's own request for a role that only reads is taken for a mistake, and not for a limit."""
    namespace_exists = not call.namespace or view.objects.get("namespaces", "", call.namespace)
    is_for_one = [each["kind"] for each in miss.binding["subjects"]] == ["ServiceAccount"]
    is_program = bool(call.client) and not call.is_exec
    is_open = namespace_exists and not call.namespace.startswith("kube-")
    return bool(is_program and _only_reads(miss) and is_for_one and is_open)


def _only_reads(miss: NearMiss) -> bool:
    """Reading a Secret gives more than a view, and so does `get` on a subresource such as `pods/exec`."""
    rules = miss.rules or ()
    parts = {part for rule in rules for resource in rule.resources for part in resource.split("/")}
    is_privileged = not parts.isdisjoint(("secrets", "*", *PRIVILEGED_SUBRESOURCES))
    return all(rule.verbs <= READ_VERBS for rule in rules) and not is_privileged


def _with_grant(view: View, clause: Clause, namespace: str, account: Key, binding: Obj) -> Clause:
    """Create the binding in a namespace, or for the cluster. If a Role is missing there, that comes first."""
    reference, version = binding["roleRef"], binding["apiVersion"]
    place = {"namespace": namespace} if namespace else {}
    if reference["kind"] == "Role":
        rules = view.find(*role_key(reference, key_of(binding).namespace))["rules"]
        resource, kind = (ROLES, "Role") if namespace else (CLUSTER_ROLES, "ClusterRole")
        role = view.objects.get(resource, namespace, reference["name"])
        if role is None:
            metadata = {"name": reference["name"], **place}
            manifest = {"apiVersion": version, "kind": kind, "metadata": metadata, "rules": rules}
            return with_new_object(clause, resource, manifest)
        if role.get("rules") != rules:
            return clause
        reference = reference | {"kind": kind}
    resource, kind = (BINDINGS, "RoleBinding") if namespace else (CLUSTER_BINDINGS, "ClusterRoleBinding")
    if view.objects.get(resource, namespace, key_of(binding).name):
        return clause
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": key_of(binding).name, **place}}
    subjects = [{"kind": "ServiceAccount", **account._asdict()}]
    return with_new_object(clause, resource, manifest | {"roleRef": reference, "subjects": subjects})


def bound_default(view: View, call: FailedCall, account: Key, misses: Sequence[NearMiss]) -> Clause | None:
    """Return the clause for the only binding that names `default` in place of an account without any binding."""
    default = Key(account.namespace, "default")
    places = [
        (miss, number)
        for miss in misses
        for number, subject in enumerate(miss.binding.get("subjects") or ())
        if subject["kind"] == "ServiceAccount" and account_in(miss.binding, subject) == default
    ]
    if len(places) != 1:
        return None
    ((miss, number),) = places
    binding = miss.binding
    text = tr(IDLE_DEFAULT, binding=field_text(view, binding_field(binding)), name=account.name)
    field = binding_field(binding, "subjects", number, "name")._replace(value="default")
    others = binding_field(binding, "subjects"), Field(ACCOUNTS, *account)
    clause = wrong_field(view, text, tr(NAME_ACCOUNT, name=account.name), field, *others, found=str(account))
    if call.is_exec or not _is_made_for(view, miss, account):
        return clause
    used = {pod["spec"].get("serviceAccountName") or "default" for pod in pods_and_templates(view, account.namespace)}
    if "default" not in used:
        return with_correction(clause, field, account.name)
    if not _is_named_after(binding, account):  # it can be meant for the Pods that run as default
        return clause
    subject = {"kind": "ServiceAccount", **account._asdict()}
    return with_correction(clause, binding_field(binding, "subjects", len(binding["subjects"])), subject)


def _is_made_for(view: View, miss: NearMiss, account: Key) -> bool:
    """An account can be meant to have fewer permissions, if it was added later or if the role does more than read."""
    binding = miss.binding
    obj = view.objects.get(ACCOUNTS, *account) or binding
    first, second = (parse_timestamp(each["metadata"]["creationTimestamp"]) for each in (obj, binding))
    are_together = abs(first - second) < TOGETHER_SECONDS
    return _is_named_after(binding, account) or (are_together and _only_reads(miss))


def _is_named_after(binding: Obj, account: Key) -> bool:
    return any(is_related(account.name, name) for name in (key_of(binding).name, binding["roleRef"]["name"]))
