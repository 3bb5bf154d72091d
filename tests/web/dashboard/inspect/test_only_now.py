"""What cannot be opened at a past moment says why, and what it points to instead is there."""

import pytest
from django.test import Client

from core.models import Cluster
from core.web.dashboard.inspect.everything.facts import subject
from core.web.dashboard.inspect.registry import ONLY_NOW
from tests.support.web.dashboard.demo import working_world
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

THEN = {"at": 50}
WHY = {
    "workers": "worker processes are shown only in the live view, because their history is not recorded",
    "everything": "this list is available only in the live view, but you can open any object in the diagram",
    **dict.fromkeys(("files", "secret-file"), "files are shown only in the live view"),
} | dict.fromkeys(
    ("apply", "edit", "delete", "terminal", "moments", "chaos", "predict", "impair", "sharing", "by-hand"),
    "you cannot make changes while viewing the past: select Live to return to the present",
)


@pytest.fixture
def world() -> World:
    world = working_world("lab")
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    return world


def panel(client: Client, subject: str, at: dict[str, int]) -> str:
    return client.get(f"/clusters/lab/inspect/{subject}", at).content.decode()


def test_each_says_why_then_and_opens_live(client: Client, world: World) -> None:
    subjects = {"edit": "nodes/worker-1", "delete": "nodes/worker-1", "predict": "kill/scheduler", "impair": "etcd"}
    assert WHY.keys() == ONLY_NOW.keys() - {"packet"}
    for kind, why in WHY.items():
        address = f"{kind}/{subjects.get(kind, '')}"
        assert why[1:] in panel(client, address, THEN), kind
        assert why[1:] not in panel(client, address, {}), kind


def test_commands_come_back_live(client: Client, world: World) -> None:
    assert "hx-post" not in panel(client, "node/worker-1", THEN)
    assert "hx-post" in panel(client, "node/worker-1", {})


def test_every_object_of_the_picture_can_be_opened_then(client: Client, world: World) -> None:
    picture = client.get("/clusters/lab/snapshot.json", THEN).json()["objects"]
    assert {"pods", "nodes", "services", "deployments.apps"} <= picture.keys()
    for resource, columns in picture.items():
        for key in columns["key"]:
            namespace, _, name = key.rpartition("/")
            assert "This is the state at 00:00:50" in panel(client, subject(resource, namespace, name), THEN), key
