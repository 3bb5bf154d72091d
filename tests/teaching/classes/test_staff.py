"""Owners, co-teachers and assistants, at every route of a class and in its students' clusters."""

import re
from importlib import import_module
from itertools import product

import pytest
from django.apps import apps
from django.contrib import admin
from django.contrib.auth.models import User
from django.test import Client
from django.urls import resolve, reverse

from core.lib.instance.paths import ROOT
from core.models import Assignment, AssignmentWork, Cluster, Course, DrillEvent, Enrollment, EtcdMember, Exam, LabRun
from core.simulator.engine.history import forks
from core.teaching.classes.class_settings import courses
from core.teaching.exams import plans
from core.teaching.exams.activity import ExamActivity
from core.teaching.exercise_format.loading.registry import DRILLS, lab_names
from core.web.common.access.visitor import Visitor
from core.web.common.guards.middleware import is_allowed
from core.web.dashboard.api import paths as api
from core.web.dashboard.routing import SOCKETS
from core.web.dashboard.socket_guard import admitted
from tests.support.hostile.packs import SOUND
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.routes import ROUTES, SAMPLES
from tests.support.teaching.classroom.staff import STAFF, login, shared, staffed, upload
from tests.support.teaching.labs.drills.exams import four_tasks
from tests.support.teaching.labs.drills.runs import NAME
from tests.support.world import World

__all__ = ["four_tasks", "shared"]

pytestmark = pytest.mark.django_db(transaction=True)


def drawable_tasks():
    return {each.name for each in plans.candidates(assignment=Assignment())}


def open_routes(browser, parameter, samples, methods=("GET", "POST")):
    """Return the routes with this parameter that do not refuse the browser."""
    found = set()
    for route, method in product(ROUTES, methods):
        if parameter in str(route.pattern):
            path = reverse(route.name, kwargs={name: samples[name] for name in route.pattern.converters})
            if browser.generic(method, path).status_code != 403:
                found.add((method, route.name))
    return found


def test_every_class_route_checks_the_role():
    work, colleague, assistant, outsider = staffed()
    code = Course.objects.get().code
    samples = {
        "code": f"{code.lower()}-",
        "action_name": "thaw",
        "form": "csv",
        "number": 0,
        "assignment_id": 0,
        "week_id": 0,
    }
    samples["action"] = "pause"
    assert open_routes(outsider, "class/<", samples) == set()
    assert open_routes(login("member", teaches=False), "class/<", samples) == set()
    owners = open_routes(work.teacher, "class/<", samples)
    assert owners - open_routes(colleague, "class/<", samples) == {("POST", "class-staff")}
    assistants = open_routes(assistant, "class/<", samples)
    posts = {name for method, name in assistants if method == "POST"}
    assert posts == {"grade", "help-requests", "week-grade", "written-answers"}
    assert ("GET", "access-words") in owners - assistants
    assert [code in each.get("/class/").text for each in (assistant, outsider)] == [True, False]
    assistant.post(work.page, {"action": "override", "points": "1", "note": "Oral exam"})
    assert AssignmentWork.objects.get().override == 1
    review = assistant.get(f"{work.base}runs/{AssignmentWork.objects.get().pk}/", follow=True).text
    assert "Work of Ada" in review
    assert Enrollment.objects.get().word not in review


def test_clusters_sockets_and_admin_follow_the_class():
    work, colleague, assistant, outsider = staffed()
    for browser in (colleague, assistant, outsider):
        browser.post(f"{work.base}runs/{AssignmentWork.objects.get().pk}/changes", {"allow": ""})
    name = Cluster.objects.get().name
    samples = SAMPLES | dict.fromkeys(("name", "one", "other"), name)
    assert open_routes(outsider, "<cluster:", samples, ["GET"]) == set()
    assert [assistant.get(f"/clusters/{name}/{rest}").status_code for rest in ("", "kubeconfig")] == [200, 403]
    assert name not in outsider.get("/api/clusters").text
    for route in (each for each in SOCKETS if "door" not in each.pattern.converters):
        path = str(route.pattern).replace("<slug:name>", name)
        for browser, expected in ((colleague, True), (assistant, route.name == "feed"), (outsider, False)):
            cookies = {key: each.value for key, each in browser.cookies.items()}
            assert bool(admitted({"path": path, "cookies": cookies})) == expected, path
    for model in filter(admin.site.is_registered, Course._meta.app_config.get_models()):
        if model.__name__ != "ServerLoad":
            assert outsider.get(f"/admin/core/{model._meta.model_name}/").context["cl"].result_count == 0, model
    assert "Ada" in colleague.get("/admin/core/enrollment/").text
    owner = User.objects.get(username="grace").pk
    assert {outsider.post(f"/admin/auth/user/{owner}/{rest}/").status_code for rest in ("password", "delete")} == {403}


def test_earlier_classes_and_servers_without_logins_stay_open(settings):
    outsider, owner = login("outsider"), User.objects.create_superuser("grace")
    Course.objects.create(code="ABCDE", opened=0, teacher=owner)
    assert outsider.get("/class/ABCDE/access-words/").status_code == 200
    settings.IS_SHARED = False
    page = f"/class/{courses.create('New', 'UTC', owner).code}/access-words/"
    assert Client().get(page).status_code == 302
    User.objects.all().delete()
    assert Client().get(page).status_code == 200


