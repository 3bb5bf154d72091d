"""Lists everything that RBAC allows, with the bindings that allow it. Pure.

A rule is split into single permissions, in which a wildcard stays a wildcard. No list of names adds up to a wildcard, so
a user has a permission exactly if one rule covers it. Like the authorizer, this reads the stored rules of an aggregated
ClusterRole. It leaves out the Node authorizer.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from itertools import product
from typing import NamedTuple

from core.kubernetes.apiserver.access.authorization import (
    BINDINGS,
    CLUSTER_BINDINGS,
    CLUSTER_ROLES,
    ROLES,
    Rule,
    Subject,
    compiled,
    role_key,
    subjects_of,
)
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.requests import (
    ANONYMOUS,
    AUTHENTICATED,
    SERVICE_ACCOUNT,
    SERVICE_ACCOUNTS,
    UNAUTHENTICATED,
    User,
    service_account,
)
from core.lib.kube.resources import REGISTRY

IS_NAMESPACED = {(row.group, row.plural): row.namespaced for row in REGISTRY.values()}
BUILT_IN_GROUPS = {"extensions", *(group for group, _ in IS_NAMESPACED)}
UNSERVED = ("users", "groups", "uids", "userextras", "signers")  # only impersonation and admission ask about these
COLLECTION_VERBS = ("list", "watch", "deletecollection")


class Permission(NamedTuple):
    """One verb on a resource or a URL. An empty `namespace` or `name` means all, and `resource` can be `pods/log`."""

    verb: str
    group: str = ""
    resource: str = ""
    namespace: str = ""
    name: str = ""
    url: str = ""

    @property
    def target(self) -> str:
        """The URL, or the resource in the form `deployments.apps/scale`."""
        plural, slash, subresource = self.resource.partition("/")
        return self.url or f"{plural}{'.' if self.group else ''}{self.group}{slash}{subresource}"

    @property
    def has_effect(self) -> bool:
        """Whether a request can need it. None needs `deployments` in the core group, or `nodes` in a namespace."""
        plural, _, subresource = self.resource.partition("/")
        if subresource and self.verb in COLLECTION_VERBS:
            return False
        if self.url or self.group not in BUILT_IN_GROUPS or plural in ("*", *UNSERVED):
            return True
        if (self.group, plural) not in IS_NAMESPACED:
            return False
        # A request for one Namespace counts as a request in that namespace.
        return IS_NAMESPACED[self.group, plural] or not self.namespace or plural == "namespaces"


EVERYTHING = Permission("*", "*", "*")


class Binding(NamedTuple):
    """A RoleBinding, or a ClusterRoleBinding if its key has no namespace. `role` is a resource, a namespace and a name."""

    key: Key
    role: tuple[str, str, str]
    rules: tuple[Rule, ...]

    @property
    def kind(self) -> str:
        """Either `RoleBinding` or `ClusterRoleBinding`."""
        return "RoleBinding" if self.key.namespace else "ClusterRoleBinding"

    def allows(self, permission: Permission) -> bool:
        """Return whether it allows every request that the permission stands for."""
        verb, group, resource, namespace, name, url = permission
        if self.key.namespace not in ("", namespace):
            return False
        if url:
            return any(rule.allows_path(verb, url) for rule in self.rules)
        plural, _, subresource = resource.partition("/")
        matching = (rule for rule in self.rules if rule.allows_resource(verb, group, plural, subresource))
        return any(not rule.names or (name and name in rule.names) for rule in matching)

    def verbs_on(self, target: Permission) -> Iterator[tuple[str, frozenset[str]]]:
        """Yield each verb that it allows on a resource or URL, with the `resourceNames` that limit the verb."""
        plural, _, subresource = target.resource.partition("/")
        for rule in self.rules:
            any_verb = next(iter(rule.verbs), "")
            if target.url:
                applies = not self.key.namespace and rule.allows_path(any_verb, target.url)
            else:
                applies = rule.allows_resource(any_verb, target.group, plural, subresource)
            for verb in sorted(rule.verbs) if applies else ():
                if target._replace(verb=verb, namespace=self.key.namespace).has_effect:
                    yield verb, rule.names

    def permissions(self) -> Iterator[Permission]:
        """Yield all of its permissions. A large rule has very many, so limit how many you take."""
        namespace = self.key.namespace
        for rule in self.rules:
            verbs = sorted(rule.verbs)
            names = sorted(rule.names - {""}) if rule.names else [""]
            for group, resource, name, verb in product(sorted(rule.groups), sorted(rule.resources), names, verbs):
                yield Permission(verb, group, resource, namespace, name)
            if not namespace:
                yield from (Permission(verb, url=url) for url, verb in product(rule.urls, verbs))


class Permissions:
    """A cluster's bindings by subject. `list_all` returns the objects of a resource."""

    def __init__(self, list_all: Callable[[str], Iterable[Obj]]) -> None:
        roles = {(resource, *key_of(each)): each for resource in (ROLES, CLUSTER_ROLES) for each in list_all(resource)}
        rules: dict[tuple[str, str, str], tuple[Rule, ...]] = {}
        self.by_subject: dict[Subject, list[Binding]] = defaultdict(list)
        for obj in (*list_all(CLUSTER_BINDINGS), *list_all(BINDINGS)):
            role = role_key(obj.get("roleRef") or {}, key_of(obj).namespace)
            if role not in rules:
                rules[role] = compiled(roles.get(role, {}).get("rules"))
            for subject in dict(subjects_of(obj)):
                self.by_subject[subject].append(Binding(key_of(obj), role, rules[role]))

    def bindings_of(self, user: User) -> list[Binding]:
        """Return the bindings of a user and of the user's groups."""
        subjects = [("User", user.name), *(("Group", group) for group in user.groups)]
        return list({each.key: each for subject in subjects for each in self.by_subject.get(subject, ())}.values())


def user_of(subject: Subject) -> User:
    """Return a subject as a user with the groups that it always has. A member of a group has no name."""
    kind, name = subject
    if kind == "Group":
        implied = [SERVICE_ACCOUNTS] if name.startswith(f"{SERVICE_ACCOUNTS}:") else []
        return User("", (name,) if name == UNAUTHENTICATED else (name, *implied, AUTHENTICATED))
    if account := account_of(subject):
        return service_account(*account)
    return ANONYMOUS if name == ANONYMOUS.name else User(name, (AUTHENTICATED,))


def account_of(subject: Subject) -> Key | None:
    """Return the ServiceAccount that a subject names, if it names one."""
    kind, name = subject
    namespace, colon, account = name.removeprefix(SERVICE_ACCOUNT).partition(":")
    return Key(namespace, account) if kind == "User" and name.startswith(SERVICE_ACCOUNT) and colon else None


def title_of(subject: Subject) -> tuple[str, str]:
    """Return the kind and name of a subject for display."""
    account = account_of(subject)
    return ("ServiceAccount", str(account)) if account else subject
