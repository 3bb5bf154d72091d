"""A kept connection stays with its Pod until one end closes it."""

import re

import pytest

from core.lib.kube.ingresses import INGRESSES
from core.linux.network.objects import POLICIES
from core.simulator.engine.lifecycle import checkpoint
from tests.support.linux.kernel.load.cluster import SERVER, create
from tests.support.linux.kernel.load.connections import add_pod, load, one_pod, rates, scale_up, script, start
from tests.support.linux.kernel.load.servers import figure
from tests.support.linux.kernel.load.shop import failing, fault, shop, tasks_of
from tests.support.soak import in_soak
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def log_of(task):
    return "".join(text for _, text in task.state.log.lines)


def output(world, name="client"):
    for _ in range(40):
        if "finished" in (text := log_of(*tasks_of(world, name))):
            return text
        world.run(3)
    raise AssertionError(text)


def caller(connections):
    calls = f'calls = [{{ url = "grpc://api/", connections = {connections} }}]'
    return f'load = [{{ url = "http://localhost/", rate = 90 }}]\n{SERVER}{calls}'


@pytest.mark.soak
@pytest.mark.parametrize(
    ("client", "busy"),
    [
        (script("hey -z 2m -c 1 http://api"), 1),
        (script("hey -z 2m -c 1 -disable-keepalive http://api"), 3),
        (script("hey -z 2m -c 1 -H 'Connection: close' http://api"), 3),
        (script("ab -k -t 120 -c 5 http://api/"), 1),
        (script("ab -t 120 -c 5 http://api/"), 3),
        (load(connections=8), 1),
        (load(connections=0), 3),
        (caller(8), 1),
        (caller(0), 3),
    ],
)
def test_scaling_helps_only_new_connections(client, busy):
    world = one_pod()
    start(world, client)
    scale_up(world)
    assert [rate > 0 for rate in rates(world)] == [True] * busy + [False] * (3 - busy)


def test_each_client_goes_at_the_pace_of_its_own_pod():
    world = one_pod()
    scale_up(world)
    fault(world, "delay", "pod/default/api-0", "1s")
    start(world, script("hey -n 6000 -c 30 http://api"))
    assert rates(world) == pytest.approx([5, 200, 200], abs=5)
    assert "[200]\t6000 responses" in output(world)
    assert not tasks_of(world, "client")[0].state.pools


@pytest.mark.soak
@pytest.mark.parametrize(
    ("client", "busy"),
    [
        (script("hey -n 30 -c 1 http://api/x"), 1),
        (script("hey -n 30 -c 1 -disable-keepalive http://api/x"), 3),
        (
            script("server & sleep 1; ab -n 30 http://localhost/")
            + f'\n{SERVER}calls = [{{ url = "http://api/x", connections = 1 }}]',
            1,
        ),
    ],
)
def test_single_requests_keep_their_connection(client, busy):
    world = one_pod()
    scale_up(world)
    start(world, client)
    output(world)
    served = [log_of(task).count("served /x") for task in tasks_of(world, "api")]
    assert (sum(served), sum(map(bool, served))) == (30, busy)


@pytest.mark.parametrize("client", [load(), caller(1)])
def test_a_connection_outlasts_its_endpoint_a_policy_and_dns(client):
    world = one_pod()
    start(world, client)
    scale_up(world)
    world.patch("pods", "default", "api-0", {"metadata": {"labels": {"app": None}}})
    create(world, POLICIES, "deny", spec={"podSelector": {}, "policyTypes": ["Ingress", "Egress"]})
    world.run(60)
    assert rates(world) == [90, 0, 0]
    assert not failing(world, "api")
    own = tasks_of(world, "client")[0].state.load
    assert own is None or own.holding < 0.1


def test_a_fork_has_the_same_connections():
    world = one_pod()
    start(world, load(connections=30))
    scale_up(world)
    fork = World.as_it_was(checkpoint.take(world.cluster, now=world.now), "fork")
    fork.run(10)
    assert rates(fork) == [90, 0, 0]


def test_a_client_connects_again_when_its_pod_ends():
    world = one_pod()
    start(world, load())
    scale_up(world)
    world.api("delete", "pods", "default", "api-0")
    world.run(3)
    assert sorted(rates(world)) == [0, 0, 90]


