"""Why the local-path provisioner leaves a claim pending."""

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.hostpaths import LOCAL_PATH
from tests.support.analysis.why.asked import asked
from tests.support.volumes import CLAIMS, CLASSES, make_claim, make_class, phase
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    ("claim", "error"),
    [
        ({}, "configuration error, no node was specified"),
        ({"mode": "ReadWriteMany"}, "NodePath only supports ReadWriteOnce"),
        ({"volumeMode": "Block"}, "does not support block volume provisioning"),
        ({"selector": {"matchLabels": {"a": "b"}}}, "claim.Spec.Selector is not supported"),
    ],
)
def test_local_path_refuses_a_claim(claim, error):
    world = World(members=1, workers=1)
    world.create(CLASSES, make_class("local", "Immediate", LOCAL_PATH))
    world.create(CLAIMS, make_claim(storageClassName="local", **claim))
    world.run(5)
    assert phase(world, CLAIMS, "data") == "Pending"
    assert any(error in event["message"] for event in world.all("events") if event["reason"] == "ProvisioningFailed")
    text, _ = asked(ClusterView.of(world.cluster), "claim/default/data")
    assert error in text.partition("refuses it: ")[2]
