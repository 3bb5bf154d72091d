"""Admission plugins are switched per cluster, and a cluster works without any of them."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from core.journal.events import AdmissionSwitched
from core.journal.reading import newest
from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.kubernetes.apiserver.admission.switching import NotSwitched, UnknownPlugin, purpose, switch
from core.models import Cluster
from tests.support.kubernetes.apiserver.objects import pod
from tests.support.kubernetes.controllers.stage import deployment
from tests.support.world import World


def turn(world: World, name: str, on: bool) -> str:
    return switch(world.cluster, name, on, by="alice", now=world.clock.now)


def policy(world: World, name: str) -> str:
    return str(world.create("pods", pod(name))["spec"]["containers"][0]["imagePullPolicy"])


def test_next_write_is_decided_by_what_is_on_then(world: World) -> None:
    before = policy(world, "before")
    turn(world, "AlwaysPullImages", on=True)
    assert (before, policy(world, "after")) == ("IfNotPresent", "Always")
    turn(world, "AlwaysPullImages", on=False)
    assert policy(world, "later") == "IfNotPresent"
    assert Cluster.objects.get(pk=world.cluster.pk).admission == {}
    told = [entry.event for entry in reversed(newest(world.cluster.pk, [AdmissionSwitched], 9))]
    assert told == [AdmissionSwitched("AlwaysPullImages", on, "alice") for on in (True, False)]


def test_unknown_plugin_is_refused_with_those_there_are(world: World) -> None:
    with pytest.raises(
        UnknownPlugin, match="unknown admission plugin 'PodNodeSelector'; choose from: NamespaceLifecycle, "
    ):
        turn(world, "PodNodeSelector", on=True)


@pytest.mark.parametrize(
    ("name", "on", "why"),
    [
        pytest.param("RbacEscalation", False, "cannot be disabled: in a real API server", id="built in"),
        pytest.param("RbacEscalation", True, "is already enabled", id="on and built in"),
        pytest.param("AlwaysPullImages", False, "is already disabled", id="off"),
    ],
)
def test_what_cannot_be_switched_says_why(world: World, name: str, on: bool, why: str) -> None:
    with pytest.raises(NotSwitched, match=why):
        turn(world, name, on)


@pytest.mark.parametrize("plugin", PLUGINS, ids=lambda plugin: plugin.name)
def test_each_plugin_says_what_it_is_for(plugin: type) -> None:
    assert purpose(plugin)


@pytest.mark.django_db(transaction=True)
def test_a_cluster_works_without_any_plugin() -> None:
    world = World(workers=1)
    for plugin in PLUGINS:
        if plugin.on_by_default and not plugin.is_built_in:
            turn(world, plugin.name, on=False)
    world.create("deployments.apps", deployment(replicas=2))
    world.run(30)
    assert [one["status"]["phase"] for one in world.all("pods")] == ["Running", "Running"]


def test_command_line_lists_and_switches(world: World) -> None:
    def ask(*words: str) -> str:
        said = StringIO()
        call_command("cluster", "admission", "test", *words, stdout=said)
        return said.getvalue()

    assert "AlwaysPullImages         off  forces every container to pull its image" in ask()
    assert "AlwaysPullImages is enabled" in ask("AlwaysPullImages", "on")
    for words, why in (
        (("Nope", "on"), "choose from: NamespaceLifecycle"),
        (("AlwaysPullImages",), "specify on or off"),
    ):
        with pytest.raises(CommandError, match=why):
            ask(*words)
