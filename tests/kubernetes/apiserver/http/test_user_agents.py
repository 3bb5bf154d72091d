"""A client is not a component, whether or not it sends a User-Agent header."""

import pytest

pytestmark = [
    pytest.mark.quick,
    pytest.mark.parametrize("agent", [{}, {"user_agent": "tool/1"}], ids=["without", "with"]),
]


def test_a_client_gets_warnings_and_managed_fields(api, agent):
    container = {"name": "c", "image": "nginx", "resources": {"requests": {"memory": "900m"}}}
    body = {"metadata": {"name": "t"}, "template": {"spec": {"hostUsers": False, "containers": [container]}}}
    created = api.post("/api/v1/namespaces/default/podtemplates", body, **agent)
    assert len(created.all_headers("warning")) == 2
    assert [each["manager"] for each in created.json["metadata"]["managedFields"]] == ["tool" if agent else "unknown"]


def test_a_client_with_the_identity_of_a_node_cannot_set_reserved_labels(api, agent):
    api.post("/api/v1/nodes", {"metadata": {"name": "n1"}})
    patch = {"metadata": {"labels": {"node-restriction.kubernetes.io/x": ""}}}
    headers = {"impersonate-user": "system:node:n1", "impersonate-group": "system:nodes"}
    headers["content-type"] = "application/merge-patch+json"
    if agent:
        headers["user-agent"] = agent["user_agent"]
    assert "not allowed to modify labels" in api.request("PATCH", "/api/v1/nodes/n1", patch, headers).json["message"]
