"""Every page can be opened at a moment of the past."""

import pytest

from core.models import Cluster
from core.simulator.faults import act
from core.web.dashboard.inspect.registry import ONLY_NOW, PANELS
from tests.support.web.dashboard.demo import working_world
from tests.support.world import START, World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world() -> World:
    """The scheduler was killed after a minute, and another minute has gone by."""
    world = working_world()
    act(world.cluster, "kill", "scheduler", now=lambda cluster: world.now)
    world.run(60)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    return world


def test_picture_of_then(world, client):
    def state(at):
        parts = client.get("/clusters/demo/snapshot.json", at).json()["status"]["components"]
        return next(part["state"] for part in parts if part["name"] == "scheduler")

    assert [state({"at": 59}), state({"at": 61}), state({})] == ["running", "stopped", "stopped"]


SUBJECTS = {
    "member": "etcd-1", "controller": "deployment", "node": "worker-1", "component": "kubelet/worker-1",
    "service": "default/web", "object": "deployments.apps/default/web", "keys": "services/specs/default/web",
    "values": "services/specs/default/web", "versions": "deployments.apps/default/web",
}  # fmt: skip
OF_VOLUMES = {"claim", "volume", "storageclass", "attachment"}


def test_panels_of_then(world, client):
    pod = world.all("pods")[0]["metadata"]
    subjects = SUBJECTS | dict.fromkeys(("pod", "attempt"), f"{pod['namespace']}/{pod['name']}")
    for kind in PANELS.keys() - OF_VOLUMES - {"container", "autoscaler", "follow", "fault"}:
        page = client.get(f"/clusters/demo/inspect/{kind}/{subjects.get(kind, '')}", {"at": 59}).content.decode()
        assert "hx-post" not in page, kind
        assert (ONLY_NOW[kind][1:] if kind in ONLY_NOW else "This is the state at 00:00:59") in page, kind


def test_what_is_not_kept_is_said(world, client):
    pod = world.all("pods")[0]
    name = f"{pod['metadata']['namespace']}/{pod['metadata']['name']}/{pod['spec']['containers'][0]['name']}"
    page = client.get(f"/clusters/demo/inspect/container/{name}", {"at": 59}).content.decode()
    assert f"disk contents of {pod['spec']['nodeName']} are not recorded" in page


@pytest.mark.soak
def test_tables_of_then(world, client):
    page = client.get("/clusters/demo/text/", {"at": 59}).content.decode()
    assert "show the cluster at 00:00:59" in page
    assert "hx-post" not in page
    assert 'hx-trigger="every' not in page


@pytest.mark.soak
def test_moment_before_all_that_is_kept(world, client):
    Cluster.objects.filter(pk=world.cluster.pk).update(forgotten=world.cluster.revision)
    answer = client.get("/clusters/demo/snapshot.json", {"at": 0})
    assert answer.status_code == 410
    assert 0 < answer.json()["earliest"] < world.now - START


def test_replay_brings_the_picture_of_then_to_now(world, client):
    """The last state of each object in the batches is that of the newest picture, and so is each part of the status."""
    old, new = (client.get("/clusters/demo/snapshot.json", at).json() for at in ({"at": 30}, {"compact": ""}))
    told = client.get("/clusters/demo/replay.json", {"at": 30, "step": 10}).json()
    assert told["until"] == pytest.approx(world.now)
    status = old["status"]
    for batch in told["batches"]:
        status |= batch.get("status", {})
    assert status == new["status"]
    assert told["batches"][-1]["at"] == new["at"]


@pytest.mark.soak
def test_time_bar_begins_with_all_that_is_kept(world, client):
    told = client.get("/clusters/demo/timeline.json").json()
    assert (told["started"], told["first"]) == (START, START)
    assert [mark["verb"] for mark in told["journal"] if mark["k"] == "fault"] == ["kill"]
    assert sum(asked for _, _, asked in told["counts"]) == 2  # a Deployment and a Service
