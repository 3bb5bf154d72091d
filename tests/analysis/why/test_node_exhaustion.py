"""What `why` says when a node runs out of addresses or memory."""

import pytest

from core.lib.kube.cluster_options import ClusterOptions
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import workload
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.outlook import inject
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def test_both_shortages_of_addresses_say_what_ends_them():
    world = World(members=1, workers=2, options=ClusterOptions(pod_cidr="10.8.0.0/28", node_cidr_mask_size=29))
    play(world, 5, workload("web", spec="replicas: 11"), 60)
    text = why(world, "deployment/default/web")
    assert "The scheduler does not count addresses" in text
    assert "starts once another Pod on its node ends" in text

    inject(world, "add node/worker-3")
    text = why(play(world, 90), "node/worker-3")
    assert "has no Pod CIDR: other nodes use all 2 ranges" in text
    assert "range becomes free when you remove a node" in text


@pytest.mark.soak
@pytest.mark.parametrize(
    ("starvation", "growth", "subject", "text"),
    [
        (True, 200, "node/worker-1", "Set memory limits that together leave 620Mi"),
        (False, 5000, "deployment/default/leak", "Its node worker-1 ran out of memory."),
    ],
)
def test_a_leak_is_explained_by_its_node(starvation, growth, subject, text):
    leak = workload("leak", "resources: {}")
    leak["spec"]["template"]["metadata"]["annotations"] = {"cluster-viz.dev/memory-growth": str(growth)}
    world = play(World(members=1, workers=1, options=ClusterOptions(starvation=starvation)), 5, leak, 150)
    assert text in why(world, subject)