def test_reading_the_solution_leaves_the_drill_running():
    work = Assigned(f"drill/{NAME}")
    page = work.open()
    LabRun.objects.get().events.create(kind="command", time=0, revision=1, text="kubectl get typo")
    before = list(LabRun.objects.values("steps", "fog")), DrillEvent.objects.count()
    assert "Work of Ada" in work.teacher.get(page).text
    assert work.teacher.post(f"{page}do/debrief").status_code == 403
    review = work.teacher.get(f"{work.base}runs/{AssignmentWork.objects.get().pk}/review/")
    assert "kube-proxy rejected" in review.text
    assert "kubectl get typo" in review.text
    assert (list(LabRun.objects.values("steps", "fog")), DrillEvent.objects.count()) == before


def test_staff_only_look_at_an_exam(four_tasks):
    work, _, assistant, outsider = staffed("exam/cka")
    page = work.open()
    assert open_routes(outsider, "exam_id", {"exam_id": Exam.objects.get().pk, "number": 1}) == set()
    assert "Work of Ada" in assistant.get(page).text
    work.teacher.post(f"{page}tasks/2")
    work.teacher.post(f"{page}end")
    assert work.teacher.post(f"{page}tasks/1/flag", {"flagged": "true"}).status_code == 403
    assert (Cluster.objects.count(), Exam.objects.get().ended) == (1, None)


def test_an_upload_belongs_to_its_staff():
    owner, colleague = login("grace"), login("colleague")
    unrelated = {path.replace("mine", "other"): text for path, text in SOUND.items()}
    assert upload(owner, SOUND).status_code == 302
    assert "belongs to another instructor" in upload(colleague, unrelated).text
    assert "would delete mine" in upload(owner, unrelated).text
    colleague.post("/own-labs/", {"remove": "mine"})
    assert "mine" in lab_names()
    assert ["/labs/mine/" in each.get("/labs/").text for each in (owner, colleague)] == [True, False]
    assert open_routes(colleague, "<slug:pack>", {"pack": "mine"}) == set()
    assert colleague.post("/labs/mine/").status_code == colleague.post("/class/", {"lab": "mine"}).status_code == 404
    owner.post("/class/", {"lab": "mine"})
    assert Client().post("/join/", {"code": Course.objects.get().code, "name": "Ada"}).url.endswith("/lab/")
    assert "are saved" in owner.post("/own-labs/mine/staff/", STAFF, follow=True).text
    assert upload(colleague, SOUND).status_code == 302


def test_a_private_drill_is_in_no_list_and_no_exam():
    owner, member = login("grace"), login("member", teaches=False)
    files = {f"unseen/{path.name}": path.read_text() for path in next(DRILLS.glob(f"*{NAME}")).iterdir()}
    assert upload(owner, files).status_code == 302
    assert member.post("/drills/unseen/").status_code == 404
    assert "/unseen/" not in member.get("/drills/").text
    assert "unseen" not in {*drawable_tasks(), *(folder.name for folder in ExamActivity().sources("cka"))}
    owner.post("/own-labs/mine/staff/", {"role-grace": "owner"})
    assert member.get("/drills/unseen/").status_code == 200
    assert "unseen" not in drawable_tasks()


def test_the_error_for_an_unknown_lab_names_no_private_lab():
    upload(login("grace"), SOUND)
    listed = login("member", teaches=False).post("/labs/typo/").text.partition("available labs: ")[2].split(", ")
    assert ("why-three" in listed, "mine" in listed) == (True, False)


def test_forks_of_an_earlier_release_join_their_class():
    _, colleague, _, outsider = staffed()
    forks.fork(forks.fork(Cluster.objects.get(), "first-copy"), "second-copy")
    Cluster.forked_in.through.objects.all().delete()
    assert outsider.get("/clusters/second-copy/").status_code == 200
    (path,) = (ROOT / "core/migrations").glob("*_classes_of_forks.py")
    import_module(f"core.migrations.{path.stem}").restrict_forks(apps, None)
    assert [each.get("/clusters/second-copy/").status_code for each in (colleague, outsider)] == [200, 403]


def test_forks_of_a_students_cluster_stay_within_the_staff():
    work, colleague, _, outsider = staffed()
    original = Cluster.objects.get().name
    for source, name in ((original, "first-copy"), ("first-copy", "second-copy")):
        assert (
            work.teacher.post(reverse(api.FORK, args=[source]), {"name": name}, "application/json").status_code == 201
        )
        assert work.teacher.delete(f"/api/clusters/{source}").status_code == 200
        assert [each.get(f"/clusters/{name}/").status_code for each in (colleague, outsider)] == [200, 403]
        assert name not in outsider.get("/api/clusters").text


