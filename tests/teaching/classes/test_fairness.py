"""A grade counts what the student did: no corrected guesses, no teacher's faults, no trying every diagnosis."""

from dataclasses import replace

import pytest
from django.core.management import call_command
from django.test import Client

from core.models import Cluster, Component, LabRun
from core.simulator.faults import act
from core.teaching.classes.console import answers
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.clauses import Must
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.exercise_format.steps import Diagnose
from core.teaching.expressions.compiling import Expression
from core.teaching.labs.step_state import announced_faults
from core.teaching.labs.views import column
from core.teaching.runs.report import spreadsheet
from tests.support.soak import in_soak
from tests.support.teaching.classroom.graded_labs import begun, goals, graded, play, with_goals
from tests.support.teaching.classroom.people import student_in

pytestmark = pytest.mark.django_db

GUESS, GUESS_TITLE = "One dies", "What if the leader fails?"  # the id and the title of one step
TASK = "open Kill the leader, and write"
SOLVE = ("kill LEADER", "run 3s", "kubectl create configmap one")


def assert_locked(desk):
    desk.at.go_to(1)
    with pytest.raises(BadAnswer, match="locked"):
        desk.at.answer("waits")


@pytest.mark.parametrize(
    "route", ["back", "over here", "over there", "command line", "/clusters/test/do/reset", "/api/clusters/test/reset"]
)
def test_wrong_guess_stays_wrong(client, route):
    desk = begun(2, "next", "answer lost", "next", *SOLVE)  # no page has looked since
    Cluster.objects.update(clock_base=desk.on.now, paused=True)
    if route.startswith("/"):
        assert client.post(route, content_type="application/json").status_code in (200, 204)
        desk.at.run.refresh_from_db()
    elif route == "command line":
        call_command("cluster", "reset", "test")
        desk.at.run.refresh_from_db()
    elif route != "back":
        desk.at.go_to(1 if route == "over here" else 2)
        desk.at.start_over()
    assert_locked(desk)
    room = student_in(desk.on.cluster, "Zoë").classroom
    assert [row["right"] for row in answers.table(room) if row["step"] == GUESS_TITLE] == [False]
    result = graded(desk)
    assert (result.rows[1].passed, result.rows[1].right) == (True, False)
    assert spreadsheet([("file", result)]).startswith("\ufefffile,")


@pytest.mark.parametrize("lines", [("next", TASK), ("next",)], ids=["skipped", "tried out first"])
def test_guess_cannot_be_made_after_the_fact(lines):
    desk = begun(2, *lines, *SOLVE)
    assert_locked(desk)
    assert graded(desk).rows[1].right is None


def test_poll_locks_guesses_once_it_has_shown_the_answer(client):
    room, ada = roster.open_class(lab_named("why-three")), Client()
    page = ada.post("/join/", {"code": room.code, "name": "Ada"}).headers["Location"]
    ada.post(f"{page}do/on")
    for shown, guess, status in (("guesses", "lost", 302), ("truth", "waits", 400), ("", "waits", 400)):
        client.post(f"/class/{room.code}/do/tell", {"step": GUESS, "shown": shown})
        assert ada.post(f"{page}do/answer", {"answer": guess}).status_code == status
    ada.post(f"{page}do/over")
    assert LabRun.objects.get().steps[GUESS]["given"] == "lost"
    assert "Change answer" not in ada.get(page).content.decode()


def test_teachers_kill_ticks_nothing_and_the_student_can_still_pass():
    desk = begun(2, "next", "answer waits", "next", "push kill LEADER", "run 3s", "kubectl create configmap one")
    assert goals(desk) == ([False, False, True], False)
    assert desk.at.facts() == []
    play(desk, "kill LEADER", "run 5s")  # two are down, one of them by the teacher
    assert goals(desk) == ([True, False, True], False)
    play(desk, "restart A-DEAD-MEMBER", "run 5s", "next")
    assert graded(desk).rows[2].passed


def test_teachers_kill_breaks_no_invariant():
    desk = begun(2, TASK, "kill LEADER", "run 3s", "push kill LEADER", "run 5s")
    assert goals(desk) == ([True, True, False], False)
    play(desk, "restart A-DEAD-MEMBER", "run 5s", "kubectl create configmap one", "next")
    assert graded(desk).rows[2].passed


def test_students_own_mistake_counts_beside_the_teachers_faults():
    desk = begun(2, TASK, "push kill scheduler", "push kill etcd-0", "run 3s", "restart etcd-0", "run 3s")
    assert goals(play(desk, "kill etcd-1", "kill etcd-2", "run 5s"))[1]


def test_teacher_neither_loses_nor_restores_the_quorum_for_the_student():
    desk = begun(2, "kill etcd-0", "run 3s", "open One is left", "push kill etcd-1", "run 5s")
    assert goals(desk)[0] == [False, False]
    play(desk, "restart etcd-1", "run 5s", "kill etcd-1", "run 5s")  # the next step requires this one
    play(desk, "kubectl create configmap two")
    assert goals(desk)[0] == [True, True]
    play(desk, "open Bring one back", "push restart etcd-0", "run 5s")
    assert goals(desk)[0] == [False, False]


def test_teachers_node_fault_ticks_no_goal_about_state():
    desk = begun(10, "push kill node/worker-2", "open Pull the plug", "run 70s")
    assert goals(desk) == ([False, False], False)
    assert goals(play(desk, "kubectl create configmap unrelated"))[0] == [False, False]
    play(desk, "restart node/worker-2", "run 15s", "kill node/worker-2", "run 70s")
    assert goals(desk) == ([True, True], False)
    play(desk, "open Plug it in", "push restart node/worker-2", "run 20s")
    assert goals(desk)[0][:2] == [False, False]


