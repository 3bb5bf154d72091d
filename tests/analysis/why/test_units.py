"""Why a kubelet does not work after an edit of its files."""

import pytest

from core.lib.kubeadm import paths
from tests.support.analysis.why.asked import asked
from tests.support.linux.programs.node.units import edit, restart
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.quick

EXITS = "The unit kubelet on worker-1 exits each time it starts"
REFUSED = "The kubelet on worker-1 is running, but cannot use the API server"
REMEDY = "does not resolve on its own: run ssh worker-1 and journalctl -u kubelet, and repair the node's files"


@pytest.mark.parametrize(
    ("path", "old", "new", "cause"),
    [(paths.KUBELET_CONFIG, "ca.crt", "no.crt", EXITS), (paths.KUBELET_CONF, ":6443", ":6553", REFUSED)],
)
def test_the_answer_quotes_the_error(db, path, old, new, cause):
    world = World(members=1, workers=1)
    edit(world, path, old, new)
    restart(world)
    of_node, of_kubelet = (asked(moment_of(world), each)[0] for each in ("node/worker-1", "component/kubelet/worker-1"))
    for text in (of_node, of_kubelet):
        assert cause in text
        assert f"{new}: " in text
    assert REMEDY in of_kubelet
