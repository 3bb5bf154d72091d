"""*Apply to all clusters*: the list of faults, the console's log, hidden faults and latecomers."""

import re

import pytest
from django.test import Client

from core.models import Assignment, Cluster, Component, Course, Fault, TimedFault
from core.simulator.engine.injection import timed_faults
from core.teaching.classes.enrollment import roster
from core.teaching.classes.faults.choices import FaultChoice
from core.teaching.drills import jobs
from core.teaching.drills.session import DrillSession
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.labs.step_state import announced_faults
from core.teaching.runs.result import lab_of
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.soak import sweep
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.graded_labs import begun, goals, play, with_goals
from tests.support.teaching.labs.drills.runs import NAME, broken_cluster, learner  # noqa: F401

pytestmark = pytest.mark.django_db(transaction=True)

KILL = "kill node/worker-1"


class Lesson:
    """A class whose current assignment is a lab."""

    def __init__(self, client):
        self.teacher, self.code = client, roster.open_class(lab_named("why-three")).code
        self.base = f"/class/{self.code}/"

    def join(self, number):
        """Return the student's browser and cluster."""
        browser = Client()
        page = browser.post("/join/", {"code": self.code, "name": f"Student {number}"}).url
        return browser, Cluster.objects.get(name=page.split("/")[2])

    def do(self, action="fault", **fields):
        return self.teacher.post(f"{self.base}do/{action}", fields, follow=True).text


@pytest.fixture
def lesson(client):
    return Lesson(client)


@pytest.fixture
def drill(monkeypatch):
    """An assigned drill that a student has opened."""
    monkeypatch.setattr(jobs, "set_up", lambda _: broken_cluster())
    assigned = Assigned(f"drill/{NAME}")
    assigned.url = assigned.open()
    Course.objects.update(current=assigned.number)
    return assigned


def apply(assigned, **fields):
    return assigned.teacher.post(f"{assigned.base}do/fault", fields, follow=True).text


def stopped(cluster):
    return list(Component.objects.filter(cluster=cluster, state="stopped").values_list("target", flat=True))


def log():
    return Course.objects.get().said


def test_staff_can_apply_a_fault_during_a_drill(drill):
    assert "applied to 1 cluster" in apply(drill, verb="kill", target="node/worker-1")
    assert stopped(Cluster.objects.get()) == ["node/worker-1"]
    assert log() == "grace applied “kill node/worker-1” to 1 cluster"


@pytest.mark.parametrize("fields", [{"verb": "kill", "target": "etcd-0"}, {"fault": "kill etcd-0"}])
def test_an_announcement_does_not_reveal_the_internals_of_a_drill(drill, fields):
    apply(drill, **fields)
    assert "<li>etcd-0 was killed</li>" in drill.browser.get(f"{drill.url}step").text
    assert "members" not in drill.browser.get(drill.url.replace("lab/", "timeline.json")).text


def test_a_service_is_found_in_the_namespace_of_each_variant(drill):
    options = drill.teacher.get(f"{drill.base}fault-fields").text
    name = re.findall(r'value="delay service/([^"]+)"', options)[0]
    apply(drill, fault=f"delay service/{name}", duration=60)
    assert re.fullmatch(rf"service/[a-z-]+/{name}", Fault.objects.get(kind="delay", healed=None).target)


def test_the_log_says_what_has_happened(lesson):
    lesson.join(1)
    lesson.do(verb="kill", target="worker-1")
    lesson.join(2)
    lesson.join(3)
    assert "applied to 2 clusters; skipped 1: node/worker-1 is already" in lesson.do(fault=KILL)
    assert log().startswith(f"an instructor applied “{KILL}” to 2 clusters; skipped 1: node/worker-1 is already")
    lesson.do(verb="kill", target="worker-9")
    assert log() == "an instructor could not apply “kill worker-9” to any cluster; skipped 3: the target does not exist"
    assert "applied to 3 clusters" in lesson.do(verb="restart", target="worker-1")


def test_the_log_claims_no_result_after_a_crash(lesson, monkeypatch):
    lesson.join(1)
    monkeypatch.setattr(timed_faults, "schedule", lambda *_: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        lesson.do(fault=KILL)
    assert log() == f"an instructor started to apply “{KILL}”"


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({}, "choose a fault from the list"),
        ({"verb": "boil", "target": "etcd-0"}, "unknown verb"),
        ({"verb": "kill"}, "name the target"),
        ({"verb": "kill", "target": "etcd-0", "is_hidden": "on"}, "cannot be combined"),
        ({"fault": "kill etcd-0", "is_hidden": "on"}, "cannot be hidden"),
        ({"fault": KILL, "latecomers": "7201"}, "at most two hours"),
    ],
)
def test_bad_input_is_not_logged(lesson, fields, message):
    assert message in lesson.do(**fields)
    assert (log(), Assignment.objects.get().faults) == ("", [])


