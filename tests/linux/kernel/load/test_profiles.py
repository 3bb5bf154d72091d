"""What steady load learns from one real request."""

import pytest

from tests.support.linux.kernel.load.servers import call, measure, new_node, send, serve, tools


@pytest.mark.parametrize(("status", "seconds"), [(200, 2), (500, 0)])
def test_a_failed_call_skips_the_delay_that_follows_it(status, seconds):
    node = new_node()
    server = serve(node, "delay = 2\n" + call(serve(node, f"status = {status}")))
    single = float(tools(node).sh(f"curl -s -o /dev/null -w '%{{time_total}}' {server.address}").out)
    send(node, server, "rate = 10")
    assert [single, measure(node, server).latency] == pytest.approx([seconds] * 2, abs=0.01)


def test_a_datagram_before_a_call_is_not_its_dns_query():
    node = new_node()
    sink, last = node.start("busybox", "sh", "-c", "while true; do nc -lu -p 8125; done"), serve(node)
    server = serve(node, f'run = "echo hit | nc -u -w1 {sink.address} 8125; curl -sf {last.address}"')
    send(node, server, "rate = 10")
    node.run(5)
    calls = [step.call for handler in node.kernel.load.graph.handlers for step in handler.steps]
    assert [(each.address, each.name_server) for each in calls] == [(last.address, ""), (server.address, "")]


def test_random_servers_are_sampled_together():
    node = new_node()
    for _ in range(7):
        send(node, serve(node, 'run = "exit $((RANDOM % 2))"'), "rate = 10")
        node.run(0.13)
    node.run(5)
    end, wakes = node.now + 10, 0
    while node.now < end:
        node.run(node.kernel.next_due() - node.now)
        wakes += 1
    assert wakes < 20


def test_a_server_that_listens_again_for_each_connection_serves_steady_load():
    node = new_node()
    server = node.start("busybox", "sh", "-c", r"while true; do printf 'HTTP/1.1 200 OK\r\n\r\n' | nc -l -p 80; done")
    send(node, server, "rate = 10")
    assert measure(node, server).outcomes == {200: 200}


def test_requests_with_different_headers_get_their_own_responses():
    node = new_node()
    server = serve(node, """run = 'test -n "$HTTP_TOKEN"'""")
    send(node, server, "rate = 1")
    assert "[200]\t200 responses" in tools(node).sh(f"hey -H 'Token: a' http://{server.address}/").out
    assert set(measure(node, server).outcomes) == {500}
