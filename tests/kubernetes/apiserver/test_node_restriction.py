"""With a kubelet's credentials, you cannot make its node attract Pods."""

import pytest

from core.lib.kube.requests import PatchType, Request, node_user
from tests.support.kubernetes.apiserver.webhooks.cluster import error_of, submit
from tests.support.world import World

pytestmark = pytest.mark.quick


def patch(**body):
    sender = {"user": node_user("worker-1"), "user_agent": "kubectl"}
    return Request("patch", "nodes", "", "worker-1", body=body, patch_type=PatchType.MERGE, **sender)


def test_a_node_cannot_change_its_taints_or_reserved_labels(db):
    world = World(members=1, workers=1)
    free = {"disk": "ssd", "node.kubernetes.io/pool": "a"}
    assert submit(world, patch(metadata={"labels": free}))["metadata"]["labels"].items() > free.items()
    for key in ("node-restriction.kubernetes.io/secure", "node-role.kubernetes.io/control-plane"):
        assert error_of(world, patch(metadata={"labels": {key: ""}})).endswith(f"not allowed to modify labels: {key}")
    assert "modify taints" in error_of(world, patch(spec={"taints": [{"key": "a", "effect": "NoSchedule"}]}))
