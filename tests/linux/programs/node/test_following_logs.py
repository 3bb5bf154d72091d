"""`tail -f` on a node follows the log of a container."""

import pytest

from tests.support.kubernetes.kubelet.pods import make_pod
from tests.support.linux.programs.node.shell import on_node
from tests.support.world import World

pytestmark = pytest.mark.quick


def test_tail_prints_the_lines_that_a_container_writes_later(db):
    world = World(members=1, workers=1)
    world.create("pods", make_pod(image="busybox", command=["sh", "-c", "while sleep 2; do echo tick; done"]))
    world.run(15)
    assert "stdout F tick" in on_node(world, "worker-1", "timeout 6 tail -n 0 -f /var/log/containers/*_default_*")[0]
