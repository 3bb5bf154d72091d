"""An instructor's clusters, exams and uploads are closed to every other instructor."""

import re
from itertools import product

import pytest
from django.contrib import admin
from django.contrib.auth.models import User
from django.core.management import call_command
from django.urls import reverse

from core.models import Cluster, Course, Exam, LabRun
from core.simulator.engine.history import forks
from core.teaching.drills import jobs
from core.teaching.exercise_format.loading.registry import DRILLS
from core.web.common.guards.permissions import CLUSTERS
from core.web.dashboard.api import paths as api
from core.web.dashboard.routing import SOCKETS
from core.web.dashboard.socket_guard import admitted
from tests.support.hostile.packs import SOUND
from tests.support.teaching.classroom.routes import ROUTES, SAMPLES
from tests.support.teaching.classroom.staff import STAFF, login, shared, staffed, upload
from tests.support.teaching.labs.drills.exams import Candidate, four_tasks
from tests.support.teaching.labs.drills.runs import NAME, broken_cluster
from tests.support.world import World

__all__ = ["four_tasks", "shared"]

pytestmark = pytest.mark.django_db(transaction=True)

TITLE = "Final exam question"
PRIVATE = re.compile(f"unseen|{TITLE}|{TITLE.lower()}")


def upload_task(browser):
    """Upload the task `unseen` and the lab `unseen-lab`."""
    files = {f"unseen/{path.name}": path.read_text() for path in next(DRILLS.glob(f"*{NAME}")).iterdir()}
    files |= {path.replace("01-mine", "unseen-lab"): text for path, text in SOUND.items()}
    for path in ("unseen/lab.yaml", "unseen-lab/lab.yaml"):
        files[path], count = re.subn(r"(?m)^title: .*", f"title: {TITLE}", files[path])
        assert count == 1
    files.pop("unseen/de.po")
    assert upload(browser, files).status_code == 302


def path_of(route, values):
    """Return the route's path, with a sample for each parameter that `values` lacks."""

    def value(match):
        return str((SAMPLES | values).get(match[2], 1 if match[1] == "int:" else "x"))

    return "/" + re.sub(r"<(\w+:)?(\w+)>", value, str(route.pattern))


def opens(browser, name):
    """Return whether the browser gets the dashboard. The lists must agree."""
    is_open = browser.get(f"/clusters/{name}/").status_code == 200
    assert (name in [each["name"] for each in browser.get("/api/clusters").json()["clusters"]]) == is_open
    return is_open


def test_no_route_gives_an_unrelated_instructor_anything(four_tasks):
    owner, outsider = login("grace"), login("outsider")
    upload_task(owner)
    name = owner.post("/drills/unseen/").url.split("/")[2]
    lab = owner.post("/labs/unseen-lab/").url.split("/")[2]
    assert owner.post(reverse(api.FORK, args=[lab]), {"name": "unseen-fork"}, "application/json").status_code == 201
    Candidate(owner).open(1)
    assert PRIVATE.search(owner.get("/").text)
    private = set(Cluster.names())
    outsider.post("/class/", {"lab": "why-three"})
    outsider.post("/api/clusters", {"name": "own", "workers": 1}, "application/json")
    course = Course.objects.get()
    values = dict.fromkeys(("lab", "drill", "script"), "unseen") | {"pack": "mine", "exam_id": Exam.objects.get().pk}
    values |= {"code": course.code, "assignment_id": course.assignments.get().pk}

    for route in (each for each in ROUTES if each.name != "logout"):
        parameters = set(route.pattern.converters)
        if parameters & {*CLUSTERS, "pack", "exam_id", "drill"}:
            pairs = [(name, "own"), ("own", name)] if "one" in parameters else [(name, name)]
            for (one, other), method in product(pairs, ("GET", "POST", "PUT", "PATCH", "DELETE")):
                path = path_of(route, values | {"name": name, "one": one, "other": other})
                response = outsider.generic(method, path)
                is_import = (route.name, method) == (api.FILE, "POST")  # creates a cluster, but the name is taken
                assert response.status_code in ((409,) if is_import else (403, 404, 405)), (method, path)
                assert TITLE not in response.text, (method, path)
        else:
            path = path_of(route, values | {"lab": "unseen-lab"})
            text = outsider.get(path, follow=True).text
            assert TITLE not in text, path
            assert "unseen" in path or not PRIVATE.search(text), path
    for path in ("/clusters/typo/", "/api/clusters/typo", "/clusters/own/"):
        assert not PRIVATE.search(outsider.get(path).text), path

    for route, browser in product(SOCKETS, (owner, outsider)):
        cookies = {key: each.value for key, each in browser.cookies.items()}
        is_admitted = admitted({"path": path_of(route, {"name": name}), "cookies": cookies}) is not None
        assert is_admitted == (browser is owner and "door" not in route.pattern.converters), route.name
    assert private < set(Cluster.names())
    assert Exam.objects.get().ended is None


def test_admin_has_no_row_of_another_instructor(four_tasks):
    owner, outsider = login("grace"), login("outsider")
    Candidate(owner).open(1)

    def tables_with_rows(browser):
        names = [each._meta.model_name for each in filter(admin.site.is_registered, Exam._meta.app_config.get_models())]
        return {name for name in names if browser.get(f"/admin/core/{name}/").context["cl"].result_count}

    assert {"cluster", "clusterobject", "labrun", "exam", "examtask"} <= tables_with_rows(owner)
    assert tables_with_rows(outsider) <= {"serverload"}


def test_a_member_sees_no_name_of_an_instructors_cluster():
    login("grace").post("/labs/why-three/")
    login("bob", teaches=False).post("/api/clusters", {"name": "of-bob", "workers": 1}, "application/json")
    assert login("ada", teaches=False).get("/").context["others"] == [("of-bob", "bob")]


def test_the_staff_of_a_class_gets_no_cluster_of_its_owner():
    work, colleague, assistant, _ = staffed()
    name = work.teacher.post("/labs/why-three/").url.split("/")[2]
    assert [opens(each, name) for each in (work.teacher, colleague, assistant)] == [True, False, False]


def test_every_instructor_opens_a_cluster_without_an_owner():
    World("from-a-command")
    assert [opens(login(name), "from-a-command") for name in ("grace", "outsider")] == [True, True]


def test_a_fork_from_the_command_line_keeps_its_owner():
    owner, outsider = login("grace"), login("outsider")
    owner.post("/labs/why-three/")
    forks.fork(Cluster.objects.get(), "copy")
    assert [opens(each, "copy") for each in (owner, outsider)] == [True, False]


def test_a_private_task_from_the_command_line_stays_within_the_staff_of_its_upload(monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    owner, colleague, assistant, outsider = map(login, ("grace", "colleague", "assistant", "outsider"))
    upload_task(owner)
    owner.post("/own-labs/mine/staff/", STAFF)
    call_command("drill", "start", "unseen")
    name = LabRun.objects.get().cluster.name
    assert [opens(each, name) for each in (owner, colleague, assistant, outsider)] == [True, True, True, False]


def test_an_instructor_who_becomes_a_member_keeps_the_clusters_private():
    owner, outsider = login("grace"), login("outsider")
    name = owner.post("/labs/why-three/").url.split("/")[2]
    call_command("member", "grace")
    owner.force_login(User.objects.get(username="grace"))
    assert [opens(each, name) for each in (owner, outsider)] == [True, False]
