"""An upgrade records the totals that it changes, and a platform gets them only after the instructor has confirmed them."""

import pytest
from django.contrib.auth.models import User

from core.lib.instance.progress import Progress
from core.models import Assignment, Course, TotalChange, UpgradeStep
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import personal_data, roster
from core.teaching.classes.grading import gradebook
from core.teaching.upgrade.steps import run_pending_steps
from tests.support.teaching.campus.linked_class import Linked
from tests.support.teaching.classroom.exam_attempts import graded

pytestmark = pytest.mark.django_db(transaction=True)

NOTICE = "An upgrade has changed the grading rules"


def migrate():
    """Leave what the migration leaves for classes with the earlier rules."""
    Course.objects.update(has_unconfirmed_totals=True)
    UpgradeStep.objects.create(name="course_totals")


def upgrade():
    migrate()
    run_pending_steps(Progress(print))


def recorded():
    change = TotalChange.objects.get()
    return change.before["percent"], change.after["percent"], change.causes


def confirm(linked):
    return linked.teacher.post(f"{linked.base}gradebook/confirm", follow=True).text


@pytest.fixture
def linked(wall_clock, monkeypatch):
    return Linked(wall_clock, monkeypatch)


@pytest.fixture
def changed(linked):
    """Ada has missed the lab, has 90% in one exam, and has yet to take another. Each has the same weight."""
    Assignment.objects.update(due=linked.clock.time - 600, weight=40)
    linked.add_exam().students.create(enrollment=linked.ada, override=90)
    linked.add_exam(title="Final")
    upgrade()
    return linked


def test_the_gradebook_shows_the_change_until_it_is_confirmed(changed):
    assert recorded() == (30, 45, ["not-due", "missed"])
    page = changed.teacher.get(f"{changed.base}gradebook/").text
    assert "Students with a changed grade: 1." in page
    shown = (NOTICE, ">30%<", ">45%<", "<strong>45%", "A: – → 0%", "neither due nor finished no longer counts.")
    assert [each for each in shown if each not in page] == []
    for _ in range(2):
        assert NOTICE not in confirm(changed)


def test_the_history_keeps_the_earlier_total(changed):
    confirm(changed)
    week = changed.lab.course.weeks.create(number=1)
    week.assignments.add(changed.lab)
    student = f"{changed.base}students/{changed.ada.pk}/"
    pages = [changed.teacher.get(url) for url in (student, changed.page, f"{student}weeks/{week.pk}/")]
    for page in (*pages, changed.browser.get("/me/labs/")):
        assert page.text.count("Total: 30% → 45%") == 1
    exported = personal_data.export(changed.ada)["total_change"]
    assert (exported["before"]["percent"], exported["after"]["percent"]) == (30, 45)
    assert exported["grades"] == [{"title": "A", "before": None, "after": 0}]


def test_removing_a_student_deletes_the_entry(changed):
    changed.teacher.post(f"{changed.base}do/remove", {"student": changed.ada.pk})
    assert not TotalChange.objects.exists()


def test_an_assistant_sees_the_change_but_cannot_confirm_it(changed, client, settings):
    settings.IS_SHARED = True
    assistant = User.objects.create_user("alan", is_staff=True)
    changed.lab.course.assistants.add(assistant)
    client.force_login(assistant)
    page = client.get(f"{changed.base}gradebook/").text
    assert (">30%<" in page, "Confirm the new totals" in page) == (True, False)
    assert client.post(f"{changed.base}gradebook/confirm").status_code == 403
    assert Course.objects.get().has_unconfirmed_totals


@pytest.mark.parametrize("action", ["", "resend", "overwrite"])
def test_a_platform_gets_nothing_before_the_confirmation(changed, action):
    Course.objects.update(holds_scores=action == "overwrite")
    page = changed.teacher.post(f"{changed.base}campus/", {action: ""}, follow=True).text
    assert "Review the new totals" in page
    assert (changed.sent_after(4000), changed.sent_after(4000), changed.platform.posted) == (None, None, 0)
    confirm(changed)
    assert (changed.sent_after(15), changed.platform.posted) == (0, 1)


