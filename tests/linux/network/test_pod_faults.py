"""Network and DNS faults with an owner, as single requests and probes meet them."""

import re

import pytest

from core.analysis.incidents.active_faults import active_faults
from core.lib.impairments.correlation import effective_rate
from core.lib.kube.objects import is_true
from core.simulator.faults import NothingToDo, pods
from tests.support.linux.network.connections import SERVE, do, pod, receivers, seconds, sh, task_of, world
from tests.support.linux.network.pod_faults import end, start
from tests.support.web.dashboard.demo import moment_of

__all__ = ["world"]  # fixtures

pytestmark = pytest.mark.django_db(transaction=True)


def address(world, name="web-1"):
    return task_of(world, name).pod.address


def pings(world, count=1, name="web-1"):
    output = sh(world, f"ping -c {count} -i 0.2 {address(world, name)}")
    return [int(each) for each in re.findall(r"time=(\d+)", output)]


def test_the_delays_of_two_owners_add_up_and_end_independently(world):
    other = "NetworkChaos/default/" + "x" * 250
    for _ in range(2):
        assert start(world, "delay", "web-1 absent", 0.2, direction="egress") == ["default/web-1"]
    start(world, "delay", "web-1", 0.3, other, direction="egress")
    assert pings(world) == [500]
    assert seconds(world, f"{address(world)}:8080") == pytest.approx(1, abs=0.05)
    assert (end(world), end(world), pings(world)) == (1, 0, [300])
    (listed,) = active_faults(moment_of(world))
    assert listed.symptom == f"delayed 300ms ({pods.owner_label(other)})"
    do(world, *listed[1:])
    assert (pings(world), pods.owners(world.cluster.pk)) == ([0], set())


def test_jitter_goes_both_ways(world):
    start(world, "delay", "client", 0.1, direction="egress", jitter=0.05)
    times = pings(world, 30)
    assert 50 <= min(times) < 70 < 130 < max(times) <= 150


@pytest.mark.soak
@pytest.mark.parametrize(
    ("peers", "direct", "by_service"),
    [
        ((), 2, 3),  # the DNS query is delayed too
        (("pod/default/web-1", "pod/default/web-2"), 2, 0),
        (("web.default.svc.cluster.local",), 0, 2),
        (("10.244.0.0/16:8080",), 2, 0),
        (("10.244.0.0/16:81", "example.com", "pod/default/absent"), 0, 0),
    ],
)
def test_peers_match_the_addresses_that_the_pod_sees(world, peers, direct, by_service):
    start(world, "delay", "client", 1, direction="egress", peers=peers)
    assert [round(seconds(world, url)) for url in (f"{address(world)}:8080", "web")] == [direct, by_service]


@pytest.mark.parametrize("direction", ["egress", "ingress"])
def test_a_partition_in_either_direction_breaks_only_the_connections_of_its_peers(world, direction):
    start(world, "isolation", "web-1", direction=direction, peers=("pod/default/client",))
    assert receivers(world) == {"web-2", "000"}
    assert sh(world, f"wget -qO- -T 1 {address(world)}:8080", "web-2") == "web-1"


@pytest.mark.parametrize("probe", ["httpGet", "tcpSocket"])
@pytest.mark.parametrize(("kind", "amount"), [("delay", 1.5), ("isolation", 0)])
def test_probes_fail_unless_the_fault_has_other_peers(world, probe, kind, amount):
    def is_ready():
        world.run(12)
        return is_true(world.get("pods", "default", "probed"), "Ready")

    probed = pod("probed", "worker-1", "busybox", SERVE)
    probed["spec"]["containers"][0]["readinessProbe"] = {probe: {"port": 8080}, "periodSeconds": 2}
    world.create("pods", probed)
    start(world, kind, "probed", amount, "other", direction="egress", peers=("pod/default/client",))
    assert is_ready()
    start(world, kind, "probed", amount, direction="egress")
    assert not is_ready()
    end(world)
    assert is_ready()


def test_ping_shows_corrupt_and_duplicate_packets(world):
    start(world, "corruption", "web-1", 0.5, direction="egress")
    start(world, "duplication", "web-2", 1, direction="egress")
    assert 12 <= len(pings(world, 40)) <= 28
    output = sh(world, f"ping -c 2 {address(world, 'web-2')}")
    assert output.count("(DUP!)") == 2
    assert "2 received, +2 duplicates, 0% packet loss" in output
    assert sh(world, f"curl -s {address(world, 'web-2')}:8080") == "web-2"


def test_correlation_moves_a_rate_away_from_one_half(world):
    assert effective_rate(0.25, 0.25) == pytest.approx(1 / 6, abs=0.02)
    assert effective_rate(1, 0.9) == effective_rate(1, 1) == 1
    start(world, "loss", "web-1", 0.25, direction="egress", correlation=0.9)
    assert len(pings(world, 20)) == 20


def test_a_bandwidth_limit_slows_a_response_by_its_size(world):
    start(world, "bandwidth", "web-1", 5, direction="egress")
    size = len("HTTP/1.1 200 OK\r\n\r\nweb-1\n")
    assert seconds(world, f"{address(world)}:8080") == pytest.approx(size / 5, abs=0.1)


@pytest.mark.parametrize("pattern", ["we?.*", "web.default.svc.cluster.local"])
@pytest.mark.parametrize(("kind", "answer", "status"), [("dns-errors", "SERVFAIL", 6), ("dns-random", "198.18.", 28)])
def test_dns_faults_affect_the_names_that_match(world, pattern, kind, answer, status):
    start(world, kind, "client", 1, patterns=(pattern,))
    assert answer in sh(world, "dig web.default.svc.cluster.local")
    assert sh(world, "curl -s -m 1 web") == sh(world, "curl -s -m 1 web.default") == f"exit {status}"
    assert sh(world, "curl -s empty") == "exit 7"


@pytest.mark.parametrize(("amount", "settings"), [(61, {}), (1, {"direction": "up"}), (1, {"peers": ("a",) * 257})])
def test_an_invalid_fault_is_refused(world, amount, settings):
    with pytest.raises(NothingToDo):
        start(world, "delay", "web-1", amount, **settings)
    assert not pods.owners(world.cluster.pk)


def test_tc_says_that_it_is_not_simulated(world):
    assert "cluster-viz: the program tc is not simulated" in sh(world, "tc qdisc add dev eth0 root netem delay 1s")
