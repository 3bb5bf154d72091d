"""An outage keeps its start and its cause, however rarely its client calls."""

import pytest

from core.analysis.incidents import onsets
from core.analysis.incidents.grouping import incidents
from tests.support.analysis.why.outlook import inject
from tests.support.soak import in_soak
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

SELECTOR = """patch service wiki -p '{"spec": {"selector": {"app": "%s"}}}'"""
PORT = """patch service wiki -p '{"spec": {"ports": [{"port": 80, "targetPort": %s}]}}'"""
SCALE = "scale deployment wiki --replicas=%s"


def run_live(world: World, seconds: int) -> None:
    """A running clock records the requests of each second separately, whereas one long `run` adds them up."""
    for _ in range(seconds):
        world.run(1)


def with_clients(**pauses: int) -> World:
    """Return a cluster with these Services, each with a client that waits so many seconds between its requests."""
    world = World(members=1)
    for name, pause in pauses.items():
        kubectl(world, f"create deployment {name} --image=nginx:1.27")
        kubectl(world, f"expose deployment {name} --port=80")
        world.run(10)
        loop = f"while true; do wget -qO- -T2 {name}; sleep {pause}; done"
        kubectl(world, f"run client-{pause} --image=busybox -- sh -c '{loop}'")
    run_live(world, 30)
    return world


@pytest.mark.parametrize("pause", [in_soak(2), 20])
def test_the_pauses_of_a_client_do_not_end_an_outage(pause):
    world = with_clients(wiki=pause, blog=1)
    time = world.now
    kubectl(world, SELECTOR % "typo")
    run_live(world, 40)
    for _ in range(4):
        run_live(world, 6)
        onsets._newest.clear()
        [incident] = incidents(view_of(world))
        assert time <= incident.since <= time + pause + 2


@pytest.mark.parametrize(
    ("command", "bad", "good"), [(SELECTOR, "typo", "wiki"), in_soak(PORT, 81, 80), in_soak(SCALE, 0, 1)]
)
def test_a_repair_is_not_the_cause_of_the_last_failed_requests(command, bad, good):
    world = with_clients(wiki=2)
    time = world.now
    kubectl(world, command % bad)
    run_live(world, 30)
    kubectl(world, command % good)
    blamed = set()
    for _ in range(12):
        world.run(1)
        blamed |= {each.cause and round(each.cause.time - time) for each in incidents(view_of(world))}
    assert blamed == {0}


@pytest.mark.soak
def test_a_few_successes_do_not_end_an_outage():
    world = with_clients(wiki=4)
    inject(world, "fail-http service/default/wiki 60%")
    starts = set()
    for _ in range(8):
        run_live(world, 4)
        starts |= {each.since for each in incidents(view_of(world)) if each.failures}
    assert len(starts) == 1


def test_a_quota_is_the_cause_even_if_the_pods_were_ready_only_briefly():
    world = World(members=1)
    kubectl(world, "create deployment wiki --image=nginx:1.27")
    kubectl(world, "expose deployment wiki --port=80")
    kubectl(world, "rollout status deployment wiki")
    kubectl(world, "create quota none --hard=pods=0")
    world.run(0.5)
    kubectl(world, "delete pods --all")
    world.run(40)
    assert [(each.cause.kind, each.origin) for each in incidents(view_of(world))] == [("ResourceQuota", "change")]


def test_an_incident_keeps_its_cause_while_deleted_pods_terminate():
    world = World(members=1)
    kubectl(world, "create deployment wiki --image=busybox -- sh -c 'httpd; sleep 999'")
    kubectl(world, "expose deployment wiki --port=80")
    kubectl(world, "rollout status deployment wiki")
    kubectl(world, "create quota none --hard=pods=0")
    world.run(70)
    kubectl(world, "delete pods --all --wait=false")
    causes = set()
    for _ in range(12):
        world.run(3)
        causes.update(each.cause and each.cause.kind for each in incidents(view_of(world)))
    assert causes == {"ResourceQuota"}
