"""Bootstrap tokens: who comes with one, and what they sign."""

import base64

import jwt
import pytest
from jwt.warnings import InsecureKeyLengthWarning

from core.lib.kube.errors import NotFound, Unauthorized
from core.lib.kube.requests import AUTHENTICATED
from core.lib.kube.times import timestamp
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]
TOKEN = "abcdef.0123456789abcdef"


def secret(**data):
    identity, _, word = TOKEN.partition(".")
    usual = {"token-id": identity, "token-secret": word, "usage-bootstrap-authentication": "true"}
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": f"bootstrap-token-{identity}", "namespace": "kube-system"},
        "type": "bootstrap.kubernetes.io/token",
        "stringData": usual | {name.replace("_", "-"): value for name, value in data.items()},
    }


def user(world, token=TOKEN):
    return world.host.server.authenticate({"Authorization": f"Bearer {token}"}, world.now)


@pytest.fixture
def world():
    return World(workers=0)


def test_a_machine_comes_in_with_a_token(world):
    world.create("secrets", secret(auth_extra_groups="system:bootstrappers:mine"))
    found = user(world)
    assert found.name == "system:bootstrap:abcdef"
    assert found.groups == ("system:bootstrappers", "system:bootstrappers:mine", AUTHENTICATED)


@pytest.mark.parametrize(
    "data",
    [
        {"usage_bootstrap_authentication": "false"},
        {"expiration": "2025-12-31T00:00:00Z"},
        {"expiration": "soon"},
        {"auth_extra_groups": "system:masters"},
        {"token_secret": "fedcba9876543210"},
    ],
    ids=["of no use here", "over", "without a real end", "for more than bootstrapping", "another secret"],
)
def test_not_every_token_lets_in(world, data):
    world.create("secrets", secret(**data))
    with pytest.raises(Unauthorized):
        user(world)


def test_a_token_is_deleted_when_its_time_is_over(world):
    world.create("secrets", secret(expiration=timestamp(world.now + 60)))
    world.run(50)
    assert user(world)
    world.run(20)
    with pytest.raises(NotFound):
        world.get("secrets", "kube-system", "bootstrap-token-abcdef")


def test_cluster_info_is_signed_for_who_knows_a_token(world):
    meta = {"name": "cluster-info", "namespace": "kube-public"}
    world.create(
        "configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {"kubeconfig": "a: b"}}
    )
    world.create("secrets", secret(usage_bootstrap_signing="true", expiration=timestamp(world.now + 60)))
    world.run(1)
    signed = world.get("configmaps", "kube-public", "cluster-info")["data"]["jws-kubeconfig-abcdef"]
    whole = signed.replace("..", f".{base64.urlsafe_b64encode(b'a: b').decode().rstrip('=')}.")
    with pytest.warns(InsecureKeyLengthWarning):  # a token's secret is as long as it is
        assert jwt.PyJWS().decode(whole, jwt.Key.from_secret("0123456789abcdef")) == b"a: b"
    world.run(70)
    assert world.get("configmaps", "kube-public", "cluster-info")["data"] == {"kubeconfig": "a: b"}
