"""Runs the commands of kubeadm's procedures on nodes."""

from tests.support.linux.programs.node.shell import on_node, on_workstation
from tests.support.world import World

FIRST = "control-plane-1"


def run(world: World, node: str, line: str, stdin: str = "") -> str:
    """Return the output of a line that must succeed, on a node or, without one, on the workstation."""
    output, status = on_node(world, node, line, stdin) if node else on_workstation(world, line, stdin)
    assert status == 0, output
    return output


def refused(world: World, node: str, line: str) -> str:
    """Return the output of a line that must fail."""
    output, status = on_node(world, node, line) if node else on_workstation(world, line)
    assert status != 0, output
    return output


def install(world: World, node: str, package: str, version: str) -> str:
    series = version.rpartition(".")[0]
    return run(
        world,
        node,
        f"sed -i 's/v1\\.[0-9]*/v{series}/' /etc/apt/sources.list.d/kubernetes.list && apt-get update && "
        f"apt-mark unhold {package} && apt-get install -y {package}='{version}-*' && apt-mark hold {package}",
    )


def expect_pod_on(world: World, node: str) -> None:
    """The controller manager, the scheduler and the node's kubelet all work."""
    run(
        world,
        "",
        "kubectl create deployment web --image=nginx:1.27 && kubectl rollout status deploy/web --timeout=200s",
    )
    assert run(world, "", "kubectl get pods -o jsonpath='{.items[*].spec.nodeName}'") == node
