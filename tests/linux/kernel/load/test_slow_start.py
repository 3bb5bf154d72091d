"""A start that costs CPU time takes as long as the container's limit and its neighbors make it."""

from dataclasses import replace

import pytest

from core.kubernetes.runtime import images
from core.kubernetes.runtime.processor import cpu_stat
from tests.support.linux.kernel.load.servers import serve
from tests.support.linux.kernel.node import Node

pytestmark = pytest.mark.quick


def seconds_to_listen(node, server):
    start = node.now
    while not server.task.state.listeners and node.now < start + 500:
        node.run(0.5)
    return node.now - start


@pytest.mark.parametrize(("limit", "seconds", "throttled"), [(None, 3, 0), (2000, 3, 0), (400, 7.5, 75), (50, 60, 600)])
def test_the_limit_sets_the_time(limit, seconds, throttled):
    node = Node()
    server = serve(node, settings="start_cpu = 3\nstart_seconds = 4", cpu_limit=limit)
    assert seconds_to_listen(node, server) == pytest.approx(seconds + 4, abs=0.5)
    counted = cpu_stat(server.record, node.now)
    assert (counted["usage_usec"], counted["nr_throttled"]) == pytest.approx((3_000_000, throttled), rel=0.01)


def test_a_start_is_free_unless_the_description_asks():
    node = Node()
    assert seconds_to_listen(node, serve(node, cpu_limit=5)) == 0


def test_on_a_full_node_the_request_sets_the_time():
    node = Node()
    node.start("polinux/stress", "stress", "--cpu", "32", cpu_request=1900)
    assert seconds_to_listen(node, serve(node, settings="start_cpu = 4", cpu_request=100)) == pytest.approx(20, abs=1)


def test_a_new_limit_applies_to_the_rest_of_the_start():
    node = Node()
    server = serve(node, settings="start_cpu = 4", cpu_limit=100)
    node.run(9)
    resized = replace(server.record, config=replace(server.record.config, cpu_limit=1000))
    node.tasks.update(node.disk.containers.put(resized), node.now)
    assert seconds_to_listen(node, server) == pytest.approx(3.5, abs=1)


@pytest.mark.parametrize("name", ["ad", "cart", "currency", "email", "payment"])
def test_no_estimate_keeps_online_boutique_from_starting(name):
    node, image = Node(), f"gcr.io/google-samples/microservices-demo/{name}service:v0.8.0"
    description = images.find_description(image, lambda *_: None)
    server = node.start(image, image_description=description, cpu_limit=5, memory_limit=16 << 20)
    node.run(1)
    assert (bool(server.record.task.listeners), server.record.reason) == (True, "")
