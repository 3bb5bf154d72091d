"""A cluster with random workloads, and random changes that give every control loop work."""

import random
from collections.abc import Callable

from core.lib.kube.controlplane import ROLE_LABEL
from core.lib.kube.objects import Obj, is_deleting, key_of, labels_of
from core.lib.kube.requests import PatchType
from core.lib.kube.storage import CLAIMS, CLASSES, NO_PROVISIONER, VOLUMES, WAITS_FOR_CONSUMER
from core.lib.kube.taints import taints_of
from core.lib.kube.wellknown import HOSTNAME
from core.simulator.faults import act
from tests.support.analysis.gaps import workload
from tests.support.builders import PodBuilder, make_pod
from tests.support.kubernetes.controllers.changes import SLICES
from tests.support.kubernetes.controllers.stage import service
from tests.support.volumes import make_claim, make_class, make_volume
from tests.support.world import World

DEPLOYMENTS = "deployments.apps"
REPLICA_SETS = "replicasets.apps"
STATEFUL_SETS = "statefulsets.apps"
KINDS = {DEPLOYMENTS: "Deployment", REPLICA_SETS: "ReplicaSet", STATEFUL_SETS: "StatefulSet"}
WORKERS = ("worker-1", "worker-2", "worker-3")
TEAM_TAINT = {"key": "team", "value": "data", "effect": "NoSchedule"}
PORTS = (
    [{"port": 80}],
    [{"port": 80, "targetPort": "http"}],
    [{"name": "web", "port": 80}, {"name": "dns", "port": 53, "protocol": "UDP"}],
    [{"name": "web", "port": 80}, {"name": "stats", "port": 90, "targetPort": "stats"}],
)
SERVICE_KINDS = ({}, {}, {"clusterIP": "None"}, {"publishNotReadyAddresses": True})
Rule = Callable[[PodBuilder, str], PodBuilder]
PREFERENCES: tuple[Rule, ...] = (
    lambda pod, app: pod,
    lambda pod, app: pod.tolerates("team"),
    lambda pod, app: pod.apart(HOSTNAME, weight=50, app=app),
    lambda pod, app: pod.spread(HOSTNAME, when="ScheduleAnyway"),
)
REQUIREMENTS: tuple[Rule, ...] = (
    lambda pod, app: pod.selects(**{HOSTNAME: "worker-2"}),
    lambda pod, app: pod.tolerates(ROLE_LABEL).near(HOSTNAME, app=app),
)
"""Not for a Pod with a claim: a volume on the wrong node would keep it pending forever."""
NODE_FAULTS = ("node", "kubelet", "runtime")


