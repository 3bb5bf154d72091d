"""The steps with which courses prepare a machine for kubeadm."""

import pytest

from tests.support.linux.programs.node.shell import on_node
from tests.support.world import World

pytestmark = pytest.mark.quick


@pytest.mark.django_db(transaction=True)
def test_the_usual_steps_run():
    world = World(members=1, workers=1, layout="kubeadm")
    world.run(10)
    for line, part, status in (
        ("sudo swapoff -a && sed -i '/ swap / s/^/#/' /etc/fstab && swapon --show && echo off", "off", 0),
        ("echo overlay > /etc/modules-load.d/k8s.conf && modprobe br_netfilter && lsmod", "br_netfilter", 0),
        ("modprobe br_netfiltr", "Module br_netfiltr not found", 1),
        ("apt-mark unhold kubelet; dpkg -l | grep kubelet", "ii  kubelet", 0),
        ("dpkg -s kubeadm", "Status: hold ok installed", 0),
        ("dpkg -i a.deb", "not simulated", 125),
        ("yq .kind /var/lib/kubelet/config.yaml", "KubeletConfiguration", 0),
        ("systemctl status --no-pagr", "unrecognized option", 1),
    ):
        output, got = on_node(world, "worker-1", line)
        assert (part in output, got) == (True, status), (line, output)
