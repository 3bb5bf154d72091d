"""Clusters in which one part cannot work, and in which a user has changed a workload or a Service.

`drawn_cases(seed)` has one case for each outage in each layout. `play(case)` returns its cluster during the
outage, and `heal` ends the outage.
"""

from collections.abc import Callable
from dataclasses import dataclass
from random import Random

from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import node_of
from core.lib.kube.wellknown import HOSTNAME
from core.simulator.faults import act
from tests.support.kubernetes.controllers.changes import DAEMONS, DEPLOYMENTS, JOBS, STATEFUL, named
from tests.support.linux.programs.node.shell import on_node
from tests.support.world import World, played_once

SERVICES = "services"
NODE, CONTROL_PLANE = "worker-1", "control-plane-1"
MANIFEST = "/etc/kubernetes/manifests/kube-controller-manager.yaml"
IMAGE, NEW_IMAGE = "nginx:1.27", "nginx:1.28"
NAMES = {DEPLOYMENTS: "web", STATEFUL: "db", DAEMONS: "agent", JOBS: "batch", SERVICES: "web"}
KINDS = {DEPLOYMENTS: "Deployment", STATEFUL: "StatefulSet", DAEMONS: "DaemonSet", JOBS: "Job"}
WORKLOADS = tuple(KINDS)
ROUTED = (DEPLOYMENTS, SERVICES)  # their changes affect endpoints
WAITS = (25, 70)  # seconds: before and after the node controller's grace period
RECOVERY_SECONDS = 120

Fault = tuple[str, ...]


def workload(resource: str, name: str) -> Obj:
    """Return a workload with one Pod on each of the two workers."""
    labels = {"app": name}
    container = {"name": "main", "image": IMAGE}
    spread = {
        "maxSkew": 1,
        "topologyKey": HOSTNAME,
        "whenUnsatisfiable": "ScheduleAnyway",
        "labelSelector": {"matchLabels": labels},
    }
    pod = {"containers": [container], "terminationGracePeriodSeconds": 5, "topologySpreadConstraints": [spread]}
    template = {"metadata": {"labels": labels}, "spec": pod}
    if resource == JOBS:
        pod["restartPolicy"] = "Never"
        return named("batch/v1", "Job", name, {"template": template, "parallelism": 2, "completions": 9})
    spec = {"selector": {"matchLabels": labels}, "template": template}
    return named("apps/v1", KINDS[resource], name, spec if resource == DAEMONS else spec | {"replicas": 2})


def service(name: str) -> Obj:
    """Return a Service for the Pods of the Deployment."""
    return named("v1", "Service", name, {"selector": {"app": NAMES[DEPLOYMENTS]}, "ports": [{"port": 80}]})


@played_once
def running_cluster(layout: str) -> World:
    """Return a healthy cluster with one workload of each kind and a Service."""
    world = World("demo", layout=layout, members=3 if layout == "managed" else 1, workers=2)
    for resource in WORKLOADS:
        world.create(resource, workload(resource, NAMES[resource]))
    world.create(SERVICES, service(NAMES[SERVICES]))
    world.run(30)
    return world


def pod_on(world: World, app: str, node: str = NODE) -> Obj:
    """Return a workload's Pod on a node."""
    pods = world.all("pods", "default")
    return next(pod for pod in pods if labels_of(pod).get("app") == app and node_of(pod) == node)


@dataclass(frozen=True)
class Change:
    """What a user does to an object of `resource`."""

    resource: str
    action: str

    @property
    def name(self) -> str:
        """The name of the changed object."""
        return "new" if self.action == "create" else NAMES[self.resource]

    def apply(self, world: World) -> None:
        """Make the change."""
        if self.action == "create":
            is_service = self.resource == SERVICES
            world.create(self.resource, service(self.name) if is_service else workload(self.resource, self.name))
        elif self.action == "delete-pod":
            world.api("delete", "pods", *key_of(pod_on(world, self.name)))
        else:
            world.patch(self.resource, "default", self.name, {"spec": self._spec()})

    def _spec(self) -> Obj:
        size = "parallelism" if self.resource == JOBS else "replicas"
        specs: dict[str, Obj] = {
            "scale-up": {size: 4},
            "scale-down": {size: 0},
            "new-image": {"template": {"spec": {"containers": [{"name": "main", "image": NEW_IMAGE}]}}},
            "new-selector": {"selector": {"app": NAMES[STATEFUL]}},
        }
        return specs[self.action]


ACTIONS = {
    DEPLOYMENTS: ("create", "scale-up", "scale-down", "delete-pod", "new-image"),
    STATEFUL: ("create", "scale-up", "scale-down", "delete-pod", "new-image"),
    DAEMONS: ("create", "delete-pod", "new-image"),
    JOBS: ("create", "scale-up", "scale-down", "delete-pod"),
    SERVICES: ("create", "delete-pod", "new-selector"),
}
CHANGES = [Change(resource, action) for resource, actions in ACTIONS.items() for action in actions]


@dataclass(frozen=True)
class Outage:
    """One part that cannot work.

    panel       the address of the part's panel
    components  the kinds of components whose loops it holds up; for a part of a node, only those on that node
    resources   those whose changes it can hold up
    loop        the one controller that is disabled, as the journal names it
    """

    name: str
    panel: str
    components: tuple[str, ...]
    begin: Callable[[World], None]
    end: Callable[[World], None]
    resources: tuple[str, ...] = tuple(ACTIONS)
    loop: str = ""

    @property
    def blocks_writes(self) -> bool:
        """Whether the API rejects changes during the outage."""
        return self.components == EVERY_COMPONENT

    def holds_up(self, component: str, loop: str) -> bool:
        """Return whether a loop cannot work. `component` is a kind, with the node if it runs on one."""
        kind, _, node = component.partition("/")
        is_reached = node in ("", NODE) or self.blocks_writes
        return kind in self.components and is_reached and self.loop in ("", loop)


