"""A class that nobody comes to any more is forgotten, and everybody can read when."""

import time

import pytest

from core.models import AssignmentWork, Cluster, Course, Enrollment
from core.teaching.classroom import retention, roster
from core.teaching.labs.loading.registry import lab_named

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]

DAY = 86_400
NEW_YEAR = 4_102_444_800  # 2100


@pytest.fixture
def classroom():
    opened = roster.open_class(lab_named("why-three"))
    roster.join(opened, "Ada")
    Course.objects.update(opened=0)
    return opened


def test_it_goes_with_all_clusters_half_a_year_after_the_last_who_came(client, classroom):
    Enrollment.objects.update(seen=time.time() - 179 * DAY)
    assert classroom.code in client.get("/class/").content.decode()
    Enrollment.objects.update(seen=time.time() - 181 * DAY)
    AssignmentWork.objects.update(extension=time.time() - 179 * DAY)
    assert classroom.code in client.get("/class/").content.decode()
    AssignmentWork.objects.update(extension=None)
    assert classroom.code not in client.get("/class/").content.decode()
    assert (Enrollment.objects.count(), AssignmentWork.objects.count(), Cluster.objects.count()) == (0, 0, 0)


def test_it_can_be_kept_for_ever(classroom, settings):
    settings.KEEP_CLASSES = float("inf")
    Enrollment.objects.update(seen=0)
    retention.forget_the_old()
    assert AssignmentWork.objects.count() == 1


@pytest.mark.parametrize(("code", "date"), [("en", "June 30, 2100"), ("de", "30. Juni 2100")])
def test_teacher_and_student_are_told_the_day(client, classroom, code, date):
    Enrollment.objects.update(seen=NEW_YEAR)
    assert date in client.get(f"/class/?lang={code}").content.decode()
    client.post("/join/", {"code": classroom.code, "name": "Bob"})
    assert date in client.get("/me/").content.decode()
