"""The panel of a failed load takes its calls from a signed address."""

import pytest

from core.analysis.incidents.typed_call import CALL
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.lib.kube.failed_calls import Cause, FailedCall
from core.simulator.engine.lifecycle import checkpoint
from core.web.dashboard.inspect.failed_loads import failed_load, panel_address
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def test_an_address_opens_only_in_its_own_cluster():
    world = World(members=1, workers=1)
    view = view_of(world)
    subject = panel_address(view, [FailedCall("", Cause.NO_RULE, "shop.example.com/")]).removeprefix(CALL)
    assert failed_load(view, subject).notes
    copy = checkpoint.put(checkpoint.take(world.cluster, now=view.now), "copy")
    with pytest.raises(NothingThere, match="this link is damaged, or belongs to another cluster"):
        failed_load(ClusterView.of(copy), subject)
