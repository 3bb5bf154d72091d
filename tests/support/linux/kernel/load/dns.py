"""A kubeadm cluster whose steady load causes DNS lookups."""

from tests.support.linux.kernel.load.cluster import expose, run_pods
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World, played_once

QUICK_SERVER = 'ports = [80]\n[[responses]]\ncpu = "0.1ms"\n'
LIMIT = "kubectl -n kube-system set resources deployment/coredns --limits="


def run(world, line):
    return on_workstation(world, line).output


@played_once
def with_web() -> World:
    world = World(layout="kubeadm", members=1, workers=1)
    run_pods(world, "web", QUICK_SERVER)
    expose(world, "web")
    run(world, "kubectl run shell --image=busybox -- sleep 1d; sleep 5")
    return world


def send(world, host, rate, name="client", **spec):
    run_pods(world, name, f'load = [{{ url = "http://{host}/", rate = "{rate}" }}]', **spec)
    world.run(10)
