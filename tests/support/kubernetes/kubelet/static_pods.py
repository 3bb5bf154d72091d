"""Writes static Pod manifests to a node, and injects faults."""

import yaml

from core.kubernetes.runtime.node_files import NodeFiles
from core.simulator.faults import act
from tests.support.kubernetes.kubelet.pods import make_pod

NODE, WEB = "worker-1", "/etc/kubernetes/manifests/web.yaml"


def manifest(name="web", **more):
    return yaml.safe_dump(make_pod(name, node="", **more))


def write(world, changes, seconds=2):
    NodeFiles(world.host.volumes, NODE, world.host.tasks).write(changes, world.now)
    world.run(seconds)


def fault(world, verb, target):
    act(world.cluster, verb, target, now=world.clock.now)
    world.run(1)
