"""The bindings that come closest to allowing a request that RBAC has denied."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from core.kubernetes.apiserver.access.authorization import Rule, compiled, role_key, subjects_of
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.kube.requests import AUTHENTICATED, SERVICE_ACCOUNT, User, service_account


class NearMiss(NamedTuple):
    """A binding, and the conditions that the request meets. `rules` is None if its role does not exist."""

    binding: Obj
    rules: list[Rule] | None
    subjects: list[str]
    has_caller: bool
    has_permission: bool
    is_in_scope: bool


def near_misses(
    bindings: Iterable[Obj], get: Callable[[str, str, str], Obj | None], call: FailedCall, account: Key
) -> list[NearMiss]:
    """Return the related bindings that the cluster did not come with. The closest binding and rule come first."""
    user = service_account(*account) if call.user.startswith(SERVICE_ACCOUNT) else User(call.user, (AUTHENTICATED,))
    target, _, subresource = call.target.partition("/")
    identities = {("User", user.name), *(("Group", group) for group in (*user.groups, *call.groups.split("\n")))}
    resource, _, group = target.partition(".")
    found = []
    for binding in (each for each in bindings if BOOTSTRAPPING.keys().isdisjoint(labels_of(each))):
        home, subjects = key_of(binding).namespace, [subject for subject, _ in subjects_of(binding)]
        role, names = get(*role_key(binding["roleRef"], home)), [_name_of(*each) for each in subjects]
        rules = sorted(compiled((role or {}).get("rules")), key=lambda rule: resource not in rule.resources)
        allows = any(not rule.names and rule.allows_resource(call.verb, group, resource, subresource) for rule in rules)
        has_caller, is_in_scope = not identities.isdisjoint(subjects), home in ("", call.namespace)
        is_similar = any(set(account) & set(each.split("/")) for each in names)
        if has_caller or (is_in_scope and (home or (allows and is_similar))):
            found.append(NearMiss(binding, rules if role else None, names, has_caller, allows, is_in_scope))
    return sorted(found, key=lambda one: (-one.has_caller, -one.has_permission, -one.is_in_scope, bool(one.rules)))


def _name_of(kind: str, name: str) -> str:
    account = name.removeprefix(SERVICE_ACCOUNT)
    return f"{kind} {name}" if account == name else account.replace(":", "/")
