"""Results that the scheduler keeps between cycles never change a decision."""

import random

import pytest

from core.kubernetes.scheduler.memo import NodeMemo
from core.kubernetes.scheduler.plugins import noderesources
from core.lib.kube.wellknown import ZONE
from tests.support.builders import make_node, make_pod
from tests.support.kubernetes.scheduler.cluster import Cluster

pytestmark = pytest.mark.quick


def random_node(rng):
    node = make_node(f"node-{rng.randint(1, 6)}").label(ZONE, rng.choice("abc")).obj()
    node["status"]["allocatable"] = {"cpu": rng.choice("124"), "memory": "4Gi", "pods": "8"}
    node["status"]["images"] = [{"names": ["web:1"], "sizeBytes": rng.randrange(10**9)}][: rng.randint(0, 1)]
    return node


def decisions(seed, keeps_results):
    rng = random.Random(seed)
    cluster = Cluster(6, siblings={"app": "web"})
    cache = cluster.cache
    for number in range(150):
        if not keeps_results:
            cache.memo = NodeMemo()
        if rng.random() < 0.3:
            cache.set_node(random_node(rng))
        if rng.random() < 0.05 and cache.order:
            cache.remove_node(rng.choice(cache.order).name)
        if rng.random() < 0.6 and cache.pods:
            cache.remove_pod(rng.choice(list(cache.pods)))
        pod = make_pod(f"pod-{number}").label("app", "web").image("web:1").asks(cpu=rng.choice(["100m", "900m"]))
        decision = cluster.decide(pod)
        yield decision.journal_event()
        if decision.winner:
            cache.assume_pod(decision.pod, decision.winner)


@pytest.mark.parametrize("seed", range(4))
def test_decisions_equal_those_without_kept_results(seed):
    assert list(decisions(seed, keeps_results=True)) == list(decisions(seed, keeps_results=False))


def test_a_cycle_checks_the_resources_of_changed_nodes_only(monkeypatch):
    cluster = Cluster(50)
    winner = cluster.schedule(make_pod("first"))
    checked = []
    insufficient = noderesources.insufficient_resources
    monkeypatch.setattr(
        noderesources, "insufficient_resources", lambda pod, node: checked.append(node.name) or insufficient(pod, node)
    )
    cluster.schedule(make_pod("second"))
    assert checked == [winner]
