"""An operator finds and repairs a stopped kubelet with the terminal alone."""

from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World

READY = "kubectl get node worker-1 --no-headers | awk '{print $2}'"


def test_a_stopped_kubelet_is_found_and_repaired(db):
    world = World(members=1, workers=1, layout="kubeadm")

    def run(line):
        return on_workstation(world, line)

    assert (
        run("ssh worker-1 'systemctl disable --now kubelet && sed -i s/kind:/knd:/ /var/lib/kubelet/config.yaml'")[1]
        == 0
    )
    assert run(f"kubectl run web --image=nginx > /dev/null; sleep 60; {READY}") == ("NotReady\n", 0)
    assert "Kubelet stopped posting node status" in run("kubectl describe node worker-1")[0]

    status, code = run("ssh worker-1 systemctl status kubelet")
    assert ("Active: inactive (dead)" in status, "kubelet.service; disabled" in status, code) == (True, True, 3)
    assert run("ssh worker-1 'systemctl start kubelet; systemctl is-active kubelet'") == ("activating\n", 3)
    assert "Object 'Kind' is missing" in run("ssh worker-1 journalctl -u kubelet -n 5")[0]

    run("ssh worker-1 'sed -i s/knd:/kind:/ /var/lib/kubelet/config.yaml; systemctl enable --now kubelet'")
    assert run("kubectl wait --for=condition=Ready pod/web") == ("pod/web condition met\n", 0)

    run("ssh worker-1 reboot")
    assert run(f"sleep 90; {READY}") == ("Ready\n", 0)
