"""The editor of demos, through its routes."""

import pytest
from django.urls import reverse

from core.models import ExerciseDraft, LabRun
from core.simulator.engine.clock import WallClock
from core.simulator.faults import act
from core.teaching.material import drafts
from tests.support.teaching.drafts import DEMO, configmaps
from tests.support.teaching.editor import Author
from tests.support.teaching.labs.saving_demos import enter, wait
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def author(client):
    return Author(client, drafts.create(None, "demo", DEMO, "talk"))


def test_a_moved_scene_stays_open(author):
    key = author.does("add", "1", "scene")["part"]
    author.saves(key, "text", "**New** & <b>", "")

    assert [author.does("move", each, "down")["part"] for each in ("2", "3")] == ["3", "3"]
    assert [part.text for part in author.folder.parts] == ["One.", "Two.", "**New** & <b>"]
    assert "<span>New &amp; &lt;b&gt;</span>" in author.sees("1").html


def test_a_kept_level_lasts_and_is_not_listed_as_a_command(author):
    author.does("keep-view", "1", level="components", highlight="node/worker-1")

    assert author.folder.part("1").script.endswith("> level components\n> highlight node/worker-1\n")
    assert len(author.sees("1").values["delete-command"]) == 1
    assert 'data-level="components"' in author.sees("2").html
    assert 'data-highlight=""' in author.sees("2").html


def test_the_expression_of_a_look_up_is_folded(author):
    drafts.change(author.draft, lambda folder: folder.with_script("1", "> let node = objects.nodes[0].metadata.name"))

    assert "<summary><code>let node = …</code></summary>" in author.sees("1").html


def test_a_recording_starts_after_the_commands_of_its_scene_and_adds_to_them(author):
    author.does("record", "1")
    author.draft.refresh_from_db()
    assert configmaps(author.draft.cluster) == {"one"}
    assert "Stop or cancel" in author.does("add", "1", "scene")["refusal"]

    act(author.draft.cluster, "kill", "scheduler", now=WallClock().now)
    author.does("stop", "1")

    assert author.folder.part("1").script.startswith("> kubectl create configmap one\n> kill scheduler\n")
    assert 'data-needs-opening="false"' in author.sees("1").html


def test_a_new_demo_offers_the_past_commands_of_its_cluster(client):
    world = World(members=1, workers=0)
    with learner_at(world) as shell:
        enter(world, shell, "echo shown", "kubctl get pods")
    wait(world, 5)
    client.post(reverse("material-new"), {"kind": "demo", "title": "Mine", "cluster": world.cluster.name})
    author = Author(client, ExerciseDraft.objects.get())
    before = author.folder.files

    author.does("past-commands", "")
    assert (author.folder.title, [part.script for part in author.folder.parts]) == ("Mine", ["> echo shown\n"])
    assert "Not included: kubctl get pods" in author.sees("").html

    author.does("undo", "")
    LabRun.objects.create(cluster=world.cluster, fog={"scheduler": "hidden"})
    assert "hides a fault" in author.does("past-commands", "")["refusal"]
    assert author.folder.files == before


def test_a_demo_without_a_source_offers_no_past_commands(author):
    assert "past-commands" not in author.sees("").values
    assert "no longer exists" in author.does("past-commands", "")["refusal"]


def test_undo_cannot_give_the_number_of_a_recorded_scene_to_another(author):
    author.does("delete", "1")
    author.does("record", "1")

    assert author.does("undo", "1") == {"refusal": "Stop or cancel the recording first."}
    assert [part.text for part in author.folder.parts] == ["Two."]