@pytest.mark.parametrize(
    ("fault", "message"),
    [
        ("kill pod/default/{pod}", "are being killed"),
        in_soak("exhaust node/{node} memory", "memory"),
        in_soak("terminate node/{node}", "deleted at the cloud provider"),
    ],
)
def test_teachers_fault_is_announced_and_its_effects_meet_no_goal(fault, message):
    desk = begun(10, "run 30s", "open Pull the plug")
    with_goals(desk, "journal.exists(j, j.kind == 'fault')", "history.exists(h, h.resource == 'pods')")
    pod = desk.on.all("pods", "default")[0]["metadata"]["name"]
    play(desk, f"push {fault.format(pod=pod, node='worker-1')}", "run 150s")
    assert goals(desk)[0] == [False, False]
    (announced,) = announced_faults(desk.at)
    assert message in announced
    assert goals(play(desk, fault.format(pod=pod, node="worker-2"), "run 150s"))[0] == [True, True]


def test_teachers_partition_ticks_nothing():
    desk = begun(3, "open Cut it off", "push partition etcd-0 etcd-1", "push partition etcd-0 etcd-2", "run 5s")
    assert goals(desk)[0][:2] == [False, False]


@pytest.mark.parametrize("route", ["/class/{code}/do/fault", "/clusters/{name}/do/fault"])
def test_teachers_fault_is_announced(client, route):
    room, ada = roster.open_class(lab_named("why-three")), Client()
    page = ada.post("/join/", {"code": room.code, "name": "Ada"}).headers["Location"]
    ada.post(f"{page}do/on")
    ada.post(f"{page}do/on")
    ada.get(page)
    before = ada.get(f"{page}step").headers["ETag"]
    if "{name}" in route:
        client.post(f"/class/{room.code}/runs/{room.students.get().pk}/changes", {"allow": ""})
    client.post(route.format(code=room.code, name=page.split("/")[2]), {"verb": "kill", "target": "etcd-0"})
    text = ada.get(f"{page}step", headers={"If-None-Match": before}).content.decode()
    assert "Your instructor changed your cluster" in text
    assert "<li>etcd-0 was killed" in text
    assert '<li class="passed">' not in text.partition('class="findings"')[2].partition("</li>")[0]


def test_trying_the_list_does_not_pass_a_diagnosis(client):
    page = client.post("/labs/blind-drill/").headers["Location"]
    client.post(f"{page}do/on")
    for _ in range(2):
        broken = Component.objects.get(state="stopped").target
        wrong = client.post(f"{page}do/answer", {"answer": "apiserver"}, follow=True)
        assert "Select Start over to get a new fault" in wrong.content.decode()
        assert client.post(f"{page}do/answer", {"answer": broken}).status_code == 400
        client.post(f"{page}do/over")
    broken = Component.objects.get(state="stopped").target
    client.post(f"{page}do/answer", {"answer": broken})
    assert client.post(page.replace("lab/", "do/fault"), {"verb": "restart", "target": broken}).status_code == 204
    assert "After two wrong diagnoses, you can no longer pass" in client.get(page).content.decode()
    record = LabRun.objects.get().steps[lab_named("blind-drill").steps[1].id]
    assert (record["passed"], record["tries"]) == (None, 3)


def test_second_fault_can_be_passed_and_is_graded():
    desk = begun(12, "next", "answer apiserver")
    desk.at.start_over()
    broken = Component.objects.get(state="stopped").target
    desk.at.answer(broken)
    act(desk.at.run.cluster, "restart", broken, now=lambda _: desk.on.now)
    assert desk.at.judge().standing == "passed"
    assert (graded(desk).rows[1].passed, graded(desk).notes) == (True, ())


def test_new_fault_does_not_follow_from_the_last():
    step = Diagnose(id="", title="", text="", verb="kill", targets=("a", "b"))
    assert len({(step.target(seed), step.target(seed, 1)) for seed in range(40)}) == 4


def test_skipping_to_the_end_does_not_lift_the_fog(client):
    page = client.post("/labs/blind-drill/").headers["Location"]
    for _ in lab_named("blind-drill").steps:
        client.post(f"{page}do/on")
    broken = set(Component.objects.filter(state="stopped").values_list("target", flat=True))
    assert len(broken) == 3
    assert broken <= LabRun.objects.get().fog.keys()


def test_goal_that_is_out_of_reach_advises_starting_over(rf):
    desk = begun(2, TASK)
    goal = Must("One is there.", Expression("false"), Expression("parts.scheduler == 'stopped'"))
    steps = list(desk.lab.steps)
    steps[2] = replace(steps[2], wants=(goal,))
    desk.at.lab = replace(desk.lab, steps=tuple(steps))
    assert "Select Start over" not in column(rf.get("/"), desk.at).content.decode()
    assert "Select Start over" in column(rf.get("/"), play(desk, "kill scheduler").at).content.decode()


def test_finished_lab_is_marked_and_leads_to_the_next(client):
    page = client.post("/labs/why-three/").headers["Location"]
    for _ in lab_named("why-three").steps:
        client.post(f"{page}do/on")
    text = client.get(page).content.decode()
    assert 'name="after" value="why-three"' in text
    assert f"Next: {lab_named('operations-etcd-backup').title}" in text
    assert "Finished" not in client.get("/labs/").content.decode()  # skipping finishes nothing
    run = LabRun.objects.get()
    LabRun.objects.update(steps={title: record | {"passed": 1.0} for title, record in run.steps.items()})
    assert client.get("/labs/").content.decode().count("✓ Finished") == 1
    assert "You have finished this lab" in client.get(page).content.decode()
