"""Delay, loss, one-way cuts, DNS errors and HTTP errors, as containers, kubelets and *Send a packet* meet them."""

import re

import pytest

from core.analysis.readmodel import packets
from core.analysis.why.chains import ask
from core.lib.kube.objects import is_true
from core.linux.network.topology import WalkResult
from tests.support.linux.network.connections import SERVE, do, pod, receivers, seconds, sh, task_of, world
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

__all__ = ["world"]  # fixtures

pytestmark = pytest.mark.django_db(transaction=True)

WEB, WEB_1, CLIENT = "service/default/web", "pod/default/web-1", "pod/default/client"
STATUS = "curl -s -o /dev/null -w '%{http_code}' "


def sent(world, receiver=WEB, number=1):
    return packets.read(moment_of(world), CLIENT, receiver, "", str(number)).walk


def explanation(world, subject, walk=None):
    return str(ask(moment_of(world), subject, walk))


@pytest.mark.soak
@pytest.mark.parametrize(
    "fault", [(WEB_1, "500ms"), ("node/worker-3", "node/worker-1 500ms"), ("node/worker-1", "500ms")]
)
def test_a_request_waits_two_round_trips_and_can_time_out(world, fault):
    address = task_of(world, "web-1").pod.address
    do(world, "delay", *fault)
    assert seconds(world, f"{address}:8080") == pytest.approx(2, abs=0.05)
    assert sh(world, f"curl -s -m 0.5 {address}:8080") == sh(world, f"curl -s -m 1.5 {address}:8080") == "exit 28"
    assert "time=1000." in sh(world, f"ping -c1 {address}")
    assert seconds(world, f"{task_of(world, 'web-2').pod.address}:8080") < 0.05
    do(world, "heal", fault[0])
    assert seconds(world, f"{address}:8080") < 0.05


def test_the_delay_of_a_service_does_not_affect_the_addresses_of_its_pods(world):
    do(world, "delay", WEB, "250ms")
    assert seconds(world, "web") == pytest.approx(1, abs=0.05)
    assert seconds(world, f"{task_of(world, 'web-1').pod.address}:8080") < 0.05
    assert [hop.text for hop in sent(world).hops if hop.place == "fault"] == [
        "held back by a delay of 250ms on service/default/web"
    ] * 2


def test_ping_loses_packets_and_tcp_sends_them_again(world):
    address = task_of(world, "web-1").pod.address
    do(world, "lose", WEB_1, "20%")
    assert 20 <= int(re.search(r"(\d+)% packet loss", sh(world, f"ping -q -c 50 -i 0.2 {address}"))[1]) <= 55
    times = [seconds(world, f"{address}:8080") for _ in range(8)]
    assert min(times) < 0.5 < 1 <= max(times)
    assert {sent(world, WEB_1, number).verdict for number in range(20)} == {WalkResult.ANSWERED, WalkResult.TIMEOUT}


def test_a_one_way_cut_lets_the_request_arrive_and_drops_the_response(world):
    do(world, "block", "node/worker-1", "node/worker-3")
    assert receivers(world) == {"web-2", "000"}
    walk = sent(world, WEB_1)
    assert (walk.receiver, walk.verdict) == ("default/web-1", WalkResult.TIMEOUT)
    why = explanation(world, f"packet/{CLIENT},{WEB_1},,1", walk)
    assert "affects the link from node/worker-1 to node/worker-3: a one-way cut" in why


def test_only_nodes_in_one_group_reach_each_other(world):
    do(world, "split", "nodes", "worker-2,worker-3")
    assert receivers(world) == {"web-2", "000"}
    world.run(60)
    assert [is_true(world.get("nodes", "", f"worker-{n}"), "Ready") for n in (1, 2, 3)] == [True, False, False]


@pytest.mark.parametrize(("target", "other"), [(CLIENT, "exit 6"), (WEB, "exit 7")])
def test_dns_errors_fail_the_lookups_of_a_pod_or_for_a_service(world, target, other):
    do(world, "fail-dns", target, "100%")
    assert "SERVFAIL" in sh(world, "nslookup web.default.svc.cluster.local")
    assert (sh(world, "curl -s web"), sh(world, "curl -s empty")) == ("exit 6", other)
    assert sent(world).verdict == WalkResult.NO_NAME


def test_http_errors_replace_a_share_of_the_responses(world):
    do(world, "fail-http", WEB, "50%")
    assert set(sh(world, f"for i in $(seq 12); do {STATUS} web; echo; done").split()) == {"200", "503"}
    do(world, "fail-http", WEB, "100%")
    assert sent(world).verdict == WalkResult.HTTP_ERROR
    assert sh(world, f"{STATUS} {task_of(world, 'web-1').pod.address}:8080") == "200"


@pytest.mark.parametrize(
    ("way", "fault"),
    [
        ("httpGet", ("delay", "2s")),
        ("httpGet", ("fail-http", "100%")),
        ("httpGet", ("lose", "100%")),
        ("tcpSocket", ("delay", "2s")),
        ("tcpSocket", ("lose", "100%")),
    ],
)
def test_the_faults_of_a_pod_fail_its_readiness_probe(world, way, fault):
    probed = pod("probed", "worker-1", "busybox", SERVE)
    probed["spec"]["containers"][0]["readinessProbe"] = {way: {"port": 8080}, "periodSeconds": 2}
    world.create("pods", probed)
    world.run(20)
    assert is_true(world.get("pods", "default", "probed"), "Ready")
    do(world, fault[0], "pod/default/probed", fault[1])
    world.run(15)
    assert not is_true(world.get("pods", "default", "probed"), "Ready")
    assert "An injected fault affects pod/default/probed" in explanation(world, "pod/default/probed")
    do(world, "clear", "pod/default/probed")
    world.run(5)
    assert is_true(world.get("pods", "default", "probed"), "Ready")


def test_dns_errors_also_affect_coredns_pods():
    world = World(members=1, workers=1, layout="kubeadm")
    world.create("pods", pod("client", "worker-1", "busybox", "sleep infinity"))
    world.run(10)
    lookup = "nslookup kubernetes.default.svc.cluster.local"
    assert "10.96.0.1\n" in sh(world, lookup) + "\n"
    do(world, "fail-dns", CLIENT, "100%")
    assert "SERVFAIL" in sh(world, lookup)


def test_a_delay_to_the_api_server_slows_down_the_kubelet(world):
    do(world, "delay", "node/worker-1", "apiserver 2s")
    for name, node in (("far", "worker-1"), ("near", "worker-2")):
        world.create("pods", pod(name, node, "busybox", "sleep infinity"))
    world.run(1.9)
    assert ["startTime" in world.get("pods", "default", name)["status"] for name in ("far", "near")] == [False, True]
    world.run(60)
    assert is_true(world.get("pods", "default", "far"), "Ready")
    assert is_true(world.get("nodes", "", "worker-1"), "Ready")
