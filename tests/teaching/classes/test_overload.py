"""Over capacity, the console warns the instructor and new students wait in line. The test moves the wall clock."""

import re
from collections import deque

import pytest
from django.test import Client

from core.lib.instance.waits import Waits
from core.models import AssignmentWork, Cluster, Enrollment, Exam, GradeChange, RoleState, ServerLoad, WaitingStudent
from core.simulator.engine import capacity
from core.simulator.engine.capacity import Sample
from core.simulator.engine.lifecycle import suspension
from core.simulator.processes import load_monitor, sizing
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.grading.grades import Work, grade_of
from core.teaching.classes.student_work import student_views
from core.teaching.classes.submissions import closing
from core.teaching.classes.waiting_line import waiting
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.activities import LabActivity
from core.teaching.runs.policy import policy_of
from core.web.common.guards.attempts import Tries
from tests.support.wall_clock import stop_wall_clock

pytestmark = pytest.mark.django_db

HTMX = {"HX-Request": "true"}


class Lecture:
    """A class beside ten running clusters that no worker keeps up with."""

    def __init__(self, monkeypatch):
        self.wall = stop_wall_clock()
        for name in ("page_waits", "lock_waits", "loop_waits"):
            monkeypatch.setattr(load_monitor, name, Waits())
        monkeypatch.setattr(load_monitor, "_samples", deque([Sample(10, 10)] * 4))  # the next one confirms strain
        monkeypatch.setattr(waiting, "CORES", 2)
        monkeypatch.setattr(capacity, "RATE", 0.75)  # each of the first turns then falls in its own poll
        monkeypatch.setattr(LabActivity, "start", start_with_a_bare_row)
        self.room = roster.open_class(lab_named("why-three"))
        self.path = f"/me/assignments/{self.room.pk}/wait"
        clock = dict.fromkeys(("clock_base", "worker_until"), 0) | {"clock_anchor": self.wall.time - 9}
        clusters = Cluster.objects.bulk_create(Cluster(name=f"other-{number}", **clock) for number in range(10))
        RoleState.objects.create(cluster=clusters[0])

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


@pytest.mark.parametrize("waits", ["page_waits", "lock_waits", "loop_waits"])
def test_waits_in_a_web_process_are_an_overload_too(lecture, waits):
    Cluster.objects.update(worker_until=None)
    lecture.run(16)
    assert not ServerLoad.objects.exists()
    for _ in range(7):
        for seconds in (0, 0, 0, 0, 6):
            load_monitor.page_waits.note(0)
            getattr(load_monitor, waits).note(seconds)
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
        assert (page.status_code, page["Retry-After"]) == (202, "20")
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
    for second in range(2, 12, 2):
        lecture.wall.time += 2
        for name in reversed(browsers):
            if lecture.place(browsers[name]) == 0:
                admitted.setdefault(name, second)
    assert admitted == {"Ada": 6, "Bob": 8, "Cy": 10}
    lecture.wall.time += 1
    lecture.join("Dora", status=302)


def test_a_student_who_has_left_delays_the_others_by_one_turn_and_keeps_the_place(lecture):
    lecture.run(56)
    ada, bob, cy = (lecture.join(name) for name in ("Ada", "Bob", "Cy"))
    lecture.wall.time += 28
    assert [lecture.place(bob), lecture.place(cy)] == [0, 2]
    lecture.run(128)  # new strain stops the line
    assert [lecture.place(cy), lecture.place(ada), lecture.place(cy)] == [1, 1, 2]


def test_a_student_with_a_cluster_never_waits(lecture):
    ada = lecture.join("Ada", status=302)
    lecture.run(56)
    lecture.join("Ada", word=AssignmentWork.objects.get().word, status=302)
    assert lecture.place(ada) == 0
    second = lecture.room.course.assignments.create(kind="exam", lab="cka", assigned=lecture.wall.time)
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


def test_three_strained_samples_stop_admission(lecture):
    load_monitor._samples.clear()
    lecture.run(16)
    lecture.join("Ada", status=302)
    lecture.run(8)
    lecture.join("Bob")


def test_a_background_tab_keeps_its_place_and_polls_rarely_write(lecture, django_assert_max_num_queries):
    lecture.run(56)
    ada, bob = lecture.join("Ada"), lecture.join("Bob")
    lecture.run(56)
    with django_assert_max_num_queries(40) as queries:
        lecture.place(ada)
    assert {query["sql"].split()[0] for query in queries} == {"SELECT"}
    for _ in range(4):
        lecture.run(64)
        assert (lecture.place(bob), lecture.place(ada)) == (2, 1)


def test_a_suspended_cluster_resumes_in_its_turn(lecture, monkeypatch):
    ada, own = lecture.join("Ada", status=302), Cluster.objects.exclude(student=None)
    monkeypatch.setattr(suspension, "touch", lambda cluster: own.update(asleep=None))
    own.update(asleep=lecture.wall.time)
    lecture.run(56)
    assert ada.get(f"/clusters/{own.get().name}/lab/")["Location"] == lecture.path
    lecture.join("Ada", ada)
    assert own.get().asleep
    lecture.wall.time += 30
    assert (lecture.place(ada), own.get().asleep) == (0, None)


def test_a_student_at_work_opens_the_next_assignment_at_once(lecture):
    ada = lecture.join("Ada", status=302)
    Cluster.objects.update(touched=lecture.wall.time)
    lecture.run(56)
    second = lecture.room.course.assignments.create(lab="services")
    assert ada.post(f"/me/assignments/{second.pk}/open")["Location"].endswith("/lab/")


