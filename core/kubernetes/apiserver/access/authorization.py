"""Authorization: can this user do that? The Node authorizer, then RBAC on the roles and bindings in the watch cache.

Members of `system:masters` can do everything. For other users, RBAC adds up the roles that are bound to the user and to
its groups; RBAC has no deny rules. RBAC decisions are cached until a role or a binding changes.
Reference: plugin/pkg/auth/authorizer/rbac, pkg/registry/rbac/validation/rule.go.
"""

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

import orjson

from core.kubernetes.apiserver.access.attributes import Attributes, Decision, attributes_of
from core.kubernetes.apiserver.access.nodeauthorizer import ALLOW, authorize_node
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube import unreadable
from core.lib.kube.errors import NotAuthorized
from core.lib.kube.objects import Obj
from core.lib.kube.packing import packed
from core.lib.kube.remembering import remembered
from core.lib.kube.requests import MASTERS, User, node_name_of, service_account

__all__ = ["Attributes", "Authorizer", "Decision", "attributes_of", "authorize", "forbidden"]

GROUP = "rbac.authorization.k8s.io"
ROLES, CLUSTER_ROLES = f"roles.{GROUP}", f"clusterroles.{GROUP}"
BINDINGS, CLUSTER_BINDINGS = f"rolebindings.{GROUP}", f"clusterrolebindings.{GROUP}"
SOURCES = (ROLES, CLUSTER_ROLES, BINDINGS, CLUSTER_BINDINGS)

REMEMBERED_MAX = 20_000  # decisions, and
QUESTION_MAX = 512  # characters of a question whose decision is remembered: a review asks about any user there could be
COMPILED_MAX = 1_000  # roles; a cluster comes with some eighty

CANNOT = 'User "{user}" cannot {verb} resource "{resource}" in API group "{group}" '
AT_CLUSTER_SCOPE, IN_NAMESPACE = "at the cluster scope", 'in the namespace "{namespace}"'
CANNOT_PATH = 'forbidden: User "{user}" cannot {verb} path "{path}"'
MISSING_ROLE = '{kind}.rbac.authorization.k8s.io "{name}" not found'


class Rule(NamedTuple):
    """A PolicyRule, ready to be matched."""

    verbs: frozenset[str]
    groups: frozenset[str]
    resources: frozenset[str]
    names: frozenset[str]
    urls: tuple[str, ...]
    source: Obj

    def allows_resource(self, verb: str, group: str, resource: str, subresource: str) -> bool:
        """Return whether the rule allows the verb on the resource, ignoring `resourceNames`."""
        return (
            (verb in self.verbs or "*" in self.verbs)
            and (group in self.groups or "*" in self.groups)
            and (
                "*" in self.resources
                or (f"{resource}/{subresource}" if subresource else resource) in self.resources
                or (bool(subresource) and f"*/{subresource}" in self.resources)
            )
        )

    def allows_path(self, verb: str, path: str) -> bool:
        """Return whether the rule allows the verb on a non-resource URL. A trailing `*` in the rule matches any suffix."""
        return (verb in self.verbs or "*" in self.verbs) and any(
            url in ("*", path) or (url.endswith("*") and path.startswith(url[:-1])) for url in self.urls
        )


class Grant(NamedTuple):
    """Rules that a binding gives to a subject, in `namespace` or, if that is empty, everywhere.

    error   set if the binding refers to a role that does not exist
    """

    namespace: str
    rules: tuple[Rule, ...]
    reason: str
    error: str = ""


Subject = tuple[str, str]  # ("User" or "Group", name)


