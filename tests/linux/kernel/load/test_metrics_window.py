"""The CPU use that the metrics API reports is the growth of the container's counter during the window."""

import random

import orjson
import pytest

from core.kubernetes.kubelet.summary import summary, use_of
from core.kubernetes.runtime.processor import cpu_stat
from core.kubernetes.runtime.records import Container
from tests.support.linux.kernel.load.servers import new_node, send, serve, tools

pytestmark = pytest.mark.quick


def measured(node):
    return use_of(node.disk, node.tasks.volumes, node.now)


def reported(node, server):
    return measured(node).pods[server.record.pod_uid][server.record.name].cpu_millis


@pytest.mark.parametrize("seed", range(6))
def test_changing_load_is_averaged(seed):
    node, draw = new_node(), random.Random(seed)
    server = serve(node, 'cpu = "10ms"', "queue = 10", cpu_limit=draw.choice([None, 300, 1000]))
    stages = ",".join(f"{draw.choice([0, 5, 40, 200])}/{draw.randint(1, 9)}s" for _ in range(6))
    send(node, server, f'rate = "{stages},0"')
    counters = []
    for second in range(60):
        node.run(1)
        counters.append(cpu_stat(server.record, node.now)["usage_usec"])
        if second >= 15:
            assert reported(node, server) == pytest.approx((counters[-1] - counters[-16]) / 15_000, abs=1)


def test_single_requests_count_for_one_window():
    node = new_node()
    server = serve(node, 'cpu = "1500ms"')
    node.run(20)
    tools(node).sh(f"curl {server.address}")
    assert reported(node, server) == pytest.approx(101, abs=1)
    node.run(15)
    assert reported(node, server) == 1


def test_a_node_counts_a_container_that_has_exited():
    node = new_node()
    idle = measured(node).whole.cpu_millis
    node.start("polinux/stress", "stress", "--cpu", "1", "--timeout", "3")
    node.run(10)
    assert measured(node).whole.cpu_millis - idle == pytest.approx(200, abs=1)
    cpu = summary(node.disk, node.tasks.volumes, node.now)["node"]["cpu"]
    assert cpu["usageNanoCores"] / 1e6 - idle == pytest.approx(200, abs=1)


def test_frequent_changes_are_stored_in_bounded_space():
    node = new_node()
    busy = node.start("busybox", "sh", "-c", "while true; do timeout 0.1 sha256sum /dev/zero; sleep 0.1; done")
    node.run(20)
    assert reported(node, busy) == pytest.approx(500, rel=0.05)
    assert len(busy.record.cpu_time.earlier) <= 30
    assert Container.from_row(orjson.loads(orjson.dumps(busy.record))).cpu_time == busy.record.cpu_time
