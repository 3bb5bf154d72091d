"""How long a silent node keeps a volume."""

from math import inf

import pytest

from core.kubernetes.controllers.volumes.forcedetach import seconds_until_detach
from core.lib.kube.storage import unique_name
from tests.support.volumes import make_volume

pytestmark = pytest.mark.quick

VOLUME = make_volume(csi={"driver": "d", "volumeHandle": "h"})


def node(ready="True", mounted=True, *taints):
    return {
        "spec": {"taints": [{"key": taint, "effect": "NoExecute"} for taint in taints]},
        "status": {
            "conditions": [{"type": "Ready", "status": ready}],
            "volumesInUse": [unique_name(VOLUME)] if mounted else [],
        },
    }


@pytest.mark.parametrize(
    ("volume", "on", "unwanted_for", "seconds"),
    [
        pytest.param(VOLUME, node(mounted=False), 0, 0, id="unmounted: at once"),
        pytest.param(VOLUME, node(), 9999, inf, id="mounted on a node that speaks: until it has unmounted"),
        pytest.param(VOLUME, node("Unknown"), 0, 360, id="mounted on a silent node: six minutes"),
        pytest.param(VOLUME, node("Unknown"), 359, 1, id="one second to go"),
        pytest.param(VOLUME, node("Unknown"), 400, 0, id="time is up"),
        pytest.param(VOLUME, node("Unknown", True, "node.kubernetes.io/out-of-service"), 0, 0, id="said to be off"),
        pytest.param(VOLUME, None, 0, 360, id="the Node was deleted: nobody knows"),
        pytest.param(None, node(), 0, 0, id="the volume was deleted"),
    ],
)
def test_a_volume_is_held(volume, on, unwanted_for, seconds):
    assert seconds_until_detach(volume, on, unwanted_for) == seconds
