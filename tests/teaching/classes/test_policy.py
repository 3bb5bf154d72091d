"""The policy of a lab assignment, its edition, and an instructor's changes to its grades."""

import shutil
import time

import pytest
from django.contrib.auth.models import User
from django.urls import reverse

from core.journal.actors import STUDENT
from core.lib.instance.progress import Progress
from core.lib.kube.requests import Request
from core.models import ArchivedRun, Assignment, AssignmentWork, Cluster, GradeChange, LabRun, UpgradeStep
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.faults import act
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.grading import scores
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.registry import editions_folder
from core.teaching.labs.views import session_of
from core.teaching.upgrade import pinned_exercises
from core.terminal.kubectl.client import Client
from tests.support.teaching.classroom.assignments import GOAL, QUESTION, Assigned, folder, in_hours
from tests.support.teaching.labs.custom_lab import home, write_lab

__all__ = ["folder", "home"]

pytestmark = pytest.mark.django_db(transaction=True)


def test_trying_every_answer_earns_nothing_also_in_parallel():
    work = Assigned(answer_attempts=2)
    work.open()
    assert "Attempt 2 of 2" in work.do("answer", "kubelet")
    parallel = session_of(Cluster.objects.get())
    work.do("answer", "scheduler")
    parallel.answer("etcd")
    work.do("over")
    assert "used all your attempts" in work.do("answer", "etcd")
    assert AssignmentWork.objects.get().points == 0


def test_the_list_of_assignments_marks_a_newer_edition(home):
    work = Assigned(in_week="on", due=in_hours(1))
    assert "newer edition" not in work.teacher.get(f"{work.base}assignments/").text
    write_lab(home, QUESTION)
    assert "newer edition" in work.teacher.get(f"{work.base}assignments/").text
    work.configure("regrade")
    assert "newer edition" not in work.teacher.get(f"{work.base}assignments/").text


def test_assignment_keeps_its_edition_until_a_regrade(home, folder):
    work = Assigned()
    shutil.rmtree(folder)
    work.open()
    write_lab(home, QUESTION.replace("5", "20") + GOAL)
    work.do("answer", "etcd")
    work.configure("collect")
    assert work.exported() == ("5", "7", "handed in")
    assert "The files have changed" in work.configure("")
    assert "5/7 → 20/22" in work.configure("regrade")
    assert "of 20" in work.do("hint")

    clusters.delete(Cluster.objects.get())
    write_lab(home, QUESTION.replace("5", "1") + GOAL)
    work.configure("regrade")
    assert work.exported() == ("1", "3", "handed in")
    used = [Assignment.objects.get().edition]
    editions.delete_unused(used, time.time() + 2 * editions.GRACE)
    assert [path.name for path in editions_folder().iterdir()] == used


def test_assignment_of_an_earlier_release_is_pinned(folder):
    work = Assigned()
    work.open()
    for model in (Assignment, LabRun):
        model.objects.update(edition="")
    pinned_exercises.run(UpgradeStep(data={"assignments": [work.number]}), Progress(print))
    shutil.rmtree(folder)
    assert "Correct." in work.do("answer", "etcd")


def test_host_without_the_copy_unpacks_it_from_the_database(folder):
    work = Assigned()
    shutil.rmtree(folder)
    shutil.rmtree(editions_folder())
    work.open()
    assert "Correct." in work.do("answer", "etcd")


def test_closing_makes_the_grade_final_unless_there_is_an_extension():
    work = Assigned(closes=in_hours(-1))
    assert "assignment is closed" in work.open()
    work.configure(closes=in_hours(1))
    work.open()
    work.do("answer", "etcd")
    work.configure(closes=in_hours(-1))
    assert "assignment is closed" in work.do("answer", "kubelet")
    work.do("on")
    act(Cluster.objects.get(), "kill", "scheduler", by=STUDENT, now=WallClock().now)
    assert "assignment is closed" in work.do("hint")
    work.configure("regrade")
    assert work.exported() == ("5", "7", "handed in")
    work.change("extend", due=in_hours(1))
    work.do("hint")
    assert work.exported()[0] == "7"


def test_ending_the_class_closes_only_work_with_a_deadline():
    work = Assigned(due=in_hours(-1))
    courses.close(Assignment.objects.get().course)
    assert "assignment is closed" in work.open()
    work.configure()
    work.open()
    assert "Correct." in work.do("answer", "etcd")


def test_granted_attempt_returns_the_work_to_the_to_do_list():
    work = Assigned()
    work.open()
    work.browser.post(reverse("hand-in-assignment", args=[work.number]))
    assert "To do" not in work.browser.get("/me/labs/").text
    work.change("attempt")
    assert "<details open>" in work.browser.get("/me/labs/").text.partition("To do")[2]