class Authorizer:
    """Evaluates the RBAC objects of one cluster."""

    def __init__(self, cache: WatchCache) -> None:
        self.cache = cache
        self._version: tuple[int | None, ...] = ()
        self._grants: dict[Subject, list[Grant]] = {}
        self._remembered: dict[tuple[Any, ...], tuple[Decision | None, dict[str, str]]] = {}
        self._compiled: dict[tuple[str, str, str], tuple[Obj, tuple[Rule, ...]]] = {}  # roles that bindings refer to

    def decide(self, user: User, attributes: Attributes) -> Decision:
        """Return whether the Node authorizer or RBAC allows a request, and why. Unlike `authorize`, this never raises."""
        if MASTERS in user.groups:
            return ALLOW
        node = node_name_of(user)
        by_node = authorize_node(self.cache, node, attributes) if node is not None else None
        if by_node is not None and by_node.allowed:
            return by_node
        decision = self._decide_by_roles(user, attributes)
        if decision.allowed:
            return decision
        error = self.missing_roles(user, attributes.namespace)
        reasons = (by_node.reason if by_node is not None else "", error and f"RBAC: {error}")
        return Decision(False, "\n".join(filter(None, reasons)))

    def missing_roles(self, user: User, namespace: str) -> str:
        """The error for the user's bindings in `namespace` whose roles do not exist; empty if there are none."""
        self._refresh()
        broken = [grant for grant in self._grants_of(user) if grant.error and grant.namespace in ("", namespace)]
        errors = list(dict.fromkeys(grant.error for grant in sorted(broken, key=lambda grant: grant.namespace)))
        return f"[{', '.join(errors)}]" if len(errors) > 1 else "".join(errors)

    def _decide_by_roles(self, user: User, attributes: Attributes) -> Decision:
        self._refresh()
        if attributes.path:
            return self._decide_path(user, attributes)
        key = (user.name, user.groups, attributes[:5])
        found = self._remembered.get(key)
        if found is None:
            found = self._evaluate(user, attributes)
            if len(self._remembered) >= REMEMBERED_MAX:
                self._remembered.clear()
            if sum(map(len, (user.name, *user.groups, *attributes[:5]))) <= QUESTION_MAX:
                self._remembered[key] = found
        decision, by_name = found
        if decision is not None:
            return decision
        reason = by_name.get(attributes.name) if attributes.name else None
        return Decision(reason is not None, reason or "")

    def rules(self, user: User, namespace: str) -> Iterator[Rule]:
        """Every rule the user has in `namespace`; only cluster-wide ones if it is empty."""
        self._refresh()
        for grant in self._grants_of(user):
            if not grant.namespace or grant.namespace == namespace:
                yield from grant.rules

    def role_rules(self, reference: Obj, namespace: str) -> tuple[Rule, ...]:
        """The rules of the role that a binding in `namespace` refers to."""
        key = role_key(reference, namespace)
        role = self.cache.get(*key)
        if role is None:
            return ()
        known = self._compiled.get(key)
        if known is None or known[0] is not role:  # each version is an object of its own
            known = self._compiled[key] = (role, compiled(role.get("rules")))
        return known[1]

    def _evaluate(self, user: User, attributes: Attributes) -> tuple[Decision | None, dict[str, str]]:
        """Evaluate RBAC for a resource. If `resourceNames` matter, return no decision, but a reason for each allowed
        name.
        """
        verb, group, resource, subresource, namespace = attributes[:5]
        by_name: dict[str, str] = {}
        for grant in self._grants_of(user):
            if grant.namespace and grant.namespace != namespace:
                continue
            for rule in grant.rules:
                if rule.allows_resource(verb, group, resource, subresource):
                    if not rule.names:
                        return Decision(True, grant.reason), {}
                    by_name.update(dict.fromkeys(rule.names, grant.reason))
        return (None, by_name) if by_name else (Decision(False), {})

    def _decide_path(self, user: User, attributes: Attributes) -> Decision:
        for grant in self._grants_of(user):
            if not grant.namespace and any(rule.allows_path(attributes.verb, attributes.path) for rule in grant.rules):
                return Decision(True, grant.reason)
        return Decision(False)

    def _grants_of(self, user: User) -> Iterator[Grant]:
        yield from self._grants.get(("User", user.name), ())
        for group in user.groups:
            yield from self._grants.get(("Group", group), ())

    def _refresh(self) -> None:
        """Reload the bindings and clear the cached decisions if a role or a binding has changed."""
        version = tuple(map(self.cache.versions.get, SOURCES))
        if version == self._version:
            return
        with self.cache.lock:
            self._remembered.clear()
            self._grants = {}
            if len(self._compiled) > COMPILED_MAX:
                self._compiled.clear()
            for binding in self.cache.all(CLUSTER_BINDINGS):
                self._bind(binding, "", f'ClusterRoleBinding "{binding["metadata"]["name"]}"')
            for binding in self.cache.all(BINDINGS):
                meta = binding["metadata"]
                self._bind(binding, meta["namespace"], f'RoleBinding "{meta["name"]}/{meta["namespace"]}"')
            self._version = version

    def _bind(self, binding: Obj, namespace: str, title: str) -> None:
        """RBAC only allows, so leaving out an unreadable binding or role can never allow a request."""
        try:
            grants = list(self._grants_in(binding, namespace, title))
        except Exception as error:
            unreadable.report(error, binding)
            return
        for subject, grant in grants:
            self._grants.setdefault(subject, []).append(grant)

    def _grants_in(self, binding: Obj, namespace: str, title: str) -> Iterator[tuple[Subject, Grant]]:
        role = binding.get("roleRef") or {}
        rules, error = self.role_rules(role, namespace), ""
        if self.cache.get(*role_key(role, namespace)) is None:
            error = MISSING_ROLE.format(kind=role.get("kind", "").lower(), name=role.get("name"))
        for subject, shown in subjects_of(binding):
            reason = f'RBAC: allowed by {title} of {role.get("kind")} "{role.get("name")}" to {shown}'
            yield subject, Grant(namespace, rules, reason, error)


