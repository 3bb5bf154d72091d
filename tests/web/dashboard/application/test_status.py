"""The Application view and the Cluster view agree on the status of a claim or a node."""

import pytest

from core.simulator.faults import act
from core.teaching.exercise_format.loading.loader import read_lab
from core.web.dashboard.application.status import Statuses
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.volumes import make_claim
from tests.support.web.dashboard.cluster_picture import picture_of, problems_of
from tests.support.world import World

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.system]


def test_the_views_agree_throughout_the_life_of_a_claim():
    world, step, pictures = World("demo", members=1, workers=1), read_lab(CATALOGUE / "basics-pods").steps[0], []

    def record(seconds):
        if seconds:
            world.run(seconds)
        pictures.append(picture_of(world, step) | {"level": "components", "height": 2000, "subjects": []})

    world.create("persistentvolumeclaims", make_claim("data"))
    world.create("persistentvolumeclaims", make_claim("spare", storageClassName="standard-immediate"))
    record(10)
    volume = world.get("persistentvolumeclaims", "default", "spare")["spec"]["volumeName"]
    kubectl(world, f"delete pv {volume} --wait=false")
    world.patch("persistentvolumes", "", volume, {"metadata": {"finalizers": None}})
    spec = {
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
        "containers": [{"name": "db", "image": "nginx:1.27", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}],
    }
    world.create("pods", {"metadata": {"name": "db", "namespace": "default"}, "spec": spec})
    record(10)
    kubectl(world, "delete volumeattachments --all --wait=false")
    record(0)
    kubectl(world, "delete pvc data --wait=false")
    record(20)
    act(world.cluster, "kill", "node/worker-1", now=world.clock.now)
    record(70)
    assert problems_of(pictures) == []
    statuses = {card.status for each in pictures for card in each["cards"].values()}
    assert {"Pending", "Bound", "Lost", "Terminating", "leaving worker-1", "stuck on worker-1"} <= statuses


@pytest.mark.parametrize(("age", "status"), [(5, ("starting", "wait")), (60, ("NotReady", "bad"))])
def test_a_node_that_has_just_registered_is_starting(age, status):
    world = World(members=1, workers=1)
    world.run(age)
    view = view_of(world)
    node = view.objects.get("nodes", "", "worker-1")
    unready = node | {"status": {"conditions": [{"type": "Ready", "status": "False"}]}}
    assert Statuses(view).of("nodes", unready) == status
