"""A kubeadm cluster with a client Pod, and helpers that configure CoreDNS."""

from core.lib.kubeadm.addons import COREFILE
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World, played_once

SYSTEM = "kubectl -n kube-system"
DNS_LOGS, RESTART_DNS = f"{SYSTEM} logs -l k8s-app=kube-dns", f"{SYSTEM} delete pods -l k8s-app=kube-dns; sleep 15"


def run(world: World, line: str) -> str:
    return on_workstation(world, line).output


@played_once
def with_a_client() -> World:
    world = World(layout="kubeadm", members=1, workers=1)
    run(
        world,
        "kubectl run web --image=nginx --port=80 --expose; kubectl run client --image=busybox -- sleep 1d; sleep 3",
    )
    return world


def set_corefile(world: World, old: str, new: str) -> None:
    world.patch("configmaps", "kube-system", "coredns", {"data": {"Corefile": COREFILE.replace(old, new, 1)}})


def resolvers(path):
    return ["172.18.0.1"] if path == "/etc/resolv.conf" else None
