"""The card of an HTTPRoute shows which match leads to which backend."""

import pytest

from core.web.dashboard.application.fields import field_rows

pytestmark = pytest.mark.quick


def test_the_backends_of_a_rule_follow_its_matches():
    rules = [
        {"matches": [{"path": {"value": f"/{name}"}}], "backendRefs": [{"name": name, "port": 80}]} for name in "ab"
    ]
    route = {"metadata": {"labels": {"team": "x"}}, "spec": {"hostnames": ["shop.example"], "rules": rules}}
    rows = field_rows("httproutes.gateway.networking.k8s.io", route, is_open=True)
    assert [row.value for row in rows] == ["shop.example", "/a", "a:80", "/b", "b:80", "x"]
