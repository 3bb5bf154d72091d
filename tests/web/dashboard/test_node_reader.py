"""What the picture is told of nodes is what they have, not what they should have."""

import pytest

from core.models import Cluster, LabRun
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.nodes import kubelets
from core.simulator.faults import act
from core.web.dashboard.feed.nodes import NodeReader
from tests.support.builders import make_service
from tests.support.web.dashboard.demo import working_world

pytestmark = pytest.mark.django_db(transaction=True)


def test_node_that_is_cut_off_has_no_rules_for_a_new_service_which_fog_does_not_give_away() -> None:
    world = working_world("lab")

    def proxies() -> dict[str, int]:
        return dict(NodeReader(server_of(world.cluster.pk)).read()["proxies"])

    before = proxies()["worker-1"]
    act(world.cluster, "partition", "node/worker-1", "apiserver", now=lambda _: world.now)
    world.run(1)
    world.create("services", make_service("new").port(80).obj())
    world.run(3)
    assert (proxies()["worker-1"], proxies()["worker-2"]) == (before, before + 1)
    LabRun.objects.create(cluster=world.cluster, fog={"kube-proxy/worker-1": "not yet"})
    assert proxies() == {}


def test_large_nodes_have_the_same_usage_without_loading_their_containers(monkeypatch):
    world = working_world("lab")
    world.run(30)
    act(world.cluster, "kill", "kubelet/worker-1", now=lambda _: world.now)
    reader, nodes = kubelets.Kubelets(world.cluster.pk, world.clock.now), ["worker-1", "worker-2"]
    loaded = reader.totals(nodes)
    monkeypatch.setattr(kubelets, "LOADED_MAX", 500)
    monkeypatch.setattr(kubelets, "load_disk", lambda *_: pytest.fail("loaded"))
    sampled = reader.totals(nodes)
    assert list(sampled) == list(loaded) == ["worker-2"]
    assert sampled["worker-2"].cpu_millis == pytest.approx(loaded["worker-2"].cpu_millis, rel=0.1)
    assert sampled["worker-2"].memory_bytes == pytest.approx(loaded["worker-2"].memory_bytes, rel=0.05)


def test_a_paused_clusters_large_nodes_are_loaded_once_instead_of_sampled(monkeypatch):
    world = working_world("lab")
    Cluster.objects.update(paused=True)
    reader = kubelets.Kubelets(world.cluster.pk, world.clock.now)
    exact = {"worker-1": reader.uses(["worker-1"])["worker-1"].whole}
    monkeypatch.setattr(kubelets, "LOADED_MAX", 500)
    monkeypatch.setattr(kubelets, "newest", lambda *_, **__: pytest.fail("sampled"))
    assert reader.totals(exact) == exact
    monkeypatch.setattr(kubelets, "load_disk", lambda *_: pytest.fail("loaded again"))
    assert reader.totals(exact) == exact
