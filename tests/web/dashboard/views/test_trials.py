"""What people try, by the page's buttons and over the API: guesses, costs, and chaos experiments."""

import json

import pytest
from django.test import Client

from core.models import ChaosExperiment, Cluster, Component, JournalEntry, Prediction
from core.simulator.faults.experiments import text_of
from tests.support.web.dashboard.views.htmx import said, send
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

WORDS = {"verb": "kill", "target": "scheduler"}


@pytest.fixture
def lab() -> World:
    world = World("lab")
    world.run(5)
    pause(world)
    return world


def pause(world: World) -> None:
    """People's clock stands where the world's does."""
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)


def run(world: World, seconds: float) -> None:
    world.run(seconds)
    pause(world)


def test_a_guess_is_kept_until_the_fault_and_shown_after_it(client: Client, lab: World) -> None:
    here = "predict/kill/scheduler"
    send(client, "do/guess", **WORDS, question="noticed", answer="soon", here=here)
    page = send(client, "do/guess", **WORDS, question="moved", answer="2", here=here).content.decode()
    assert page.count('aria-pressed="true"') == 2
    assert Prediction.objects.get().guess == {"noticed": "soon", "moved": "2"}
    run(lab, 5)
    page = send(client, "do/fault", **WORDS, here=here).content.decode()
    assert "scheduler · killed" in page
    assert "within 5 s" in page
    run(lab, 400)
    page = client.get("/clusters/lab/inspect/fault/scheduler").content.decode()
    assert "not within 6 min 40 s" in page
    assert "✗ incorrect" in page


def test_the_cost_of_a_fault_is_told_as_json_and_on_one_page(client: Client, lab: World) -> None:
    send(client, "do/fault", verb="kill", target="node/worker-1")
    run(lab, 60)
    (done,) = client.get("/api/clusters/lab/faults").json()["done"]
    bill = client.get(f"/api/clusters/lab/faults/{done['id']}").json()
    assert bill["noticed"]["who"] == "the node-controller"
    assert bill["writes"]["lost"] == []
    page = client.get(f"/clusters/lab/faults/{done['id']}/")
    assert "by the node-controller" in page.content.decode()
    assert client.get("/api/clusters/lab/faults/999").status_code == 404
    assert client.get("/clusters/lab/faults/999/").status_code == 404


def test_a_programme_is_started_shown_and_stopped(client: Client, lab: World) -> None:
    answer = send(client, "do/programme", verb="start", target="rolling-members", here="chaos/")
    assert said(answer) == ("“Rolling member failure” was started", "ok")
    assert "kill the next member" in answer.content.decode()
    status = client.get("/clusters/lab/snapshot.json").json()["status"]["programme"]
    assert (status["title"], status["next"][0][1]) == ("Rolling member failure", "kill the next member")
    assert client.delete("/api/clusters/lab/programmes").json()["changed"]
    assert client.get("/api/clusters/lab/programmes").json()["running"] is None
    assert client.delete("/api/clusters/lab/programmes").status_code == 409


def test_a_text_that_is_no_programme_is_refused_line_by_line(client: Client, lab: World) -> None:
    answer = client.post(
        "/api/clusters/lab/programmes", {"text": "title A\nat 1s sing"}, content_type="application/json"
    )
    assert answer.status_code == 400
    assert [problem["line"] for problem in answer.json()["problems"]] == [2]
    assert said(send(client, "do/programme", verb="start", text="x"))[1] == "bad"
    assert not ChaosExperiment.objects.exists()


def test_a_blind_drill_gives_nothing_away(client: Client, lab: World) -> None:
    send(client, "do/programme", verb="start", text=text_of("blind-drill"))
    run(lab, 30)
    (hidden,) = ChaosExperiment.objects.get().hides
    assert Component.objects.get(target=hidden).state == "stopped"
    assert JournalEntry.objects.filter(kind="component", data__target=hidden).exists()
    picture = client.get("/clusters/lab/snapshot.json").json()
    assert {row["state"] for row in picture["status"]["components"]} == {"running"}
    assert hidden not in json.dumps([entry for entry in picture["journal"] if entry["k"] in ("fault", "component")])
    assert "the fault is not in" in said(send(client, "do/programme", verb="guess", target="apiserver"))[0]
    assert "is correct." in said(send(client, "do/programme", verb="guess", target=hidden, here="chaos/"))[0]
    picture = client.get("/clusters/lab/snapshot.json").json()
    assert [row["name"] for row in picture["status"]["components"] if row["state"] == "stopped"] == [hidden]
