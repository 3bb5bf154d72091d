"""A Pod counts on its node while its volume is provisioned, as with kube-scheduler 1.34."""

import pytest

from core.lib.kube.objects import annotations_of, key_of
from core.lib.kube.storage import CLAIMS, CLASSES, SELECTED_NODE
from core.simulator.engine.analysis.whatif import detached_scheduler
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

HOST_PORT = [{"containerPort": 80, "hostPort": 80}]


def waiting_pods(workers, names, **container):
    world = World(workers=workers)
    world.run(5)
    absent = {"provisioner": "example.com/absent", "volumeBindingMode": "WaitForFirstConsumer"}
    world.api("create", CLASSES, body={"metadata": {"name": "slow"}, **absent})
    create(world, "services", "web", selector={"app": "web"}, ports=[{"port": 80}])
    other = {"name": "main", "image": "nginx", "resources": {"requests": {"cpu": "300m"}}}
    world.api("create", "pods", "default", body={"metadata": {"name": "other"}, "spec": {"containers": [other]}})
    for name in names:
        size = {"requests": {"storage": "1Gi"}}
        create(world, CLAIMS, name, storageClassName="slow", accessModes=["ReadWriteOnce"], resources=size)
        volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]
        create(world, "pods", name, containers=[{"name": "main", "image": "httpd", **container}], volumes=volumes)
        world.run(15)
    return world


def create(world, resource, name, **spec):
    world.api("create", resource, "default", body={"metadata": {"name": name, "labels": {"app": "web"}}, "spec": spec})


def selected(world):
    return {key_of(claim).name: annotations_of(claim).get(SELECTED_NODE) for claim in world.all(CLAIMS)}


def test_waiting_pods_are_spread_and_a_new_scheduler_counts_them():
    world = waiting_pods(3, "abc")
    assert sorted(selected(world).values()) == ["worker-1", "worker-2", "worker-3"]
    cached = detached_scheduler(world, world.now).cache.pods.values()
    assert {key_of(each.info.pod).name: each.node for each in cached if each.is_assumed} == selected(world)


def test_a_deleted_pod_releases_its_node():
    world = waiting_pods(1, "ab", ports=HOST_PORT)
    assert selected(world) == {"a": "worker-1", "b": None}
    world.api("delete", "pods", "default", "a")
    world.run(15)
    assert selected(world)["b"] == "worker-1"


def test_failed_provisioning_releases_the_node():
    world = waiting_pods(1, "ab", ports=HOST_PORT)
    claim = world.get(CLAIMS, "default", "a")
    annotations = {key: value for key, value in annotations_of(claim).items() if key != SELECTED_NODE}
    world.api("update", CLAIMS, "default", "a", claim | {"metadata": claim["metadata"] | {"annotations": annotations}})
    world.run(15)
    assert selected(world) == {"a": None, "b": "worker-1"}
    message = 'running PreBind plugin "VolumeBinding": binding volumes: provisioning failed for PVC "a"'
    assert message in [event["message"] for event in world.all("events", "default")]