def wait_for(lecture, seconds, **fields):
    """Open a new assignment under strain, and poll again after `seconds`."""
    lecture.run(56)
    dates = {name: lecture.wall.time + fields[name] for name in ("due", "closes") if name in fields}
    assignment = lecture.room.course.assignments.create(**fields | dates)
    ada = lecture.join("Ada", status=302)
    Enrollment.objects.update(unapproved_since=None)
    path = ada.post(f"/me/assignments/{assignment.pk}/open")["Location"]
    lecture.wall.time += seconds
    ada.get(path)
    return assignment.students.get()


@pytest.mark.parametrize("left", [60, 1800])
def test_waiting_costs_no_time_in_an_exam_that_closes(lecture, left):
    wait_for(lecture, 120, kind="exam", lab="cka", closes=left - 60)
    assert Exam.objects.get().seconds_left(lecture.wall.time) == left
    assert GradeChange.objects.get().action == GradeChange.Action.WAIT


def test_a_due_date_that_passes_during_the_wait_moves(lecture):
    work = wait_for(lecture, 100, lab="services", due=0, closes=3600)
    assert grade_of(Work.of(work), work.classroom.due, 0).due == work.classroom.due + 120
    assert work.extension is None  # a week passes an extension on to its new exercises


@pytest.mark.parametrize(("kind", "lab", "due"), [("exam", "cka", 600), ("lab", "services", -86_400)])
def test_a_wait_forgives_no_more_lateness_than_its_length(lecture, kind, lab, due):
    work = wait_for(lecture, 120, kind=kind, lab=lab, due=due, closes=1800)
    assert grade_of(Work.of(work), work.classroom.due, 0).due == work.classroom.due + 120
    assert policy_of(work).closes == work.classroom.closes + 60 + 120


def test_ending_the_class_closes_the_work_of_a_student_who_waited(lecture):
    work = wait_for(lecture, 100, lab="services", closes=1800)
    courses.close(work.classroom.course)
    assert policy_of(work).is_closed(lecture.wall.time)


def test_work_that_closed_during_the_wait_is_frozen_again(lecture):
    work = wait_for(lecture, 100, lab="services", closes=0)
    AssignmentWork.objects.update(frozen_closing=work.classroom.closes + 60, cluster=None)
    lecture.wall.time += 100
    closing.freeze_due()
    work.refresh_from_db()
    assert work.frozen_closing == work.classroom.closes + 60 + 120


def test_an_earlier_wait_does_not_open_a_closed_assignment(lecture):
    lecture.run(56)
    ada = lecture.join("Ada")
    for _ in range(4):
        lecture.run(64)
        assert lecture.place(ada) == 1
    lecture.wall.time += 86_400
    lecture.room.course.assignments.update(closes=lecture.wall.time - 120)
    ada.get(lecture.path)
    assert AssignmentWork.objects.get().cluster is None


def test_a_second_attempt_skips_the_line(lecture):
    ada = lecture.join("Ada", status=302)
    lecture.room.course.assignments.update(attempts=2)
    lecture.run(56)
    assert ada.post(f"/me/assignments/{lecture.room.pk}/open", {"after": 1})["Location"].endswith("/lab/")
    assert AssignmentWork.objects.get().attempt == 2


@pytest.mark.parametrize("due", [-120, 86_400])
def test_a_missed_or_distant_due_date_stays(lecture, due):
    work = wait_for(lecture, 100, lab="services", due=due)
    assert (bool(work.cluster), work.waited_minutes) == (True, 0)


def test_a_closed_waiting_page_does_not_keep_an_assignment_open(lecture):
    work = wait_for(lecture, 3600, lab="services", closes=60)
    assert (work.cluster, work.waited_minutes) == (None, 0)


def test_a_class_behind_one_address_joins_within_a_minute(lecture):
    lecture.run(56)
    for number in range(70):
        lecture.join(f"student {number}")


def test_a_start_holds_a_slot(lecture, monkeypatch):
    free = []
    monkeypatch.setattr(LabActivity, "start", lambda *arguments: free.append(waiting._starts._value))
    lecture.join("Ada", status=302)
    assert free == [waiting.STARTS_MAX - 1]


def test_a_fast_server_admits_no_more_clusters_than_its_workers_can_keep(lecture, monkeypatch):
    monkeypatch.setattr(sizing, "HOSTS_MAX", sizing.HOSTS_RESERVED + 10)
    RoleState.objects.update(owner="first")
    browser = lecture.join("Student 1")
    lecture.wall.time += 60
    assert lecture.place(browser) == 1
    RoleState.objects.create(cluster=Cluster.objects.get(name="other-1"), owner="second")
    assert lecture.place(browser) == 0


def test_a_small_server_admits_no_more_clusters_than_its_memory_holds():
    assert [int(sizing.running_max(1, gib << 30)) for gib in (1, 2, 64)] == [100, 240, 240]


def test_the_console_explains_why_admitted_students_still_wait(lecture):
    lecture.run(56)
    ada = lecture.join("Ada")
    Client().post(f"/class/{lecture.room.code}/do/admit")
    assert "continue within 20 seconds" in lecture.warning()
    assert lecture.place(ada) == 0
    assert "continue within" not in lecture.warning()
