"""The listed permissions, and the comparison of two sets of them, agree with the authorizer."""

from contextlib import nullcontext
from itertools import product
from random import Random

import pytest

from core.kubernetes.apiserver.access.authorization import (
    BINDINGS,
    CLUSTER_BINDINGS,
    CLUSTER_ROLES,
    ROLES,
    SOURCES,
    Attributes,
    Authorizer,
)
from core.kubernetes.apiserver.access.permissions import Permission, Permissions, user_of
from core.lib.kube.objects import key_of
from tests.support.soak import cases

SUBJECTS = [
    {"kind": "User", "name": "developer"},
    {"kind": "ServiceAccount", "name": "web", "namespace": "a"},
    *({"kind": "Group", "name": name} for name in ("team", "system:serviceaccounts:a", "system:authenticated")),
]
USERS = [user_of(each) for each in (("User", "developer"), ("Group", "team"), ("User", "system:serviceaccount:a:web"))]
VERBS = ("get", "patch", "other")
# Each dimension has a value that no rule names, so these requests tell any two sets of rules apart.
RESOURCES = product(VERBS, ("", "apps", "other"), ("pods", "other"), ("", "log", "other"), ("", "a", "b"), ("", "x"))
REQUESTS = [
    *(Attributes(*each) for each in RESOURCES),
    *(Attributes(verb, path=path) for verb, path in product(VERBS, ("/logs/a", "/logs/other", "/other"))),
]


class RandomObjects:
    """Has what the authorizer reads of the watch cache."""

    def __init__(self, random):
        self.lock, self.versions = nullcontext(), dict.fromkeys(SOURCES, 1)
        self.lists = {
            ROLES: [role(random, home, "x") for home in "ab"],
            CLUSTER_ROLES: [role(random, "", name) for name in "xy"],
            BINDINGS: [binding(random, random.choice("ab"), name) for name in "pqr"],
            CLUSTER_BINDINGS: [binding(random, "", "p")],
        }

    def all(self, resource):
        return self.lists[resource]

    def get(self, resource, *key):
        return next((each for each in self.all(resource) if key_of(each) == key), None)


def role(random, namespace, name):
    def some(*values):
        return random.sample(values, random.randint(1, 2))

    rules = [{"verbs": some("get", "*"), "nonResourceURLs": some("/logs/a", "/logs/*", "*")}]
    for names in ([], ["x"]):
        resources = {"apiGroups": some("", "apps", "*"), "resources": some("pods", "pods/log", "*/log", "*")}
        rules.append({"verbs": some("get", "patch", "*"), "resourceNames": names, **resources})
    return {"metadata": {"namespace": namespace, "name": name}, "rules": some(*rules)}


def binding(random, namespace, name):
    reference = {
        "kind": random.choice(["Role", "ClusterRole"]) if namespace else "ClusterRole",
        "name": random.choice("xy"),
    }
    return {
        "metadata": {"namespace": namespace, "name": name},
        "roleRef": reference,
        "subjects": random.sample(SUBJECTS, 2),
    }


def permission_of(request):
    resource = "/".join(filter(None, (request.resource, request.subresource)))
    return Permission(request.verb, request.group, resource, request.namespace, request.name, request.path)


def is_in_cell(permission, bindings):
    applying = [each for each in bindings if each.key.namespace in ("", permission.namespace)]
    verbs = [verb for each in applying for verb in each.verbs_on(permission)]
    return any(verb in ("*", permission.verb) and (not names or permission.name in names) for verb, names in verbs)


@pytest.mark.parametrize("seed", cases(25, 500))
def test_permissions_agree_with_the_authorizer(seed):
    objects = RandomObjects(Random(seed))
    authorizer, permissions = Authorizer(objects), Permissions(objects.all)
    results = []
    for user in USERS:
        bindings = permissions.bindings_of(user)
        allowed = {permission_of(each) for each in REQUESTS if authorizer.decide(user, each).allowed}
        for permission in map(permission_of, REQUESTS):
            assert any(each.allows(permission) for each in bindings) == (permission in allowed)
            assert is_in_cell(permission, bindings) == (permission in allowed and permission.has_effect)
        results.append((bindings, allowed))
    for (bindings, allowed), (limit, allowed_by_limit) in product(results, repeat=2):
        listed = [permission for each in bindings for permission in each.permissions()]
        is_covered = all(any(each.allows(permission) for each in limit) for permission in listed)
        assert is_covered == (allowed <= allowed_by_limit)
