"""Who asks, and what."""

import pytest

from core.lib.kube.requests import ADMIN, PatchType, Request, component, node_user, service_account

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("user", "name", "groups"),
    [
        (component("kube-scheduler"), "system:kube-scheduler", {"system:authenticated"}),
        (node_user("node-1"), "system:node:node-1", {"system:nodes", "system:authenticated"}),
        (
            service_account("shop", "default"),
            "system:serviceaccount:shop:default",
            {"system:serviceaccounts", "system:serviceaccounts:shop", "system:authenticated"},
        ),
        (ADMIN, "kubernetes-admin", {"system:masters", "system:authenticated"}),
    ],
    ids=["component", "kubelet", "service account", "administrator"],
)
def test_a_user_has_the_groups_an_authenticator_gives(user, name, groups):
    assert (user.name, set(user.groups)) == (name, groups)


@pytest.mark.parametrize(
    ("request_", "is_read", "is_dry_run", "is_apply"),
    [
        (Request("get", "pods"), True, False, False),
        (Request("list", "pods"), True, False, False),
        (Request("create", "pods", options={"dryRun": "All"}), False, True, False),
        (Request("patch", "pods", patch_type=PatchType.APPLY), False, False, True),
        (Request("patch", "pods", patch_type=PatchType.MERGE), False, False, False),
    ],
    ids=lambda value: value.verb if isinstance(value, Request) else "",
)
def test_a_request_says_what_it_is(request_, is_read, is_dry_run, is_apply):
    assert (request_.is_read, request_.is_dry_run, request_.is_apply) == (is_read, is_dry_run, is_apply)
