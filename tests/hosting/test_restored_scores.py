"""A restored class changes no grade on the platform until its instructor decides."""

import pytest
from django.core.management import call_command
from django.test import Client

from core.teaching.campus.lti import assignment_key
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from tests.support.teaching.campus.fixtures import manage, mode, platform
from tests.support.teaching.campus.launches import grade, launch, run_round, trial

__all__ = ["mode", "platform"]  # fixtures

pytestmark = [pytest.mark.system, pytest.mark.django_db]

WARNING = "may hold newer grades"


@pytest.fixture(autouse=True)
def data(own_database, settings):
    settings.DATA_DIR = own_database.parent


@pytest.fixture
def exam():
    return assignments.add(courses.create("Cloud"), "exam", "cka-short", assignments.Schedule())


def select(exam, button):
    page = Client().post(f"/class/{exam.code}/campus/", {button: ""}, follow=True).text
    run_round()
    return page


@pytest.mark.parametrize(("button", "points"), [("keep", 7), ("overwrite", 3)])
def test_a_restore_holds_queued_changed_and_withdrawn_scores(platform, exam, tmp_path, capsys, button, points):
    launch(platform, exam)
    platform.is_down = True
    grade(exam, 2)
    call_command("backup", tmp_path / "backup.zip")
    platform.is_down = False
    grade(exam, 7)
    call_command("restore", tmp_path / "backup.zip")
    assert WARNING in capsys.readouterr().err
    assert WARNING in Client().get(f"/class/{exam.code}/gradebook/").text
    for each in (2, None, 3):
        grade(exam, each)
    assert WARNING in select(exam, "resend")
    assert (platform.points(), platform.posted) == ({"u1": (7, 8)}, 1)

    assert WARNING not in select(exam, button)
    select(exam, "overwrite")  # from a page that was still open
    assert platform.points() == {"u1": (points, 8)}
    grade(exam, 8)
    assert platform.points() == {"u1": (8, 8)}


def test_a_hold_covers_a_link_that_the_backup_lacks(platform, exam):
    assert WARNING in manage("campus", "hold")
    assert WARNING not in Client().get(f"/class/{exam.code}/gradebook/").text
    assert "restored from a backup" in trial(platform, exam)
    launch(platform, exam)
    grade(exam, 2)
    assert not platform.posted


def test_the_link_of_work_that_a_restore_removed_opens_no_later_work(exam, tmp_path):
    def new_keys():
        targets = exam.course.weeks.create(number=1), exam.course.assignments.create(lab="pods")
        return set(map(assignment_key, targets))

    call_command("backup", tmp_path / "backup.zip")
    removed = new_keys()
    call_command("restore", tmp_path / "backup.zip")
    assert not removed & new_keys()