def test_granted_attempt_starts_once_with_a_new_seed_and_keeps_the_best_result(settings):
    settings.IS_SHARED = True
    work = Assigned()
    work.open()
    work.do("answer", "etcd")
    first = Cluster.objects.get()
    assert work.browser.get(f"/api/clusters/{first.name}").json()["seed"] is None
    assert "no attempts left" in work.open(after=1)
    work.change("attempt")
    work.change("attempt")
    assert "Start another attempt" in work.browser.get("/me/labs/").text
    assert work.open(after=1) == work.open(after=1)
    assert Cluster.objects.get().seed != first.seed
    assert "no attempts left" in work.open(after=2)
    work.configure("regrade")
    assert work.exported()[0] == "5"
    roster.forget(AssignmentWork.objects.get().enrollment)
    assert (ArchivedRun.objects.count(), GradeChange.objects.count()) == (0, 0)


def test_manual_grade_and_excuse_reach_the_export_and_the_history(settings):
    settings.IS_SHARED = True
    work = Assigned()
    for _ in range(2):
        assert "&lt;b&gt;oral" in work.change("override", points="3,5", note="<b>oral")
    for bad in ("8", "-1", "nan", "inf", "good"):
        assert "are saved" not in work.change("override", points=bad)
    assert work.browser.post(work.page, {"action": "override", "points": "7"}).status_code != 200
    assert list(GradeChange.objects.values_list("author", "detail")) == [("grace", "– → 3.5")]
    assert "Points: 3.5 of 7" in work.browser.get("/me/labs/").text
    work.open()
    work.do("answer", "etcd")
    scores.collect(Assignment.objects.get())
    assert work.exported() == ("3.5", "7", "graded manually")
    work.change("excuse")
    assert work.exported() == ("", "0", "excused")
    work.change("include")
    work.change("override")
    assert work.exported() == ("5", "7", "handed in")


def test_invalid_policy_is_refused():
    work = Assigned()
    assert "must not be before" in work.configure(due=in_hours(2), closes=in_hours(1))
    assert "from 1 to 100" in work.configure(attempts=0)
    assert "from 1 to 100" in work.configure(answer_attempts=10**9)


def test_finished_lab_outlives_its_cluster_in_private_practice(client, home):
    write_lab(home, QUESTION)
    client.post(reverse("begin-lab", args=["mine"]))
    session_of(Cluster.objects.get()).answer("etcd")
    clusters.delete(Cluster.objects.get())
    assert client.get("/labs/").context["progress"].tally.passed == 1
    client.force_login(User.objects.create_user("bob"))
    assert client.get("/labs/").context["progress"].tally.passed == 0


@pytest.mark.parametrize("has_deadline", [True, False])
def test_student_downloads_no_seed_while_it_is_worth_points(home, has_deadline):
    diagnosis = "---\nkind: diagnose\ntitle: Find it\nverb: kill\ntargets: [scheduler]\n---\n"
    write_lab(home, QUESTION if has_deadline else diagnosis)
    work = Assigned(due=in_hours(1) if has_deadline else "")
    page, name = work.open(), Cluster.objects.get().name
    urls = [f"{page}hand-in", f"/clusters/{name}/file", f"/api/clusters/{name}/file"]
    assert [work.browser.get(url).status_code for url in urls] == [409] * 3
    assert urls[0] not in work.browser.get(page).text
    assert urls[1] not in work.browser.get(reverse("inspect", args=[name, "moments"])).text
    assert work.teacher.get(urls[1]).status_code == 200
    if has_deadline:
        assert urls[0] in work.do("answer", "etcd")
    else:
        courses.close(Assignment.objects.get().course)
    assert [work.browser.get(url).status_code for url in urls] == [200] * 3


def test_only_the_students_own_visit_stores_a_pass():
    work = Assigned()
    page = work.open()
    work.do("on")
    act(Cluster.objects.get(), "kill", "scheduler", by=STUDENT, now=WallClock().now)
    before = LabRun.objects.values().get()
    for path in ("", "step", "hand-in"):
        assert work.teacher.get(page + path).status_code == 200
    assert LabRun.objects.values().get() == before
    work.browser.get(f"{page}step")
    assert AssignmentWork.objects.get().points == 2


def test_assigned_lab_does_not_show_the_expected_answer(home):
    goal = "objects.configmaps.exists(c, c.metadata.name == 'walrus' && c.data.a == 'b')"
    write_lab(home, GOAL.replace("parts.scheduler == 'stopped'", goal))
    work = Assigned()
    practice = work.teacher.post(reverse("begin-lab", args=["mine"]), follow=True).request["PATH_INFO"]
    assigned = work.open()
    work.browser.get(assigned)
    for cluster in Cluster.objects.all():  # a reason appears only after an action
        body = {"metadata": {"name": "walrus"}, "data": {"a": "c"}}
        Client.of(cluster, STUDENT).send(Request("create", "configmaps", "default", body=body))
    assert "walrus" in work.teacher.get(practice).text
    page = work.browser.get(assigned).text
    assert "It is down." in page
    assert "walrus" not in page
