"""What steady load learns from one real request."""

import pytest

from tests.load.servers import call, measure, new_node, send, serve, tools


@pytest.mark.parametrize(("status", "seconds"), [(200, 2), (500, 0)])
def test_a_failed_call_skips_the_delay_that_follows_it(status, seconds):
    node = new_node()
    server = serve(node, "delay = 2\n" + call(serve(node, f"status = {status}")))
    single = float(tools(node).sh(f"curl -s -o /dev/null -w '%{{time_total}}' {server.address}").out)
    send(node, server, "rate = 10")
    assert [single, measure(node, server).latency] == pytest.approx([seconds] * 2, abs=0.01)
