"""After any faults heal, desired and actual meet again, and nothing acknowledged is lost: whole clusters, by seed."""

import random
from collections import Counter

import pytest

from core.kubernetes.kubelet.serving import container_id
from core.kubernetes.runtime.logs import logs
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, is_true
from core.lib.kube.pods import is_finished
from core.models import Fault, Revision
from core.simulator.engine.injection.node_drain import drain
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import VERBS, NothingToDo, act, targets
from core.simulator.faults.burdens import RESOURCES
from tests.engine.test_determinism import deployment
from tests.soak import cases
from tests.volumes import ATTACHMENTS, make_claim
from tests.world import World

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]

REPLICAS, KEEPERS, TALKERS = 12, 2, 2
ROUNDS = 25
MACHINES = ("add", "promote", "remove", "terminate")
NODES_MIN = 3
WORD, HEARS = "well\n", "until [ -s /shared/said ]; do sleep 1; done; cat /shared/said; sleep infinity"
FIRST = 'test -f /data/first || echo "$ME" > /data/first; cat /data/first; sleep infinity'


def keepers() -> Obj:
    """A StatefulSet whose pods write into their volumes who was the first, and say so."""
    container = {"name": "c", "image": "busybox", "command": ["sh", "-c", FIRST]}
    container["env"] = [{"name": "ME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.uid"}}}]
    container["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
    claim = make_claim(meta={"name": "data"})
    spec = {
        "replicas": KEEPERS,
        "serviceName": "keeper",
        "selector": {"matchLabels": {"app": "keeper"}},
        "template": {"metadata": {"labels": {"app": "keeper"}}, "spec": {"containers": [container]}},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim["spec"]}],
    }
    return {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": "keeper", "namespace": "default"},
        "spec": spec,
    }


def talkers() -> list[Obj]:
    """A ConfigMap, and a Deployment whose pods have a container that passes its word on to another by a shared volume."""
    word = {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "word", "namespace": "default"},
        "data": {"word": WORD},
    }
    shared = {"name": "shared", "mountPath": "/shared"}
    says = {
        "name": "says",
        "image": "busybox",
        "command": ["sh", "-c", "cat /word/word > /shared/said; sleep infinity"],
    }
    hears = {"name": "c", "image": "busybox", "command": ["sh", "-c", HEARS], "volumeMounts": [shared]}
    made = deployment("talk")
    made["spec"]["replicas"] = TALKERS
    made["spec"]["template"]["spec"] = {
        "containers": [hears, says | {"volumeMounts": [shared, {"name": "word", "mountPath": "/word"}]}],
        "volumes": [
            {"name": "shared", "emptyDir": {"sizeLimit": "1Mi"}},
            {"name": "word", "configMap": {"name": "word"}},
        ],
    }
    return [word, made]


def told_by(world: World, prefix: str) -> dict[str, str]:
    """What the container `c` of each pod of that name printed."""
    pods = [
        pod
        for pod in world.all("pods", "default")
        if pod["metadata"]["name"].startswith(prefix) and not is_finished(pod)
    ]
    return {
        pod["metadata"]["name"]: logs(
            world.host.disks[pod["spec"]["nodeName"]], container_id(pod, "c", previous=False), world.now
        )
        for pod in pods
    }


def shared_disks(world: World) -> list[str]:
    """Disks that two machines have at once: what is on them would be ruined."""
    places = Counter(
        each["spec"]["source"]["persistentVolumeName"]
        for each in world.all(ATTACHMENTS)
        if (each.get("status") or {}).get("attached")
    )
    return [volume for volume, machines in places.items() if machines > 1]


def break_something(world: World, draw: random.Random) -> str:
    """One random fault, or a crash of the process that drives: everything in its memory is gone."""
    kind = draw.choice(["fault", "fault", "fault", "crash", "write", "machine", "shortage", "drain"])
    if kind == "crash":
        world.host = Host(world.cluster.pk, world.clock, f"owner-{draw.random()}")
        world.driver = Driver(world.host)
        return "crash"
    if kind == "write":
        try:
            replicas = draw.randrange(1, 20)
            world.patch("deployments.apps", "default", "web", {"spec": {"replicas": replicas}})
        except ApiError as error:
            return f"write refused: {error.message}"
        return f"scale to {replicas}"
    if kind == "drain":
        try:
            return drain(world.host.server, draw.choice(names(world, "node/")).removeprefix("node/"))
        except ApiError as error:
            return f"drain refused: {error.message}"
    if kind == "shortage":
        return do(world, "exhaust", draw.choice(names(world, "node/")), draw.choice(RESOURCES))
    if kind == "machine":
        return do(world, *come_or_go(world, draw))
    target, verb = draw.choice(targets(world.cluster)), draw.choice([verb for verb in VERBS if verb not in MACHINES])
    peer = ""
    if verb in ("partition", "heal"):
        peer = "apiserver" if target.startswith("node/") else draw.choice(names(world, "etcd-"))
    return do(world, verb, target, peer)


