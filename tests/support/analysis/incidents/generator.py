"""Makes one random change to an application between harmless ones, and checks which change its incidents name."""

import re
from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

import yaml

from core.analysis.incidents.grouping import Incident, incidents
from core.kubernetes.runtime.nodefs import CONTAINERD_CONFIG
from core.lib.kube.controlplane import STATIC_PODS
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, clone, key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.requests import ADMIN, PatchType, User
from core.lib.kubeadm import paths
from core.linux.network.objects import POLICIES
from core.simulator.engine.nodes.volume_contents import stored_node_files
from core.simulator.faults import NothingToDo, act
from core.terminal.kubectl.manifest.resources import row_of
from core.terminal.workstation.virtual_shell import VirtualShell
from core.web.dashboard import gallery
from tests.support.analysis.incidents.clients import are_served
from tests.support.analysis.incidents.decoys import MARK, unrelated_changes, with_harmless_fields, with_unused_service
from tests.support.linux.kernel.load.shop import totals
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

APPLICATIONS, LAYOUTS = ("shop", "guestbook", "notes"), ("managed", "kubeadm")
CULPRIT = User("culprit", ADMIN.groups)  # only the generator looks at the name
DEPLOYMENTS = "deployments.apps"
NEW_FIELDS: list[Obj] = [
    {"command": ["sh", "-c", "exit 1"]},
    {"command": ["sleep", "3600"]},
    {"envFrom": [{"configMapRef": {"name": "absent"}}]},
    {"env": [{"name": "TIMEOUT", "value": "1ms"}]},
    {"env": [{"name": "WORKERS", "value": "1"}]},
    {"livenessProbe": {"tcpSocket": {"port": 9}, "periodSeconds": 3}},
    {"securityContext": {"runAsNonRoot": True}},
    {"resources": {"requests": {"cpu": "5m"}, "limits": {"cpu": "5m"}}},
    {"resources": {"requests": {"memory": "4Mi"}, "limits": {"memory": "4Mi"}}},
]
FAULTS = (
    *("kill node/{node}", "kill kubelet/{node}", "kill runtime/{node}", "kill kube-proxy/{node}", "kill scheduler"),
    *("kill controller-manager", "kill etcd-0", "pause apiserver", "partition node/{node} apiserver"),
    *("partition node/worker-1 node/worker-2", "exhaust node/{node} memory", "delay node/{node} 300ms"),
    *("delay {service} 400ms", "lose {service} 40%", "fail-http {service} 30%", "fail-dns {service} 50%"),
    *("load {service} 900", "fail-http {pod} 80%"),
)
WORKER_FILES = {
    **dict.fromkeys((paths.KUBELET_CONFIG, paths.KUBELET_CONF, paths.KUBELET_DROP_IN, paths.CA), "kubelet"),
    **dict.fromkeys((CONTAINERD_CONFIG, "/etc/cni/net.d/10-cluster-viz.conflist"), "containerd"),
}
FILE_SHARE = 0.15


class Trial(NamedTuple):
    """`verdict` is `harmless`, `named`, `unknown`, `undetected`, `blamed another` or `false alarm`."""

    world: World
    change: str
    verdict: str
    incidents: list[Incident]
    is_harmful: bool = False  # to clients


def manifests(application: str) -> list[Obj]:
    if application == "notes":
        return list(yaml.safe_load_all(Path(__file__).with_name("notes.yaml").read_text()))
    return list(gallery.start_named(application).objects)


@played_once
def running(application: str, layout: str = "managed") -> World:
    return _started(manifests(application), layout)


@played_once
def _with_decoys(application: str, layout: str) -> World:
    return _started(with_unused_service(manifests(application)), layout)


def _started(objects: list[Obj], layout: str) -> World:
    world = World(members=1, profile="classroom", layout=layout)
    for obj in objects:
        world.create(row_of(obj).name, obj | {"metadata": obj["metadata"] | {"namespace": "default"}})
    world.run(45)
    return world


