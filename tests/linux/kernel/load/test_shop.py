"""Failures of the shop spread and end as they do in production."""

import pytest

from core.simulator.engine.history import checkpoints
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.lifecycle import checkpoint, suspension
from tests.support.linux.kernel.interruptions import exported, forked, killed
from tests.support.linux.kernel.load.shop import change, failing, fault, scale, set_env, shop, tasks_of, totals
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)
INGRESSES = "ingresses.networking.k8s.io"


@pytest.mark.soak
def test_losing_a_node_overloads_the_other_pods_until_there_are_more():
    world = shop()
    assert totals(world)[:2] == (2000, 0)
    fault(world, "kill", "node/worker-2")
    world.run(100)
    assert failing(world, seconds=30) > 0.6
    messages = [each["message"] for each in world.all("events", "default") if each["reason"] == "Unhealthy"]
    assert any("Client.Timeout exceeded" in each for each in messages)
    scale(world, "storefront", 6)
    world.run(50)
    assert totals(world)[:2] == (2000, 0)


@pytest.mark.soak
def test_a_retry_storm_outlasts_its_trigger_and_ends_when_retries_are_capped():
    world = shop()

    def failing_after_spike():
        fault(world, "load", "service/default/catalog", "600/5s,0")
        world.run(80)
        return failing(world, seconds=30)

    assert failing_after_spike() == 0
    set_env(world, "storefront", RETRIES=3)
    world.run(40)
    assert failing(world) == 0
    assert failing_after_spike() > 0.7
    assert totals(world, "catalog", 30).requests > 2.5 * 200 * 30
    set_env(world, "storefront", RETRIES=0)
    world.run(70)
    assert failing(world, seconds=20) == 0


@pytest.mark.soak
def test_a_fork_an_import_and_another_worker_continue_an_overload():
    world = shop()
    fault(world, "load", "service/default/storefront", "80")
    world.run(4)
    start = checkpoint.take(world.cluster, now=world.now)

    def queues(world):
        world.run(3)
        return sorted(task.state.load.waiting for task in tasks_of(world, "storefront"))

    expected = queues(world)
    assert expected == pytest.approx([70] * 3, rel=0.15)
    for number, interrupt in enumerate((forked, exported, killed)):
        assert queues(interrupt(World.as_it_was(start, f"copy-{number}"), number)) == pytest.approx(expected, rel=0.1)


@pytest.mark.soak
def test_the_clocks_speed_does_not_change_the_success_rate():
    """At 60×, a worker runs the processes in batches or with a timer, and fewer requests are real."""
    world = shop()
    start = checkpoint.take(world.cluster, now=world.now)

    def failing_at(speed):
        world = World.as_it_was(start, f"at-{speed}")
        world.host._speed = lambda: speed
        fault(world, "load", "service/default/storefront", "0/12s,0-200/30s,200/30s,0")
        while world.now < start.time + 150:
            world.run(150 if speed == 1 else 0)
            world.clock.time = min(world.now + world.driver.process_batch(speed), world.host.agenda.next_due())
        world.run(0)
        return failing(world, seconds=150)

    assert 0.2 < (slow := failing_at(1)) < 0.8
    assert failing_at(60) == pytest.approx(slow, abs=0.05)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("verb", "target", "share"),
    [("fail-http", "service/default/payments", 0.025), ("fail-dns", "service/default/catalog", 0.25)],
)
def test_a_partial_fault_fails_its_share_in_every_second(verb, target, share):
    world = shop()
    fault(world, verb, target, "25%")
    for _ in range(3):
        world.run(2)
        assert failing(world, seconds=1) == pytest.approx(share, abs=0.006)


def test_a_deleted_dependency_fails_its_callers_and_their_logs_name_it():
    world = shop()
    service = world.api("delete", "services", "default", "catalog")
    world.run(20)
    assert failing(world) == 1
    logs = "".join(line for task in tasks_of(world, "storefront") for _, line in task.state.log.lines)
    assert "call to http://catalog/products failed: dial tcp: lookup catalog: no such host" in logs
    spec = {key: service["spec"][key] for key in ("selector", "ports")}
    world.create("services", {"metadata": {"name": "catalog", "namespace": "default"}, "spec": spec})
    world.run(15)
    assert failing(world) == 0


def test_the_ingress_tries_another_endpoint_after_a_refusal():
    world = shop()
    metadata = {"name": "idle", "namespace": "default", "labels": {"app": "storefront"}}
    containers = [{"name": "idle", "image": "busybox", "command": ["sleep", "1000"]}]
    world.create("pods", {"metadata": metadata, "spec": {"containers": containers}})
    world.run(20)
    assert failing(world) == 0
    fault(world, "load", "service/default/storefront", "20")
    world.run(11)
    assert totals(world).failed == 20 * 10 / 4


@pytest.mark.soak
@pytest.mark.parametrize(("lifecycle", "fails"), [({}, True), ({"preStop": {"sleep": {"seconds": 3}}}, False)])
def test_a_rollout_fails_requests_through_the_ingress_unless_it_waits(lifecycle, fails):
    world = shop()
    world.patch(INGRESSES, "default", "shop", {"metadata": {"annotations": {"cluster-viz.dev/users": "40"}}})
    scale(world, "storefront", 1)
    change(world, "storefront", lifecycle=lifecycle)
    world.run(30)
    set_env(world, "storefront", RELEASE=2)
    world.run(20)
    assert (failing(world, seconds=20) > 0) is fails


@pytest.mark.soak
@pytest.mark.parametrize("has_checkpoint", [True, False])
def test_a_rewind_has_the_load_of_that_time(has_checkpoint):
    world = shop()
    if has_checkpoint:
        checkpoints.keep(world.cluster, checkpoints.Why.BEGUN, found=checkpoint.take(world.cluster, now=world.now))
    world.run(10)
    fault(world, "load", "service/default/storefront", "10")
    world.run(30)
    world.cluster.reread()
    for ago, requests in ((35, 2000), (10, 2100)):
        earlier = World.as_it_was(rewound(world.cluster, world.now - ago).checkpoint, f"before-{ago}")
        earlier.run(90)
        assert totals(earlier)[:2] == (requests, 0)


def test_load_continues_after_a_suspension():
    world = shop()
    suspension.suspend(world.cluster)
    world.run()
    suspension.keep_awake(world.cluster.pk)
    world = killed(world, 0)
    world.run(20)
    assert totals(world, seconds=30)[:2] == (6000, 0)