def do(world: World, verb: str, target: str, peer: str = "") -> str:
    """What was done; nothing if it was refused."""
    try:
        act(world.cluster, verb, target, peer, by="test", now=world.clock.now)
    except NothingToDo:
        return ""
    return f"{verb} {target} {peer}".strip()


def names(world: World, prefix: str) -> list[str]:
    return [target for target in targets(world.cluster) if target.startswith(prefix)]


def come_or_go(world: World, draw: random.Random) -> tuple[str, str]:
    """A member or a node that joins or leaves; some nodes stay, since the pods want to run somewhere."""
    members, nodes = names(world, "etcd-"), names(world, "node/")
    wishes = [
        ("add", f"etcd-{draw.randrange(9)}"),
        ("add", f"node/worker-{draw.randrange(1, 9)}"),
        ("promote", draw.choice(members)),
        ("promote", members[-1]),  # the newest, who may be a learner
        ("remove", draw.choice(members)),
        ("terminate", draw.choice(nodes)),
    ]
    return draw.choice(wishes if len(nodes) > NODES_MIN else wishes[:-1])


def write_note(world: World, name: str) -> bool:
    """Whether the write of a ConfigMap was acknowledged; then it must never be lost."""
    try:
        world.create(
            "configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": "default"}}
        )
    except ApiError:
        return False
    return True


def heal_everything(world: World) -> None:
    for target in targets(world.cluster):
        for verb in ("resume", "restart"):
            try:
                act(world.cluster, verb, target, by="test", now=world.clock.now)
            except NothingToDo:
                continue
    for fault in Fault.objects.filter(cluster=world.cluster, kind="partition", healed=None):
        act(world.cluster, "heal", fault.target, fault.peer, by="test", now=world.clock.now)
    for node in names(world, "node/"):
        do(world, "relieve", node)
    world.run(5)
    for node in world.all("nodes"):
        world.patch("nodes", "", node["metadata"]["name"], {"spec": {"unschedulable": None}})


def writes_since(world: World, revision: int) -> Counter[str]:
    """How often each key was written since, but for Leases and for Events that are said again."""
    rows = Revision.objects.filter(cluster=world.cluster, revision__gt=revision).exclude(key="")
    return Counter(
        key
        for key in rows.values_list("key", flat=True)
        if not key.startswith(("/registry/leases", "/registry/events"))
    )


@pytest.mark.parametrize("seed", cases(3, 100))
def test_a_broken_and_healed_cluster_converges(seed: int):
    world, draw = World(f"seed-{seed}", workers=4, profile="realistic", seed=seed), random.Random(seed)
    world.run(20)
    body = deployment()
    body["spec"]["replicas"] = REPLICAS
    world.create("deployments.apps", body)
    world.create("statefulsets.apps", keepers())
    for resource, obj in zip(("configmaps", "deployments.apps"), talkers(), strict=True):
        world.create(resource, obj)
    world.run(60)
    first = told_by(world, "keeper")
    assert len(first) == KEEPERS
    story, acknowledged = [], set()
    for number in range(ROUNDS):
        story.append(break_something(world, draw))
        if write_note(world, f"note-{number}"):
            acknowledged.add(f"note-{number}")
        world.run(draw.uniform(0.05, 30))
        assert not shared_disks(world), story
    heal_everything(world)
    world.run(30)
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": REPLICAS}})
    world.run(700)
    living = [pod for pod in world.all("pods", "default") if not is_finished(pod)]  # who was evicted stays to be seen
    pods = [pod for pod in living if pod["metadata"]["name"].startswith("web")]
    told = f"seed {seed}: {[step for step in story if step]}"
    assert acknowledged <= {item["metadata"]["name"] for item in world.all("configmaps", "default")}, told
    assert len(pods) == REPLICAS, told
    assert all(is_true(pod, "Ready") for pod in pods), told
    assert all(is_true(node, "Ready") for node in world.all("nodes")), told
    assert all(pod["spec"].get("nodeName") for pod in pods), told
    assert told_by(world, "keeper") == first, told
    assert list(told_by(world, "talk").values()) == [WORD] * TALKERS, told
    keeping = sorted(pod["spec"]["nodeName"] for pod in living if pod["metadata"]["name"].startswith("keeper"))
    assert sorted(each["spec"]["nodeName"] for each in world.all(ATTACHMENTS)) == keeping, told
    before = world.host.cluster.revision
    world.run(250)
    assert set(writes_since(world, before).values()) <= {1}, told  # each node's report every five minutes, and no more
