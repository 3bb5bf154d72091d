"""The token controller fills in the token Secrets that the API server did not."""

import pytest

from core.lib.kube.objects import clone
from core.simulator.faults import act
from tests.support.simulator.engine.credentials import SECRET, secret_token
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world():
    return World(members=1, workers=0)


def switch(world, verb):
    act(world.cluster, verb, "controller/serviceaccount-token", now=world.clock.now)
    world.run(30)


def data_of(world):
    return world.get("secrets", "default", "ci").get("data", {})


def test_a_secret_gets_a_bound_token_when_the_controller_is_enabled_again(world):
    switch(world, "disable")
    world.create("secrets", SECRET)
    world.run(10)
    assert data_of(world) == {}

    switch(world, "enable")
    assert set(data_of(world)) == {"ca.crt", "namespace", "token"}
    review = {"metadata": {}, "spec": {"token": secret_token(world.cluster).decode()}}
    status = world.create("tokenreviews.authentication.k8s.io", review)["status"]
    assert status["user"]["username"] == "system:serviceaccount:default:default"

    world.api("delete", "secrets", "default", "ci")
    assert "authenticated" not in world.create("tokenreviews.authentication.k8s.io", review)["status"]


def test_a_secret_waits_for_its_account(world):
    secret = clone(SECRET)
    secret["metadata"]["annotations"]["kubernetes.io/service-account.name"] = "robot"
    world.create("secrets", secret)
    world.run(1)
    assert data_of(world) == {}

    account = world.create("serviceaccounts", {"metadata": {"namespace": "default", "name": "robot"}})
    world.run(1)
    assert "token" in data_of(world)
    annotations = world.get("secrets", "default", "ci")["metadata"]["annotations"]
    assert annotations["kubernetes.io/service-account.uid"] == account["metadata"]["uid"]


@pytest.mark.parametrize("value", [None, ""])
def test_a_removed_token_is_replaced_and_other_values_stay(world, value):
    world.create("secrets", SECRET | {"data": {"ca.crt": "eA==", "note": ""}})
    world.patch("secrets", "default", "ci", {"data": {"token": value}})
    world.run(1)
    data = data_of(world)
    assert data["token"]
    assert (data["ca.crt"], data["note"]) == ("eA==", "")


def test_the_controller_leaves_a_filled_secret_alone(world):
    world.create("secrets", SECRET)
    filled = clone(world.get("secrets", "default", "ci"))
    world.run(10)
    assert world.get("secrets", "default", "ci") == filled
