"""The class of each release gets today's grading rules. It keeps its points, and its history has the earlier totals."""

import csv
import io
import json

import pytest
from django.db.models.signals import pre_save
from django.test import Client

from core.lib.instance.progress import Progress
from core.models import AssignmentWork, Course, TotalChange, UpgradeStep
from core.teaching.upgrade import course_totals, missing_scores
from core.teaching.upgrade.steps import run_pending_steps
from tests.support.upgrade.clusters import FIXTURES
from tests.support.wall_clock import stop_wall_clock

CHANGED = {
    "aea12f78": {"Student 2": (0, None)},
    "a43662dc": {"Student 1": (16.67, 37.5)},
    "2f1a4656": {"Student 1": (16.67, 37.5)},
    "4cfee4b9": {
        "Student 1": (54.2, 57.31),
        "Student 2": (5.04, 27.88),
        "Student 3": (4.17, 18.29),
        "Student 4": (0, 0),  # two missed weeks get 0
    },
    "209844bf": {},
    "7cd8a73a": {},
}
BACKUPS = ["aea12f78-backup.zip", "a43662dc-backup.zip", "2f1a4656-backup.zip"]


@pytest.fixture(autouse=True)
def released(migrated_database, release):
    """Stop the clock in the middle of the release's term, if it has one, and return the grades of that time."""
    term = FIXTURES / f"{release}-term.json"
    if not term.exists():
        return None
    grades = json.loads(term.read_text())["grades"][0]
    stop_wall_clock().time = grades["time"]
    return grades


def upgrade():
    run_pending_steps(Progress(print))


def rounded(percent):
    return None if percent in (None, "") else round(float(percent), 2)


def history():
    changes = TotalChange.objects.all()
    return {each.enrollment.name: (rounded(each.before["percent"]), rounded(each.after["percent"])) for each in changes}


def by_name(text):
    return {row["Name"]: row for row in csv.DictReader(io.StringIO(text))}


def stored_points():
    fields = ("points", "maximum", "override", "submissions", "point_history")
    return list(AssignmentWork.objects.order_by("pk").values_list(*fields))


@pytest.mark.parametrize("release", [*CHANGED, *BACKUPS])
def test_the_points_stay_and_the_history_has_each_changed_total(release):
    points, expected = stored_points(), CHANGED[release.removesuffix("-backup.zip")]
    upgrade()
    assert (stored_points(), history()) == (points, expected)
    course = Course.objects.get()
    assert (course.has_unconfirmed_totals, course.holds_scores) == (bool(expected), release in BACKUPS)
    assert ("Confirm the new totals" in Client().get(f"/class/{course.code}/gradebook/").text) == bool(expected)
    exported = by_name(Client().get(f"/class/{course.code}/gradebook.csv?format=plain").text)
    for name, (_, total) in expected.items():
        assert rounded(exported[name]["Total (%)"]) == total


@pytest.mark.parametrize("release", ["4cfee4b9"])
def test_the_history_has_the_figures_that_the_release_exported(released):
    upgrade()
    exported, weeks = by_name(released["exports"]["format=plain&by=week"]), 0
    for change in TotalChange.objects.all():
        row = exported[change.enrollment.name]
        assert rounded(change.before["percent"]) == rounded(row["Total (%)"])
        for grade in change.grades:
            assert rounded(grade["before"]) == rounded(row[f"Week {grade['week']} (%)"])
            weeks += 1
    assert weeks == 7


def kill(**_):
    raise KeyboardInterrupt


@pytest.mark.parametrize("release", ["4cfee4b9"])
def test_a_step_that_is_killed_before_it_commits_records_each_student_once(release):
    pre_save.connect(kill, sender=Course)  # the entries are already inserted
    try:
        with pytest.raises(KeyboardInterrupt):
            upgrade()
    finally:
        pre_save.disconnect(kill, sender=Course)
    assert (history(), Course.objects.get().has_unconfirmed_totals) == ({}, True)
    upgrade()
    assert history() == CHANGED[release]


@pytest.mark.parametrize("release", ["4cfee4b9"])
def test_a_step_that_is_killed_after_it_commits_keeps_its_entries(release, caplog):
    course_totals.run(UpgradeStep.objects.get(name="course_totals"), Progress(print))
    stop_wall_clock().advance(30 * 86_400)
    upgrade()
    assert history() == CHANGED[release]
    assert "Skipping" not in caplog.text


@pytest.mark.parametrize("release", ["6d0b96d3"])
def test_a_run_without_a_stored_score_gets_one_before_the_totals_are_compared():
    assert AssignmentWork.objects.get().maximum is None
    upgrade()
    points = stored_points()
    assert (points[0][:2], history()) == ((1, 8), {"Student 1": (12.5, None)})
    missing_scores.run(UpgradeStep(name="missing_scores"), Progress(print))
    assert stored_points() == points