def test_a_latecomer_gets_the_fault_until_the_instructor_withdraws_it(lesson):
    _, first = lesson.join(1)
    console = lesson.do(fault=KILL, duration=120, latecomers=900)
    assert "Pending for latecomers for another" in console
    _, second = lesson.join(2)
    (key,) = set(re.findall(r'name="key"\s+value="(\w+)"', console))
    console = lesson.do("withdraw-fault", key=key)
    assert ("Pending for latecomers" in console, "Active in 2 clusters." in console) == (False, True)
    _, third = lesson.join(3)
    assert [stopped(each) for each in (first, second, third)] == [["node/worker-1"], ["node/worker-1"], []]
    assert "Active in" not in lesson.do("end-fault", key=key)
    assert stopped(first) == stopped(second) == []
    assert "already ended" in lesson.do("end-fault", key=key)


@pytest.mark.parametrize(("latecomers", "later"), [("", 0), (900, 901)])
def test_a_fault_does_not_wait_longer_than_the_instructor_asked(lesson, wall_clock, latecomers, later):
    lesson.do(fault=KILL, latecomers=latecomers)
    wall_clock.advance(later)
    assert stopped(lesson.join(1)[1]) == []


def test_a_fault_never_waits_for_latecomers_in_an_exam(lesson):
    Assignment.objects.update(kind="exam")
    response = lesson.teacher.post(f"{lesson.base}do/fault", {"fault": KILL, "latecomers": 900})
    assert [str(each) for each in response.wsgi_request._messages] == ["in an exam, a fault cannot wait for latecomers"]
    assert Assignment.objects.get().faults == []


@pytest.mark.parametrize("is_hidden", ["", "on"])
@pytest.mark.parametrize(
    ("fault", "message", "state"),
    [(KILL, "was killed", '"stopped"'), ("partition node/worker-1", "partitioned", '"partition"')],
)
def test_a_lab_shows_a_fault_unless_it_is_hidden(lesson, is_hidden, fault, message, state):
    browser, cluster = lesson.join(1)
    assert "applied to 1 cluster" in lesson.do(fault=fault, is_hidden=is_hidden)
    base = f"/clusters/{cluster.name}"
    for path in (f"{base}/lab/step", f"{base}/snapshot.json", f"{base}/timeline.json"):
        assert (message in browser.get(path).text) == (not is_hidden), path
    assert (state in browser.get(f"{base}/snapshot.json").text) == (not is_hidden)


FAULTS = ["kill node/worker-1", "partition node/worker-1", "delay service/{app}", "load service/{app} 200"]


def schedule(cluster, fault, now, duration):
    row = FaultChoice.parse(fault).timed_fault(cluster, "key", now + 1, duration, is_hidden=True)
    timed_faults.schedule(row, lambda _: now)


@pytest.mark.parametrize(
    "fault", sweep([*FAULTS, "kill scheduler", "pause etcd-0"], ["kill node/worker-1", "load service/{app} 200"])
)
def test_a_fault_and_its_end_meet_no_goal_of_a_lab(fault):
    shop = "kubectl create deployment shop --image=nginx --replicas=3", "kubectl expose deployment shop --port=80"
    desk = begun(10, *shop, "run 40s", "open Pull the plug")
    with_goals(desk, "journal.exists(j, j.kind == 'fault')", "history.exists(h, h.resource == 'pods')")
    schedule(desk.on.cluster, fault.format(app="shop"), desk.on.now, 120)
    desk.at.run.refresh_from_db(fields=["has_teacher_faults"])
    for state in (TimedFault.State.ACTIVE, TimedFault.State.ENDED):
        assert goals(play(desk, "run 90s")) == ([False, False], False)
        assert (TimedFault.objects.get().state, announced_faults(desk.at)) == (state, [])
    assert goals(play(desk, "kill node/worker-2", "run 70s"))[0] == [True, True]


@pytest.mark.parametrize(
    "fault",
    sweep([*FAULTS, "kill scheduler", "pause controller-manager"], ["kill node/worker-1", "delay service/{app}"]),
)
def test_a_fault_neither_costs_nor_earns_the_repair_of_a_drill(learner, fault):  # noqa: F811
    run = learner.run
    session = DrillSession(run, lab_of(run))
    with VirtualCluster(run.cluster, run.cluster.clock_base) as cluster:
        schedule(run.cluster, fault.format(app=learner.values["app"]), cluster.now(), 600)
        cluster.run(60)
        assert TimedFault.objects.get().state == TimedFault.State.ACTIVE
        assert session.evaluate(cluster.state()).stage == "now"
        selector = f'{{"spec":{{"selector":{{"tier":"{learner.values["tier"]}"}}}}}}'
        cluster.shell(f"kubectl patch service {learner.values['app']} -n {learner.values['namespace']} -p '{selector}'")
        cluster.run(10)
        assert session.evaluate(cluster.state()).stage == ""
