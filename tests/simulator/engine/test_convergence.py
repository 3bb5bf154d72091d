"""After any faults heal, desired and actual meet again, and nothing acknowledged is lost: whole clusters, by seed."""

import random
from collections import Counter

import pytest

from core.kubernetes.kubelet.serving import container_id
from core.kubernetes.runtime.logs import logs
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, is_true
from core.lib.kube.pods import is_finished
from core.models import Fault
from core.simulator.faults import NothingToDo, act, targets
from tests.support.simulator.engine.deployments import deployment
from tests.support.simulator.engine.random_faults import break_something, do, names, writes_since
from tests.support.soak import cases
from tests.support.volumes import ATTACHMENTS, make_claim
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

REPLICAS, KEEPERS, TALKERS = 12, 2, 2
ROUNDS = 25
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


@pytest.mark.parametrize("seed", cases(1, 100))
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
