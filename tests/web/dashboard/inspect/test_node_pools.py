"""The panels, the text view and the feed of a cluster with node pools."""

import pytest

from core.analysis.readmodel.secrecy import EXPLANATIONS, INTERNALS, UNTIL_DEBRIEF
from core.lib.kube.node_pools import NODE_POOLS
from core.models import LabRun
from core.web.dashboard.feed.compact import compact
from tests.support.analysis.why.outlook import get
from tests.support.soak import in_soak
from tests.support.web.dashboard.scenes import clusters

pytestmark = pytest.mark.django_db(transaction=True)

BATCH = f"inspect/object/{NODE_POOLS}/batch"


def test_a_pool_lists_its_machines_and_offers_the_faults_that_are_not_active():
    world = clusters.failing_pools()
    for path in (BATCH, "text/"):
        page = get(world, path).text
        assert "has not registered a Node" in page
        offered = [verb for verb in ("fail-create", "fail-join", "heal") if f'id="{verb}-nodepool-batch-"' in page]
        assert offered == ["fail-create", "heal"]
    assert "min. 1, max. 5" in page
    assert "adds nodes for Pods" in get(world, "inspect/component/cluster-autoscaler").text
    assert "The cloud creates no more machines" in get(world, BATCH).text
    assert get(world, "inspect/fault/nodepool/batch").status_code == 200

    clusters.after(world, 20, "heal nodepool/batch", "kill cluster-autoscaler")
    assert 'id="fail-join-nodepool-batch-"' in get(world, BATCH).text
    assert 'id="restart-cluster-autoscaler-"' in get(world, "inspect/component/cluster-autoscaler").text
    assert "but never become nodes" in get(world, BATCH).text
    assert "describe node cluster-autoscaler" not in get(world).json()["pane"]
    assert list(machines(world, "snapshot.json")["batch"].values()) == []
    assert list(machines(world, "snapshot.json?at=35")["batch"].values()) == ["JoinFailed"]


def machines(world, path):
    pools = get(world, path).json()["objects"][NODE_POOLS]
    return dict(zip(pools["key"], pools["machines"], strict=True))


def test_a_drill_has_no_buttons_for_the_cloud():
    world = clusters.failing_pools()
    fog = dict.fromkeys((EXPLANATIONS, INTERNALS), UNTIL_DEBRIEF)
    LabRun.objects.create(cluster=world.cluster, lab="basics-pods", fog=fog)
    for path in (BATCH, "text/"):
        page = get(world, path).text
        assert "batch" in page
        assert 'data-target="nodepool/' not in page


@pytest.mark.parametrize(
    "fields", [in_soak({}), {"spec": 1, "status": 1}, in_soak({"spec": {}, "status": {"machines": [1]}})]
)
def test_a_users_own_resource_with_the_same_name_is_a_custom_object(fields):
    assert compact(NODE_POOLS, {"kind": "NodePool", "metadata": {"name": "own"}, **fields})["custom_kind"] == "NodePool"


@pytest.mark.soak
def test_the_incident_of_a_cloud_fault_links_to_its_pool():
    world = clusters.failing_pools()
    report = get(world).text
    assert f"object/{NODE_POOLS}/batch" in report
    assert "component/nodepool" not in report
    world.api("delete", NODE_POOLS, "", "batch")
    assert "nodepool/batch" in get(world).text
