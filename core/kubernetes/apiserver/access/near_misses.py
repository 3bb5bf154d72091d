"""The bindings that come closest to allowing a request that RBAC has denied."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from core.kubernetes.apiserver.access.authorization import Rule, compiled, role_key, subjects_of
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.kube.requests import AUTHENTICATED, SERVICE_ACCOUNT, User, service_account

ANY = frozenset("*")


class NearMiss(NamedTuple):
    """A binding, and the conditions that the request meets. `rules` is None if its role does not exist.

    `namesake` is the number of a subject that has the name of the caller's ServiceAccount, but stands for someone else.
    """

    binding: Obj
    rules: list[Rule] | None
    subjects: list[str]
    has_caller: bool
    has_permission: bool
    is_in_scope: bool
    namesake: int | None = None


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
        namesake = None if has_caller or not call.user.startswith(SERVICE_ACCOUNT) else _namesake(binding, account)
        is_for_namesake = allows and namesake is not None and (is_in_scope or account.name != "default")
        if has_caller or is_for_namesake or (is_in_scope and (home or (allows and is_similar))):
            found.append(NearMiss(binding, rules if role else None, names, has_caller, allows, is_in_scope, namesake))
    return sorted(found, key=_distance)


def excluding_fields(rule: Rule, call: FailedCall) -> list[str]:
    """Return the fields of a rule that keep it from allowing a request."""
    target, _, subresource = call.target.partition("/")
    resource, _, group = target.partition(".")
    unlimited = rule._replace(verbs=ANY, groups=ANY, resources=ANY)
    limited = {
        "apiGroups": unlimited._replace(groups=rule.groups),
        "resources": unlimited._replace(resources=rule.resources),
        "verbs": unlimited._replace(verbs=rule.verbs),
    }
    fields = [
        name for name, each in limited.items() if not each.allows_resource(call.verb, group, resource, subresource)
    ]
    return fields or ["resourceNames"] * bool(rule.names)


def _distance(miss: NearMiss) -> tuple[bool, ...]:
    return not miss.has_caller, not miss.has_permission, not miss.is_in_scope, miss.namesake is None, bool(miss.rules)


def _namesake(binding: Obj, account: Key) -> int | None:
    names = (each.get("name", "").replace("/", ":").rpartition(":")[2] for each in binding.get("subjects") or ())
    return next((number for number, name in enumerate(names) if name == account.name), None)


def _name_of(kind: str, name: str) -> str:
    account = name.removeprefix(SERVICE_ACCOUNT)
    return f"{kind} {name}" if account == name else account.replace(":", "/")
