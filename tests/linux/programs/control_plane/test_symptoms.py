"""Health endpoints, logs, clients, Leases and the quorum gauge agree about a failure of the control plane."""

import pytest

from core.kubernetes.etcd import group_status
from core.lib.kube.times import parse_timestamp
from tests.support.compare.faults.simulated import SimulatedControlPlane, act
from tests.support.linux.programs.control_plane.static_pods import log_on_node, renew, run
from tests.support.linux.programs.node.etcd import etcd_world, succeed, with_credentials
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db


def views_on_node(world: World, number: int) -> set[bool]:
    """Return, for each view of a node's member, whether it is healthy."""
    urls = "https://127.0.0.1:6443/livez https://127.0.0.1:6443/readyz/etcd 127.0.0.1:2381/readyz 127.0.0.1:2381/health"
    checks = [f"curl -sfk {url}" for url in urls.split()]
    checks += ["etcdctl endpoint health --command-timeout 1s", "curl -s 127.0.0.1:2381/metrics | grep 'has_leader 1'"]
    line = "; ".join(f"{check} >/dev/null 2>&1; echo $?" for check in checks)
    return {status == "0" for status in with_credentials(world, line, number).output.split()}


def views_of_cluster(world: World) -> set[bool]:
    lease = next(each for each in world.all("leases.coordination.k8s.io") if each["metadata"]["name"] == "worker-1")
    return {
        group_status(world.cluster.pk)["quorum"],
        world.now - parse_timestamp(lease["spec"]["renewTime"]) <= 11,
        run(world, "kubectl get --raw /livez") == "ok",
        "annotated" in run(world, f"kubectl annotate namespace default at={world.now} --overwrite"),
    }


def test_all_views_agree_while_a_member_is_cut_off_and_then_the_quorum_is_lost():
    world = etcd_world(3)
    act(world, "split", "etcd", "etcd-0")
    world.run(5)
    assert (views_on_node(world, 1), views_on_node(world, 2), views_of_cluster(world)) == ({False}, {True}, {True})
    assert "[-]etcd failed" in log_on_node(world, "kube-apiserver")
    assert "[-]linearizable_read failed" in log_on_node(world, "etcd")

    act(world, "partition", "etcd-1", "etcd-2")
    world.run(8)
    assert views_on_node(world, 2) | views_of_cluster(world) == {False}

    act(world, "heal", "etcd")
    world.run(12)
    assert views_on_node(world, 1) | views_of_cluster(world) == {True}


@pytest.mark.soak
def test_without_a_quorum_the_kubelet_restarts_the_api_server_but_not_etcd():
    side = SimulatedControlPlane()
    containers = "crictl ps -q --name etcd; crictl ps -aq --name kube-apiserver | head -1"
    etcd, api_server = succeed(side.world, containers).split()
    side.kill("etcd-1")
    side.kill("etcd-2")
    side.world.run(60)
    assert succeed(side.world, containers).split() == [etcd, api_server]
    side.world.run(30)
    after = succeed(side.world, containers).split()
    assert (after[0] == etcd, after[1] == api_server) == (True, False)
    assert "PostStartHook" in succeed(side.world, f"sleep 60; crictl logs --tail 3 {after[1]}")


def test_the_kubelet_restarts_a_frozen_component():
    world = etcd_world(1)
    act(world, "pause", "scheduler")
    world.run(150)
    assert world.cluster.components.get(target="scheduler").state == "running"


def test_etcdctl_waits_only_for_the_member_with_the_slow_disk():
    side = SimulatedControlPlane()
    side.slow_disk("etcd-0")
    took = [float(succeed(side.world, "etcdctl endpoint health", n).split()[-1].removesuffix("ms")) for n in (1, 3)]
    assert took == pytest.approx([500, 0], abs=10)


def test_an_expired_certificate_stops_a_component_only_when_it_reconnects():
    side = SimulatedControlPlane(expires="apiserver")
    world = side.world
    world.run(2)

    def phase_of_new_pod(name: str) -> str:
        spec = {"containers": [{"name": "web", "image": "nginx"}]}
        world.create("pods", {"metadata": {"namespace": "default", "name": name}, "spec": spec})
        world.run(3)
        return world.get("pods", "default", name)["status"]["phase"]

    assert phase_of_new_pod("first") == "Running"
    assert "Running" in run(world, "kubectl get pods --insecure-skip-tls-verify")
    assert "gitVersion" in succeed(world, "curl -sk https://127.0.0.1:6443/version")
    verified = side.on_node("curl -sS --cacert /etc/kubernetes/pki/ca.crt https://172.19.0.10:6443/version")
    assert "certificate has expired" in verified.output

    assert "has expired" in run(world, "ssh worker-1 'systemctl restart kubelet; sleep 11; journalctl -u kubelet'")
    assert phase_of_new_pod("second") == "Pending"
    side.restart("scheduler")
    assert "certificate has expired" in log_on_node(world, "kube-scheduler")

    succeed(world, "kubeadm certs renew apiserver; sleep 25")
    assert phase_of_new_pod("third") == "Running"


@pytest.mark.django_db(transaction=True)
def test_a_server_with_a_real_kubectl_shows_the_error_of_the_connection(settings):
    world = etcd_world(1)
    renew(world, "apiserver", for_a_minute=True)
    world.run(65)
    with learner_at(world, kubectl="/nonexistent/kubectl") as shell:
        assert "Unable to connect to the server: tls: failed to verify" in shell.run("kubectl get nodes").out
        assert "Ready" in shell.run("kubectl get nodes --insecure-skip-tls-verify").out
        act(world, "kill", "apiserver")
        assert "172.19.0.10:6443 was refused" in shell.run("kubectl get nodes").out
        settings.HELM = "/nonexistent/helm"
        assert 'cluster unreachable: Get "https://172.19.0.10:6443/version": dial tcp' in shell.run("helm list").out
