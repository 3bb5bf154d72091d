"""Resource usage is recorded when it changes, and the panels chart it."""

from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.usage import usage_between, usage_series
from core.lib.kube.pods import node_of
from core.lib.kube.quantities import whole, write_size
from core.models import Cluster, JournalEntry
from core.simulator.engine.history import retention
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.nodes import usage_samples
from core.simulator.faults import act
from core.web.dashboard.inspect.usage_charts import usage_charts
from tests.support.builders import make_pod
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.web.dashboard.recorded_site import responses_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

BUSY = "Deployment/default/busy"


@played_once
def busy_loops() -> World:
    """Two Pods on two nodes that each want a core, and have a limit of 200m."""
    world = World("demo", members=1, workers=2)
    kubectl(world, "create deployment busy --image=busybox:1.36 --replicas=0 -- sh -c 'while true; do :; done'")
    kubectl(world, "set resources deployment busy --requests=cpu=100m,memory=16Mi --limits=cpu=200m,memory=64Mi")
    kubectl(world, "scale deployment busy --replicas=2")
    world.run(45)
    return world


def legends(view: ClusterView, obj: dict) -> list[list[str]]:
    return [[line.value for line in (chart.usage, *chart.references)] for chart in usage_charts(view, obj).charts]


def samples() -> int:
    return JournalEntry.objects.filter(kind="usage").count()


def test_the_charts_agree_with_kubectl_top() -> None:
    world = busy_loops()
    pod, view = world.all("pods", "default")[0], view_of(world)
    name, cpu, memory = kubectl(world, "top pods --no-headers").split()[:3]
    assert legends(view, pod) == [[cpu, "100m", "200m"], ["100 %"], [write_size(whole(memory)), "16Mi", "64Mi"]]
    _, cpu, _, memory, _ = kubectl(world, "top node worker-1 --no-headers").split()
    assert [row[0] for row in legends(view, world.get("nodes", "", "worker-1"))] == [cpu, "100 %", memory]
    subjects = (f"pod/default/{name}", "object/deployments.apps/default/busy", "node/worker-1")
    pages = list(responses_of(world, *(f"inspect/{subject}" for subject in subjects)).values())[-3:]
    for page, expected in zip(pages, ("200m", "400m", cpu), strict=True):
        assert f"CPU: {expected}" in page.decode()


def test_a_dead_node_uses_nothing_and_the_past_keeps_its_figures() -> None:
    world = busy_loops()
    before = world.now
    act(world.cluster, "kill", f"node/{node_of(world.all('pods', 'default')[0])}", now=world.clock.now)
    world.run(21)
    deployment = world.get("deployments.apps", "default", "busy")
    assert legends(view_of(world), deployment)[0] == ["200m", "100m", "200m"]
    assert legends(ClusterView.at(world.cluster, before), deployment)[0] == ["400m", "200m", "400m"]


def test_an_idle_cluster_records_nothing_even_in_a_new_worker() -> None:
    world = World(members=1, workers=2)
    world.create("pods", make_pod().image("nginx:1.27").obj())
    world.run(60)
    recorded, state = samples(), checkpoint.take(world.cluster, now=world.now)
    world.cluster.delete()
    World.as_it_was(state, "test").run(300)
    assert samples() == recorded > 0


def test_retention_keeps_the_last_sample_of_each_node(monkeypatch: pytest.MonkeyPatch) -> None:
    world = busy_loops()
    kubectl(world, "scale deployment busy --replicas=4")
    world.run(30)
    monkeypatch.setattr(retention, "LOOK_BACK", 0.0)
    retention.forget_entries(Cluster.read(world.cluster.pk), world.now)
    series = usage_series(usage_between(world.cluster.pk, world.now, world.now), lambda row: row.workload == BUSY)
    assert (samples(), series[-1][1].cpu) == (2, 800)


def test_the_nodes_of_a_large_cluster_take_turns(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(usage_samples, "CONTAINERS_MAX", 1)
    world = World(members=1, workers=3)
    kubectl(world, "create deployment web --image=nginx:1.27 --replicas=3")
    world.run(45)
    entries = usage_between(world.cluster.pk, 0, world.now)
    assert len({entry.time for entry in entries}) == len(entries)
    assert len({entry.event.node for entry in entries}) == 3


def test_a_blind_drill_hides_the_charts_of_every_node() -> None:
    world = busy_loops()
    view = replace(view_of(world), hidden={"node/worker-1": ""})
    assert [usage_charts(view, node) for node in world.all("nodes")] == [None, None]
