"""The generators of ServiceAccounts, roles and role bindings."""

from core.lib.kube.objects import Obj
from core.lib.kube.resources import RBAC
from core.terminal.kubectl.cli.invocation import Failed, Invocation, kind_of
from core.terminal.kubectl.cli.verbs.generators.common import new_object, non_empty, required

NO_VERB = "error: at least one verb must be specified"
NO_RESOURCE = "error: at least one resource must be specified"
ONE_ROLE = "error: exactly one of clusterrole or role must be specified"
BAD_ACCOUNT = "error: serviceaccount must be <namespace>:<name>"


def service_account(name: str, call: Invocation) -> Obj:
    """It has only a name."""
    return new_object("serviceaccounts", name)


def role(plural: str, name: str, call: Invocation) -> Obj:
    """A Role or a ClusterRole, with one rule for each API group of `--resource`."""
    verbs, urls = list(dict.fromkeys(call.values("verb"))), call.values("non-resource-url")
    if not verbs:
        raise Failed(NO_VERB)
    if not call.values("resource") and not urls:
        raise Failed(NO_RESOURCE)
    verbs = ["*"] if "*" in verbs else verbs
    groups: dict[str, list[str]] = {}
    for word in dict.fromkeys(call.values("resource")):
        kind, slash, subresource = word.partition("/")
        plural_name, _, group = kind.partition(".")
        if plural_name not in ("*", "users", "groups"):
            plural_name, group = (row := kind_of(kind, call.client.registry)).plural, row.group
        groups.setdefault(group, []).append(plural_name + slash + subresource)
    names = list(dict.fromkeys(call.command.flags.get("resource-name", ())))
    rules = [
        non_empty(apiGroups=[group], resources=groups[group], resourceNames=names, verbs=verbs)
        for group in sorted(groups)
    ]
    return new_object(f"{plural}.{RBAC}", name, rules=rules + [{"nonResourceURLs": urls, "verbs": verbs}] * bool(urls))


def binding(plural: str, name: str, call: Invocation) -> Obj:
    """A RoleBinding or a ClusterRoleBinding."""
    flags = call.command.flags
    if plural == "clusterrolebindings":
        required(call, "clusterrole")
    if ("role" in flags) == ("clusterrole" in flags):
        raise Failed(ONE_ROLE)
    kind = "Role" if "role" in flags else "ClusterRole"
    subjects = [
        {"apiGroup": RBAC, "kind": subject, "name": each}
        for subject in ("User", "Group")
        for each in flags.get(subject.lower(), ())
    ]
    for account in flags.get("serviceaccount", ()):
        parts = account.split(":")
        if len(parts) != 2 or not all(parts):
            raise Failed(BAD_ACCOUNT)
        subjects.append({"kind": "ServiceAccount", "name": parts[1], "namespace": parts[0]})
    reference = {"apiGroup": RBAC, "kind": kind, "name": call.command.value(kind.lower())}
    return new_object(f"{plural}.{RBAC}", name, roleRef=reference, **non_empty(subjects=subjects))
