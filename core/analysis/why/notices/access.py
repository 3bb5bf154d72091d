"""Notices about bindings and roles that grant less than they were meant to."""

import re
from collections.abc import Iterator
from itertools import product

from core.analysis.references.model import Field
from core.analysis.why.bindings import ACCOUNTS, account_in, binding_field, misplaced_role, unmatched_subject
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import wrong_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import OBJECTS_MAX, templates_of
from core.analysis.why.role_rules import mistake_clause, rule_mistakes
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.kubernetes.apiserver.access.authorization import (
    BINDINGS,
    CLUSTER_BINDINGS,
    CLUSTER_ROLES,
    ROLES,
    Rule,
    compiled,
    role_key,
    subjects_of,
)
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.kube.requests import SERVICE_ACCOUNT, service_account
from core.lib.kube.resources import Resource
from core.lib.language import marked, tr

STANDARD_VERBS = {"get", "list", "watch", "create", "update", "patch", "delete", "deletecollection"}
"""Other verbs, such as `bind` and `use`, are checked in a namespace even for a cluster-scoped object."""
SYSTEM_NAME = re.compile(rf"{SERVICE_ACCOUNT}.*|system:(?:serviceaccounts:|node:)?[^:]+")
"""The users and groups that Kubernetes defines. Their last word can happen to be the name of an account."""
CLUSTER_SCOPED = marked("The Role {name} lists {resources}, but a Role cannot grant access to cluster-scoped resources")


def missed_accounts(view: View) -> Iterator[Notice]:
    """Yield the subjects that stand for no ServiceAccount, although a workload uses one of that name without the role.

    An account that does not exist anywhere may still be created, and `default` exists in every namespace.
    """
    bindings = [*_written(view, BINDINGS), *_written(view, CLUSTER_BINDINGS)]
    users = _workloads_by_account(view) if bindings else {}
    granted = {(name, each["roleRef"]["name"]) for each in bindings for (_, name), _ in subjects_of(each)}
    for binding in bindings:
        for number, subject in enumerate(binding.get("subjects") or ()):
            name, role = subject["name"].replace("/", ":").rpartition(":")[2], binding["roleRef"]["name"]
            meant = [key for key in users if key.name == name and (service_account(*key).name, role) not in granted]
            if len(meant) == 1 and name != "default" and _is_unmatched(view, binding, subject, meant[0]):
                clause = unmatched_subject(view, binding, number, meant[0])
                related = address_of(ACCOUNTS, meant[0]), *users[meant[0]]
                yield Notice(NoticeKind.MISSED_ACCOUNT, _panel(binding_field(binding)), clause, related)


def _is_unmatched(view: View, binding: Obj, subject: Obj, account: Key) -> bool:
    """A user or a group is no object, so it counts only beside the account, or if no namespace sets it apart."""
    if subject["kind"] == "ServiceAccount":
        return view.objects.get(ACCOUNTS, *account_in(binding, subject)) is None
    is_valid = bool(SYSTEM_NAME.fullmatch(subject["name"]))
    return not is_valid and key_of(binding).namespace in ("", account.namespace)


def _workloads_by_account(view: View) -> dict[Key, list[str]]:
    panels: dict[Key, list[str]] = {}
    for template in templates_of(view):
        account = Key(template.source.root.namespace, template.source.pod["spec"].get("serviceAccountName", ""))
        if view.objects.get(ACCOUNTS, *account):
            panels.setdefault(account, []).append(template.panel)
    return panels


def missed_roles(view: View) -> Iterator[Notice]:
    """Yield the bindings whose role exists only with the other kind, or in another namespace."""
    for binding in (*_written(view, BINDINGS), *_written(view, CLUSTER_BINDINGS)):
        is_missing = view.objects.get(*role_key(binding["roleRef"], key_of(binding).namespace)) is None
        if is_missing and (clause := misplaced_role(view, binding)):
            yield Notice(NoticeKind.MISSED_ROLE, _panel(binding_field(binding)), clause)


def unknown_resources(view: View) -> Iterator[Notice]:
    """Yield the entries of roles that misspell a resource, or have the wrong API group for it."""
    for resource in (ROLES, CLUSTER_ROLES):
        for role in (each for each in _written(view, resource) if not each.get("aggregationRule")):
            field = Field.of(resource, role)
            for mistake in rule_mistakes(view, role):
                yield Notice(NoticeKind.UNKNOWN_RESOURCE, _panel(field), mistake_clause(view, field, mistake))


def cluster_resources(view: View) -> Iterator[Notice]:
    """Yield the Roles that list a resource without a namespace. A request for a Namespace counts as one in it."""
    rows = [row for row in view.registry.by_name.values() if not row.namespaced and row.name != "namespaces"]
    for role in _written(view, ROLES):
        for number, rule in enumerate(compiled(role.get("rules"))):
            listed = (row for row in rows if row.plural in rule.resources and row.group in rule.groups)
            names = [row.plural for row in listed if not _is_granted_anyway(view, role, rule, row)]
            if names and rule.verbs <= STANDARD_VERBS:
                field = Field.of(ROLES, role, ("rules", number, "resources"))
                text = tr(CLUSTER_SCOPED, name=field.name, resources=short_list(names))
                advice = tr("To grant that, use a ClusterRole and a ClusterRoleBinding.")
                yield Notice(NoticeKind.CLUSTER_RESOURCE, _panel(field), wrong_field(view, text, advice, field))


def _is_granted_anyway(view: View, role: Obj, rule: Rule, row: Resource) -> bool:
    """Some charts, such as that of ingress-nginx, have the same rule in a Role and in a ClusterRole."""
    namespace, name = key_of(role)
    bindings = view.objects.all(BINDINGS, namespace)
    own = (each for each in bindings if role_key(each["roleRef"], namespace) == (ROLES, namespace, name))
    subjects = {subject for binding in own for subject, _ in subjects_of(binding)}
    for binding in view.objects.all(CLUSTER_BINDINGS) if subjects else ():
        if not subjects.isdisjoint(subject for subject, _ in subjects_of(binding)):
            cluster_role = view.objects.get(*role_key(binding["roleRef"], "")) or {}
            checks = product(compiled(cluster_role.get("rules")), rule.verbs)
            if any(each.allows_resource(verb, row.group, row.plural, "") for each, verb in checks):
                return True
    return False


def _written(view: View, resource: str) -> list[Obj]:
    """Leave out the objects that the cluster came with."""
    written = [each for each in view.objects.all(resource) if BOOTSTRAPPING.keys().isdisjoint(labels_of(each))]
    return written[:OBJECTS_MAX]


def _panel(field: Field) -> str:
    return address_of(field.resource, Key(field.namespace, field.name))
