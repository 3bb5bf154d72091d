"""Grants more than the repair does, through each binding that it changes or whose role it changes."""

from collections.abc import Iterator

from core.lib.kube.objects import Obj, key_of
from core.lib.kube.requests import AUTHENTICATED
from core.lib.kube.resources import RBAC
from core.teaching.drills.guard_rails import reference
from core.teaching.drills.mutants.mutant import NAME, Mutant, create_command, patch_command, target_of
from core.teaching.drills.mutants.solution import Solution

ROLES, BINDINGS = ("Role", "ClusterRole"), ("RoleBinding", "ClusterRoleBinding")
OTHER_NAMESPACE = "kube-public"
EXTRA_VERB = "deletecollection"
EXTRA_RULE = {"apiGroups": [""], "resources": ["podtemplates"], "verbs": ["create"]}
EVERYONE = {"apiGroup": RBAC, "kind": "Group", "name": AUTHENTICATED}


def mutate(solution: Solution) -> Iterator[Mutant]:
    """The extra verb, resource and namespace are unusual ones, which a goal that takes samples does not try."""
    roles = [each for each in solution.changed(ROLES, ["rules"]) if each.get("rules")]
    for role in (each for each in roles if not each.get("aggregationRule")):
        yield solution.followed_by(f"verbs of {reference(role)}", _append(role, "/rules/0/verbs", EXTRA_VERB))
        yield solution.followed_by(f"resources of {reference(role)}", _append(role, "/rules", EXTRA_RULE))
    changed = solution.changed(BINDINGS, ["subjects", "roleRef"])
    for binding in (each for each in solution.after.values() if each["kind"] in BINDINGS and each.get("subjects")):
        if binding in changed or any(_binds(binding, role) for role in roles):
            yield solution.followed_by(f"subjects of {reference(binding)}", _append(binding, "/subjects", EVERYONE))
            yield solution.followed_by(f"namespaces of {reference(binding)}", _bind_elsewhere(binding))


def _binds(binding: Obj, role: Obj) -> bool:
    namespace, name = key_of(role)
    is_named = (binding["roleRef"]["kind"], binding["roleRef"]["name"]) == (role["kind"], name)
    return is_named and namespace in ("", key_of(binding).namespace)


def _append(obj: Obj, path: str, value: object) -> str:
    return patch_command(target_of(obj), [{"op": "add", "path": f"{path}/-", "value": value}], "json")


def _bind_elsewhere(binding: Obj) -> str:
    default = {"namespace": key_of(binding).namespace}
    other = {
        "apiVersion": f"{RBAC}/v1",
        "kind": "RoleBinding",
        "metadata": {"name": NAME, "namespace": OTHER_NAMESPACE},
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": "admin"},
        "subjects": [default | each if each["kind"] == "ServiceAccount" else each for each in binding["subjects"]],
    }
    return create_command(other)
