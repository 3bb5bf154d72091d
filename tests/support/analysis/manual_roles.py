"""Turns controllers off and takes over roles in a cluster of either layout, and reads what really runs."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.manual_roles import ManualRole
from core.simulator.faults import act
from tests.support.kubernetes.controllers.stage import deployment, service
from tests.support.linux.programs.node.shell import on_node
from tests.support.world import World, played_once

LAYOUTS = ("managed", "kubeadm")
MANAGER = "/etc/kubernetes/manifests/kube-controller-manager.yaml"
RESTART_SECONDS = 25
"""For a new static Pod, and for its predecessor's Lease to expire."""


def web_world(layout: str = "managed", members: int = 1, profile: str = "instant") -> World:
    """Return a cluster with the Deployment and the Service `web`."""
    world = _started(layout, members, profile)
    world.run(0 if members == 1 else 3)  # the leader of a copy reads its Lease before it works
    return world


@played_once
def _started(layout: str, members: int, profile: str) -> World:
    world = World(layout=layout, members=members, workers=2, profile=profile)
    world.create("deployments.apps", deployment(replicas=2))
    world.create("services", service())
    world.run(15 if profile == "instant" else 90)
    return world


def do(world: World, command: str, wait: float | None = RESTART_SECONDS) -> str:
    """Apply a verb to a target, let time pass, and return the verb's message. With None, not even the driver runs."""
    message = act(world.cluster, *command.split(), by="ann", now=world.clock.now).message
    if wait is not None:
        world.run(wait)
    return message


def running_loops(world: World) -> set[str]:
    """Return the control loops of the schedulers and controller managers that do work."""
    loops = world.host.units.loops.values()
    return {loop.name for loop in loops if loop.target.startswith(("scheduler", "controller-manager"))}


def view_of(world: World) -> ClusterView:
    return ClusterView.of(world.cluster, world.now)


def roles_of(world: World) -> tuple[ManualRole, ...]:
    return view_of(world).manual_roles


def faults_of(world: World) -> list[str]:
    return [f"{row['kind']} {row['target']}" for row in view_of(world).status["faults"]]


def shell(world: World, command: str, number: int = 1) -> str:
    """Run a command on a control plane node, and return its output."""
    output, status = on_node(world, f"control-plane-{number}", command)
    assert status == 0, output
    return output


def flag_on(world: World, number: int = 1) -> str:
    """Return the value of `--controllers` in a node's manifest."""
    return shell(world, f"grep -e --controllers= {MANAGER}", number).strip().partition("=")[2]
