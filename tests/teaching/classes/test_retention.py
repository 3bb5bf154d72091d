"""An unused class keeps its grades, unless the host has set a period."""

import time

import pytest

from core.models import AssignmentWork, Cluster, Course, Enrollment, FrozenSubmission
from core.teaching.classes.enrollment import roster
from core.teaching.classes.expiry import retention
from core.teaching.classes.grading import scores
from core.teaching.exercise_format.loading.registry import lab_named

pytestmark = pytest.mark.django_db(transaction=True)

DAY = 86_400
NEW_YEAR = 4_102_444_800  # 2100


@pytest.fixture
def classroom():
    opened = roster.open_class(lab_named("why-three"))
    roster.join(opened, "Ada")
    Course.objects.update(opened=0)
    return opened


@pytest.fixture
def period(settings):
    settings.KEEP_CLASSES = 180 * DAY


def make_idle():
    Course.objects.update(opened=0, acted=0, edited=0, used=0)
    Enrollment.objects.update(seen=0)


def test_a_set_period_deletes_the_class_and_logs_it(client, classroom, period, caplog):
    Enrollment.objects.update(seen=time.time() - 179 * DAY)
    assert classroom.code in client.get("/class/").content.decode()
    Enrollment.objects.update(seen=time.time() - 181 * DAY)
    AssignmentWork.objects.update(extension=time.time() - 179 * DAY)
    assert classroom.code in client.get("/class/").content.decode()
    AssignmentWork.objects.update(extension=None)
    assert classroom.code not in client.get("/class/").content.decode()
    assert (Enrollment.objects.count(), AssignmentWork.objects.count(), Cluster.objects.count()) == (0, 0, 0)
    assert f"Deleted the class {classroom.code}" in caplog.text


def test_by_default_a_class_and_its_unsubmitted_work_stay(client, classroom):
    make_idle()
    page = client.get("/class/").text
    assert (classroom.code in page, "will be deleted" in page) == (True, False)
    assert AssignmentWork.objects.get().cluster is not None


@pytest.mark.parametrize(("has_later_work", "clusters"), [(False, 0), (True, 1)])
def test_only_a_submitted_cluster_expires(client, classroom, caplog, has_later_work, clusters):
    work = AssignmentWork.objects.get()
    AssignmentWork.objects.update(points=2)
    scores.hand_in(work, now=1)
    if has_later_work:
        AssignmentWork.objects.update(seen=time.time() + 60)
    grades = client.get(f"/class/{classroom.code}/gradebook.csv").text
    submissions = list(FrozenSubmission.objects.exclude(cluster=None).values())
    make_idle()
    retention.forget_the_old()
    assert Cluster.objects.filter(student=work).count() == clusters
    assert ("Its grades and submissions stay" in caplog.text) == (not has_later_work)
    assert "Ada" in grades
    assert client.get(f"/class/{classroom.code}/gradebook.csv").text == grades
    assert len(submissions) == 1
    assert list(FrozenSubmission.objects.exclude(cluster=None).values()) == submissions


@pytest.mark.parametrize("page", ["gradebook/", "gradebook.csv"])
def test_reading_the_grades_counts_as_use(client, classroom, period, page):
    make_idle()
    assert client.get(f"/class/{classroom.code}/{page}").status_code == 200
    retention.forget_the_old()
    assert Course.objects.exists()


@pytest.mark.parametrize(("code", "date"), [("en", "June 30, 2100"), ("de", "30. Juni 2100")])
def test_teacher_and_student_are_told_the_day(client, classroom, period, code, date):
    Enrollment.objects.update(seen=NEW_YEAR)
    assert date in client.get(f"/class/?lang={code}").content.decode()
    client.post("/join/", {"code": classroom.code, "name": "Bob"})
    assert date in client.get("/me/").content.decode()
