"""`kubeadm init` creates a new cluster on a machine that was reset."""

import re

import pytest

from core.simulator.faults import act
from tests.support.lib.kubeadm.procedures import FIRST, expect_pod_on, refused, run
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

INIT = "kubeadm init --control-plane-endpoint=172.19.0.10:6443 --pod-network-cidr=10.244.0.0/16"


def join_commands(output: str) -> list[str]:
    return re.findall(r"kubeadm join .*", output.replace("\\\n\t", ""))


def test_init_creates_an_empty_cluster_that_machines_can_join():
    world = World(layout="kubeadm", members=1, workers=1)
    run(world, "", "kubectl create configmap old")
    assert "[ERROR DirAvailable--var-lib-etcd]" in refused(world, FIRST, INIT)
    for node in ("worker-1", FIRST):
        run(world, node, "kubeadm reset --force")

    output = run(world, FIRST, f"{INIT} --upload-certs --apiserver-cert-extra-sans=api.example.com")
    assert "Your Kubernetes control-plane has initialized successfully!" in output
    assert "not found" in refused(world, "", "kubectl get configmap old")
    assert "unknown authority" in refused(world, FIRST, "kubectl get nodes")  # with the old copy of admin.conf
    assert FIRST in run(world, FIRST, "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes")

    for_control_plane, for_worker = join_commands(output)
    run(world, "worker-1", for_worker)
    expect_pod_on(world, "worker-1")
    act(world.cluster, "add", "node/control-plane-2", now=world.clock.now)
    run(world, "control-plane-2", for_control_plane)
    assert "api.example.com" in run(
        world, "control-plane-2", "openssl x509 -in /etc/kubernetes/pki/apiserver.crt -text"
    )

    act(world.cluster, "add", "node/worker-2", now=world.clock.now)
    run(world, "", "sleep 5; kubectl wait node/worker-2 --for=condition=Ready --timeout=60s")


def test_the_phase_certs_creates_the_authorities_that_init_then_uses():
    world = World(layout="kubeadm", members=1, workers=0)
    run(world, FIRST, "kubeadm reset --force")
    assert "couldn't load CA certificate ca" in refused(world, FIRST, "kubeadm init phase certs apiserver")
    output = run(world, FIRST, "kubeadm init phase certs ca && kubeadm init phase certs etcd-ca")
    assert re.findall(r'Generating "(.*)"', output) == ["ca", "etcd/ca"]

    output = run(world, FIRST, "kubeadm init phase certs all")
    assert "Using existing ca certificate authority" in output
    assert re.findall(r'Generating "(.*)"', output) == [
        *("apiserver", "apiserver-kubelet-client", "front-proxy-ca", "front-proxy-client"),
        *("etcd/server", "etcd/peer", "etcd/healthcheck-client", "apiserver-etcd-client", "sa"),
    ]
    assert "Generating" not in run(world, FIRST, INIT)


def test_init_and_join_need_ip_forwarding():
    world = World(layout="kubeadm", members=1, workers=1)
    check = "FileContent--proc-sys-net-ipv4-ip_forward"
    problem = f"{check}]: /proc/sys/net/ipv4/ip_forward contents are not set to 1"
    join = run(world, FIRST, "kubeadm token create --print-join-command").strip()
    reset = "kubeadm reset --force; sysctl -w net.ipv4.ip_forward=0"
    assert f"[ERROR {problem}" in refused(world, "worker-1", f"{reset}; {join}")
    run(world, "", "kubectl delete node worker-1")
    assert f"[WARNING {problem}" in run(world, "worker-1", f"{join} --ignore-preflight-errors={check}")
    assert f"[ERROR {problem}" in refused(world, FIRST, f"{reset}; {INIT}")


@pytest.mark.soak
def test_init_reads_a_configuration_file_after_an_interrupted_attempt():
    world = World(layout="kubeadm", members=1, workers=0)
    refused(world, FIRST, f"kubeadm reset --force; timeout 0.5 {INIT}")
    config = (
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
        "controlPlaneEndpoint: 172.19.0.10:6443\nnetworking: {podSubnet: 10.244.0.0/16}\n"
    )
    output = run(world, FIRST, "cat > a.yaml; kubeadm reset --force; kubeadm init --config a.yaml", config)
    assert "by copying certificate authorities" in output
    assert "kubeadm init phase certs" in run(world, FIRST, "kubeadm init --help")


def test_init_refuses_a_cluster_that_the_simulator_cannot_create():
    world = World(layout="kubeadm", members=1, workers=1)
    run(world, "worker-1", "kubeadm reset --force")
    for line, reason in (
        ("kubeadm init", "without --control-plane-endpoint=172.19.0.10:6443 is not simulated"),
        (f"{INIT} --pod-network-cidr=192.168.0.0/16", "without --pod-network-cidr=10.244.0.0/16 is not simulated"),
        (f"{INIT} --apiserver-advertise-address=10.0.0.1", "an advertise address other than"),
        (f"{INIT} --kubernetes-version=v1.99.0", "the version v1.99.0 of Kubernetes is not simulated"),
        (f"{INIT} --config=a.yaml", "can not mix '--config' with arguments"),
        (f"{INIT} --token=short", "was not of the form"),
        (f"{INIT} --upload-certs --certificate-key=short", "the certificate key must be 32 bytes"),
        ("kubeadm init phase addon all", "kubeadm init phase addon is not simulated"),
        (INIT, "one etcd cluster, whose members are on control-plane-1"),
    ):
        assert reason in refused(world, "worker-1", line)
    assert run(world, "worker-1", "ls /etc/kubernetes/pki") == ""


def test_the_preflight_checks_need_a_runtime_that_serves_the_cri():
    world = World(layout="kubeadm", members=1, workers=1)
    join = run(world, FIRST, "kubeadm token create --print-join-command").strip()
    disable = """sed -i '1a disabled_plugins = ["cri"]' /etc/containerd/config.toml"""
    run(world, "worker-1", f"kubeadm reset --force; {disable}; systemctl restart containerd")
    output = refused(world, "worker-1", f"timeout 5 {join}")
    assert "[ERROR CRI]" in output
    assert "unknown service runtime.v1.RuntimeService" in output
