"""A live cluster as the source of a report."""

import pytest

from core.analysis.resilience.baseline import from_checkpoint
from core.analysis.resilience.baseline.applying import apply_all
from core.analysis.resilience.baseline.deployment import START
from core.analysis.resilience.manifests import BadInput
from core.analysis.resilience.results import Options
from core.lib.kube.manual_roles import ManualRole
from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.creation import clusters
from core.simulator.faults.active import faults_in
from core.simulator.jobs.runner import Runner
from tests.support.analysis.resilience.inputs.samples import lines_with, read, web

pytestmark = pytest.mark.django_db


def running(text="", **shape):
    cluster = clusters.create("live", start=START, clock=ManualClock(START), has_kubeconfig=False, **shape)
    runner = Runner(cluster, START)
    apply_all(runner, read(text).documents if text else ())
    runner.run(15)
    return runner


def test_a_paused_cluster_recovers_from_its_faults_only_in_the_copy():
    runner = running(web(replicas=3))
    runner.act("load", "service/default/web", "20")
    for target in ("node/worker-1", "etcd-1", "etcd-2"):
        runner.act("kill", target)
    runner.run(60)
    Cluster.objects.update(paused=True)
    before = faults_in(runner.cluster, runner.clock.now)
    baseline = from_checkpoint(runner.state(), Options())
    copy = Runner.restore(baseline.checkpoint)
    assert baseline.services == ("default/web",)
    assert lines_with(baseline.assumptions, "node/worker-1")
    assert [each.kind for each in faults_in(copy.cluster, copy.clock.now)] == ["load"]
    assert faults_in(runner.cluster, runner.clock.now) == before


@pytest.mark.soak
def test_the_control_plane_of_kubeadm_is_not_part_of_the_application():
    runner = running(web(), layout="kubeadm", members=1, workers=2)
    runner.act("kill", "apiserver")
    runner.run(5)
    baseline = from_checkpoint(runner.state(), Options())
    assert (baseline.workloads, baseline.services, baseline.nodes) == (("Deployment/default/web",), ("default/web",), 2)


@pytest.mark.soak
@pytest.mark.parametrize("shape", [{}, {"layout": "kubeadm", "members": 3}], ids=["managed", "kubeadm"])
def test_the_copy_hands_the_roles_back_and_enables_the_controllers(shape):
    runner = running(workers=2, **shape)
    for role in ManualRole:
        runner.act("take-over", role.target)
    runner.act("disable", "controller/deployment")
    runner.run(25)
    apply_all(runner, read(web(replicas=2)).documents)
    runner.act("kill", "controller-manager")
    before = faults_in(runner.cluster, runner.clock.now)
    baseline = from_checkpoint(runner.state(), Options())
    copy = Runner.restore(baseline.checkpoint)
    assert (baseline.services, baseline.start_incident) == (("default/web",), None)
    assert lines_with(baseline.assumptions, "hands back")
    assert "scheduler" not in str(lines_with(baseline.assumptions, "active faults"))
    assert {each.kind for each in faults_in(copy.cluster, copy.clock.now)} <= {"load"}
    assert faults_in(runner.cluster, runner.clock.now) == before


def test_a_change_is_rolled_out():
    spec = {"replicas": 2, "template": {"spec": {"containers": [{"name": "main", "image": "acme/web:2"}]}}}
    change = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}
    baseline = from_checkpoint(running(web()).state(), Options(), [change])
    pods = Runner.restore(baseline.checkpoint).all("pods")
    assert [pod["spec"]["containers"][0]["image"] for pod in pods] == ["acme/web:2"] * 2


def test_what_a_live_cluster_lacks_is_not_assumed():
    baseline = from_checkpoint(running(web("envFrom: [{secretRef: {name: db}}]")).state(), Options())
    assert "db" in " ".join(baseline.start_incident.explanation)


def test_an_empty_cluster_has_nothing_to_test():
    with pytest.raises(BadInput, match="nothing to test"):
        from_checkpoint(running().state(), Options())