class GeneratedCluster:
    """Once `heal` has run, every Pod fits on a node and can become ready."""

    def __init__(self, seed: int, layout: str) -> None:
        self.random = random.Random(seed)
        profile = self.random.choice(["instant", "classroom"])
        self.world = World(layout=layout, members=1, profile=profile)
        self.workloads: dict[str, str] = {}  # the resource of each
        self.stopped: list[str] = []
        self._strays = 0
        for _ in range(3):
            self.add_workload()
        self.world.run(30)

    def fault(self, verb: str, target: str) -> None:
        act(self.world.cluster, verb, target, now=self.world.clock.now)

    def change(self) -> None:
        """Make one random change."""
        changes = [
            *(self.add_workload, self.scale, self.scale, self.roll_out),
            *(self.delete_pod, self.relabel_pod, self.add_stray_pod, self.orphan_pods),
            *(self.change_service, self.delete_slice),
            *(self.toggle_taint, self.toggle_cordon, self.toggle_node, self.toggle_node),
        ]
        self.random.choice(changes)()

    def heal(self) -> None:
        """Restart what is stopped, and open every node to every Pod."""
        while self.stopped:
            self.fault("restart", self.stopped.pop())
        for name in WORKERS:
            self._patch_node(name, unschedulable=None, taints=self._other_taints(name))

    def add_workload(self) -> None:
        name = f"app{len(self.workloads)}"
        resource = self.random.choice([DEPLOYMENTS, *KINDS])
        has_claim = resource == STATEFUL_SETS or self.random.random() < 0.3
        pod = self._pod_spec(name, PREFERENCES if has_claim else PREFERENCES + REQUIREMENTS)
        template = {"metadata": {"labels": {"app": name}}, "spec": pod}
        spec = {"replicas": self.random.randint(1, 3), "template": template}
        if resource == STATEFUL_SETS:
            spec |= {"serviceName": name, "volumeClaimTemplates": [make_claim()]}
        elif has_claim:
            self._add_local_claim(name)
            pod["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]
        self.world.create(resource, workload(KINDS[resource], name, **spec))
        ports, settings = self.random.choice(PORTS), self.random.choice(SERVICE_KINDS)
        self.world.create("services", service(name, {"app": name}, ports, **settings))
        self.workloads[name] = resource

    def _add_local_claim(self, name: str) -> None:
        """Each worker has a volume for it. The first Pod's node decides where all replicas run."""
        self.world.create(CLASSES, make_class(name, WAITS_FOR_CONSUMER, NO_PROVISIONER))
        self.world.create(CLAIMS, make_claim(name, storageClassName=name))
        for node in WORKERS:
            term = {"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": [node]}]}
            affinity = {"required": {"nodeSelectorTerms": [term]}}
            volume = make_volume(f"{name}-{node}", storageClassName=name, nodeAffinity=affinity)
            self.world.create(VOLUMES, volume)

    def _pod_spec(self, app: str, rules: tuple[Rule, ...]) -> Obj:
        pod = make_pod().label("app", app).image("nginx:1.27").port(80, name="http")
        pod.asks(cpu=self.random.choice(["10m", "100m", "200m"]))
        if delay := self.random.choice([0, 0, 8, 20]):
            probe = {"tcpSocket": {"port": 80}, "initialDelaySeconds": delay}
            pod.container["readinessProbe"] = probe
        return self.random.choice(rules)(pod, app).spec

    def scale(self) -> None:
        name = self.random.choice(list(self.workloads))
        replicas = self.random.randint(0, 5)
        self.world.patch(self.workloads[name], "default", name, {"spec": {"replicas": replicas}})

    def roll_out(self) -> None:
        """The named port `stats` gets a new number, so old and new Pods need separate slices."""
        name = self.random.choice(list(self.workloads))
        stats = {"name": "stats", "containerPort": self.random.randint(9000, 9999)}
        ports = [{"name": "http", "containerPort": 80}, stats]
        path = "/spec/template/spec/containers/0/ports"
        patch = [{"op": "replace", "path": path, "value": ports}]
        self.world.patch(self.workloads[name], "default", name, patch, PatchType.JSON)

    def delete_pod(self) -> None:
        for name in self._one_of("pods"):
            self.world.api("delete", "pods", "default", name)

    def relabel_pod(self) -> None:
        """A StatefulSet could never replace such a Pod, because the name stays taken."""
        for name in self._one_of("pods"):
            app = labels_of(self.world.get("pods", "default", name))["app"]
            if self.workloads.get(app) != STATEFUL_SETS:
                patch = {"metadata": {"labels": {"app": "debug"}}}
                self.world.patch("pods", "default", name, patch)

    def add_stray_pod(self) -> None:
        self._strays += 1
        app = self.random.choice(list(self.workloads))
        pod = make_pod(f"stray{self._strays}").label("app", app).image("nginx:1.27")
        self.world.create("pods", pod.obj())

    def orphan_pods(self) -> None:
        """Delete a Deployment's ReplicaSet without its Pods. The next ReplicaSet can adopt them."""
        for name in self._one_of(REPLICA_SETS):
            if name not in self.workloads:
                options = {"propagationPolicy": "Orphan"}
                self.world.api("delete", REPLICA_SETS, "default", name, options=options)

    def change_service(self) -> None:
        patches = (
            {"spec": {"ports": self.random.choice(PORTS)}},
            {"spec": {"selector": {"app": self.random.choice([*self.workloads, "none"])}}},
            {"metadata": {"labels": {"tier": str(self.random.randrange(100))}}},
        )
        name = self.random.choice(list(self.workloads))
        self.world.patch("services", "default", name, self.random.choice(patches))

    def delete_slice(self) -> None:
        for name in self._one_of(SLICES):
            self.world.api("delete", SLICES, "default", name)

    def toggle_taint(self) -> None:
        name = self.random.choice(WORKERS)
        added = [] if TEAM_TAINT in taints_of(self._node(name)) else [TEAM_TAINT]
        self._patch_node(name, taints=self._other_taints(name) + added)

    def toggle_cordon(self) -> None:
        name = self.random.choice(WORKERS)
        self._patch_node(name, unschedulable=not self._node(name)["spec"].get("unschedulable"))

    def toggle_node(self) -> None:
        """Stop a machine, its kubelet or its runtime, or restart what is stopped there."""
        name = self.random.choice(WORKERS)
        if target := next((each for each in self.stopped if each.endswith(name)), None):
            self.stopped.remove(target)
            self.fault("restart", target)
        else:
            self.stopped.append(f"{self.random.choice(NODE_FAULTS)}/{name}")
            self.fault("kill", self.stopped[-1])

    def _one_of(self, resource: str) -> list[str]:
        """Return the name of a random object, if there is one."""
        objects = (obj for obj in self.world.all(resource, "default") if not is_deleting(obj))
        names = sorted({key_of(obj).name for obj in objects} - {"kubernetes"})
        return self.random.sample(names, min(1, len(names)))

    def _other_taints(self, node: str) -> list[Obj]:
        return [taint for taint in taints_of(self._node(node)) if taint != TEAM_TAINT]

    def _node(self, name: str) -> Obj:
        return self.world.get("nodes", "", name)

    def _patch_node(self, name: str, **spec: object) -> None:
        self.world.patch("nodes", "", name, {"spec": spec})
