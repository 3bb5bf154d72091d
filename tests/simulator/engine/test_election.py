"""Leader election in a whole cluster: standbys, and leaders that cannot renew their Lease."""

import pytest

from core.kubernetes.client import LoopId
from core.lib.kube.objects import is_true
from core.lib.kube.resources import LEASES
from core.models import JournalEntry, Revision
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import NothingToDo, act
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def do(world, verb, target):
    act(world.cluster, verb, target, now=world.clock.now)


def at_work(host, kind):
    """The processes of a kind whose loops run, beside that of the election."""
    found = {loop.component for loop in host.units.loops if loop.loop != "leader-election"}
    return sorted(name for name in found if name.removesuffix("-2") == kind)


@pytest.fixture
def world():
    world = World(workers=0)
    world.run(1)
    do(world, "replicate", "controller-manager")
    world.run(1)
    return world


def test_a_standby_takes_part_in_the_election_only(world):
    assert at_work(world.host, "controller-manager") == ["controller-manager"]
    assert LoopId("controller-manager-2", "", "leader-election") in world.host.units.loops


def test_it_takes_over_when_the_lease_of_the_dead_is_over(world):
    do(world, "kill", "controller-manager")
    world.run(5)
    assert at_work(world.host, "controller-manager") == []
    world.run(15)
    assert at_work(world.host, "controller-manager") == ["controller-manager-2"]
    (event,) = (event for event in world.all("events") if "control-plane-2_" in event["message"])
    assert (event["reason"], event["involvedObject"]["kind"]) == ("LeaderElection", "Lease")


def test_who_lost_the_lease_stops_working(world):
    lease = world.get(LEASES, "kube-system", "kube-controller-manager")
    stolen = lease["spec"] | {"holderIdentity": "control-plane-2_somebody"}
    world.api("update", LEASES, "kube-system", "kube-controller-manager", lease | {"spec": stolen})
    world.run(11)
    assert at_work(world.host, "controller-manager") == []
    world.run(30)
    assert len(at_work(world.host, "controller-manager")) == 1


def test_the_leader_goes_on_when_another_of_our_processes_drives_it(world):
    do(world, "kill", "controller-manager")
    world.run(20)
    clock = ManualClock(world.now)
    host = Host(world.cluster.pk, clock, "anew")
    Driver(host).drive(until=world.now + 1)
    assert at_work(host, "controller-manager") == ["controller-manager-2"]


def test_there_are_two_at_most(world):
    with pytest.raises(NothingToDo, match="the controller-manager already has a second instance"):
        do(world, "replicate", "controller-manager")


def lease_of(world, kind="controller-manager"):
    return world.get(LEASES, "kube-system", f"kube-{kind}")["spec"]


def restarts(world):
    return [entry.data["target"] for entry in JournalEntry.objects.filter(cluster=world.cluster, kind="lease.lost")]


def not_ready_events(world):
    return [event["message"] for event in world.all("events") if event["reason"] == "NodeNotReady"]


@pytest.mark.parametrize("delay", [0.9, 4.5, 7.9])
def test_a_standby_waits_at_least_thirteen_seconds(world, delay):
    world.run(20 + delay)
    do(world, "kill", "controller-manager")
    world.run(12.9)
    assert at_work(world.host, "controller-manager") == []
    world.run(4.2)
    assert at_work(world.host, "controller-manager") == ["controller-manager-2"]


def test_a_new_standby_observes_an_expired_lease_for_fifteen_seconds():
    world = World(workers=0)
    do(world, "kill", "scheduler")
    world.run(60)
    do(world, "replicate", "scheduler")
    world.run(14.9)
    assert at_work(world.host, "scheduler") == []
    world.run(0.2)
    assert at_work(world.host, "scheduler") == ["scheduler-2"]


def test_a_late_driver_does_not_hand_the_lease_to_the_standby(world):
    do(world, "kill", "controller-manager")
    world.run(20)
    do(world, "restart", "controller-manager")  # the standby is now the first of the two that a new host starts
    world.run(20)
    before = lease_of(world)["holderIdentity"]
    Driver(Host(world.cluster.pk, ManualClock(world.now + 30), "late")).drive(until=world.now + 60)
    assert lease_of(world)["holderIdentity"] == before


def test_a_leader_without_a_rival_writes_once_in_ten_seconds():
    world = World(workers=0)
    renewals = Revision.objects.filter(cluster=world.cluster, key__endswith="leases/kube-system/kube-scheduler")
    before = renewals.count()
    world.run(60)
    assert renewals.count() - before == 6


OUTAGES = pytest.mark.parametrize("targets", [("etcd-0", "etcd-1"), ("apiserver",)], ids=["quorum", "API server"])


def break_for(world, targets, seconds):
    for target in targets:
        do(world, "kill", target)
    world.run(seconds)


@OUTAGES
def test_a_leader_exits_at_the_renew_deadline_and_nodes_get_a_new_grace_period(targets):
    world = World(workers=2)
    world.run(3)
    before = lease_of(world)["holderIdentity"]
    break_for(world, targets, 9.5)
    assert at_work(world.host, "controller-manager") == ["controller-manager"]
    world.run(3)
    assert at_work(world.host, "controller-manager") == at_work(world.host, "scheduler") == []

    do(world, "kill", "kubelet/worker-2")
    world.run(70)
    do(world, "restart", targets[0])
    world.run(49)
    assert sorted(restarts(world)) == ["controller-manager", "scheduler"]
    assert lease_of(world)["holderIdentity"] != before
    assert lease_of(world)["leaseTransitions"] == lease_of(world, "scheduler")["leaseTransitions"] == 1
    assert not_ready_events(world) == []
    world.run(10)
    assert [is_true(node, "Ready") for node in world.all("nodes")] == [True, False]


@OUTAGES
def test_a_leader_survives_a_short_outage(targets):
    world = World(workers=0)
    world.run(8)
    break_for(world, targets, 4)
    do(world, "restart", targets[0])
    world.run(30)
    assert (restarts(world), lease_of(world)["leaseTransitions"]) == ([], 0)


def test_the_new_grace_period_holds_whichever_worker_drives_the_cluster():
    world = World(workers=1)
    break_for(world, ["apiserver", "kubelet/worker-1"], 80)
    world = World.as_it_was(take(world.cluster, now=world.now), "during")
    world.run(30)
    assert at_work(world.host, "controller-manager") == []
    do(world, "restart", "apiserver")
    world.run(3)
    world = World.as_it_was(take(world.cluster, now=world.now), "after")
    world.run(45)
    assert (len(restarts(world)), not_ready_events(world)) == (2, [])
    world.run(10)
    assert not_ready_events(world)


def test_a_leader_exits_although_another_worker_took_over_during_the_outage(world):
    break_for(world, ["apiserver"], 1)
    world = World.as_it_was(take(world.cluster, now=world.now), "fork")
    world.run(13)
    assert sorted(restarts(world)) == ["controller-manager", "scheduler"]


def test_after_an_outage_the_standby_takes_over_from_the_restarted_leader(world):
    break_for(world, ["apiserver"], 40)
    do(world, "restart", "apiserver")
    world.run(5)
    assert at_work(world.host, "controller-manager") == ["controller-manager-2"]
