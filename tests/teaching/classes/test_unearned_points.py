"""Ordinary actions that must not give, erase or change a grade."""

import pytest

from core.models import AssignmentWork, Cluster, Course, Enrollment, Exam
from tests.support.hostile.packs import SOUND
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.staff import login, shared, upload
from tests.support.teaching.labs.drills.runs import NAME

__all__ = ["shared"]

pytestmark = pytest.mark.django_db(transaction=True)


def test_student_on_the_roster_cannot_erase_a_grade():
    work = Assigned("lab/why-three")
    Enrollment.objects.update(is_on_roster=True)
    work.open()
    work.configure("collect")
    work.browser.post("/me/", {"deed": "forget"})
    assert AssignmentWork.objects.exclude(submissions=[]).count() == 1


def test_control_api_gives_a_student_no_seed():
    work = Assigned("lab/why-three")
    work.open()
    assert work.browser.get(f"/api/clusters/{Cluster.objects.get().name}").json()["seed"] is None


def test_unrelated_zip_of_the_same_name_leaves_an_assigned_lab():
    owner = login("owner")
    upload(owner, SOUND)
    owner.post("/own-labs/mine/staff/", {"role-owner": "owner"})
    work = Assigned()
    page = work.open()
    upload(login("colleague"), {path.replace("mine", "other"): text for path, text in SOUND.items()})
    assert work.browser.get(page).status_code == 200


def test_another_instructor_cannot_delete_the_grades():
    work = Assigned("lab/why-three")
    login("outsider").post(f"{work.base}do/delete")
    assert Course.objects.exists()


def test_instructor_who_allows_changes_still_cannot_end_a_drill():
    work = Assigned(f"drill/{NAME}")
    page = work.open()
    work.teacher.post(f"{work.base}runs/{AssignmentWork.objects.get().pk}/changes", {"allow": ""})
    work.teacher.post(f"{page}do/debrief")
    assert work.exported()[2] == "in progress"


def test_exam_cannot_start_after_the_class_has_ended():
    work = Assigned("exam/cka-short")
    work.teacher.post(f"{work.base}do/close")
    shown = work.open()
    assert not Exam.objects.exists()
    assert "assignment is closed" in shown
