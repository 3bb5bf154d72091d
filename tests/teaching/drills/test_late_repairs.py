"""A correct repair passes even if CoreDNS has just begun its longest back-off."""

import pytest

from core.lib.kube.podsummary import summary
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.setup import set_up
from core.teaching.drills.verdict import Check
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.scripts.virtual_cluster import START
from tests.support.soak import sweep

pytestmark = pytest.mark.django_db(transaction=True)

REPAIRS = {
    "lookups-fail-at-peak-load": "kubectl set env deployment/checkout -n campus STORE=cart",
    "no-name-resolves": "kubectl get configmap coredns -n kube-system -o yaml | "
    "sed 's/foward/forward/; s/kuberentes/kubernetes/; s/loadbalancer/loadbalance/' | kubectl replace -f -",
}


def is_in_longest_back_off(cluster):
    pods = [summary(pod) for pod in cluster.all("pods", "kube-system") if "coredns" in pod["metadata"]["name"]]
    return all(pod.restarts >= 6 and not pod.ready for pod in pods)


@pytest.mark.parametrize("name", sweep(REPAIRS, ["no-name-resolves"]))
def test_the_check_waits_for_coredns(name):
    drill = DrillLab(lab_named(name, 5))
    broken = set_up(drill.lab.beginning, drill.scripts.setup, 5, START)
    with broken.restore() as cluster:
        while not is_in_longest_back_off(cluster):
            assert cluster.now() < START + 1200
            cluster.run(10)
        assert cluster.shell(REPAIRS[name])[1] == 0
        assert Check(cluster, drill.expectations(broken.state.time)).run().problems == ()
