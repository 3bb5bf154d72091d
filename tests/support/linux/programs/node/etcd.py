"""Runs etcdctl on the control plane nodes of a `World`."""

from core.terminal.workstation.shell_result import ShellResult
from tests.support.linux.programs.node.shell import on_node
from tests.support.world import World

PKI = "/etc/kubernetes/pki/etcd"
MANIFEST = "/etc/kubernetes/manifests/etcd.yaml"
CREDENTIALS = f"export ETCDCTL_CACERT={PKI}/ca.crt ETCDCTL_CERT={PKI}/server.crt ETCDCTL_KEY={PKI}/server.key"


def etcd_world(members: int) -> World:
    return World(members=members, workers=1, layout="kubeadm")


def with_credentials(world: World, line: str, number: int = 1) -> ShellResult:
    """Run a line on a control plane node, with the variables that give etcdctl its certificates."""
    return on_node(world, f"control-plane-{number}", f"{CREDENTIALS}; {line}")


def succeed(world: World, line: str, number: int = 1) -> str:
    """Return the output of a line whose commands must all succeed."""
    output, status = with_credentials(world, f"set -e; {line}", number)
    assert status == 0, output
    return output


def start_from(world: World, directory: str, number: int = 1) -> None:
    """Let the static Pod of etcd mount another directory of the node."""
    succeed(world, f"sed -i 's#path: /var/lib/.*#path: {directory}#' {MANIFEST}", number)


def etcd_log(world: World, number: int = 1) -> str:
    """Return the log of the newest etcd container on a node. This needs no API server."""
    return succeed(world, "crictl logs $(crictl ps -a -q --name etcd | head -1)", number)
