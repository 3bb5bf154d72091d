"""Reads a `permissions` goal: a subject, and what it must and may be allowed to do."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import islice, product

from core.kubernetes.apiserver.access.permissions import Permission
from core.teaching.exercise_format.access.connection_rules import EVERY_NAMESPACE
from core.teaching.exercise_format.access.workloads import read_workload
from core.teaching.parsing.fields import Fields

PERMISSIONS_MAX = 500  # in one list


@dataclass(frozen=True, slots=True)
class PermissionGoal:
    """The subject is `account`, the ServiceAccount of `workload`, or `user` with `groups`.

    A permission's namespace is as written: empty for that of the goal, or EVERY_NAMESPACE.
    The users in `also` may gain or lose the listed permissions.
    """

    user: str
    groups: tuple[str, ...]
    account: str
    workload: str
    namespace: str
    required: tuple[Permission, ...]
    optional: tuple[Permission, ...]
    is_exact: bool
    also: tuple[str, ...]


def read_permission_goal(fields: Fields) -> PermissionGoal:
    """Raises BadLab."""
    goal = PermissionGoal(
        user=fields.take("user", str, ""),
        groups=fields.texts("groups", []),
        account=fields.take("service_account", str, ""),
        workload=read_workload(fields),
        namespace=fields.take("namespace", str, ""),
        required=_permissions(fields, "required"),
        optional=_permissions(fields, "optional"),
        is_exact=fields.take("exact", bool, True),
        also=fields.texts("also", []),
    )
    if sum(map(bool, (goal.user or goal.groups, goal.account, goal.workload))) != 1:
        fields.report("'permissions' needs one subject: 'service_account', 'workload', or 'user' and 'groups'")
    if not goal.is_exact and (goal.optional or goal.also or not goal.required):
        fields.report("with 'exact: false', give 'required', and neither 'optional' nor 'also'", "exact")
    fields.end()
    return goal


def _permissions(fields: Fields, name: str) -> tuple[Permission, ...]:
    listed = (permission for entry in fields.inner(name, []) for permission in _entry(entry))
    found = tuple(islice(listed, PERMISSIONS_MAX + 1))
    if len(found) > PERMISSIONS_MAX:
        fields.report(f"{name!r} can have at most {PERMISSIONS_MAX} permissions", name)
    return found


def _entry(fields: Fields) -> Iterator[Permission]:
    verbs, urls, resources = fields.texts("verbs"), fields.texts("urls", []), fields.texts("resources", [])
    if not verbs or bool(urls) == bool(resources):
        fields.report("each entry needs 'verbs', and either 'resources' or 'urls'")
    yield from (Permission(verb, namespace=EVERY_NAMESPACE, url=url) for url, verb in product(urls, verbs))
    if resources:
        namespace = fields.take("namespace", str, "")
        for text, name, verb in product(resources, fields.texts("names", []) or [""], verbs):
            qualified, slash, subresource = text.partition("/")
            plural, _, group = qualified.partition(".")
            permission = Permission(verb, group, f"{plural}{slash}{subresource}", namespace, name)
            if not in_namespace(permission, "default").has_effect:
                advice = "give the plural and group, as in deployments.apps, and `namespace: '*'` for the cluster scope"
                fields.report(f"no request needs {verb!r} on {text!r} there; {advice}", "resources")
            yield permission
    fields.end()


def in_namespace(permission: Permission, default: str) -> Permission:
    """Resolve the namespace of a permission as a goal has written it."""
    namespace = permission.namespace or default
    return permission._replace(namespace="" if namespace == EVERY_NAMESPACE else namespace)
