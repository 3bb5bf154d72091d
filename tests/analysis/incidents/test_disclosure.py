"""What an incident does not show: confidential values, the cause of an exercise, and a guess about forgotten history."""

from base64 import b64encode

import pytest

from core.analysis.readmodel.secrecy import CAUSES
from core.journal.events import Continued
from core.kubernetes.etcd import Group
from core.models import ChaosExperiment
from core.web.dashboard.outlook import report_of
from tests.support.analysis.incidents.generator import running
from tests.support.analysis.incidents.readers import agreed_incidents, causes, why
from tests.support.analysis.why.outlook import get, web_cluster
from tests.support.linux.kernel.load.shop import change
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


@played_once
def crashing() -> World:
    change(world := web_cluster(), "web", command=["sh", "-c", "exit 1 # <b>hunter2"])
    world.run(30)
    return world


def test_no_reader_gets_the_values_of_a_secret():
    world = running("notes")
    world.patch("secrets", "default", "credentials", {"data": {"password": None}, "stringData": {"pass": "new-horse"}})
    kubectl(world, "rollout restart deployment api")
    world.run(20)
    assert causes(world) == ["update Secret credentials"]
    shown = why(world) + why(world, "--json") + get(world).text + get(world, "text/").text
    assert "data.password" in shown
    for value in ("correct-horse", "new-horse"):
        assert value not in shown
        assert b64encode(value.encode()).decode() not in shown


def test_a_viewer_gets_no_command_line_and_no_test():
    view = view_of(crashing())
    for text in ("&lt;b&gt;hunter2", "Find a fix"):
        assert text in report_of(view, may_work=True)["pane"]
        assert text not in str(report_of(view, may_work=False))


@pytest.mark.parametrize("hidden", ["scheduler", CAUSES])
def test_an_exercise_that_hides_anything_hides_every_cause(client, hidden):
    world = crashing()
    cause = agreed_incidents(world)[0]["cause"]
    ChaosExperiment.objects.create(cluster=world.cluster, began=world.now, hides=[hidden])
    assert get(world).json().keys() == {"incidents", "problems", "progressing", "tones"}
    assert "hunter2" not in why(world) + why(world, "--json") + get(world, "text/").text
    assert 'class="reasons"' not in get(world, "text/").text
    for action in ("test-cause", "undo-cause", "find-fix", "apply-fix"):
        assert client.post(f"/clusters/{world.cluster.name}/do/{action}", {"target": cause["id"]}).status_code == 409


def test_the_set_up_of_a_lab_step_is_not_named():
    world = crashing()
    with Group(world.cluster.pk, world.clock.now).transaction() as transaction:
        transaction.record(Continued("setup", world.cluster.name))
    assert [(each["cause"], each["cause_state"]) for each in agreed_incidents(world)] == [(None, "hidden")]
    earlier = world.now - world.cluster.started - 5
    assert "hides the cause" in get(world, f"outlook.json?at={earlier}").json()["pane"]


def test_a_change_after_a_set_up_is_named_although_the_clock_was_paused():
    world = web_cluster()
    with Group(world.cluster.pk, world.clock.now).transaction() as transaction:
        transaction.record(Continued("setup", world.cluster.name))
    change(world, "web", image="nginx:nope-x")
    world.run(30)
    assert causes(world) == ["update Deployment web"]


def test_a_cause_before_the_kept_history_says_so():
    world = crashing()
    with Group(world.cluster.pk, world.clock.now).transaction() as transaction:
        transaction.compact(transaction.revision)
        transaction.purge(transaction.revision)
    world.run(15)
    assert causes(world) == [None]
    assert "older than the history" in why(world)