def run_trial(seed: int) -> Trial:
    random = Random(seed)
    application, layout = APPLICATIONS[seed % 3], LAYOUTS[seed // 3 % 2]
    world = _with_decoys(application, layout)
    for _ in range(2):
        harmless_change(world, random)
        world.run(random.uniform(2, 12))
        if found := incidents(view_of(world)):
            return Trial(world, f"{application} {layout}", "false alarm", found)
    unrelated_changes(world, Random(f"decoys {seed}"), manifests(application))
    is_file = Random(f"file {seed}").random() < FILE_SHARE
    description = _damage_file(world, random) if is_file else random_change(world, random, manifests(application))
    change = f"{application} {layout}: {description}"
    for _ in range(2):
        world.run(random.uniform(1, 10))
        with suppress(ApiError):
            harmless_change(world, random)
    world.run(75)
    found = incidents(view_of(world))
    is_harmful = are_served(world) is False
    if found:
        return Trial(world, change, blame(found), found, is_harmful)
    return Trial(world, change, "undetected" if is_harmful or _has_symptom(world) else "harmless", found, is_harmful)


def _wait_for_pods(world: World) -> None:
    """A rollout with rare probes is slow, but harmless if it ends without a failed request."""
    for _ in range(40):
        if _has_failing_requests(world) or all(map(is_ready, world.all("pods", "default"))):
            return
        world.run(15)


def _has_failing_requests(world: World) -> bool:
    requests = [totals(world, key_of(service).name) for service in world.all("services", "default")]
    return any(total.failed > 0.05 * total.requests for total in requests)


def blame(found: list[Incident]) -> str:
    actors = {incident.cause.actor if incident.cause else None for incident in found}
    actors |= {each.actor for incident in found if incident.cause for each in incident.cause.related}
    if actors - {CULPRIT.name, None}:
        return "blamed another"
    return "named" if CULPRIT.name in actors else "unknown"


def blames_decoy(trial: Trial, *, is_new: bool) -> bool:
    """In a new application, the other of two objects that disagree is a wrong cause, but not an unrelated one."""
    causes = (each.cause for each in trial.incidents if each.cause)
    others = (each for cause in causes for each in (cause, *cause.related) if each.actor != CULPRIT.name)
    return any(not is_new or each.before or each.name == MARK for each in others)


def _has_symptom(world: World) -> bool:
    _wait_for_pods(world)
    is_failing = _has_failing_requests(world) or not world.all("pods", "default")
    return is_failing or not all(map(is_ready, world.all("pods", "default")))


def harmless_change(world: World, random: Random) -> None:
    if not (deployments := world.all(DEPLOYMENTS, "default")):  # etcd has lost its data
        return
    deployment = random.choice(deployments)
    name, value = key_of(deployment).name, f"v{random.randrange(10_000)}"
    container = {"name": deployment["spec"]["template"]["spec"]["containers"][0]["name"]}
    container["env"] = [{"name": "RELEASE", "value": value}]
    replicas, label = deployment["spec"]["replicas"], {"metadata": {"labels": {"reviewed": value}}}
    resource, namespace, name, patch = random.choice(
        [
            (DEPLOYMENTS, "default", name, label),
            (DEPLOYMENTS, "default", name, {"spec": {"replicas": replicas and replicas + 1}}),
            (DEPLOYMENTS, "default", name, {"spec": {"template": {"metadata": {"annotations": {"restarted": value}}}}}),
            (DEPLOYMENTS, "default", name, {"spec": {"template": {"spec": {"containers": [container]}}}}),
            ("services", "default", name, label),
            ("nodes", "", "worker-1", label),
        ]
    )
    world.patch(resource, namespace, name, patch, PatchType.STRATEGIC)


def random_change(world: World, random: Random, objects: list[Obj]) -> str:
    """Try changes until the cluster accepts one, and describe it."""
    while True:
        change = random.choices([_edit, _add_field, _delete, _restrict, _inject], [10, 3, 3, 1, 4])[0]
        with suppress(ApiError, NothingToDo):
            if description := change(world, random, random.choice(objects)):
                return description


def values_in(value: Any, path: tuple[Any, ...]) -> Iterator[tuple[tuple[Any, ...], Any]]:
    if not isinstance(value, dict | list):
        yield path, value
        return
    for step, part in value.items() if isinstance(value, dict) else enumerate(value):
        yield from values_in(part, (*path, step))


def wrong_values(old: Any) -> list[Any]:
    choices = [0, 1, old + 1, old * 10] if isinstance(old, int) else [f"{old}x", f"{old[:-1]}1", f"90{old}", old[1:]]
    return [each for each in choices if each != old]


def _edit(world: World, random: Random, obj: Obj) -> str:
    values = [each for part in ("spec", "data") for each in values_in(obj.get(part, {}), (part,))]
    if not values:
        return ""
    path, old = random.choice(values)
    resource, name = row_of(obj).name, obj["metadata"]["name"]
    parent = stored = clone(world.get(resource, "default", name))
    for step in path[:-1]:
        is_shifted = isinstance(step, int) and parent[0].get("name") == "RELEASE"  # a harmless variable comes first
        parent = parent[step + 1 if is_shifted else step]
    parent[path[-1]] = random.choice(wrong_values(old))
    world.api("update", resource, "default", name, with_harmless_fields(stored), user=CULPRIT)
    return f"set {'.'.join(map(str, path))} of {obj['kind']} {name} to {parent[path[-1]]!r:.50}"


def _add_field(world: World, random: Random, obj: Obj) -> str:
    if "template" not in obj.get("spec", {}):
        return ""
    field, name = random.choice(NEW_FIELDS), obj["metadata"]["name"]
    container = {"name": obj["spec"]["template"]["spec"]["containers"][0]["name"]} | field
    patch = with_harmless_fields({"spec": {"template": {"spec": {"containers": [container]}}}})
    world.api("patch", row_of(obj).name, "default", name, patch, patch_type=PatchType.STRATEGIC, user=CULPRIT)
    return f"add {field} to {name}"


def _delete(world: World, random: Random, obj: Obj) -> str:
    world.api("delete", row_of(obj).name, "default", obj["metadata"]["name"], user=CULPRIT)
    return f"delete {obj['kind']} {obj['metadata']['name']}"


def _restrict(world: World, random: Random, obj: Obj) -> str:
    if obj["kind"] != "Deployment":
        return ""
    policies = [
        (POLICIES, {"podSelector": obj["spec"]["selector"], "policyTypes": [way]}) for way in ("Ingress", "Egress")
    ]
    resource, spec = random.choice([*policies, ("resourcequotas", {"hard": {"pods": "2"}})])
    world.api("create", resource, "default", body={"metadata": {"name": "strict"}, "spec": spec}, user=CULPRIT)
    return f"create {resource} {spec}"


def _inject(world: World, random: Random, obj: Obj) -> str:
    if obj["kind"] != "Service":
        return ""
    pods = [each for each in world.all("pods", "default") if each["metadata"].get("ownerReferences")]
    pod, service = f"pod/{key_of(random.choice(pods))}", f"service/default/{obj['metadata']['name']}"
    fault = random.choice(FAULTS).format(node=f"worker-{random.randint(1, 3)}", service=service, pod=pod)
    act(world.cluster, *fault.split(), by=CULPRIT.name, now=world.clock.now)
    return fault


def _damage_file(world: World, random: Random) -> str:
    """Damage a file between two harmless edits, and restart what reads it."""
    node, (path, unit) = f"worker-{random.randint(1, 3)}", random.choice(list(WORKER_FILES.items()))
    restart, harmless = f"systemctl daemon-reload; systemctl restart {unit}", f"echo A=1 >> {paths.KUBELET_DEFAULTS}"
    if world.cluster.is_kubeadm and random.random() < 0.7:
        node, name = "control-plane-1", random.choice(list(STATIC_PODS.values()))
        text = stored_node_files(world.cluster.pk, node).read(paths.manifest(name)) or ""
        path = random.choice([paths.manifest(name), random.choice(re.findall(r"=(/etc/kubernetes/\S+)", text))])
        restart = stop(name)
    line = random.randint(1, (stored_node_files(world.cluster.pk, node).read(path) or "").count("\n"))
    damage = random.choice(["rm", "echo x >", f"sed -i {line}d", f"sed -i {line}s/e/x/", f"sed -i {line}s/$/1/"])
    ssh(world, node, harmless)
    world.run(random.uniform(2, 12))
    ssh(world, node, f"{damage} {path}; {restart}; true", CULPRIT.name)
    world.run(random.uniform(2, 12))
    ssh(world, node, harmless)
    return f"{damage} {node}:{path}"


def ssh(world: World, node: str, line: str, login: str = "alice") -> None:
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        shell.login = login
        result = shell.run(f"ssh {node} '{line}'")
    assert result.status == 0, result


def stop(container: str) -> str:
    return f"crictl stop $(crictl ps -q --name {container})"
