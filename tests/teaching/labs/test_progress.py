"""The home page and the catalog show a visitor's progress, and lead to the next lab."""

import re

import pytest
from django.contrib.auth.models import User
from django.test import Client

from core.models import LabRun
from core.teaching.exercise_format.loading import registry
from core.teaching.exercise_format.loading.registry import lab_catalog
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.labs.lab_list import lab_list
from core.teaching.runs.attempts import Attempt
from core.teaching.runs.first_try import first_try_of
from core.teaching.runs.progress import Progress
from core.teaching.topics.topics import INTRODUCTION, topics
from tests.support.markup import compact


def run_of(lab: Lab, *, is_finished: bool, moved: float) -> LabRun:
    steps = {step.id: {"passed": 1.0} for step in lab.steps} if is_finished else {}
    return LabRun(lab=lab.name, steps=steps, moved=moved)


@pytest.mark.parametrize(
    ("runs", "finished", "following"),
    [
        pytest.param([], 0, 1, id="a newcomer starts at the first"),
        pytest.param([(1, True)], 1, 2, id="a finished lab leads to the next"),
        pytest.param([(1, False), (2, False)], 0, 2, id="the lab in use is continued"),
        pytest.param([(2, True)], 1, 3, id="a skipped lab does not hold the visitor back"),
        pytest.param([(3, True)], 1, 1, id="after the last come the skipped ones"),
        pytest.param([(1, True), (1, False)], 1, 2, id="starting again keeps a lab finished"),
        pytest.param([(1, True), (2, True), (3, True)], 3, None, id="nothing is left"),
    ],
)
def test_next_lab(runs: list[tuple[int, bool]], finished: int, following: int | None) -> None:
    labs = list(lab_catalog().labs.values())[:3]
    made = [run_of(labs[number - 1], is_finished=done, moved=at) for at, (number, done) in enumerate(runs)]
    attempts = [Attempt(run, run.lab, 1 + run.moved) for run in (*made, LabRun(lab="removed", moved=99))]
    found = lab_list([lab.name for lab in labs], Progress(attempts))
    assert (found.tally.passed, found.next and found.next.name) == (finished, following and labs[following - 1].name)


@pytest.mark.django_db(transaction=True)
def test_home_leads_through_the_path_and_each_user_has_their_own(client: Client, settings) -> None:
    first = registry.lab_named(INTRODUCTION)
    home = compact(client.get("/").content)
    assert f"0 of {len(topics())} topics completed" in home
    assert f"<h3>{first.title}</h3>" in home
    assert 'action="/learn/continue/"' in home
    assert "Teach a class" in home
    titles = re.findall(r"<(?:h3|b)>([^<]+)</", home)
    assert len(titles) == len(set(titles))
    assert 'href="/demos/"' in home

    page = client.post(f"/labs/{first.name}/").headers["Location"]
    home = compact(client.get("/").content)
    assert ">Continue</button>" in home
    assert client.post("/learn/continue/").headers["Location"] == page
    assert "Clusters of labs, demos and challenges (1)" in home

    LabRun.objects.update(steps=run_of(first, is_finished=True, moved=0).steps)
    assert "<h3>Pods</h3>" in client.get("/").text
    assert 'id="lab-basics-pods" aria-current="step"' in compact(client.get("/labs/").content)

    settings.IS_SHARED = True
    client.force_login(User.objects.create_user("ada"))
    home = client.get("/").text
    assert f"0 of {len(topics())} topics completed" in home
    assert "Join a class" in home
    assert "Teach a class" not in home + client.get("/labs/").text


@pytest.mark.django_db(transaction=True)
def test_home_page_reads_only_the_next_lab(client, monkeypatch):
    read, folders = registry._read, set()
    monkeypatch.setattr(registry, "_read", lambda folder, *more: folders.add(folder) or read(folder, *more))
    client.get("/")
    assert folders == {registry.CATALOGUE / INTRODUCTION}
    assert registry.lab_names() == list(lab_catalog().labs)


@pytest.mark.django_db(transaction=True)
def test_home_page_skips_an_invalid_built_in_lab(client, monkeypatch):
    read, first = registry._read, registry.CATALOGUE / INTRODUCTION
    monkeypatch.setattr(registry, "_read", lambda folder, *more: "invalid" if folder == first else read(folder, *more))
    assert "<h3>Pods</h3>" in client.get("/").text


@pytest.mark.django_db(transaction=True)
def test_each_finished_lab_shows_and_counts_also_outside_a_core(client):
    total = len(registry.lab_names())
    for count, name in enumerate(("basics-pods", "elections-and-terms"), 1):
        lab = registry.lab_named(name)
        client.post(f"/labs/{name}/")
        LabRun.objects.filter(lab=name).update(steps=run_of(lab, is_finished=True, moved=0).steps)
        for page in (client.get(path).text for path in ("/", "/learn/")):
            assert f"{count} of {total} labs finished" in page
            finished = page.partition('id="finished-labs"')[2].partition("</section>")[0]
            assert (finished.count("<li>"), lab.title in finished) == (count, True)


def test_a_wrong_prediction_is_no_missed_first_try():
    lab = registry.lab_named("basics-pods")
    predictions = {step.id: {"given": "a", "truth": {"value": "b"}} for step in lab.steps if step.kind == "predict"}
    observation = next(step for step in lab.steps if step.kind == "observe")
    run = LabRun(steps=predictions | {observation.id: {"passed": 1.0, "tries": 1}})
    assert predictions
    assert first_try_of(run, lab) == (1, 1, 0)