def test_the_confirmation_does_not_end_the_hold_after_a_restore(changed):
    Course.objects.update(holds_scores=True)
    confirm(changed)
    assert changed.sent_after(4000) is None
    changed.teacher.post(f"{changed.base}campus/", {"overwrite": ""})
    assert changed.sent_after(15) == 0


def test_a_restored_class_that_keeps_the_grades_of_the_platform_overwrites_none(changed):
    Course.objects.update(holds_scores=True)
    changed.teacher.post(f"{changed.base}campus/", {"keep": ""})
    confirm(changed)
    assert (changed.sent_after(4000), changed.platform.posted) == (None, 0)


def test_a_0_that_is_excused_before_the_confirmation_clears_no_grade(changed):
    changed.sent_after(4000)
    changed.change("excuse")
    confirm(changed)
    assert (changed.sent_after(15), changed.platform.posted) == (None, 0)


def test_a_class_without_a_change_sends_scores_as_soon_as_the_step_has_run(linked):
    linked.lab.students.create(enrollment=linked.ada, maximum=4, **graded(3))
    migrate()
    assert linked.sent_after(4000) is None
    run_pending_steps(Progress(print))
    assert (linked.sent_after(4000), TotalChange.objects.count()) == (75, 0)
    assert NOTICE not in linked.teacher.get(f"{linked.base}gradebook/").text


def add_to_week(linked, name):
    """Return a second lab, which shares a week that is due with the first."""
    course, due = linked.lab.course, linked.clock.time - 600
    other = assignments.add(course, "lab", name, assignments.Schedule())
    Assignment.objects.update(week=course.weeks.create(number=1, due=due), due=due)
    return other


def test_a_week_that_summed_its_points_keeps_its_earlier_grade(linked):
    other = add_to_week(linked, "why-three")
    linked.lab.students.create(enrollment=linked.ada, maximum=1, **graded(1))
    other.students.create(enrollment=linked.ada, maximum=9, **graded(0))
    upgrade()
    minutes = [assignments.lab_of(each).minutes for each in (linked.lab, other)]
    after = pytest.approx(100 * minutes[0] / sum(minutes))
    assert recorded() == (10, after, ["minutes"])
    assert TotalChange.objects.get().grades == [{"week": 1, "before": 10, "after": after}]


def test_a_new_0_for_a_linked_exercise_waits_although_the_total_stays(linked):
    add_to_week(linked, "why-three").students.create(enrollment=linked.ada, maximum=9, **graded(0))
    upgrade()
    assert (recorded(), linked.sent_after(4000)) == ((0, 0, ["missed"]), None)


@pytest.mark.parametrize(
    ("work", "expected"),
    [
        (graded(3), (None, 75, ["finished"])),
        ({"joined": 1, "points": 3, "point_history": [[1, 3]]}, (None, None, ["unopened"])),
    ],
)
def test_work_that_has_not_opened(linked, work, expected):
    Assignment.objects.update(opens=linked.clock.time + 9000)
    linked.lab.students.create(enrollment=linked.ada, maximum=4, **work)
    upgrade()
    assert recorded() == expected


def test_a_class_that_cannot_be_read_stays_held_and_stops_no_other(linked, monkeypatch):
    other = courses.create("Other", "UTC", None)
    assignments.add(other, "lab", "why-three", assignments.Schedule())
    student, read = roster.admit(other, "Bob"), gradebook.read
    with monkeypatch.context() as patch:
        patch.setattr(gradebook, "read", lambda course, now: read(course, now) if course == other else 1 / 0)
        upgrade()
    assert (TotalChange.objects.get().enrollment, recorded()) == (student, (0, None, ["not-due"]))
    assert "No earlier totals are recorded" in linked.teacher.get(f"{linked.base}gradebook/").text
