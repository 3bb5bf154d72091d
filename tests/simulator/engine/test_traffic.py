"""Requests that come to a Service: its ready pods share them, whatever becomes of the pods, and an autoscaler follows."""

import pytest

from core.journal.traffic import by_service, counted_between, counts_between, totals_of
from core.kubernetes.runtime.records import State
from core.linux.kernel.capacity import load_of
from core.linux.kernel.usage import recent_millis
from core.models import Fault
from core.simulator.faults import NothingToDo, UnknownTarget, act
from tests.support.builders import make_service
from tests.support.kubernetes.controllers.workloads.autoscalers import HPAS, make_deployment, make_hpa
from tests.support.kubernetes.kubelet.pods import make_pod
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)
WEB = "service/default/web"


@pytest.fixture
@played_once
def world():
    world = World(workers=2, members=1)
    deployment = make_deployment(2, resources={"requests": {"cpu": "200m"}, "limits": {"cpu": "500m"}})
    deployment["spec"]["template"]["spec"]["containers"] = [
        {"name": "app", "image": "registry.k8s.io/hpa-example", "resources": {"requests": {"cpu": "200m"}}}
    ]
    world.create("deployments.apps", deployment)
    world.create("services", make_service("web").selects(app="web").port(80).obj())
    world.run(5)
    return world


def do(world, verb, peer="", target=WEB):
    message = act(world.cluster, verb, target, peer, by="test", now=world.clock.now).message
    world.run(1)
    return message


def shares(world):
    containers = [container for disk in world.host.disks.values() for container in disk.containers]
    running = (one.task for one in containers if one.state(world.now) is State.RUNNING)
    return sorted(round(load_of(task, 0).arrivals, 2) for task in running)


def counted(world, seconds):
    return totals_of(
        by_service(counts_between(world.cluster.pk, world.now - seconds, world.now - 0.001)).get("default/web", ())
    )


def request_millis(world):
    """The millicores that the servers' processes have lately spent on connections."""
    servers = [task for task in world.host.tasks.kernel.tasks.values() if task.state.listeners]
    return sum(recent_millis(task.state, world.now) + load_of(task.state, 0).cpu_millis for task in servers)


def test_ready_pods_share_what_comes(world):
    assert (
        do(world, "load", "30")
        == "default/web receives 30 simulated requests per second: the load is spread across its Pods"
    )
    assert shares(world) == [15, 15]
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 3}})
    world.run(5)
    assert shares(world) == [10, 10, 10]
    do(world, "load", "60")
    assert shares(world) == [20, 20, 20]
    assert do(world, "unload") == "the simulated traffic to default/web was stopped"
    assert shares(world) == [0, 0, 0]


def test_a_killed_process_comes_back_to_its_share(world):
    do(world, "load", "30")
    pod = world.all("pods")[0]["metadata"]["name"]
    do(world, "kill", target=f"pod/default/{pod}")
    world.run(30)
    assert shares(world) == [15, 15]


def test_another_process_of_ours_goes_on_with_it(world):
    do(world, "load", "30")
    again = World.__new__(World)
    again.__dict__ |= world.__dict__
    again.host = type(world.host)(world.cluster.pk, world.clock, "other")
    again.driver = type(world.driver)(again.host)
    do(again, "unload")
    assert shares(again) == [0, 0]


def test_the_load_generator_of_tutorials_is_one(world):
    script = "while sleep 0.01; do wget -q -O- http://web; done"
    generator = make_pod(
        "generator", image="busybox:1.28", command=["/bin/sh", "-c", script], spec={"restartPolicy": "Never"}
    )
    world.create("pods", generator)
    world.run(30)
    assert 5 < counted(world, 20).requests / 20 < 20, "a request takes 60 ms, and the loop sleeps 10 ms"
    assert shares(world) == pytest.approx([0, 7, 7], abs=0.5)
    assert 300 < request_millis(world) < 1200
    world.api("delete", "pods", "default", "generator")
    world.run(60)
    assert (counted(world, 20).requests, request_millis(world)) == (0, 0)


def test_the_load_is_counted_and_its_cpu_time_is_not_counted_twice(world):
    world.run(30)
    do(world, "load", "30")
    world.run(22)
    requests, failed, millis = counted(world, 20)
    assert (requests, failed, request_millis(world)) == (30 * 20, 0, 30 * 60)
    assert 60 <= millis < 70
    do(world, "unload")
    world.run(20)
    assert counted(world, 10).requests == 0


def test_a_sample_does_not_time_out_because_the_host_is_busy(world):
    do(world, "load", "4")
    for _ in range(3):  # the timers fire, but no time is left for the servers' processes
        world.clock.time += 5
        world.host.agenda.advance(world.clock.time)
    world.run(5)
    totals = counted(world, 20)
    assert totals.requests > 40
    assert totals.failed == 0


def test_load_on_a_dead_node_times_out_until_its_endpoint_is_removed(world):
    dead = next(pod for pod in world.all("pods") if pod["spec"]["nodeName"] == "worker-1")["metadata"]["name"]
    do(world, "load", "40")
    do(world, "kill", target="node/worker-1")
    world.run(30)
    entries = counted_between(world.cluster.pk, world.now - 25, world.now)
    failures = {(path.pod, path.outcome) for entry in entries for path in entry.paths if path.outcome != "success"}
    assert failures == {(f"default/{dead}", "timeout")}
    assert counted(world, 25)[:2] == (1000, 500)
    world.run(60)
    assert counted(world, 20)[:2] == (800, 0)


def test_a_port_nobody_listens_on_costs_nothing(world):
    world.create("services", make_service("deaf").selects(app="web").port(8080).obj())
    world.run(2)
    do(world, "load", "30", "service/default/deaf")
    assert shares(world) == [0, 0]
    assert {count.outcome for count in counts_between(world.cluster.pk, 0, world.now)} == {"refused"}


def test_who_asks_for_nonsense_is_told_so(world):
    for peer in ("", "0", "-1", "many"):
        with pytest.raises(NothingToDo, match="an integer from 1"):
            do(world, "load", peer)
    with pytest.raises(NothingToDo, match="has no simulated traffic"):
        do(world, "unload")
    with pytest.raises(UnknownTarget, match="service/default/web"):
        do(world, "load", "5", "service/default/none")


def test_a_deleted_service_gets_no_requests(world):
    do(world, "load", "30")
    world.api("delete", "services", "default", "web")
    world.run(5)
    assert shares(world) == [0, 0]
    assert Fault.objects.filter(healed=None).exists(), "it would go on if the Service came back"


def test_an_autoscaler_follows_the_load_up_and_after_its_window_down(world):
    world.create(HPAS, make_hpa(most=10))
    do(world, "load", "20")  # of 60 ms each: 1.2 cores, of which each pod may use 100 m
    world.run(90)
    assert world.get("deployments.apps", "default", "web")["spec"]["replicas"] == 10
    do(world, "unload")
    world.run(290)
    assert world.get("deployments.apps", "default", "web")["spec"]["replicas"] == 10
    world.run(60)
    assert world.get("deployments.apps", "default", "web")["spec"]["replicas"] == 1
