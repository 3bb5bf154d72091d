"""The buttons that turn a controller off and on, and the pages that show that fault or a role."""

import pytest

from core.models import Cluster, LabRun
from tests.support.analysis.manual_roles import LAYOUTS, do, web_world
from tests.support.teaching.labs.saving_demos import played, save

pytestmark = pytest.mark.django_db


def page(client, world, path):
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    response = client.get(f"/clusters/{world.cluster.name}/{path}")
    assert response.status_code == 200
    return response.text


@pytest.mark.parametrize("layout", LAYOUTS)
def test_the_panels_offer_to_disable_and_then_to_enable(client, layout):
    world = web_world(layout)
    assert 'data-verb="disable"' in page(client, world, "inspect/controller/job")
    do(world, "disable controller/job")
    for path in ("controller/job", "controllers/", "fault/controller/job"):
        assert 'data-verb="enable"' in page(client, world, f"inspect/{path}")
    assert "The job controller has been disabled for 25 s" in page(client, world, "inspect/controller/job")
    assert "controller/job" in page(client, world, "history.json")
    assert "The job controller is disabled" in page(client, world, "text/")


def test_a_controller_of_the_cloud_has_no_such_button(client):
    assert 'data-verb="disable"' not in page(client, web_world(), "inspect/controller/csi-attacher")


def test_the_panel_of_a_role_has_no_button_that_would_be_refused(client):
    world = web_world()
    do(world, "take-over scheduler")
    do(world, "take-over controller/node")
    for path in ("scheduler/", "controller/node"):
        text = page(client, world, f"inspect/{path}")
        assert "taken over" in text
        assert not [
            verb for verb in ("restart", "replicate", "drop", "enable", "disable") if f'data-verb="{verb}"' in text
        ]


def test_a_lab_that_hides_the_controller_manager_hides_its_controllers(client):
    world = web_world()
    do(world, "disable controller/job")
    LabRun.objects.create(cluster=world.cluster, fog={"controller-manager": "hidden for now"})
    for path in ("snapshot.json", "timeline.json", "history.json", "text/"):
        assert "controller/job" not in page(client, world, path)
    assert "controller/job" not in client.get(f"/api/clusters/{world.cluster.name}/faults").text
    fields = {"verb": "enable", "target": "controller/job"}
    response = client.post(f"/clusters/{world.cluster.name}/do/fault", fields, headers={"HX-Request": "true"})
    assert "hidden for now" in f"{response.text} {response.headers}"


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
def test_a_saved_demo_repeats_the_fault_and_the_role(client, tmp_path):
    world = web_world()
    commands = ["disable controller/job", "take-over scheduler", "hand-back scheduler", "enable controller/job"]
    for command in commands:
        do(world, command)
    assert [command for command, _ in played(save(client, world), tmp_path) if command in commands] == commands
