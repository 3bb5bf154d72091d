"""Over capacity, the console warns the instructor and new students wait in line. The test moves the wall clock."""

import re

import pytest
from django.test import Client

from core.models import AssignmentWork, Cluster, RoleState, ServerLoad, WaitingStudent
from core.simulator.engine.roles import ROLES
from core.simulator.processes import load_monitor
from core.teaching.classroom import roster, student_views
from core.teaching.labs.loading.registry import lab_named
from core.teaching.labs.runs.activities import LabActivity
from core.web.common.guards.attempts import Tries
from tests.support.wall_clock import stop_wall_clock

pytestmark = pytest.mark.django_db

HTMX = {"HX-Request": "true"}


class Lecture:
    """A class beside ten running clusters that no worker keeps up with."""

    def __init__(self, monkeypatch):
        self.wall = stop_wall_clock()
        monkeypatch.setattr(load_monitor, "page_waits", load_monitor.PageWaits())
        monkeypatch.setattr(LabActivity, "start", start_with_a_bare_row)
        self.room = roster.open_class(lab_named("why-three"))
        self.path = f"/me/assignments/{self.room.pk}/wait"
        clock = dict.fromkeys(("clock_base", "control_plane_until", "nodes_until"), 0) | {
            "clock_anchor": self.wall.time - 9
        }
        clusters = Cluster.objects.bulk_create(Cluster(name=f"other-{number}", **clock) for number in range(10))
        RoleState.objects.bulk_create(RoleState(cluster=clusters[0], role=role) for role in ROLES)

    def run(self, seconds, has_worker=True):
        for _ in range(seconds // 8):
            self.wall.time += 8
            if has_worker:
                RoleState.objects.update(driven_at=self.wall.time)
            load_monitor.take_sample()

    def join(self, name, browser=None, word="", status=303):
        browser = browser or Client()
        response = browser.post("/join/", {"code": self.room.code, "name": name, "word": word})
        assert response.status_code == status
        assert (response["Location"] == self.path) == (status == 303)
        return browser

    def place(self, browser):
        """Poll as the page does. Return 0 if it goes on to the lab."""
        response = browser.get(self.path, headers=HTMX)
        if "HX-Redirect" in response:
            assert response["HX-Redirect"].endswith("/lab/")
            return 0
        return int(re.findall(r'"place">(\d+)<', response.text)[0])

    def warning(self):
        return " ".join(Client().get(f"/class/{self.room.code}/load").text.split())


def start_with_a_bare_row(activity, lab, student, seed, name):
    student.cluster = Cluster.objects.create(name=name, clock_base=0, clock_anchor=0, paused=True)
    student.save()


@pytest.fixture
def lecture(monkeypatch):
    return Lecture(monkeypatch)


def test_the_console_warns_while_clocks_are_slow(lecture):
    lecture.run(48)
    assert lecture.warning() == ""
    lecture.run(8)
    assert "The server is over capacity" in lecture.warning()
    assert "Slow clocks: 10 of 10 running clusters" in lecture.warning()
    Cluster.objects.update(paused=True)
    lecture.run(24)
    assert lecture.warning() == ""


def test_pages_that_wait_for_a_thread_are_an_overload_too(lecture):
    Cluster.objects.update(nodes_until=None)
    lecture.run(16)
    assert not ServerLoad.objects.exists()
    for _ in range(7):
        for seconds in (0, 0, 0, 0, 6):
            load_monitor.page_waits.note(seconds)
        lecture.run(8)
    assert "respond late" in lecture.warning()
    assert "Slow clocks" not in lecture.warning()


def test_an_absent_worker_is_no_overload(lecture):
    lecture.run(80, has_worker=False)
    assert lecture.warning().count("The worker is not running") == 1
    assert "capacity" not in lecture.warning()
    lecture.join("Ada", status=302)


def test_a_new_student_waits_and_keeps_name_and_place(lecture, monkeypatch):
    lecture.run(56)
    ada, bob = lecture.join("Ada"), lecture.join("<b>Bob")
    lecture.join("Ada", ada)  # a double click
    monkeypatch.setattr(student_views, "_tries", Tries(1))
    for _ in range(2):
        page = bob.get(lecture.path)
        assert (page.status_code, page["Retry-After"]) == (202, "2")
        assert "<strong>&lt;b&gt;Bob</strong>" in page.text
        assert (lecture.place(ada), lecture.place(bob)) == (1, 2)
        lecture.run(24)
    assert ada.post(f"/me/assignments/{lecture.room.pk}/open").status_code == 303
    lecture.join("Cy")  # polling has used up no attempt
    assert not AssignmentWork.objects.exclude(cluster=None).exists()


def test_students_get_in_one_at_a_time_in_their_order_of_arrival(lecture):
    lecture.run(56)
    browsers = {name: lecture.join(name) for name in ("Ada", "Bob")}
    lecture.wall.time += 20
    assert not load_monitor.is_overloaded()
    browsers["Cy"] = lecture.join("Cy")  # does not pass those who wait
    admitted = {}
    for second in range(2, 10, 2):
        lecture.wall.time += 2
        for name in reversed(browsers):
            if lecture.place(browsers[name]) == 0:
                admitted.setdefault(name, second)
    assert admitted == {"Ada": 2, "Bob": 4, "Cy": 6}
    lecture.join("Dora", status=302)


def test_a_student_who_has_left_delays_the_others_by_one_turn_and_keeps_the_place(lecture):
    lecture.run(56)
    ada, bob, cy = (lecture.join(name) for name in ("Ada", "Bob", "Cy"))
    lecture.wall.time += 24.5
    assert [lecture.place(bob), lecture.place(cy)] == [0, 2]
    lecture.run(8)  # new strain stops the line
    assert [lecture.place(cy), lecture.place(ada), lecture.place(cy)] == [1, 1, 2]


def test_a_student_with_a_cluster_never_waits(lecture):
    ada = lecture.join("Ada", status=302)
    lecture.run(56)
    lecture.join("Ada", word=AssignmentWork.objects.get().word, status=302)
    assert lecture.place(ada) == 0
    second = lecture.room.course.assignments.create(kind="exam", lab="cka")
    assert ada.get(f"/me/assignments/{second.pk}/wait")["Location"] == "/me/labs/"  # a link starts nothing
    assert ada.post(f"/me/assignments/{second.pk}/open").status_code == 303


def test_the_waiting_page_of_a_removed_student_moves_on(lecture):
    lecture.run(56)
    ada, bob = lecture.join("Ada"), lecture.join("Bob")
    roster.forget(AssignmentWork.objects.get(enrollment__name="Ada").enrollment)
    assert ada.get(lecture.path, headers=HTMX)["HX-Redirect"] == "/me/labs/"
    assert lecture.place(bob) == 1


def test_the_instructor_lets_one_class_in_for_a_while(lecture):
    lecture.run(56)
    ada, other = lecture.join("Ada"), roster.open_class(lab_named("why-three"))
    assert "1 student of this class is waiting" in lecture.warning()
    Client().post(f"/class/{lecture.room.code}/do/admit")
    assert (lecture.place(ada), WaitingStudent.objects.count()) == (0, 0)
    assert "skip the line" in lecture.warning()
    lecture.join("Bob", status=302)
    assert Client().post("/join/", {"code": other.code, "name": "Cy"}).status_code == 303
    lecture.run(608)
    lecture.join("Dora")