ON_NODE = ("kubelet", "kube-proxy")
EVERY_COMPONENT = ("controller-manager", "scheduler", *ON_NODE)
REPAIRS = {"kill": "restart", "pause": "resume", "partition": "heal"}
FLAGS = {"endpoint-slice": "endpointslice", "node": "nodelifecycle", "taint-eviction": "taint-eviction-controller"}
"""The names in `--controllers` that differ from those of the loops."""


def inject(world: World, *faults: Fault) -> None:
    """Inject or end faults, each given as a verb, a target and an optional peer."""
    for fault in faults:
        act(world.cluster, *fault, by="ann", now=world.clock.now)


def set_controllers(world: World, value: str) -> None:
    """Edit `--controllers` in the static Pod's manifest, and wait until the new process leads."""
    output, status = on_node(world, CONTROL_PLANE, f"sed -i 's/--controllers=.*/--controllers={value}/' {MANIFEST}")
    assert status == 0, output
    world.run(45)


def disabled_controller(loop: str, *resources: str) -> Outage:
    """Return the outage of one loop of the controller manager. It needs the layout `kubeadm`."""
    return Outage(
        f"disable-{loop}",
        "controllers/",
        ("controller-manager",),
        lambda world: set_controllers(world, f"*,-{FLAGS.get(loop, loop)}"),
        lambda world: set_controllers(world, "*"),
        resources,
        loop,
    )


def _injected(name: str, panel: str, components: tuple[str, ...], resources: tuple[str, ...], *faults: Fault) -> Outage:
    repairs = [(REPAIRS[verb], *arguments) for verb, *arguments in faults]
    return Outage(
        name, panel, components, lambda world: inject(world, *faults), lambda world: inject(world, *repairs), resources
    )


def outages(layout: str) -> list[Outage]:
    """Return every outage of a layout."""
    everything, machine = tuple(ACTIONS), f"node/{NODE}"
    parts = [
        ("controller-manager", "controllers/", ("controller-manager",), everything),
        ("scheduler", "scheduler/", ("scheduler",), WORKLOADS),
        ("apiserver", "apiserver/", EVERY_COMPONENT, everything),
        (f"kubelet/{NODE}", f"component/kubelet/{NODE}", ("kubelet",), WORKLOADS),
        (f"runtime/{NODE}", f"component/runtime/{NODE}", ("kubelet",), WORKLOADS),
        (f"kube-proxy/{NODE}", f"component/kube-proxy/{NODE}", ("kube-proxy",), ROUTED),
        (machine, machine, ON_NODE, WORKLOADS),
    ]
    found = [
        _injected(f"{verb}-{target.partition('/')[0]}", panel, components, resources, (verb, target))
        for target, panel, components, resources in parts
        for verb in ("kill", "pause")
    ]
    found.append(_injected("cut-link", machine, ON_NODE, everything, ("partition", machine, "apiserver")))
    majority = ("etcd-0", "etcd-1") if layout == "managed" else ("etcd-0",)
    found.append(_injected("no-quorum", "etcd/", EVERY_COMPONENT, everything, *(("pause", each) for each in majority)))
    if layout == "managed":
        return found
    return [
        *(each for each in found if each.name != "kill-kube-proxy"),  # its kubelet restarts it at once
        disabled_controller("deployment", DEPLOYMENTS),
        disabled_controller("replicaset", DEPLOYMENTS),
        disabled_controller("statefulset", STATEFUL),
        disabled_controller("daemonset", DAEMONS),
        disabled_controller("job", JOBS),
        disabled_controller("endpoint-slice", *ROUTED),
    ]


@dataclass(frozen=True)
class Case:
    """An outage, a change, and the seconds that pass after both."""

    layout: str
    outage: Outage
    change: Change
    seconds: int = WAITS[0]

    def __str__(self) -> str:
        kind = self.change.resource.partition(".")[0]
        return f"{self.layout}-{self.outage.name}-{kind}-{self.change.action}-{self.seconds}s"


def case_of(layout: str, outage: str, resource: str, action: str, seconds: int = WAITS[0]) -> Case:
    """Return one case by the names of its outage and its action."""
    named_outage = next(each for each in outages(layout) if each.name == outage)
    return Case(layout, named_outage, Change(resource, action), seconds)


def drawn_cases(seed: int) -> list[Case]:
    """Return each outage of each layout, with a random change that it can hold up."""
    draw = Random(seed)
    return [
        Case(
            layout,
            outage,
            draw.choice([change for change in CHANGES if change.resource in outage.resources]),
            draw.choice(WAITS),
        )
        for layout in ("managed", "kubeadm")
        for outage in outages(layout)
    ]


def play(case: Case) -> World:
    """Return the cluster during the outage. If the outage blocks writes, it begins right after the change."""
    world = running_cluster(case.layout)
    if case.outage.blocks_writes:
        case.change.apply(world)
        case.outage.begin(world)
    else:
        case.outage.begin(world)
        world.run(1)
        case.change.apply(world)
    world.run(case.seconds)
    return world


def heal(world: World, case: Case) -> None:
    """End the outage, and let the cluster catch up."""
    case.outage.end(world)
    world.run(RECOVERY_SECONDS)
