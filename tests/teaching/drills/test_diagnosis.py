"""When a run shows the choices and the components, and what its debrief shows."""

import html
import re

import pytest

from core.analysis.readmodel.secrecy import INTERNALS
from core.models import Assignment, AssignmentWork, Course, Enrollment, LabRun
from core.simulator.engine.clock import ManualClock
from core.teaching.drills import jobs
from core.teaching.drills.debrief_focus import fault_presentation
from core.teaching.drills.results import result_of
from core.teaching.drills.session import DrillSession
from core.teaching.drills.verdict import Verdict
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.web.dashboard.application.document import Query, document_of
from tests.support.teaching.labs.drills.runs import NAME, SEED, Learner, learner
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World

__all__ = ["learner"]  # fixtures

pytestmark = pytest.mark.django_db(transaction=True)
CHOICE = "selector matches no Pod"


@pytest.fixture
def passing_check(monkeypatch):
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())


@pytest.mark.usefixtures("passing_check")
def test_choices_follow_the_repair_and_the_result_outlives_the_cluster(learner):
    page = learner.client.get(learner.url).text
    assert CHOICE not in page
    assert "no Pods or Service for them" in page
    assert CHOICE in learner.check()
    learner.diagnose()
    learner.client.delete(f"/api/clusters/{NAME}")
    assert not LabRun.objects.exists()
    assert NAME in learner.client.get("/drills/?status=solved").text.partition('id="drill-list"')[2]


@pytest.mark.usefixtures("passing_check")
def test_reading_the_choices_first_costs_the_repair(learner):
    assert CHOICE in learner.do("abandon")
    learner.do("over")
    assert "you had given up the repair" in learner.check()
    learner.diagnose()
    result = result_of(learner.run)
    assert (result.is_diagnosed, result.is_repaired, result.is_finished) == (True, False, True)


def test_run_of_an_earlier_release_keeps_its_choices(learner):
    run = learner.run
    del run.steps["cause"]["follows_repair"]
    run.save()
    assert CHOICE in learner.column()


@pytest.mark.parametrize(
    ("app", "case", "is_hidden"),
    [("app", "", False), ("app2", "", True), ("app2", "button", False)],
)
def test_wrong_diagnosis_of_a_student_reveals_no_component(learner, app, case, is_hidden):
    run = learner.run
    if case == "button":  # as in a run of an earlier release, whose cluster may allow no other repair
        del run.steps["cause"]["follows_repair"]
        run.save()
    course = Course.objects.create(opened=0)
    AssignmentWork.objects.create(
        classroom=Assignment.objects.create(course=course, lab=NAME, kind="drill"),
        enrollment=Enrollment.objects.create(course=course, name="student"),
        cluster=learner.run.cluster,
        joined=0,
    )
    session = DrillSession(learner.run, learner.drill.lab)
    position = learner.drill.cause.choices(SEED).index(learner.drill.cause.cause)
    session.diagnose(f"{position} service/{learner.values[app]} -n {learner.values['namespace']}")
    assert (INTERNALS in learner.run.fog) == is_hidden


def test_debrief_shows_the_original_output_and_a_repair_that_runs(client):
    learner = Learner(client, "node-stays-silent")
    assert "sed -i" not in learner.column()
    page = learner.do("debrief")
    repair, *path = map(html.unescape, re.findall(r'data-type="([^"]*)"', page))
    assert path == [clue.run for clue in learner.drill.debrief.path]
    cluster = learner.run.cluster
    with VirtualCluster(cluster, cluster.clock_base) as virtual:
        virtual.shell(repair)
        assert "active (running)" in virtual.shell(path[0]).output
    document = client.get(f"{learner.url}post-mortem.md").text
    assert f"```sh\n{repair}\n```" in document
    for text in (page, document):
        assert "Active: activating (auto-restart)" in text


def test_debrief_of_a_task_shows_a_solution(client):
    page = Learner(client, "publish-a-web-server").do("debrief")
    assert 'data-type="kubectl' in page.partition("One way to solve it")[2]


@pytest.mark.parametrize("is_repaired", [False, True])
def test_debrief_opens_on_the_field_that_was_wrong(learner, is_repaired):
    if is_repaired:
        learner.repair()
    subject = "service/{namespace}/{app}".format(**learner.values)
    assert subject not in learner.column()
    page = learner.do("debrief")
    assert 'data-level="application"' in page
    assert f'data-focus="{subject}"' in page
    assert re.findall('data-highlight="(.*)"', page) == [f"{subject}#spec.selector"]


def test_debrief_shows_a_repaired_field_of_a_template_or_a_component(learner):
    learner.do("debrief")
    world = World.__new__(World)
    world._live_in(learner.run.cluster, ManualClock(learner.run.cluster.clock_base))
    choice = "deployment/{app} -n {namespace}".format(**learner.values)
    kubectl(world, f"set env {choice} A=1")
    view = view_of(world)
    shown = fault_presentation(view, choice, learner.drill.lab.beginning.objects, is_repaired=True)
    [card] = (each for each in document_of(view, Query(shown.focus)).cards if each.kind == "Deployment")
    assert [row.id for row in card.rows] == ["spec.template.spec.containers.0.env"]
    panels = {"component/etcd": "etcd/", "component/scheduler": "scheduler/", "node/worker-1": "node/worker-1"}
    for choice, subject in panels.items():
        assert fault_presentation(view, choice, [], is_repaired=False).highlight == (subject,)
