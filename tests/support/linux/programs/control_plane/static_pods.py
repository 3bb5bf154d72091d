"""Reads the logs of the control plane's static Pods, and renews their certificates."""

from tests.support.linux.programs.node.shell import on_node, on_workstation
from tests.support.world import World

NODE, MANIFESTS = "control-plane-1", "/etc/kubernetes/manifests"
SHORT_LIVED = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncertificateValidityPeriod: 60s\n"


def run(world: World, line: str) -> str:
    return on_workstation(world, line).output


def log_on_node(world: World, name: str) -> str:
    return on_node(world, NODE, f"crictl logs $(crictl ps -aq --name {name} | head -1)").output


def renew(world: World, name: str, *, for_a_minute: bool = False) -> None:
    line = f"cat > /tmp/config; kubeadm certs renew {name} {'--config /tmp/config' * for_a_minute}"
    assert on_node(world, NODE, line, SHORT_LIVED).status == 0
