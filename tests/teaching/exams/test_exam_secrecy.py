"""An exam names no drill, and only work in the terminal earns its points."""

import pytest

from core.models import Cluster
from tests.support.teaching.labs.drills.exams import Candidate, four_tasks, outcomes
from tests.support.teaching.labs.drills.runs import NAME
from tests.support.teaching.labs.drills.secrecy import PAGES, everything, places, run_while_watched

__all__ = ["four_tasks"]


@pytest.fixture
def candidate(four_tasks, client):
    started = Candidate(client)
    started.open(1)
    return started


def test_a_diagnosis_earns_nothing(candidate, client):
    candidate.diagnose()
    client.post(f"{candidate.page}end")
    outcomes()
    assert "0 of 8 points" in client.get(candidate.page).text


def test_no_button_changes_the_cluster_even_after_a_diagnosis(candidate, client):
    candidate.diagnose("app2")
    name, target = Cluster.objects.get().name, "deployments.apps/{namespace}/{app}".format(**candidate.values)
    responses = [
        client.post(f"/api/clusters/{name}/faults", {"verb": "kill", "target": "scheduler"}, "application/json"),
        client.post(f"/clusters/{name}/do/deed", {"verb": "restart", "target": target}),
        client.post(f"/clusters/{name}/do/apply"),
        client.post(f"/clusters/{name}/do/save"),
    ]
    assert [(each.status_code, "only from the terminal" in each.text) for each in responses] == [(409, True)] * 4
    for panel in (f"object/{target}", f"delete/{target}", "node/worker-1", "scheduler/"):
        assert "data-verb" not in client.get(f"/clusters/{name}/inspect/{panel}").text


def test_nothing_names_the_drill(candidate, client, monkeypatch):
    monkeypatch.setattr(
        "tests.support.teaching.labs.drills.secrecy.PAGES", PAGES - {"drills", "begin-drill"}
    )  # the public catalog
    found = everything(candidate, run_while_watched(candidate))
    for url in (candidate.page, candidate.url.replace("lab/", "kubeconfig")):
        found[url] = client.get(url).text
    for text in (NAME, candidate.drill.lab.title, candidate.drill.lab.about, 'id="diagnosis"'):
        assert places(found, text) == set(), text
