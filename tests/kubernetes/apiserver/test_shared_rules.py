"""Clusters share the sets of equal RBAC rules."""

import pytest

from core.kubernetes.apiserver.access.authorization import compiled

pytestmark = pytest.mark.quick


def test_equal_lists_share_one_set():
    one, other = (compiled([{"verbs": ["get", "list"]}])[0] for _ in range(2))
    assert one.verbs == {"get", "list"}
    assert one.verbs is other.verbs


def test_the_core_group_is_not_confused_with_no_group():
    core, none = compiled([{"verbs": ["get"], "resources": ["pods"], "apiGroups": groups} for groups in ([""], [])])
    assert core.allows_resource("get", "", "pods", "")
    assert not none.allows_resource("get", "", "pods", "")
