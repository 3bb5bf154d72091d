"""Dates, lateness, the comparison of a roster with a class, and the cells of the CSV file. No database."""

from datetime import UTC, datetime

import pytest

from core.models import Enrollment
from core.teaching.classes import dates
from core.teaching.classes.enrollment.roster_file import Entry
from core.teaching.classes.enrollment.roster_import import plan
from core.teaching.classes.grading.gradebook_csv import DIALECTS
from core.teaching.classes.grading.grades import Status, Work, adjusted, grade_of
from core.web.common.errors import BadRequest

pytestmark = pytest.mark.quick

BERLIN, DUE = "Europe/Berlin", 6000.0


@pytest.mark.parametrize(
    ("text", "is_deadline", "utc"),
    [
        ("2027-03-27T23:59", True, "03-27 22:59"),
        ("2027-03-28 23:59", True, "03-28 21:59"),
        ("2027-10-31T02:30", False, "10-31 00:30"),
        ("2027-10-31T02:30", True, "10-31 01:30"),
    ],
)
def test_dates_follow_daylight_saving_time(text, is_deadline, utc):
    seconds = dates.parse(text, BERLIN, is_deadline=is_deadline)
    assert f"{datetime.fromtimestamp(seconds, UTC):%m-%d %H:%M}" == utc
    assert dates.as_field(seconds, BERLIN) == text.replace(" ", "T")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("2027-03-28T02:30", "clocks go forward"),
        ("2027-02-30T10:00", "not a valid"),
        ("0027-01-01T10:00", "not a valid"),
    ],
)
def test_impossible_dates_are_refused(text, message):
    with pytest.raises(BadRequest, match=message):
        dates.parse(text, BERLIN, is_deadline=True)


@pytest.mark.parametrize(
    ("submissions", "extension", "expected"),
    [
        ([], None, (Status.OVERDUE, None, None, 0)),
        ([], DUE + 9000, (Status.STARTED, None, None, 0)),
        ([(59, 3)], None, (Status.ON_TIME, 3, 3, 0)),
        ([(60, 3)], None, (Status.LATE, 3, 0, 1)),
        ([(-5, 2), (600, 3)], None, (Status.LATE, 3, 2, 10)),
        ([(-5, 2), (600, 3)], DUE + 600, (Status.ON_TIME, 3, 3, 0)),
        ([(-5, 2)], DUE - 600, (Status.ON_TIME, 2, 2, 0)),
    ],
)
def test_lateness(submissions, extension, expected):
    stored = [{"time": DUE + after, "points": points, "seconds": 1} for after, points in submissions]
    grade = grade_of(Work(joined=1, extension=extension, submissions=stored), DUE, now=DUE + 1000)
    assert (grade.status, grade.points, grade.points_on_time, grade.minutes_late) == expected


@pytest.mark.parametrize(
    ("answered", "change", "expected"),
    [(5, 2, [(10, 3), (20, 6)]), (15, -2, [(10, 1), (20, 2)]), (25, 2, [(10, 1), (20, 4), (25, 6)])],
)
def test_instructors_points_count_from_the_time_of_the_answer(answered, change, expected):
    submissions = adjusted([{"time": 10, "points": 1}, {"time": 20, "points": 4}], answered, change)
    assert [(each["time"], each["points"]) for each in submissions] == expected


def test_roster_matches_by_id_and_never_by_a_name_that_anybody_could_type():
    people = [
        Enrollment(pk=1, name="Kim Lee", student_id="007", is_on_roster=True),
        Enrollment(pk=2, name="Kim Lee", student_id="7", is_on_roster=True),
        Enrollment(pk=3, name="Ada", is_on_roster=True),
        Enrollment(pk=4, name="Bob"),
    ]
    entries = [Entry(2, "007", "Kim Lee"), Entry(3, "8", "Kim Lee"), Entry(4, "9", "Ada"), Entry(5, "10", "Bob")]
    changes = plan(entries, people)
    assert (changes.unchanged, changes.new) == ([entries[0]], [entries[1], entries[3]])
    assert (changes.changed, changes.absent) == ([(entries[2], people[2])], [people[1], people[3]])
    assert "201 students" in plan([Entry(row, str(row), "A") for row in range(1000, 1197)], people).problem


@pytest.mark.parametrize(
    ("student_id", "for_excel", "plain"),
    [
        ("007", '="007"', "007"),
        ("1234567", "1234567", "1234567"),
        ("123456789012", '="123456789012"', "123456789012"),
        ("1E5", '="1E5"', "1E5"),
        ("ada@example.org", "ada@example.org", "ada@example.org"),
        ('0"&NOW()&"', '0"&NOW()&"', '0"&NOW()&"'),
        ("=1+1", "'=1+1", "'=1+1"),
    ],
)
def test_student_id_stays_text(student_id, for_excel, plain):
    assert [DIALECTS[name].student_id(student_id) for name in ("comma", "plain")] == [for_excel, plain]
