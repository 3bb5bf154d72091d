"""The names that `--controllers` accepts, and the token controller, which is no control loop here."""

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
def test_a_secret_gets_no_token_without_the_token_controller():
    world = World(layout="kubeadm", members=1, workers=0)

    def create_secret(name, edit):
        run(world, FIRST, f"sed -i '{edit}' {MANIFEST}")
        world.run(30)
        metadata = f"{{name: {name}, annotations: {{kubernetes.io/service-account.name: default}}}}"
        secret = f"{{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token, metadata: {metadata}}}"
        return run(world, "", f"echo '{secret}' | kubectl create -f - 2>&1")

    assert "is disabled" in create_secret("empty", "s/--controllers=.*/&,-serviceaccount-token/")
    assert not world.get("secrets", "default", "empty").get("data")
    assert "is disabled" not in create_secret("filled", "s/,-serviceaccount-token//")
    assert "token" in world.get("secrets", "default", "filled")["data"]
