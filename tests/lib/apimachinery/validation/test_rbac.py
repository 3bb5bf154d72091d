"""Roles and bindings: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

SUB, LABEL, QUALIFIED = formats.SUBDOMAIN, formats.LABEL, formats.QUALIFIED
ROLE: Obj = {"metadata": {"name": "r"}, "rules": [{"verbs": ["get"], "apiGroups": [""], "resources": ["pods"]}]}
URLS = {"verbs": ["get"], "nonResourceURLs": ["/x"]}
ROLES: Table = {
    "plain": ({},),
    "verbs": ({"rules[0].verbs": []}, "rules[0].verbs: Required value: verbs must contain at least one value"),
    "groups": (
        {"rules[0].apiGroups": []},
        "rules[0].apiGroups: Required value: resource rules must supply at least one api group",
    ),
    "addresses": (
        {"rules[0]": URLS},
        'rules[0].nonResourceURLs: Invalid value: ["/x"]: namespaced rules cannot apply to non-resource URLs',
    ),
    "name": ({"metadata.name": "system:a"},),
    "path": ({"metadata.name": "a%b"}, "metadata.name: Invalid value: \"a%b\": may not contain '%'"),
    "resources": (
        {"rules[0].resources": []},
        "rules[0].resources: Required value: resource rules must supply at least one resource",
    ),
    "everything at once": (
        {"rules[0].nonResourceURLs": ["/x"]},
        'rules[0].nonResourceURLs: Invalid value: ["/x"]: namespaced rules cannot apply to non-resource URLs',
        'rules[0].nonResourceURLs: Invalid value: ["/x"]: rules cannot apply to both regular resources and'
        " non-resource URLs",
    ),
}
CLUSTER_ROLES: Table = {
    "addresses": ({"rules[0]": URLS},),
    "nothing gathered": (
        {"aggregationRule": {}},
        "aggregationRule.clusterRoleSelectors: Required value: at least one clusterRoleSelector required if"
        " aggregationRule is non-nil",
    ),
    "addresses and resources": (
        {"rules[0].nonResourceURLs": ["/x"]},
        'rules[0].nonResourceURLs: Invalid value: ["/x"]: rules cannot apply to both regular resources and'
        " non-resource URLs",
    ),
    "gathered": (
        {"aggregationRule": {"clusterRoleSelectors": [{"matchLabels": {"a b": "c"}}]}},
        f'aggregationRule.clusterRoleSelectors[0].matchLabels: Invalid value: "a b": {QUALIFIED}',
        "aggregationRule.clusterRoleSelectors[0]: Invalid value: null: invalid label selector.",
    ),
}
BINDING: Obj = {
    "metadata": {"name": "b"},
    "roleRef": {"kind": "Role", "name": "r", "apiGroup": "rbac.authorization.k8s.io"},
    "subjects": [{"kind": "User", "name": "u"}],
}
BINDINGS: Table = {
    "plain": ({},),
    "kind": (
        {"roleRef.kind": "X"},
        'roleRef.kind: Unsupported value: "X": supported values: "Role", "ClusterRole"',
    ),
    "no role": ({"roleRef.name": ""}, "roleRef.name: Required value"),
    "subject": (
        {"subjects[0].kind": "X"},
        'subjects[0].kind: Unsupported value: "X": supported values: "ServiceAccount", "User", "Group"',
    ),
    "account": (
        {"subjects": [{"kind": "ServiceAccount", "name": "A"}]},
        f'subjects[0].name: Invalid value: "A": {SUB}',
    ),
    "group of the role": (
        {"roleRef.apiGroup": "x"},
        'roleRef.apiGroup: Unsupported value: "x": supported values: "rbac.authorization.k8s.io"',
    ),
    "role's name": (
        {"roleRef.name": "a%b"},
        "roleRef.name: Invalid value: \"a%b\": may not contain '%'",
    ),
    "subject without a name": (
        {"subjects[0].name": ""},
        "subjects[0].name: Required value",
    ),
    "subject's group": (
        {"subjects[0].apiGroup": "x"},
        'subjects[0].apiGroup: Unsupported value: "x": supported values: "rbac.authorization.k8s.io"',
    ),
    "account's group": (
        {"subjects": [{"kind": "ServiceAccount", "name": "a", "apiGroup": "x", "namespace": "n"}]},
        'subjects[0].apiGroup: Unsupported value: "x": supported values: ""',
    ),
}
BINDING_CHANGES: Table = {
    "role": (
        {"roleRef.name": "other"},
        'roleRef: Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"Role","Name":"other"}: cannot change'
        " roleRef",
    ),
    "subjects": ({"subjects": []},),
}
CLUSTER_BINDINGS: Table = {
    "of a namespace": (
        {},
        'roleRef.kind: Unsupported value: "Role": supported values: "ClusterRole"',
    ),
    "plain": ({"roleRef.kind": "ClusterRole"},),
    "account of no namespace": (
        {"roleRef.kind": "ClusterRole", "subjects": [{"kind": "ServiceAccount", "name": "a"}]},
        "subjects[0].namespace: Required value",
    ),
}


@cases(
    role=("roles.rbac.authorization.k8s.io", ROLE, ROLES),
    cluster_role=("clusterroles.rbac.authorization.k8s.io", ROLE, CLUSTER_ROLES),
    binding=("rolebindings.rbac.authorization.k8s.io", BINDING, BINDINGS),
    cluster_binding=("clusterrolebindings.rbac.authorization.k8s.io", BINDING, CLUSTER_BINDINGS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    binding=("rolebindings.rbac.authorization.k8s.io", BINDING, BINDING_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes
