"""The panel of chaos experiments: none, one that runs, and one that hides what it breaks."""

import pytest

from core.models import ChaosExperiment, Cluster
from core.simulator.engine.injection import chaos as experiments
from core.simulator.faults import NothingToDo
from core.simulator.faults.experiments import text_of
from core.web.dashboard.inspect.chaos.panel import chaos
from core.web.dashboard.inspect.panel import Panel
from tests.support.web.dashboard.demo import moment_of
from tests.support.web.dashboard.scene import scene
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def begun(slug: str) -> World:
    """A programme that was started when the cluster had come to rest."""
    world = World()
    world.run(5)
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)
    experiments.start(world.cluster, text_of(slug))
    return world


def panel(world: World) -> Panel:
    return chaos(moment_of(world), "")


def test_while_none_runs_it_is_said_what_they_are() -> None:
    found = chaos(scene(), "")
    assert found.why.text == (
        "What is a chaos experiment? A script that defines which faults to inject, when, for how long and "
        "with what probability. It runs on the cluster clock, so it stops while the cluster is paused."
    )
    assert all("kill" in text or "partition" in text or "exhaust" in text for _, _, text in found.rows["offers"])


def test_it_rests_while_the_clock_is_paused() -> None:
    world = begun("rolling-members")
    assert panel(world).why.text.startswith("What does this experiment do? ")
    first = panel(world).rows["steps"]
    world.run()
    assert panel(world).rows["steps"] == first
    world.run(15)
    assert panel(world).rows["steps"] != first


def test_a_blind_drill_counts_wrong_guesses_and_names_nothing() -> None:
    world = begun("blind-drill")
    world.run(30)
    (hidden,) = ChaosExperiment.objects.get().hides
    with pytest.raises(NothingToDo):
        experiments.guess(world.cluster, "apiserver")
    found = panel(world)
    assert found.why.text.startswith(
        "What is broken? One component has failed or is about to, but the diagram still shows it as running. "
        "Look for symptoms: check conditions and Events, and find out which work is no longer being done. "
        "Wrong guesses so far: 1."
    )
    assert found.why.text.endswith("Wrong guesses so far: 1.")
    assert (found.rows["steps"], hidden in found.rows["parts"]) == ([], True)
    assert moment_of(world).parts[hidden].runs  # as the picture shows it