def subjects_of(binding: Obj) -> Iterator[tuple[Subject, str]]:
    """Yield each subject of a binding, and its name in the authorizer's reasons. A ServiceAccount is a user."""
    for subject in binding.get("subjects") or ():
        kind, name = subject.get("kind"), subject.get("name", "")
        if kind == "ServiceAccount":
            home = subject.get("namespace") or binding["metadata"].get("namespace", "")
            yield ("User", service_account(home, name).name), f'{kind} "{name}/{home}"'
        else:
            yield (kind, name), f'{kind} "{name}"'


def role_key(reference: Obj, namespace: str) -> tuple[str, str, str]:
    """Return the resource, namespace and name of the role that a binding in `namespace` refers to."""
    place = (CLUSTER_ROLES, "") if reference.get("kind") == "ClusterRole" else (ROLES, namespace)
    return (*place, reference.get("name", ""))


def compiled(rules: Iterable[Obj] | None) -> tuple[Rule, ...]:
    """Convert a role's PolicyRules to `Rule` objects, whose sets are faster to match than lists."""
    return tuple(
        Rule(
            _set_of(packed(rule.get("verbs") or ())),
            _set_of(packed(rule.get("apiGroups") or ())),
            _set_of(packed(rule.get("resources") or ())),
            _set_of(packed(rule.get("resourceNames") or ())),
            tuple(rule.get("nonResourceURLs") or ()),
            rule,
        )
        for rule in rules or ()
    )


@remembered(1024, 1024)
def _set_of(text: bytes) -> frozenset[str]:
    """Return a JSON list as a set that all clusters share. Each has the same few hundred built-in rules."""
    return frozenset(orjson.loads(text))


def forbidden(user: User, attributes: Attributes, reason: str = "") -> NotAuthorized:
    """Return the Forbidden error with kube-apiserver's message. `reason` is the authorizer's explanation."""
    suffix = f": {reason}" if reason else ""
    if attributes.path:
        return NotAuthorized(CANNOT_PATH.format(user=user.name, verb=attributes.verb, path=attributes.path) + suffix)
    group, resource, name = attributes.group, attributes.resource, attributes.name
    title = f"{resource}.{group}" if group else resource
    shown = f"{resource}/{attributes.subresource}" if attributes.subresource else resource
    text = CANNOT.format(user=user.name, verb=attributes.verb, resource=shown, group=group)
    text += IN_NAMESPACE.format(namespace=attributes.namespace) if attributes.namespace else AT_CLUSTER_SCOPE
    text += suffix
    details = ({"name": name} if name else {}) | ({"group": group} if group else {}) | {"kind": resource}
    return NotAuthorized(
        f'{title} "{name}" is forbidden: {text}' if name else f"{title} is forbidden: {text}", details=details
    )


def authorize(authorizer: Authorizer, user: User, attributes: Attributes) -> Decision:
    """Return the decision that allows a request, or raise NotAuthorized."""
    decision = authorizer.decide(user, attributes)
    if not decision.allowed:
        raise forbidden(user, attributes, decision.reason)
    return decision
