"""A node shows what its kubelet, its runtime and kube-proxy keep there."""

import pytest

from tests.support.kubernetes.kubelet.pods import make_pod
from tests.support.linux.programs.node.shell import on_node
from tests.support.world import World

pytestmark = pytest.mark.quick

EXPECTED = {
    "cat /var/lib/kubelet/pods/*/volumes/kubernetes.io~secret/login/word": "sesame",
    "cat /proc/mounts": "kubernetes.io~secret/login tmpfs rw",
    "df -t tmpfs": "kubernetes.io~secret/login",
    "mount": "kubernetes.io~secret/login type tmpfs",
    "ls /opt/cni/bin": "portmap",
    "crictl images": "registry.k8s.io/pause",
    "curl -s localhost:10249/proxyMode": "iptables",
    "curl -s localhost:10249/metrics": "simulated on this port",
    "openssl x509 -noout -issuer -in /var/lib/kubelet/pki/kubelet.crt": "worker-1-ca@",
}


def test_a_node_has_the_files_and_ports_that_tutorials_look_at(db):
    world = World(members=1, workers=1, layout="kubeadm")
    world.create("secrets", {"metadata": {"namespace": "default", "name": "a"}, "stringData": {"word": "sesame"}})
    volumes = [{"name": "login", "secret": {"secretName": "a"}}]
    world.create("pods", make_pod(spec={"volumes": volumes}, volumeMounts=[{"name": "login", "mountPath": "/login"}]))
    world.run(15)
    for command, text in EXPECTED.items():
        assert text in on_node(world, "worker-1", command)[0]
