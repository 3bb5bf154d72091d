"""The names that `--controllers` accepts, and the token controller, whose work the API server shares."""

import pytest

from core.linux.programs.control_plane.controller_manager import disabled_controllers
from tests.support.lib.kubeadm.procedures import FIRST, run
from tests.support.world import World

MANIFEST = "/etc/kubernetes/manifests/kube-controller-manager.yaml"


@pytest.mark.parametrize(
    ("item", "name"),
    [
        ("legacy-service-account-token-cleaner", "legacy-serviceaccount-token-cleaner"),
        ("podcertificaterequest-cleaner-controller", "podcertificaterequest-cleaner"),
        ("podgroup-protection-controller", "podgroup-protection"),
        ("resourcepoolstatusrequest-controller", "resourcepoolstatusrequest"),
        (
            "kube-apiserver-serving-clustertrustbundle-publisher-controller",
            "kube-apiserver-serving-clustertrustbundle-publisher",
        ),
    ],
)
def test_a_controller_that_is_not_simulated_can_be_disabled(item, name):
    assert set(disabled_controllers(["*", f"-{item}"])) - set(disabled_controllers(["*"])) == {name}


@pytest.mark.django_db(transaction=True)
def test_a_secret_gets_its_token_when_the_token_controller_runs_again():
    world = World(layout="kubeadm", members=1, workers=0)

    def edit_manifest(edit):
        run(world, FIRST, f"sed -i '{edit}' {MANIFEST}")
        world.run(30)

    def create_secret(name):
        metadata = f"{{name: {name}, annotations: {{kubernetes.io/service-account.name: default}}}}"
        secret = f"{{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token, metadata: {metadata}}}"
        return run(world, "", f"echo '{secret}' | kubectl create -f - 2>&1")

    edit_manifest("s/--controllers=.*/&,-serviceaccount-token/")
    assert "is disabled" in create_secret("early")
    world.run(10)
    assert not world.get("secrets", "default", "early").get("data")

    edit_manifest("s/,-serviceaccount-token//")
    assert "token" in world.get("secrets", "default", "early").get("data", {})
    assert "is disabled" not in create_secret("late")
    assert "token" in world.get("secrets", "default", "late")["data"]
