"""Why a Pod does not run on a Node that you have created as an object."""

import pytest

from tests.support.analysis.why.asked import asked
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db]


def test_a_node_without_a_kubelet_is_not_said_to_be_full():
    world = World(members=1, workers=1)
    world.create("nodes", {"metadata": {"name": "spare", "labels": {"role": "spare"}}})
    spec = {
        "nodeSelector": {"role": "spare"},
        "tolerations": [{"operator": "Exists"}],
        "containers": [{"name": "web", "image": "nginx:1.27"}],
    }
    world.create("pods", {"metadata": {"name": "web", "namespace": "default"}, "spec": spec})
    world.run(10)
    text, _ = asked(view_of(world), "pod/default/web")
    assert "The Node spare is only an object: no kubelet has reported a capacity for it" in text
    assert "maximum number" not in text