@pytest.mark.parametrize("is_shared", [True, False])
def test_an_instructor_chooses_to_change_a_students_cluster(settings, is_shared):
    settings.IS_SHARED = is_shared
    work = Assigned("lab/why-three")
    page, name = work.open(), Cluster.objects.get().name
    if not is_shared:
        User.objects.all().delete()
    teacher, run = work.teacher if is_shared else Client(), f"{work.base}runs/{AssignmentWork.objects.get().pk}/"

    def abilities(target):
        cookies = {key: each.value for key, each in teacher.cookies.items()}
        teacher.post(
            reverse("do-fault", args=[name]), {"verb": "kill", "target": target}, headers={"HX-Request": "true"}
        )
        return {
            EtcdMember.objects.get(name=target).state != "running",
            admitted({"path": f"/ws/clusters/{name}/workstation/", "cookies": cookies}) is not None,
            "work" in teacher.get(page).context["may"],
        }

    assert abilities("etcd-0") == {False}
    assert teacher.post(f"{run}changes", {"allow": "", "cluster": name}).url == page
    assert abilities("etcd-0") == {True}
    teacher.get(run)
    assert abilities("etcd-1") == {False}
    teacher.post(f"{work.base}do/fault", {"verb": "kill", "target": "etcd-1"})
    teacher.post(reverse(api.FAULTS, args=[name]), {"verb": "kill", "target": "etcd-2"}, "application/json")
    assert not EtcdMember.objects.filter(state="running")


def test_an_assistant_is_offered_nothing_that_is_refused():
    work, _, assistant, _ = staffed()
    work.do("on")
    work.do("answer", "1")
    Course.objects.get().own_polls.create(question="Why?", choices=["a", "b"])
    visitor, student = Visitor(User.objects.get(username="assistant")), AssignmentWork.objects.get()
    tabs = ("", "load", "assignments/", "students/", "gradebook/", "staff/", f"runs/{student.pk}/review/")
    refused = set()
    for page in ("/", work.page, f"/clusters/{student.cluster.name}/", *(work.base + tab for tab in tabs)):
        for attribute, path in re.findall(r'(href|action)="(/(?:class|clusters)/[^"?#]*)', assistant.get(page).text):
            if not is_allowed(visitor, resolve(path), "GET" if attribute == "href" else "POST"):
                refused.add((page, path))
    assert refused == set()


@pytest.mark.parametrize("is_private", [True, False])
def test_forks_keep_their_teachers_when_the_class_is_deleted(is_private):
    work, colleague, _, outsider = staffed()
    Course.objects.update(is_private=is_private)
    first = forks.fork(Cluster.objects.get(), "first-copy")
    courses.delete(Course.objects.get())
    forks.fork(first, "second-copy")
    for browser, may_open in ((work.teacher, True), (colleague, True), (outsider, not is_private)):
        for name in ("first-copy", "second-copy"):
            assert browser.get(f"/clusters/{name}/").status_code == (200 if may_open else 403)
            assert (name in browser.get("/api/clusters").text) == may_open
            assert (name in browser.get("/admin/core/cluster/").text) == may_open


@pytest.mark.parametrize("url", ["/clusters/typo/", "/api/clusters/typo/status", "/admin/core/clusterobject/"])
def test_lists_of_names_omit_private_forks(url):
    *_, outsider = staffed()
    forks.fork(Cluster.objects.get(), "private-copy")
    World("open-one")
    World("open-two")
    pages = [outsider.get(url).text]
    courses.delete(Course.objects.get())
    pages.append(outsider.get(url).text)
    assert [("open-one" in page, "private-copy" in page) for page in pages] == [(True, False)] * 2


def test_admin_protects_the_login_of_a_former_teacher_who_has_private_forks():
    *_, outsider = staffed()
    forks.fork(Cluster.objects.get(), "private-copy")
    courses.delete(Course.objects.get())
    User.objects.filter(username="grace").update(is_staff=False)
    assert outsider.get(f"/admin/auth/user/{User.objects.get(username='grace').pk}/delete/").status_code == 403


def test_a_fork_fails_whole_if_the_class_is_deleted_meanwhile(monkeypatch):
    staffed()
    original = Cluster.objects.get()
    checkpoint = forks.take(original)
    monkeypatch.setattr(forks, "take", lambda _: courses.delete(Course.objects.get()) or checkpoint)
    with pytest.raises(Cluster.DoesNotExist):
        forks.fork(original, "private-copy")
    assert not Cluster.objects.exists()


def test_removing_an_assigned_upload_warns_and_names_only_the_readers_classes():
    owner = login("grace")
    upload(owner, SOUND)
    assert "Remove anyway" not in owner.get("/own-labs/").text
    owner.post("/class/", {"lab": "mine"})
    Course.objects.update(name="Cloud")
    private = courses.create("Private", "UTC", User.objects.create_user("colleague"))
    Course.objects.filter(pk=private.pk).update(is_private=True)
    private.assignments.create(kind="exam", lab="cka", exam_tasks=["mine"])
    private.assignments.create(kind="lab", lab="why-three")
    page = owner.get("/own-labs/").text
    assert "2 assignments use this upload" in page
    assert ("Remove anyway" in page, "Cloud" in page, "Private" in page) == (True, True, False)
