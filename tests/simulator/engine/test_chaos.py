"""Chaos programmes in virtual time: they break and heal by themselves, survive their driver, and can be stopped."""

import pytest

from core.journal.events import ExperimentChanged, Intervened
from core.journal.reading import newest
from core.models import ChaosExperiment, Cluster, Component, EtcdMember, State
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.injection import chaos
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import NothingToDo
from core.simulator.faults.experiments import SHIPPED, text_of
from core.simulator.faults.experiments.parsing import InvalidExperiment
from tests.support.kubernetes.controllers.stage import deployment
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

LESSON = "title Lesson\nevery 60s\nrounds 2\nat 10s kill @next-member for 20s\nat 20s pause scheduler for 10s\n"


@pytest.fixture
@played_once
def world() -> World:
    world = World(workers=3)
    world.run(5)
    return world


def start(world, text):
    """As a person does it, whose clock stands at the world's time."""
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)
    chaos.start(world.cluster, text, by="test")


def faults(world):
    """Seconds since the programme began, verb and target of each."""
    entries = reversed(newest(world.cluster.pk, [Intervened], 100))
    began = ChaosExperiment.objects.get().began
    return [(round(entry.time - began, 1), entry.event.verb, entry.event.target) for entry in entries]


ALL = [
    (10, "kill", "etcd-0"), (20, "pause", "scheduler"), (30, "restart", "etcd-0"), (30, "resume", "scheduler"),
    (70, "kill", "etcd-1"), (80, "pause", "scheduler"), (90, "restart", "etcd-1"), (90, "resume", "scheduler"),
]  # fmt: skip


def test_a_programme_breaks_and_heals_by_itself_round_by_round(world):
    start(world, LESSON)
    world.run(200)
    assert faults(world) == ALL
    assert [entry.event.runs for entry in reversed(newest(world.cluster.pk, [ExperimentChanged], 9))] == [True, False]
    assert ChaosExperiment.running(world.cluster.pk) is None


def test_another_driver_goes_on_with_it(world):
    start(world, LESSON)
    world.run(25)
    clock = ManualClock(world.now)
    Driver(Host(world.cluster.pk, clock, "another")).drive(until=world.now + 175)
    assert faults(world) == ALL


def test_what_is_stopped_leaves_nothing_broken(world):
    start(world, LESSON)
    world.run(25)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now)
    assert chaos.stop(world.cluster) == "“Lesson” was stopped; faults undone: 2"
    world.run(200)
    assert len(faults(world)) == 4
    assert set(EtcdMember.objects.values_list("state", flat=True)) == {State.RUNNING}


def test_there_is_one_at_a_time(world):
    with pytest.raises(NothingToDo, match="no chaos experiment is running"):
        chaos.stop(world.cluster)
    start(world, LESSON)
    with pytest.raises(NothingToDo, match="“Lesson” is still running"):
        start(world, LESSON)


@pytest.mark.soak
@pytest.mark.parametrize("slug", [slug for slug in SHIPPED if slug != "blind-drill"])
def test_what_ships_breaks_something_and_ends_with_all_running(world, slug):
    start(world, text_of(slug))
    world.run(1000)
    found = faults(world)
    assert found
    assert ChaosExperiment.running(world.cluster.pk) is None
    assert set(Component.objects.values_list("state", flat=True)) == {State.RUNNING}


def test_who_gives_up_is_told_what_was_hidden(world):
    start(world, text_of("blind-drill"))
    world.run(30)
    (hidden,) = ChaosExperiment.objects.get().hides
    assert chaos.stop(world.cluster) == f"“Blind drill” was stopped; the hidden fault was in {hidden}"


def test_a_blind_drill_hides_what_it_broke_until_it_is_found(world):
    start(world, text_of("blind-drill"))
    world.run(30)
    (hidden,) = ChaosExperiment.objects.get().hides
    assert Component.objects.get(target=hidden).state == State.STOPPED
    other = "kube-proxy/worker-1" if hidden != "kube-proxy/worker-1" else "scheduler"
    with pytest.raises(NothingToDo, match="try again"):
        chaos.guess(world.cluster, other)
    assert chaos.guess(world.cluster, hidden).endswith("Wrong answers before that: 1")
    assert ChaosExperiment.running(world.cluster.pk) is None


def test_only_one_of_two_simultaneous_starts_succeeds(db, monkeypatch):
    world, text, steps_of_round = World(members=1, workers=1), "title One\nat 9s kill scheduler", chaos.steps_of_round

    def start_another(*args):
        monkeypatch.setattr(chaos, "steps_of_round", steps_of_round)
        chaos.start(world.cluster, text, now=world.clock.now)
        return steps_of_round(*args)

    monkeypatch.setattr(chaos, "steps_of_round", start_another)
    with pytest.raises(NothingToDo, match="still running"):
        chaos.start(world.cluster, text, now=world.clock.now)


def test_scale_sets_the_replicas_of_a_deployment(world):
    world.create("deployments.apps", deployment(replicas=1))
    start(world, "title T\nat 2s scale deployment/default/web 3")
    world.run(10)
    assert len(world.all("pods", "default")) == 3


@pytest.mark.parametrize("rest", ["deployment/default/web", "deployment/default/web x", "pod/a/b 2"])
def test_scale_needs_a_deployment_and_a_number(world, rest):
    with pytest.raises(InvalidExperiment, match="NAME REPLICAS"):
        start(world, f"title T\nat 2s scale {rest}")


def test_a_step_takes_effect_at_its_time_and_not_at_the_next_timer(world):
    world.create("deployments.apps", deployment("web", replicas=1))
    world.run(30)
    (pod,) = world.all("pods", "default")
    target = f"pod/default/{pod['metadata']['name']}"
    start(world, f"title Crash\nat 1.3s kill {target}\nat 60s pause scheduler\n")
    world.run(20)
    assert faults(world) == [(1.3, "kill", target)]