def test_hey_times_out_on_a_lost_node_and_connects_again():
    world = one_pod()
    start(world, script("hey -z 40s -c 4 -q 10 -t 10 http://api"))
    scale_up(world)
    world.patch("pods", "default", "api-0", {"metadata": {"labels": {"app": None}}})
    fault(world, "kill", "node/worker-2")
    world.run(8)
    assert sum(rates(world)) == 0
    world.run(4)
    assert sum(rates(world)) == 40
    assert re.search(r"\[4\]\t.*Client.Timeout", output(world))


def test_a_refused_connection_fails_only_one_request():
    world = one_pod()
    add_pod(world, 1, "registry.k8s.io/pause:3.10")
    world.run(3)
    start(world, script("hey -n 1000 -c 20 http://api"))
    answered, refused = map(int, re.search(r"(?s)(\d+) responses.*\[(\d+)\].*refused", output(world)).groups())
    assert answered + refused == 1000
    assert refused < 60


def test_an_ingress_balances_the_requests_of_one_connection():
    world = one_pod()
    create(world, INGRESSES, "api", spec={"defaultBackend": {"service": {"name": "api", "port": {"number": 80}}}})
    world.run(5)
    address = world.get(INGRESSES, "default", "api")["status"]["loadBalancer"]["ingress"][0]["ip"]
    start(world, script(f"hey -z 1m -c 1 -q 90 http://{address}"))
    scale_up(world)
    assert rates(world) == [30, 30, 30]
    start(world, script(f"hey -n 30 -c 1 http://{address}/x"), "short")
    assert all("served /x" in log_of(task) for task in tasks_of(world, "api"))


@pytest.mark.parametrize("limit", [1, 10])
def test_short_lived_connections_spread_evenly(limit):
    world = one_pod(f"keepalive_requests = {limit}")
    start(world, load())
    scale_up(world)
    assert rates(world) == [30, 30, 30]


@pytest.mark.soak
@pytest.mark.parametrize(("image", "rate", "limit"), [("nginx", 20, 1000), ("registry.k8s.io/hpa-example", 1, 100)])
def test_connections_move_when_the_server_closes_them(image, rate, limit):
    world = one_pod(image=image)
    start(world, script(f"hey -z 200s -c 15 -q {rate} http://api"))
    scale_up(world, image)
    assert rates(world)[0] > 0.7 * 15 * rate
    world.run(180)
    assert 0 < rates(world)[0] < 0.7 * 15 * rate
    assert f"closes them after {limit} requests" in output(world)


@pytest.mark.parametrize("total", [50, in_soak(60)])
@pytest.mark.parametrize(
    ("tool", "keeps"), [("hey", True), ("hey -disable-keepalive", False), ("ab -k", True), ("ab", False)]
)
def test_clients_connect_at_the_same_time_and_pay_for_each_handshake(tool, keeps, total):
    world = one_pod(image="nginx")
    fault(world, "delay", "service/default/api", "100ms")
    start(world, script(f"{tool} -c 10 -n {total} http://api/"))
    text = output(world)
    mean = figure(text, "Average") if "hey" in tool else figure(text, "Time per request") / 1000
    handshakes = 10 / total if keeps else 1
    assert mean == pytest.approx(0.2 + 0.2 * handshakes, rel=0.05)


def test_a_lost_packet_delays_only_its_own_client():
    world = one_pod(image="nginx")
    fault(world, "lose", "service/default/api", "10%")
    start(world, script("hey -disable-keepalive -c 10 -n 50 http://api/"))
    assert float(re.search(r"50% in (\S+)", output(world))[1]) < 0.05


@pytest.mark.soak
def test_short_and_long_tests_agree_on_the_shop():
    world = shop()
    start(world, script("for n in 50 51; do hey -c 1 -n $n -disable-keepalive http://storefront/; done"))
    world.run(10)
    short, long = map(float, re.findall(r"Average:\t(\S+)", output(world)))
    assert short == pytest.approx(long, rel=0.1)


def test_a_long_test_waits_for_a_full_queue_only_until_its_timeout():
    world = one_pod()
    start(world, script("hey -z 10s -c 20000 -t 1 http://api"))
    assert figure(output(world), "Total") <= 11
