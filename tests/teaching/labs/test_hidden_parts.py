"""What lies under fog is given away by no page, no answer of the API and no button, until it was found."""

import json
import re

import pytest
from django.test import Client

from core.analysis.readmodel.secrecy import CAUSES
from core.models import Cluster, Component, LabRun, State
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.exercise_format.model.hidden_parts import covered, parts_of
from core.teaching.runs.lab_run import LabSession

pytestmark = pytest.mark.django_db(transaction=True)

BROKEN = "controller-manager"  # by the seed with which a lab begins
HERE = "/clusters/blind-drill"


@pytest.fixture
def drill(client: Client) -> Client:
    """At the first thing to be found in the last lab."""
    client.post("/labs/blind-drill/")
    client.post(f"{HERE}/lab/do/on")
    assert Component.objects.get(target=BROKEN).state == State.STOPPED
    return client


def states(client: Client) -> dict[str, str]:
    found = client.get(f"/api{HERE}/status").json()["components"]
    return {row["name"]: row["state"] for row in found}


def test_nothing_tells_what_is_broken(drill: Client) -> None:
    assert set(states(drill).values()) == {"running"}
    assert drill.get(f"/api{HERE}/faults").json()["done"] == []
    picture = drill.get(f"{HERE}/snapshot.json").json()
    parts = {row["name"]: row for row in picture["status"]["components"]}
    assert parts[BROKEN]["state"] == parts["scheduler"]["state"] == "running"
    assert parts[BROKEN]["fog"] == parts["scheduler"]["fog"] == "hidden until you diagnose the fault"
    assert "fog" not in parts["apiserver"]
    for told in (picture["journal"], drill.get(f"{HERE}/timeline.json").json()["journal"]):
        assert BROKEN not in json.dumps([entry for entry in told if entry["k"] in ("fault", "component")])


PANELS = [
    "controllers/",
    "controller/deployment",
    "scheduler/",
    "scheduler/x",
    "component/kubelet/worker-1",
    f"fault/{BROKEN}",
    f"predict/kill/{BROKEN}",
]


@pytest.mark.parametrize("subject", PANELS)
def test_panel_says_why_it_is_closed(drill: Client, subject: str) -> None:
    page = drill.get(f"{HERE}/inspect/{subject}").content.decode()
    assert "hidden until you diagnose the fault" in page
    assert "stopped" not in page


def test_text_twin_and_the_node_name_what_is_veiled_and_offer_no_button(drill: Client) -> None:
    for page in (f"{HERE}/text/", f"{HERE}/inspect/node/worker-1"):
        text = drill.get(page).content.decode()
        assert re.search(r">\s*hidden\s*<", text)
        assert 'data-target="kubelet/worker-1"' not in text
    assert f'data-target="{BROKEN}"' not in drill.get(f"{HERE}/text/").content.decode()


def test_fault_that_is_hidden_has_no_bill(drill: Client) -> None:
    last = Cluster.objects.get().journal_seq
    answers = {drill.get(f"/api{HERE}/faults/{seq}/cost").status_code for seq in range(last - 5, last + 1)}
    assert answers == {404}


def test_nobody_tries_it_out_by_restarting(drill: Client) -> None:
    for target in (BROKEN, "scheduler"):
        answer = drill.post(
            f"/api{HERE}/faults", {"verb": "restart", "target": target}, content_type="application/json"
        )
        assert answer.status_code == 409
        assert answer.json()["error"] == f"{target} is hidden until you diagnose the fault"


def test_fog_lifts_for_who_has_found_it_and_not_for_who_guesses(drill: Client) -> None:
    drill.post(f"{HERE}/lab/do/answer", {"answer": "scheduler"})
    assert states(drill)[BROKEN] == "running"
    drill.post(f"{HERE}/lab/do/to", {"answer": "0"})  # nor for who goes back to an earlier step
    assert states(drill)[BROKEN] == "running"
    drill.post(f"{HERE}/lab/do/to", {"answer": "1"})
    drill.post(f"{HERE}/lab/do/over")  # a wrong diagnosis is followed by a new fault
    broken = Component.objects.get(state=State.STOPPED).target
    assert states(drill)[broken] == "running"
    column = drill.post(f"{HERE}/lab/do/answer", {"answer": broken}, follow=True).content.decode()
    assert "Now get it running again." in column
    assert states(drill)[broken] == "stopped"
    assert LabRun.objects.get().fog == {}


def test_the_explanation_points_at_the_component_only_after_the_pass(drill: Client) -> None:
    column = drill.post(f"{HERE}/lab/do/answer", {"answer": BROKEN}, follow=True).content.decode()
    assert 'data-highlight=""' in column
    drill.post(f"/api{HERE}/faults", {"verb": "restart", "target": BROKEN}, content_type="application/json")
    assert 'data-highlight="controllers/ "' in drill.get(f"{HERE}/lab/", follow=True).content.decode()


def test_who_judges_sees_through_the_fog(drill: Client) -> None:
    sitting = LabSession(LabRun.objects.get(), lab_named("blind-drill"))
    assert sitting.cluster_view.parts[BROKEN].state == State.STOPPED


def test_fog_is_named_by_part_or_by_kind() -> None:
    there = parts_of(2)
    assert covered(["scheduler"], there) == ["scheduler"]
    assert sorted(covered(["kubelet"], there)) == ["kubelet/worker-1", "kubelet/worker-2"]
    assert covered(["kubelet/worker-3"], there) == []


def test_explanation_hides_the_cause_although_it_is_passed_at_once(client: Client) -> None:
    client.post("/labs/apps-ingress/", follow=True)
    session = LabSession(LabRun.objects.get(), lab_named("apps-ingress"))
    assert session.judge().standing == "passed"
    assert CAUSES in LabRun.objects.get().fog
