"""Continue leads through the course without a dead end."""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.test import Client

from core.models import ArchivedRun, Cluster, DemoRun, LabRun
from core.simulator.engine.creation import clusters
from core.teaching.demos.script_registry import script_named
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.attempts import Attempt
from core.teaching.runs.progress import Progress, progress_of
from core.teaching.scripts import checks
from core.teaching.scripts import jobs as runner_jobs
from core.teaching.topics.topics import topics
from core.web.common.access.visitor import Visitor
from tests.support.soak import in_soak
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.topics import assign
from tests.support.teaching.labs.drills.exams import fail
from tests.support.teaching.labs.drills.runs import NAME, broken_cluster

pytestmark = pytest.mark.django_db(transaction=True)
CONTINUE = "/learn/continue/"


def press_continue(client, url):
    """Submit the form at the end of a page as a browser would, and return where it leads."""
    (form,) = re.findall(r'<form class="course-next".*?</form>', client.get(url).text, re.DOTALL)
    fields = dict(re.findall(r'name="(\w+)"\s+value="([^"]*)"', form))
    return client.post(re.search(r'action="([^"]+)"', form)[1], fields).url


def run_at(url):
    return LabRun.objects.get(cluster__name=url.split("/")[2])


def passed_steps(name):
    return {step.id: {"passed": 1.0} for step in lab_named(name).steps}


@pytest.mark.parametrize(
    ("who", "ending"), [in_soak("local", "debrief"), ("user", "check"), in_soak("student", "debrief")]
)
def test_continue_leads_through_three_topics(client, settings, monkeypatch, who, ending):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    settings.IS_SHARED = who != "local"
    if who == "user":
        client.force_login(User.objects.create_user("ada"))
    if who == "student":
        work = Assigned("exam/cka-short")
        client = work.browser
        for topic in topics()[:4]:
            assign(work, topic.name)
    url = client.post(CONTINUE, follow=True).redirect_chain[-1][0]
    items = [item for topic in topics()[:3] for item in Progress().of_topic(topic).items]
    for item in items if who == "student" else [Progress().introduction, *items]:
        run = run_at(url)
        assert run.lab == item.name
        if item.kind == "lab":
            LabRun.objects.filter(pk=run.pk).update(step=len(item.exercise.steps) - 1)
        else:
            client.post(f"{url}do/{ending}")
            checks.wait(run.pk)
        url = press_continue(client, url)
    assert run_at(url).lab == topics()[3].core[0]
    if who != "student":
        assert client.post(CONTINUE).url == url


def test_parallel_clicks_start_one_run():
    def click(_):
        try:
            return Client().post(CONTINUE).url
        finally:
            connection.close()

    with ThreadPoolExecutor(2) as pool:
        assert len(set(pool.map(click, range(2)))) == 1
    assert Cluster.objects.count() == 1


def test_a_failed_start_offers_the_next_item(client, monkeypatch):
    monkeypatch.setattr(jobs, "set_up", fail)
    response = client.post(CONTINUE, {"item": NAME})
    assert response.status_code == 409
    assert re.search(rf'name="after"\s+value="{NAME}"', response.text)
    assert client.post(CONTINUE, {"item": "no\0such"}).status_code == 404


def test_the_course_ends_although_a_program_is_missing(client, settings):
    settings.HELM = ""
    available = [item.name for item in Progress().course.items if item.is_available]
    ArchivedRun.objects.bulk_create(ArchivedRun(lab=name, steps=passed_steps(name)) for name in available)
    page = client.post(CONTINUE, follow=True).text
    assert "end of the course" in page
    assert "install_clients" in page
    assert not Cluster.objects.exists()


def test_giving_up_moves_on_and_further_practice_leads_to_its_topic():
    given_up = Attempt(LabRun(lab="release-never-arrives", steps={"debrief": {}}), worked=1)
    assert Progress([given_up]).next_item().name == "basics-services"
    assert Progress().next_item("connections-refused").name == "basics-services"
    assert Progress().next_item(topics()[-1].core[-1]).name == "basics-pods"


def test_a_demo_leads_to_its_lab_and_counts_after_its_cluster_is_deleted(client):
    url = client.post(CONTINUE, {"item": "demo/rollout"}).url
    assert progress_of(Visitor()).item("demo", "rollout").status == "started"
    assert "course-next" not in client.get(url).text
    DemoRun.objects.update(act=len(script_named("rollout").acts) - 1, known={})
    assert run_at(press_continue(client, url)).lab == "basics-deployments"
    clusters.delete(DemoRun.objects.get().cluster)
    assert progress_of(Visitor()).item("demo", "rollout").is_passed


def test_a_game_day_counts_by_its_objective_and_leads_on(client):
    topic = next(topic for topic in topics() if topic.game_days)
    lab = lab_named(topic.game_days[0])
    url = client.post(CONTINUE, {"item": lab.name}).url
    LabRun.objects.update(step=len(lab.steps) - 1)
    assert run_at(press_continue(client, url)).lab in topic.core
    assert "Objective met" not in client.get("/drills/").text
    ArchivedRun.objects.create(lab=lab.name, steps={lab.experiment.id: {"passed": 1.0}})
    assert "Objective met" in client.get("/drills/").text


@pytest.mark.parametrize(("name", "precedes_task"), [("basics-pods", False), ("basics-namespaces", True)])
def test_the_last_step_before_a_task_starts_the_job_server(client, monkeypatch, name, precedes_task):
    starts = []
    monkeypatch.setattr(runner_jobs, "prepare", lambda: starts.append(name))
    url = client.post(CONTINUE, {"item": name}).url
    client.get(url)
    assert not starts
    LabRun.objects.update(step=len(lab_named(name).steps) - 1)
    client.get(url)
    assert bool(starts) == precedes_task
