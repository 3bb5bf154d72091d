"""What is predicted of a cluster is what then happens to it."""

from dataclasses import replace

import pytest

from core.analysis.incidents.impact.queries import NotKept, impact_of, read_span
from core.analysis.incidents.impact.serialization import report_of
from core.analysis.incidents.impact.summary import caveat
from core.analysis.incidents.predictions.forecast import NAME, PlannedFault, estimates
from core.journal.events import Intervened
from core.journal.reading import newest
from core.models import Cluster, JournalEntry
from core.simulator.engine.creation import clusters, demo
from core.simulator.engine.injection import chaos
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.faults import NothingToDo, act
from tests.support.analysis.incidents.predictions import last_estimate
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

FAULTS = [
    PlannedFault("kill", "node/worker-1"),
    PlannedFault("kill", "etcd-0"),
    PlannedFault("partition", "node/worker-2", "apiserver"),
    PlannedFault("pause", "scheduler"),
]


@played_once
def demo_cluster() -> World:
    """The demo cluster after two minutes, between two heartbeats."""
    world = World(profile="classroom")
    world.create("deployments.apps", demo.deployment())
    world.create("services", demo.service())
    world.run(127.3)
    return world


@pytest.fixture
def world() -> World:
    world = demo_cluster()
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=world.now + 10_000)
    return world


def told(world, planned):
    state = checkpoint.take(world.cluster, without=frozenset({JournalEntry}))
    cost = last_estimate(replace(state, time=world.now), planned)
    clusters.delete(Cluster.objects.get(name=NAME))
    return report_of(cost)


def done(world, planned):
    act(world.cluster, planned.verb, planned.target, planned.peer, now=world.clock.now)
    world.run(360)
    (fault,) = newest(world.cluster.pk, [Intervened], 1)
    return report_of(impact_of(world.cluster, fault.seq, world.now))


@pytest.mark.soak
@pytest.mark.parametrize("planned", FAULTS, ids=lambda planned: f"{planned.verb} {planned.target}")
def test_what_is_predicted_happens(world, planned):
    predicted, happened = told(world, planned), done(world, planned)
    for bill in (predicted, happened):
        del bill["fault"]["id"]
    assert predicted == happened


@pytest.mark.soak
def test_a_dead_node_costs_what_its_controllers_wait(world):
    bill = done(world, FAULTS[0])
    assert bill["noticed"]["after"] == 42.7  # 50 s after the heartbeat at 120
    (moved,) = bill["moved"]
    assert (moved["from"], moved["left"]) == ("worker-1", 342.7)
    assert bill["writes"]["acknowledged"] > 100
    assert bill["writes"]["lost"] == []
    assert bill["requests"]["seen"] == 1.0


@pytest.mark.soak
def test_estimates_go_on_until_the_copy_has_recovered(world):
    tolerant = {
        "key": "node.kubernetes.io/unreachable",
        "operator": "Exists",
        "effect": "NoExecute",
        "tolerationSeconds": 350,
    }
    world.patch("deployments.apps", "default", "web", {"spec": {"template": {"spec": {"tolerations": [tolerant]}}}})
    world.run(40)
    state = replace(checkpoint.take(world.cluster, without=frozenset({JournalEntry})), time=world.now)
    bills = [report_of(cost) for cost in estimates(state, FAULTS[0])]
    assert [(bill["until"], bool(bill["moved"])) for bill in bills] == [(360, False), (375, False), (420, True)]
    assert caveat(bills[0]).endswith("The copy had not recovered by then.")
    assert caveat(bills[-1]).startswith("This is an estimate from a copy of the cluster that ran 7 min ahead.")
    assert "not recovered" not in caveat(bills[-1])


def test_what_is_so_already_cannot_be_predicted(world):
    with pytest.raises(NothingToDo):
        told(world, PlannedFault("restart", "etcd-0"))


def test_a_fault_whose_history_is_compacted_is_forgotten(world):
    act(world.cluster, "pause", "scheduler", now=world.clock.now)
    (fault,) = newest(world.cluster.pk, [Intervened], 1)
    world.run(20)
    Cluster.objects.filter(pk=world.cluster.pk).update(forgotten=10_000)
    world.cluster.refresh_from_db()
    with pytest.raises(NotKept):
        impact_of(world.cluster, fault.seq, world.now)


def test_a_write_that_no_log_has_any_more_is_told(world):
    bill = done(world, PlannedFault("pause", "scheduler"))
    assert bill["writes"]["lost"] == []
    world.cluster.members.update(runs=[])
    (fault,) = newest(world.cluster.pk, [Intervened], 1)
    cost = impact_of(world.cluster, fault.seq, world.now)
    assert len(cost.lost) == cost.changes > 0


def test_faults_of_one_moment_are_told_apart(world):
    """While the clock is paused, all happens at the same time."""
    for target in ("scheduler", "etcd-1", "node/worker-1"):
        act(world.cluster, "kill", target, now=world.clock.now)
    found = reversed(newest(world.cluster.pk, [Intervened], 3))
    down = [read_span(world.cluster, fault.seq, world.now).down for fault in found]
    assert down == [set(), {"scheduler"}, {"scheduler", "etcd-1"}]


@pytest.mark.soak
def test_what_a_programme_does_meanwhile_is_not_taken_for_the_fault(world):
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)
    chaos.start(world.cluster, "title Lesson\nat 5s kill etcd-0 for 20s")
    bill = told(world, PlannedFault("kill", "node/worker-1"))
    assert bill["fault"]["target"] == "node/worker-1"
    assert [one["target"] for one in bill["meanwhile"]] == ["etcd-0"]
