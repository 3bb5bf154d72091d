"""Roles that are the sum of others."""

import pytest

from core.lib.kube.errors import NotAuthorized
from core.lib.kube.requests import AUTHENTICATED, User
from tests.support.world import World, played_once

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]
ROLES, BINDINGS = "clusterroles.rbac.authorization.k8s.io", "clusterrolebindings.rbac.authorization.k8s.io"
GROUP = "rbac.authorization.k8s.io"
ALICE = User("alice", (AUTHENTICATED,))
RULE = {"verbs": ["list"], "apiGroups": ["node.k8s.io"], "resources": ["runtimeclasses"]}


def role(name, **content):
    labels = content.pop("labels", {})
    return {"apiVersion": f"{GROUP}/v1", "kind": "ClusterRole", "metadata": {"name": name, "labels": labels}, **content}


@pytest.fixture
@played_once
def world():
    world = World(workers=0)
    world.run(1)
    return world


def test_view_edit_and_admin_have_rules_and_each_has_those_of_the_one_before(world):
    view, edit, admin = (world.get(ROLES, "", name)["rules"] for name in ("view", "edit", "admin"))
    assert 0 < len(view) < len(edit) < len(admin)
    assert all(rule in admin for rule in [*view, *edit])


def test_an_addon_extends_view_with_a_label(world):
    binding = {"apiVersion": f"{GROUP}/v1", "kind": "ClusterRoleBinding", "metadata": {"name": "alice"}}
    binding["roleRef"] = {"apiGroup": GROUP, "kind": "ClusterRole", "name": "view"}
    binding["subjects"] = [{"apiGroup": GROUP, "kind": "User", "name": "alice"}]
    world.create(BINDINGS, binding)
    with pytest.raises(NotAuthorized):
        world.api("list", "runtimeclasses.node.k8s.io", user=ALICE)
    world.create(ROLES, role("mine", labels={f"{GROUP}/aggregate-to-view": "true"}, rules=[RULE]))
    world.run(1)
    world.api("list", "runtimeclasses.node.k8s.io", user=ALICE)
    world.api("delete", ROLES, "", "mine")
    world.run(1)
    with pytest.raises(NotAuthorized):
        world.api("list", "runtimeclasses.node.k8s.io", user=ALICE)


def test_selectors_may_have_expressions_and_rules_of_its_own_do_not_last(world):
    selector = {"matchExpressions": [{"key": "of", "operator": "In", "values": ["us"]}]}
    world.create(ROLES, role("part", labels={"of": "us"}, rules=[RULE]))
    own = {"verbs": ["get"], "apiGroups": [""], "resources": ["nodes"]}
    world.create(ROLES, role("sum", aggregationRule={"clusterRoleSelectors": [selector, selector]}, rules=[own]))
    world.run(1)
    assert world.get(ROLES, "", "sum")["rules"] == [RULE]


def test_roles_that_select_each_other_come_to_rest(world):
    for name, other in (("one", "two"), ("two", "one")):
        rule = {"clusterRoleSelectors": [{"matchLabels": {"name": other}}]}
        world.create(ROLES, role(name, labels={"name": name}, aggregationRule=rule))
    assert world.run(5).writes < 20
