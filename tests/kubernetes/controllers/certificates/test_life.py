"""From a request to a certificate, and its end."""

import base64

import pytest
from cryptography import x509

from core.kubernetes.apiserver.access.authentication import home_of
from core.kubernetes.apiserver.access.clientcertificates import user_of
from core.kubernetes.controllers.certificates.cleaner import expires_at
from core.lib.kube.errors import Forbidden, NotFound
from core.lib.kube.objects import condition
from core.lib.kube.requests import ADMIN, AUTHENTICATED, User, node_user
from tests.support.kubernetes.controllers.certificates.requests import pem, request
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)
RESOURCE = "certificatesigningrequests.certificates.k8s.io"
ALICE = User("alice", (AUTHENTICATED,))


@pytest.fixture
def world():
    return World(workers=0)


def decide(world, kind="Approved", name="alice", user=ADMIN):
    """As `kubectl certificate approve` does."""
    found = world.get(RESOURCE, "", name)
    decision = {"type": kind, "status": "True", "reason": "KubectlApprove"}
    found = found | {"status": {"conditions": [decision]}}
    world.api("update", RESOURCE, "", name, found, subresource="approval", user=user)
    world.run(1)
    return world.get(RESOURCE, "", name)


def test_an_approved_request_becomes_a_certificate_of_the_clusters_authority(world):
    world.create(RESOURCE, request(pem("alice", "devs"), expirationSeconds=86_400))
    world.run(1)
    assert "certificate" not in world.get(RESOURCE, "", "alice").get("status", {})
    text = base64.b64decode(decide(world)["status"]["certificate"]).decode()
    certificate = x509.load_pem_x509_certificate(text.encode())
    certificate.verify_directly_issued_by(x509.load_pem_x509_certificate(world.host.authority.pem.encode()))
    assert (certificate.not_valid_after_utc - certificate.not_valid_before_utc).total_seconds() == 86_400
    assert user_of(text, world.cluster.pk) == User("alice", ("devs", AUTHENTICATED))
    assert user_of(text, world.cluster.pk + 1) is None
    assert home_of("", text) == world.cluster.name


def test_who_asks_is_written_down_by_the_server(world):
    asked = world.create(RESOURCE, request(pem("alice"), username="somebody-else", groups=["system:masters"]))
    assert (asked["spec"]["username"], asked["spec"]["groups"]) == (ADMIN.name, list(ADMIN.groups))
    changed = world.patch(
        RESOURCE, "", "alice", {"spec": {"username": "somebody-else"}, "metadata": {"labels": {"a": "b"}}}
    )
    assert changed["spec"] == asked["spec"]


def test_a_denied_one_stays_without(world):
    world.create(RESOURCE, request(pem("alice")))
    assert "certificate" not in decide(world, "Denied")["status"]


def test_what_the_signer_does_not_sign_has_failed_and_says_why(world):
    world.create(RESOURCE, request(pem("alice"), usages=["server auth"]))
    failed = condition(decide(world), "Failed")
    assert (failed["reason"], failed["message"]) == (
        "SignerValidationFailure",
        "invalid usage for client certificate: server auth",
    )


def test_other_signers_are_others_business(world):
    world.create(RESOURCE, request(pem("alice"), signer="example.com/own"))
    assert "certificate" not in decide(world)["status"]


def test_nobody_becomes_almighty_by_certificate(world):
    with pytest.raises(Forbidden, match="signer with system:masters group is not allowed"):
        world.create(RESOURCE, request(pem("alice", "system:masters")))


def test_who_may_update_requests_may_not_thereby_approve(world):
    world.create(RESOURCE, request(pem("alice")))
    group = "rbac.authorization.k8s.io"
    rule = {"verbs": ["*"], "apiGroups": ["certificates.k8s.io"], "resources": ["certificatesigningrequests/approval"]}
    meta = {"name": "clerk"}
    world.create(
        f"clusterroles.{group}", {"apiVersion": f"{group}/v1", "kind": "ClusterRole", "metadata": meta, "rules": [rule]}
    )
    binding = {"apiVersion": f"{group}/v1", "kind": "ClusterRoleBinding", "metadata": meta}
    binding["roleRef"] = {"apiGroup": group, "kind": "ClusterRole", "name": "clerk"}
    binding["subjects"] = [{"apiGroup": group, "kind": "User", "name": "alice"}]
    world.create(f"clusterrolebindings.{group}", binding)
    with pytest.raises(Forbidden, match="not permitted to approve requests with signerName"):
        decide(world, user=ALICE)


@pytest.mark.parametrize(("subject", "is_approved"), [("system:node:w", True), ("system:node:other", False)])
def test_a_kubelet_renews_its_own_certificate_without_anybody(world, subject, is_approved):
    asked = request(
        pem(subject, "system:nodes"),
        "kubernetes.io/kube-apiserver-client-kubelet",
        ["digital signature", "client auth"],
    )
    world.api("create", RESOURCE, body=asked, user=node_user("w"))
    world.run(1)
    assert bool(world.get(RESOURCE, "", "alice").get("status", {}).get("certificate")) is is_approved


@pytest.mark.soak
def test_what_is_over_is_cleaned_up(world):
    world.create(RESOURCE, request(pem("alice")))
    decide(world)
    world.run(3540)
    assert world.get(RESOURCE, "", "alice")
    world.run(120)
    with pytest.raises(NotFound):
        world.get(RESOURCE, "", "alice")


ENDS = {
    "nobody cares": ([], "", 86_400),
    "denied": (["Denied"], "", 3600),
    "approved, and its signer is slow": (["Approved"], "", None),
    "refused by its signer": (["Approved", "Failed"], "", 3600),
    "issued": (["Approved"], "pem", 3600),
}


@pytest.mark.parametrize(("decisions", "certificate", "seconds"), ENDS.values(), ids=ENDS)
def test_each_has_its_time(decisions, certificate, seconds):
    conditions = [{"type": kind, "status": "True", "lastUpdateTime": "1970-01-01T00:00:00Z"} for kind in decisions]
    found = {"metadata": {"creationTimestamp": "1970-01-01T00:00:00Z"}, "status": {"conditions": conditions}}
    found["status"]["certificate"] = certificate
    assert expires_at(found) == seconds


def test_a_decision_is_dated_by_the_server(world):
    world.create(RESOURCE, request(pem("alice")))
    found = condition(decide(world, "Denied"), "Denied")
    assert found["lastUpdateTime"] == found["lastTransitionTime"]
