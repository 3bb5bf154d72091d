"""Steady load takes the routes that single requests take."""

import pytest

from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.users import USERS
from core.linux.network.objects import POLICIES
from tests.support.linux.kernel.load.cluster import SERVER, arrivals, create, expose, run_pods
from tests.support.linux.kernel.load.shop import failing, fault, tasks_of, totals
from tests.support.web.dashboard.scenes import clusters
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_ingress_follows_a_ready_pod_that_starts_and_stops_listening():
    world = World(workers=1, members=1)
    run_pods(world, "early", app="web")
    run_pods(world, "late", f'script = "sleep 25; timeout 10 server; sleep 999"\n{SERVER}', app="web")
    expose(world, "web")
    spec = {"defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}
    create(world, INGRESSES, "web", {"annotations": {USERS: "100"}}, spec=spec)
    for seconds, expected in ((20, [100, 0]), (10, [50, 50]), (10, [100, 0])):
        world.run(seconds)
        assert arrivals(world, "early") + arrivals(world, "late") == expected


def test_session_affinity_spreads_clients_and_keeps_each_on_one_pod():
    world = World(workers=1, members=1)
    run_pods(world, "web", replicas=3)
    expose(world, "web", sessionAffinity="ClientIP")
    world.run(5)
    run_pods(world, "client", 'load = [{ url = "http://web/", rate = 10 }]', replicas=8)
    world.run(10)
    rates = arrivals(world, "web")
    assert max(rates) < sum(rates) == 80
    assert [rate % 10 for rate in rates] == [0, 0, 0]


def test_all_replicas_get_equal_shares_after_scaling():
    world = clusters.after(clusters.two_tiers(), 10)
    for replicas in (7, 3, 8, 5):
        world.patch("deployments.apps", "default", "web", {"spec": {"replicas": replicas}})
        world.run(45)
        rates = [task.state.load.arrivals for task in tasks_of(world, "web") if task.state.load]
        assert rates == pytest.approx([40 / replicas] * replicas, rel=0.01)


def two_tiers(replicas):
    world = World(workers=1, members=1)
    run_pods(world, "back", replicas=replicas)
    run_pods(world, "front", SERVER + 'calls = [{ url = "http://back/", timeout = 0.9 }]', replicas)
    expose(world, "back")
    expose(world, "front", users="100")
    world.run(20)
    return world


@pytest.mark.soak
def test_packet_loss_does_not_use_up_the_limit_of_paths():
    world = two_tiers(12)
    fault(world, "lose", "service/default/back", "20%")
    world.run(12)
    assert totals(world, "back").requests == pytest.approx(1000, rel=0.01)
    assert failing(world, "front") == pytest.approx(1 - 0.8**2, abs=0.03)


def test_a_call_waits_for_its_dns_lookup():
    world = two_tiers(1)
    fault(world, "delay", "pod/default/front-0", "50ms")
    world.run(12)
    round_trips = 3  # the lookup, the handshake and the request
    assert tasks_of(world, "front")[0].state.load.holding == pytest.approx(round_trips * 0.1, abs=0.01)


def test_a_pod_off_the_routes_causes_no_new_solution():
    world = two_tiers(1)
    world.run(1)
    graph = world.host.tasks.kernel.load.graph
    create(world, "pods", "other", spec={"containers": [{"name": "main", "image": "nginx"}]})
    world.run(1)
    assert tasks_of(world, "other")
    world.api("delete", "pods", "default", "other")
    world.run(2)
    assert not tasks_of(world, "other")
    assert world.host.tasks.kernel.load.graph is graph


@pytest.mark.parametrize(("pod", "direction"), [("front-0", "Egress"), ("back-0", "Ingress")])
def test_a_label_at_either_end_brings_a_route_under_a_policy(pod, direction):
    world, labels = two_tiers(1), {"isolated": "yes"}
    create(world, POLICIES, "deny", spec={"podSelector": {"matchLabels": labels}, "policyTypes": [direction]})
    world.run(3)
    assert arrivals(world, "back") == [100]
    world.patch("pods", "default", pod, {"metadata": {"labels": labels}})
    world.run(2)
    assert arrivals(world, "back") == [0]
    world.patch("pods", "default", pod, {"metadata": {"labels": {"isolated": None}}})
    world.run(2)
    assert arrivals(world, "back")[0] > 0
