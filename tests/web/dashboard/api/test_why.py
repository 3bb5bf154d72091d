"""Why, for tools and terminals: the same chain as in the panels."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.test import Client

from tests.support.analysis.incidents.readers import why
from tests.support.builders import make_pod
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
@played_once
def world() -> World:
    world = World("lab", workers=1)
    world.run(5)
    world.create("pods", make_pod("big").asks(cpu="64").obj())
    world.run(5)
    return world


def test_answer_has_its_clauses_with_links_to_their_proofs(client: Client, world: World) -> None:
    answer = client.get("/api/clusters/lab/why/pod/default/big").json()
    assert (answer["subject"], answer["question"]) == ("pod/default/big", "Why is it Pending?")
    first = answer["clauses"][0]
    assert first == {
        "text": "It requests 64 CPU, but no node has more than 4 free. "
        "See spec.containers[0].resources.requests.cpu in Pod big.",
        "verdict": "fails",
        "proof": {"subject": "node/worker-1", "what": "status.allocatable", "at": None},
        "link": "/clusters/lab/#node/worker-1",
    }
    record = answer["clauses"][-1]
    assert record["proof"]["at"]
    assert record["link"] == f"/clusters/lab/?at={record['link'].partition('=')[2].partition('#')[0]}#scheduler/"
    assert answer["next"][0]["subject"] == "scheduler/"


def test_what_is_well_has_no_question_and_what_is_not_there_is_said(client: Client, world: World) -> None:
    answer = client.get("/api/clusters/lab/why/node/worker-1")
    assert answer.json() == {"subject": "node/worker-1", "question": None, "clauses": [], "next": []}
    gone, odd = (client.get(f"/api/clusters/lab/why/{subject}") for subject in ("pod/gone", "unicorn/a"))
    assert (gone.status_code, odd.status_code) == (404, 404)
    assert "pods default/gone not found" in gone.json()["error"]
    assert client.get("/api/clusters/lab/why/packet/,pod/default/gone,,1").status_code == 404


def shell(*words: str) -> str:
    out = StringIO()
    call_command("why", *words, stdout=out)
    return out.getvalue()


def test_terminal_is_told_the_same(world: World) -> None:
    assert "pod/big: Why is it Pending?\n  ✕ It requests 64 CPU, but no node has more than 4 free." in shell(
        "lab", "pod/big"
    )
    assert shell("lab", "etcd") == "etcd: nothing is pending or failing\n"
    with pytest.raises(CommandError, match="pods default/gone not found"):
        shell("lab", "pod/gone")
    with pytest.raises(CommandError, match=r"cluster .* not found"):
        shell("nowhere", "etcd")


def test_without_a_subject_all_that_waits_or_fails_is_told(world: World) -> None:
    assert shell("lab").startswith("pod/default/big: Why is it Pending?")
    world.api("delete", "pods", "default", "big", options={"gracePeriodSeconds": 0})
    world.run(1)
    assert shell("lab") == "nothing is waiting or failing\n"


def test_the_subject_of_an_incident_is_explained_only_on_request(world: World) -> None:
    world.run(120)
    explanation = "pod/default/big: Why is it Pending?\n  ✕ It requests 64 CPU"
    assert why(world).startswith("Incident: ")
    assert explanation not in why(world)
    assert why(world, "pod/default/big").startswith(explanation)
